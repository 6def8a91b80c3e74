package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls to a server that accepts connections but never responds.
@Timeout(60)
final class ToxiproxyServerTest {
  @Test
  void everyCallTimesOut() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Address api = new Address("127.0.0.1", silent.getLocalPort());
      ToxiproxyServer server = new ToxiproxyServer(api, Duration.ofMillis(100));

      for (ThrowingCallable call :
          List.<ThrowingCallable>of(
              server::proxies,
              () -> server.create("p", "127.0.0.1:0", api),
              () -> server.delete("p"),
              () -> server.find("p"))) {
        assertThatThrownBy(call)
            .isInstanceOf(SocketTimeoutException.class)
            .hasMessage("the Toxiproxy server at %s did not respond within 100 ms", api);
      }
    }
  }
}
