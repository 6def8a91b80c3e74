package dev.labrys.simulator.jvm.conformance;

import static dev.labrys.simulator.jvm.conformance.Buffers.buffer;
import static dev.labrys.simulator.jvm.conformance.Buffers.read;
import static dev.labrys.simulator.jvm.conformance.Buffers.text;
import static dev.labrys.simulator.jvm.conformance.Expect.expect;
import static dev.labrys.simulator.jvm.conformance.Expect.expectAtLeast;
import static dev.labrys.simulator.jvm.conformance.Expect.expectDelay;
import static dev.labrys.simulator.jvm.conformance.Expect.expectEventually;
import static dev.labrys.simulator.jvm.conformance.Expect.expectThrows;
import static java.lang.Thread.State.WAITING;
import static java.nio.ByteBuffer.allocate;
import static java.nio.channels.SelectionKey.OP_ACCEPT;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// TCP, UDP, pipes and selectors on the loopback interface.
// Closing a resource early is part of the behavior under test.
@SuppressWarnings("try")
final class SocketCases {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final InetSocketAddress ANY_PORT = new InetSocketAddress(LOOPBACK, 0);

  private SocketCases() {}

  @Case
  static void socketsExchangeBytesInOrder(Path folder) throws Exception {
    try (var listener = new ServerSocket(0, 5, LOOPBACK);
        var client = new Socket(LOOPBACK, listener.getLocalPort());
        Socket server = listener.accept()) {
      client.getOutputStream().write(new byte[] {1, 2});
      client.getOutputStream().write(255);
      InputStream in = server.getInputStream();
      expectEventually(3, in::available);
      expect(List.of(1, 2, 255), List.of(in.read(), in.read(), in.read()));
      expect(0, in.available());
      server.getOutputStream().write(7);
      expect(7, client.getInputStream().read());
    }
  }

