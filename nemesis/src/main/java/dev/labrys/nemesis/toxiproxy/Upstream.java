package dev.labrys.nemesis.toxiproxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Resolves the upstream address for each new connection without blocking the event loop.
final class Upstream {

  private Upstream() {}

  /// Resolves `text` and passes the addresses to `callback` on the thread of `loop`. The list is
  /// empty if resolution fails.
  static void resolve(String text, EventLoop loop, Consumer<List<InetSocketAddress>> callback) {
    HostPort target;
    try {
      target = HostPort.parse(text);
    } catch (ListenException _) {
      loop.execute(() -> callback.accept(List.of()));
      return;
    }
    try {
      InetAddress host = target.isWildcard() ? InetAddress.getLoopbackAddress() : target.literal();
      callback.accept(List.of(new InetSocketAddress(host, target.port())));
    } catch (IllegalArgumentException _) {
      // Not an IP address. A DNS lookup can block, so it runs on another thread.
      Thread.ofPlatform()
          .daemon()
          .name("toxiproxy-resolver")
          .start(() -> {
            List<InetSocketAddress> found = lookUp(target);
            loop.execute(() -> callback.accept(found));
          });
    }
  }

  private static List<InetSocketAddress> lookUp(HostPort target) {
    try {
      return Stream.of(InetAddress.getAllByName(target.host()))
          .map(address -> new InetSocketAddress(address, target.port()))
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }
}
