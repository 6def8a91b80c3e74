package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.Kernel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The ports and connections of one host. Host N is named `nN`, and has the address 127.0.1.N.
public final class Network {
  private static final int FIRST_EPHEMERAL_PORT = 32_768;
  private static final int EPHEMERAL_PORTS = 28_000;

  final Kernel kernel;
  final Map<Integer, TcpSocket> tcpPorts = new HashMap<>();
  final Map<Integer, UdpSocket> udpPorts = new HashMap<>();

  private final RandomGenerator random;
  private final Map<Long, Connection> connections = new LinkedHashMap<>();

  /// The remote ends whose request for a connection has been accepted.
  private final Set<Long> accepted = new HashSet<>();

  private final TreeMap<Integer, List<Segment>> outbox = new TreeMap<>();
  private int lastPort;

  public Network(Kernel kernel, RandomGenerator random) {
    this.kernel = kernel;
    this.random = random;
    this.lastPort = random.nextInt(EPHEMERAL_PORTS);
  }

  public static InetAddress address(int host) {
    return InetAddress.ofLiteral("127.0.1." + host);
  }

  /// Returns the host with an address.
  public int host(InetAddress address) throws IOException {
    if (!address.isLoopbackAddress() && !address.isAnyLocalAddress()) {
      throw kernel.failure(Errno.ENETUNREACH);
    }
    byte[] bytes = address.getAddress();
    return bytes[2] == 1 ? bytes[3] : kernel.number();
  }

  /// Returns the address by which another host, or this one, is seen.
  InetSocketAddress source(int host, int port) {
    return new InetSocketAddress(
        host == kernel.number() ? InetAddress.getLoopbackAddress() : address(host), port);
  }

  int ephemeralPort() {
    int port;
    do {
      port = FIRST_EPHEMERAL_PORT + ++lastPort % EPHEMERAL_PORTS;
    } while (tcpPorts.containsKey(port) || udpPorts.containsKey(port));
    return port;
  }

  public boolean isListening(int port) {
    return tcpPorts.containsKey(port) && tcpPorts.get(port).isListening();
  }

  /// Connects to a port of this host, for a client outside the program.
  public Connection connect(int port) {
    return open(kernel.number(), ephemeralPort(), port).connect();
  }

  /// Returns two connected sockets, as for a pipe.
  public List<TcpSocket> pair() throws IOException {
    TcpSocket listener = new TcpSocket(this);
    listener.bind(InetAddress.getLoopbackAddress(), 0);
    listener.listen();
    TcpSocket sink = new TcpSocket(this);
    sink.connect(listener.local().getAddress(), listener.local().getPort());
    TcpSocket source = Objects.requireNonNull(listener.accept());
    listener.close();
    return List.of(source, sink);
  }

  /// Returns two datagram sockets that are connected to each other.
  public List<UdpSocket> datagramPair() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    UdpSocket first = new UdpSocket(this);
    UdpSocket second = new UdpSocket(this);
    first.bind(loopback, 0);
    second.connect(loopback, first.local().getPort());
    first.connect(loopback, second.local().getPort());
    return List.of(first, second);
  }

  Connection open(int host, int localPort, int remotePort) {
    Connection connection = new Connection(this, random.nextLong(), host, localPort, remotePort);
    connections.put(connection.id, connection);
    return connection;
  }

  void send(int host, Segment segment) {
    kernel.markBusy();
    if (host == kernel.number()) {
      deliver(host, segment);
    } else {
      outbox.computeIfAbsent(host, _ -> new ArrayList<>()).add(segment);
    }
  }

  /// Sends one packet to each host for which there are segments.
  public void flush() {
    while (!outbox.isEmpty()) {
      Map.Entry<Integer, List<Segment>> next = outbox.pollFirstEntry();
      ByteBuffer packet =
          ByteBuffer.allocate(1 + next.getValue().stream().mapToInt(Segment::size).sum());
      packet.put((byte) kernel.number());
      next.getValue().forEach(segment -> segment.write(packet));
      kernel.devices().send(next.getKey(), packet.array());
    }
  }

  /// Handles a packet. A host whose process was killed sends an empty one, and then returns all
  /// that it gets. The notice may be late, so only the returned probes close connections.
  public void receive(int host, byte[] packet) {
    if (packet.length == 0) {
      connections.values().stream().filter(each -> each.host == host).forEach(Connection::probe);
      return;
    }
    ByteBuffer in = ByteBuffer.wrap(packet);
    boolean isReturned = in.get() == kernel.number();
    while (in.hasRemaining()) {
      Segment segment = Segment.read(in);
      if (!isReturned) {
        deliver(host, segment);
      } else if (connections.containsKey(segment.from())) {
        connections.get(segment.from()).returned(segment);
      }
    }
  }

  private void deliver(int host, Segment segment) {
    Connection connection = connections.get(segment.to());
    if (segment.kind() == Segment.Kind.DATAGRAM) {
      if (udpPorts.containsKey(segment.toPort())) {
        udpPorts.get(segment.toPort()).arrive(host, segment);
      }
    } else if (segment.kind() == Segment.Kind.CONNECT && isListening(segment.toPort())) {
      if (accepted.add(segment.from())) {
        Objects.requireNonNull(tcpPorts.get(segment.toPort()))
            .admit(open(host, segment.toPort(), segment.fromPort()), segment);
      }
    } else if (connection != null && connection.expects(segment)) {
      connection.receive(segment);
    } else if (segment.kind() != Segment.Kind.RESET) {
      send(host, segment.reset());
    }
  }

  void remove(Connection connection) {
    connections.remove(connection.id);
  }
}