  @Case
  static void peersAgreeOnAddresses(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      expect(tcp.client.getLocalAddress(), tcp.server.getRemoteAddress());
      expect(tcp.server.getLocalAddress(), tcp.client.getRemoteAddress());
      expect(LOOPBACK, tcp.client.socket().getLocalAddress());
      expectAtLeast(1, tcp.client.socket().getLocalPort());
    }
  }

  @Case
  static void backlogKeepsDataOfClosedClient(Path folder) throws Exception {
    try (ServerSocketChannel listener = listen()) {
      try (SocketChannel client = SocketChannel.open(listener.getLocalAddress())) {
        client.write(buffer("early"));
      }
      try (SocketChannel server = listener.accept()) {
        expect("early", read(server, 9));
      }
    }
  }

  @Case
  static void connectWithoutListenerIsRefused(Path folder) throws Exception {
    try (SocketChannel bound = SocketChannel.open().bind(ANY_PORT);
        var client = new Socket()) {
      expectThrows(ConnectException.class, () -> client.connect(bound.getLocalAddress()));
      expectThrows(
          ConnectException.class, () -> SocketChannel.open(bound.getLocalAddress()).close());
    }
  }

  @Case
  static void nonBlockingConnectReportsRefusal(Path folder) throws Exception {
    try (SocketChannel bound = SocketChannel.open().bind(ANY_PORT);
        SocketChannel client = SocketChannel.open()) {
      expectThrows(
          ConnectException.class, () -> connectWithSelector(client, bound.getLocalAddress()));
      expect(false, client.isOpen());
    }
  }

  @Case
  static void nonBlockingConnectIsAccepted(Path folder) throws Exception {
    try (ServerSocketChannel listener = listen();
        SocketChannel client = SocketChannel.open()) {
      listener.configureBlocking(false);
      expect(null, listener.accept());
      connectWithSelector(client, listener.getLocalAddress());
      awaitReady(listener, OP_ACCEPT);
      try (SocketChannel server = listener.accept()) {
        expect(client.getLocalAddress(), server.getRemoteAddress());
        expect(0, client.read(allocate(1)));
      }
    }
  }

  @Case
  static void listeningPortCannotBeBound(Path folder) throws Exception {
    try (ServerSocketChannel listener = listen();
        var second = new ServerSocket()) {
      second.setReuseAddress(true);
      expectThrows(BindException.class, () -> second.bind(listener.getLocalAddress()));
    }
  }

  @Case
  static void portIsReusableWhileOldConnectionLives(Path folder) throws Exception {
    try (Connection tcp = Connection.open();
        ServerSocketChannel listener = ServerSocketChannel.open()) {
      listener.bind(tcp.server.getLocalAddress());
      tcp.client.write(buffer("a"));
      expect("a", read(tcp.server, 1));
    }
  }

  @Case
  static void optionsAreRemembered(Path folder) throws Exception {
    try (var socket = new Socket()) {
      expect(false, socket.getTcpNoDelay());
      expect(-1, socket.getSoLinger());
      socket.setTcpNoDelay(true);
      socket.setKeepAlive(true);
      socket.setSoLinger(true, 3);
      socket.setReceiveBufferSize(8192);
      expect(true, socket.getTcpNoDelay());
      expect(true, socket.getKeepAlive());
      expect(3, socket.getSoLinger());
      expectAtLeast(8192, socket.getReceiveBufferSize());
    }
  }

  @Case
  static void acceptTimesOut(Path folder) throws Exception {
    try (var listener = new ServerSocket(0, 5, LOOPBACK)) {
      listener.setSoTimeout(10);
      expectDelay(10, () -> expectThrows(SocketTimeoutException.class, () -> listener.accept()));
    }
  }

  @Case
  static void socketSurvivesReadTimeout(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      Socket socket = tcp.server.socket();
      socket.setSoTimeout(10);
      expectDelay(
          10,
          () -> expectThrows(SocketTimeoutException.class, () -> socket.getInputStream().read()));
      tcp.client.write(buffer("a"));
      expect("a", read(tcp.server, 1));
    }
  }

  @Case
  static void halfCloseLeavesOtherDirectionOpen(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      tcp.client.write(buffer("ask"));
      tcp.client.shutdownOutput();
      expect("ask", read(tcp.server, 9));
      expect(-1, tcp.server.read(allocate(1)));
      tcp.server.write(buffer("reply"));
      expect("reply", read(tcp.client, 5));
    }
  }

  @Case
  static void shutdownInputEndsBlockedRead(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      Task reader = Task.startBlocked(() -> expect(-1, tcp.server.read(allocate(1))));
      tcp.server.shutdownInput();
      reader.join();
    }
  }

  @Case
  static void zeroLingerResetsPeer(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      tcp.client.socket().setSoLinger(true, 0);
      tcp.client.close();
      expectThrows(SocketException.class, () -> read(tcp.server, 1));
    }
  }

  @Case
  static void closeWithUnreadDataResetsPeer(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      tcp.client.write(buffer("unread"));
      awaitReady(tcp.server, OP_READ);
      tcp.server.close();
      expectThrows(SocketException.class, () -> read(tcp.client, 1));
    }
  }

  @Case
  static void closingListenerResetsBacklog(Path folder) throws Exception {
    try (ServerSocketChannel listener = listen();
        SocketChannel client = SocketChannel.open(listener.getLocalAddress())) {
      awaitReady(listener, OP_ACCEPT);
      listener.close();
      expectThrows(SocketException.class, () -> read(client, 1));
    }
  }

  @Case
  static void onlyLaterWritesToClosedPeerFail(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      tcp.server.close();
      expect("", read(tcp.client, 1));
      expect(1, tcp.client.write(buffer("a")));
      expectThrows(
          IOException.class,
          () -> expectEventually("a broken pipe", () -> tcp.client.write(buffer("b"))));
    }
  }

  @Case
  static void fullSocketIsWritableOnceDrained(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      tcp.client.socket().setSendBufferSize(65536);
      tcp.client.configureBlocking(false);
      int sent = fill(tcp.client);
      tcp.server.socket().getInputStream().skipNBytes(sent);
      awaitReady(tcp.client, OP_WRITE);
      expect(1, tcp.client.write(buffer("a")));
      expect("a", read(tcp.server, 1));
    }
  }

  @Case
  static void blockingWriteIsNeverShort(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      int size = 1 << 20;
      Task reader = Task.start(() -> tcp.server.socket().getInputStream().skipNBytes(size));
      expect(size, tcp.client.write(allocate(size)));
      reader.join();
    }
  }

  @Case
  static void largeWriteBlocksUntilPeerReads(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      tcp.client.socket().setSendBufferSize(65536);
      tcp.server.socket().setReceiveBufferSize(65536);
      byte[] sent = "0123456".repeat(150_000).getBytes(UTF_8);
      Task writer = Task.startBlocked(() -> tcp.client.socket().getOutputStream().write(sent));
      byte[] received = tcp.server.socket().getInputStream().readNBytes(sent.length);
      expect(-1, Arrays.mismatch(sent, received));
      writer.join();
    }
  }

  @Case
  static void closeEndsBlockedAccept(Path folder) throws Exception {
    try (var listener = new ServerSocket(0, 5, LOOPBACK)) {
      Task acceptor =
          Task.startBlocked(() -> expectThrows(SocketException.class, () -> listener.accept()));
      listener.close();
      acceptor.join();
    }
  }

  @Case
  static void socketReadIgnoresInterruptButNotClose(Path folder) throws Exception {
    try (ServerSocketChannel listener = listen();
        var client = new Socket(LOOPBACK, listener.socket().getLocalPort())) {
      Task reader =
          Task.startBlocked(
              () -> expectThrows(SocketException.class, () -> client.getInputStream().read()));
      reader.thread().interrupt();
      expect(false, reader.thread().join(Duration.ofMillis(10)));
      client.close();
      reader.join();
    }
  }

  @Case
  static void interruptClosesBlockedChannel(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      Task.startBlocked(
              () -> expectThrows(ClosedByInterruptException.class, () -> read(tcp.server, 1)))
          .interruptAndJoin();
      expect(false, tcp.server.isOpen());
      expect("", read(tcp.client, 1));
    }
  }

  @Case
  static void virtualThreadWaitsForData(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      Task reader = Task.start(Thread.ofVirtual(), () -> expect("a", read(tcp.server, 1)));
      reader.await(WAITING);
      tcp.client.write(buffer("a"));
      reader.join();
    }
  }

  @Case
  static void selectorIsLevelTriggered(Path folder) throws Exception {
    try (Connection tcp = Connection.open();
        Selector selector = Selector.open()) {
      tcp.server.configureBlocking(false).register(selector, OP_READ);
      expect(0, selector.selectNow());
      tcp.client.write(buffer("a"));
      expect(1, selector.select(_ -> {}));
      expect(1, selector.selectNow(_ -> {}));
      expect(1, tcp.server.read(allocate(1)));
      expect(0, selector.selectNow(_ -> {}));
      tcp.client.close();
      expect(1, selector.select());
      expect(-1, tcp.server.read(allocate(1)));
    }
  }

  @Case
  static void selectorFollowsInterestAndClose(Path folder) throws Exception {
    try (Connection tcp = Connection.open();
        Selector selector = Selector.open()) {
      SelectionKey key = tcp.server.configureBlocking(false).register(selector, OP_READ);
      expect(0, selector.selectNow());
      key.interestOps(OP_READ | OP_WRITE);
      expect(1, selector.select());
      expect(OP_WRITE, key.readyOps());
      tcp.server.close();
      expect(0, selector.selectNow());
      expect(Set.of(), selector.keys());
      expect("", read(tcp.client, 1));
    }
  }

  @Case
  static void earlyWakeupsEndOneSelect(Path folder) throws Exception {
    try (Selector selector = Selector.open()) {
      selector.wakeup().wakeup();
      expect(0, selector.select());
      expectDelay(9, () -> expect(0, selector.select(10)));
    }
  }

  @Case
  static void wakeupAndInterruptEndBlockedSelect(Path folder) throws Exception {
    try (Selector selector = Selector.open()) {
      Task task = Task.startBlocked(selector::select);
      selector.wakeup();
      task.join();
      Task.startBlocked(selector::select).interruptAndJoin();
      expect(true, selector.isOpen());
    }
  }

  @Case
  static void scattersAndGathers(Path folder) throws Exception {
    try (Connection tcp = Connection.open()) {
      expect(5L, tcp.client.write(new ByteBuffer[] {buffer("ab"), buffer(""), buffer("cde")}));
      expectEventually(5, tcp.server.socket().getInputStream()::available);
      ByteBuffer[] parts = {allocate(3), ByteBuffer.allocateDirect(9)};
      expect(5L, tcp.server.read(parts));
      expect("abc", text(parts[0]));
      expect("de", text(parts[1]));
    }
  }

  @Case
  static void transfersFileToSocket(Path folder) throws Exception {
    try (Connection tcp = Connection.open();
        FileChannel file = FileChannel.open(Files.writeString(folder.resolve("file"), "abcdef"))) {
      expect(4L, file.transferTo(2, 99, tcp.client));
      expect("cdef", read(tcp.server, 4));
    }
  }

  @Case
  static void datagramsAreTruncatedAndMayBeEmpty(Path folder) throws Exception {
    try (DatagramChannel sender = bindUdp();
        DatagramChannel receiver = bindUdp()) {
      ByteBuffer received = allocate(2);
      sender.send(buffer("abcd"), receiver.getLocalAddress());
      expect(sender.getLocalAddress(), receiver.receive(received));
      expect("ab", text(received));
      sender.send(buffer(""), receiver.getLocalAddress());
      awaitReady(receiver, OP_READ);
      expect(sender.getLocalAddress(), receiver.receive(received.clear()));
      expect("", text(received));
      expect(null, receiver.receive(received));
    }
  }

  @Case
  static void oversizedDatagramIsRejected(Path folder) throws Exception {
    try (DatagramChannel sender = bindUdp();
        DatagramChannel receiver = bindUdp()) {
      expectThrows(
          SocketException.class, () -> sender.send(allocate(65536), receiver.getLocalAddress()));
    }
  }

  @Case
  static void connectedDatagramChannelIgnoresOtherSenders(Path folder) throws Exception {
    try (DatagramChannel sender = bindUdp();
        DatagramChannel receiver = bindUdp();
        DatagramChannel other = bindUdp()) {
      receiver.connect(sender.getLocalAddress());
      sender.connect(receiver.getLocalAddress());
      other.send(buffer("x"), receiver.getLocalAddress());
      sender.write(buffer("a"));
      expect("a", read(receiver, 1));
    }
  }

  @Case
  static void connectedDatagramChannelReportsClosedPort(Path folder) throws Exception {
    try (DatagramChannel sender = bindUdp();
        DatagramChannel receiver = bindUdp()) {
      sender.connect(receiver.getLocalAddress());
      receiver.close();
      sender.write(buffer("a"));
      expectThrows(PortUnreachableException.class, () -> read(sender, 1));
    }
  }

  @Case
  static void datagramReceiveEndsOnTimeoutOrClose(Path folder) throws Exception {
    try (var socket = new DatagramSocket(ANY_PORT)) {
      var packet = new DatagramPacket(new byte[1], 1);
      socket.setSoTimeout(10);
      expectDelay(
          10, () -> expectThrows(SocketTimeoutException.class, () -> socket.receive(packet)));
      socket.setSoTimeout(0);
      Task receiver =
          Task.startBlocked(
              () -> expectThrows(SocketException.class, () -> socket.receive(packet)));
      socket.close();
      receiver.join();
    }
  }

  @Case
  static void pipeIsBoundedAndEndsWithItsSink(Path folder) throws Exception {
    Pipe pipe = Pipe.open();
    try (Pipe.SinkChannel sink = pipe.sink();
        Pipe.SourceChannel source = pipe.source()) {
      sink.configureBlocking(false);
      int sent = fill(sink);
      sink.close();
      expect(sent, read(source, sent + 1).length());
      awaitReady(source, OP_READ);
    }
  }

  private static ServerSocketChannel listen() throws IOException {
    return ServerSocketChannel.open().bind(ANY_PORT);
  }

  private static DatagramChannel bindUdp() throws IOException {
    return DatagramChannel.open().bind(ANY_PORT);
  }

  private static void connectWithSelector(SocketChannel channel, SocketAddress address)
      throws IOException {
    channel.configureBlocking(false);
    if (!channel.connect(address)) {
      awaitReady(channel, OP_CONNECT);
      expect(true, channel.finishConnect());
    }
  }

  private static void awaitReady(SelectableChannel channel, int operation) throws IOException {
    try (Selector selector = Selector.open()) {
      SelectionKey key = channel.configureBlocking(false).register(selector, operation);
      expect(1, selector.select(30_000));
      expect(operation, key.readyOps());
    }
  }

  /// Writes until a non-blocking channel is full, and returns the number of bytes.
  private static int fill(WritableByteChannel channel) throws IOException {
    ByteBuffer chunk = allocate(65536);
    int total = 0;
    while (total < 64 << 20) {
      int count = channel.write(chunk.clear());
      if (count == 0) {
        expectAtLeast(1, total);
        return total;
      }
      total += count;
    }
    throw new AssertionError("expected a bounded buffer, but wrote " + total + " bytes");
  }

  private record Connection(SocketChannel client, SocketChannel server) implements Closeable {
    static Connection open() throws IOException {
      try (ServerSocketChannel listener = listen()) {
        return new Connection(SocketChannel.open(listener.getLocalAddress()), listener.accept());
      }
    }

    @Override
    public void close() throws IOException {
      client.close();
      server.close();
    }
  }
}
