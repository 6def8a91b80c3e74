package dev.labrys.nemesis.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.host.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/// Tests that a proxy without toxics is transparent.
public final class DataPathTest {
  private static final int MIB = 1 << 20;

  private final TestBed bed = TestBed.open();

  @AfterEach
  void close() {
    bed.close();
  }

  /// Sends asynchronously, because the data may not fit in the buffers until the receiver reads.
  public static CompletableFuture<Void> sending(Peer peer, byte[] bytes) {
    return CompletableFuture.runAsync(() -> {
      try {
        peer.send(bytes);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    });
  }

  @Test
  void allowsServerToSendFirst() throws IOException {
    TestProxy proxy =
        bed.proxy(bed.with(Backend.greeting("220 hello".getBytes(StandardCharsets.UTF_8))));

    assertThat(bed.connect(proxy).receiveText(9)).isEqualTo("220 hello");
  }

  @Test
  void relaysLargePayloadIntact() throws IOException {
    Peer client = bed.connect(bed.proxy(bed.with(Backend.echo())));
    byte[] bytes = TestBed.bytes(10 * MIB, 1);

    CompletableFuture<Void> sent = sending(client, bytes);

    assertThat(client.receive(bytes.length)).isEqualTo(bytes);
    sent.join();
  }

  @Test
  void relaysSmallWritesIntact() throws IOException {
    Peer client = bed.connect(bed.proxy(bed.with(Backend.echo())));
    byte[] bytes = TestBed.bytes(200_000, 2);
    int[] sizes = {1, 2, 3, 7, 100, 1000, 1448, 4096, 9000};

    CompletableFuture<Void> sent =
        CompletableFuture.runAsync(() -> {
          int at = 0;
          for (int i = 0; at < bytes.length; i++) {
            int end = Math.min(bytes.length, at + sizes[i % sizes.length]);
            sendPart(client, bytes, at, end);
            at = end;
          }
        });

    assertThat(client.receive(bytes.length)).isEqualTo(bytes);
    sent.join();
  }

  private static void sendPart(Peer client, byte[] bytes, int from, int to) {
    try {
      client.send(java.util.Arrays.copyOfRange(bytes, from, to));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void isolatesConcurrentConnections() throws IOException {
    TestProxy proxy = bed.proxy(bed.with(Backend.echo()));
    List<Peer> clients = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      clients.add(bed.connect(proxy));
    }

    for (int i = 0; i < clients.size(); i++) {
      clients.get(i).send(TestBed.bytes(5_000, i));
    }

    for (int i = 0; i < clients.size(); i++) {
      assertThat(clients.get(i).receive(5_000)).isEqualTo(TestBed.bytes(5_000, i));
    }
  }

  @Test
  void handlesSequentialConnections() throws IOException {
    TestProxy proxy = bed.proxy(bed.with(Backend.echo()));

    for (int i = 0; i < 400; i++) {
      try (Peer client = Peer.connect(proxy.port())) {
        assertThat(client.echo("hello " + i)).isEqualTo("hello " + i);
      }
    }
  }

  @Test
  void appliesBackpressureForSlowClient() throws Exception {
    Backend backend = bed.with(Backend.silent());
    TestProxy proxy = bed.proxy(backend);
    Peer client = bed.with(Peer.connectWithSmallBuffer(proxy.port()));
    Peer server = backend.next();
    byte[] bytes = TestBed.bytes(64 * MIB, 3);

    CompletableFuture<Void> sent = sending(server, bytes);
    boolean wasHeldUp = client.isBackpressured(sent);

    assertThat(wasHeldUp).isTrue();
    assertThat(client.receive(bytes.length)).isEqualTo(bytes);
    sent.join();
  }

  @Test
  void deliversAllDataBeforeClose() throws Exception {
    Backend backend = bed.with(Backend.silent());
    TestProxy proxy = bed.proxy(backend);
    Peer client = bed.connect(proxy);
    Peer server = backend.next();

    client.send("last words").close();

    assertThat(new String(server.receiveAll(), StandardCharsets.UTF_8)).isEqualTo("last words");
  }

  @Test
  void deliversAllDataBeforeServerClose() throws Exception {
    Backend backend = bed.with(Backend.silent());
    Peer client = bed.connect(bed.proxy(backend));

    backend.next().send("last words").close();

    assertThat(new String(client.receiveAll(), StandardCharsets.UTF_8)).isEqualTo("last words");
  }

  @Test
  void treatsHalfCloseAsClose() throws Exception {
    Backend backend = bed.with(Backend.silent());
    Peer client = bed.connect(bed.proxy(backend));
    Peer server = backend.next();

    client.send("request").shutdownOutput();

    assertThat(new String(server.receiveAll(), StandardCharsets.UTF_8)).isEqualTo("request");
    client.end();
  }

  @Test
  void resetClosesOtherSide() throws Exception {
    Backend backend = bed.with(Backend.silent());
    TestProxy proxy = bed.proxy(backend);
    Peer client = bed.connect(proxy);
    Peer server = backend.next();
    client.send("x");
    server.receive(1);

    client.reset();

    server.end();
    Peer other = bed.connect(proxy);
    backend.next().reset();
    other.end();
  }

  @Test
  void closesClientIfUpstreamIsDown() throws IOException {
    int port = FreePorts.take(1).getFirst();
    TestProxy proxy = bed.proxy("127.0.0.1:" + port);

    Peer client = bed.connect(proxy);

    client.end();
    bed.with(Backend.at(port, Peer::echo));
    assertThat(bed.connect(proxy).echo("hello")).isEqualTo("hello");
  }

  @Test
  void triesAllAddressesOfHostName() throws IOException {
    InetAddress[] addresses = InetAddress.getAllByName("localhost");
    Assumptions.assumeTrue(addresses.length > 1, "localhost has only one address");
    try (ServerSocket last = new ServerSocket(0, 1, addresses[addresses.length - 1])) {
      Peer client = bed.connect(bed.proxy("localhost:" + last.getLocalPort()));

      try (Socket accepted = last.accept()) {
        accepted.getOutputStream().write(7);
        assertThat(client.receive(1)).containsExactly(7);
      }
    }
  }

  @Test
  void closesClientIfUpstreamIsInvalid() throws IOException {
    for (String upstream : List.of("nonsense", "h:99999", "no.such.host.invalid:1", ":x")) {
      bed.connect(bed.proxy(upstream)).end();
    }
  }

  @Test
  void disablingClosesAndRefusesConnections() throws Exception {
    Backend backend = bed.with(Backend.silent());
    TestProxy proxy = bed.proxy(backend);
    Peer client = bed.connect(proxy);
    Peer server = backend.next();

    proxy.disable();
    proxy.disable();

    client.end();
    server.end();
    assertThatThrownBy(() -> Peer.connect(proxy.port())).isInstanceOf(ConnectException.class);
  }

  @Test
  void reenablingUsesSamePort() throws IOException {
    TestProxy proxy = bed.proxy(bed.with(Backend.echo()));
    int port = proxy.port();

    for (int i = 0; i < 30; i++) {
      proxy.disable();
      proxy.enable();
      assertThat(bed.connect(proxy).echo("hello")).isEqualTo("hello");
    }

    assertThat(proxy.port()).isEqualTo(port);
  }

  @Test
  void disablingDropsBufferedData() throws Exception {
    Backend backend = bed.with(Backend.silent());
    TestProxy proxy = bed.proxy(backend);
    proxy.add("latency", "upstream", "'latency':300000");
    Peer client = bed.connect(proxy);
    client.send("lost");
    Peer server = backend.next();

    proxy.disable();

    assertThat(server.receiveAll()).isEmpty();
  }

  @Test
  void disablingClosesAllBusyConnections() throws IOException {
    TestProxy proxy = bed.proxy(bed.with(Backend.echo()));
    List<CompletableFuture<Void>> busy = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      Peer client = bed.connect(proxy);
      client.echo("hello");
      busy.add(
          CompletableFuture.runAsync(() -> echoUntilClosed(client), Thread::startVirtualThread));
    }

    proxy.disable();

    assertThat(busy).allSatisfy(each -> each.join());
  }

  private static void echoUntilClosed(Peer client) {
    try {
      while (true) {
        client.echo("z".repeat(2000));
      }
    } catch (IOException | AssertionError _) {
      // The connection was closed.
    }
  }
}
