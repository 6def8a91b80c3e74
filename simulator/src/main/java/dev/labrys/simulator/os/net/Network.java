package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.Kernel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The ports and connections of one host. Host N is named `nN`, and has the address 127.0.1.N.
///
/// If the programs of a host run in two processes of the simulator, each has a network. These
/// exchange the segments on loopback as packets for the host [#SIBLING], which are never lost.
public final class Network {
  /// The number by which each network of a divided host knows the other.
  public static final int SIBLING = 0;

  private static final int FIRST_EPHEMERAL_PORT = 32_768;
  private static final int EPHEMERAL_PORTS = 28_000;

  final Kernel kernel;
  final Map<Integer, TcpSocket> tcpPorts = new HashMap<>();
  final Map<Integer, UdpSocket> udpPorts = new HashMap<>();

  private final RandomGenerator random;
  private final Map<Long, Connection> connections = new LinkedHashMap<>();

  /// The IDs of the accepted connections, by those of their remote ends.
  private final Map<Long, Long> accepted = new HashMap<>();

  private final TreeMap<Integer, List<Segment>> outbox = new TreeMap<>();
  private Set<Integer> siblingPorts = Set.of();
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
        isRemote(host) ? address(host) : InetAddress.getLoopbackAddress(), port);
  }

  boolean isRemote(int host) {
    return host != kernel.number() && host != SIBLING;
  }

  int ephemeralPort() {
    int port;
    do {
      port = FIRST_EPHEMERAL_PORT + ++lastPort % EPHEMERAL_PORTS;
    } while (tcpPorts.containsKey(port) || udpPorts.containsKey(port));
    return port;
  }

  /// Returns whether a program of this host accepts connections on a port.
  public boolean isListening(int port) {
    return hasListener(port) || siblingPorts.contains(port);
  }

  private boolean hasListener(int port) {
    return tcpPorts.containsKey(port) && tcpPorts.get(port).isListening();
  }

  /// Returns the ports on which this network accepts connections, in order.
  public List<Integer> listeningPorts() {
    return tcpPorts.keySet().stream().filter(this::hasListener).sorted().toList();
  }

  /// Sets the [#listeningPorts] of the sibling.
  public void setSiblingPorts(Set<Integer> ports) {
    siblingPorts = ports;
  }

  /// Connects to a port of this host, for a client outside the program.
  public Connection connect(int port) {
    return connect(kernel.number(), ephemeralPort(), port);
  }

  Connection connect(int host, int localPort, int remotePort) {
    boolean isSibling = host == kernel.number() && siblingPorts.contains(remotePort);
    return open(isSibling ? SIBLING : host, localPort, remotePort).connect();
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

  private Connection open(int host, int localPort, int remotePort) {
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
      int sender = next.getKey() == SIBLING ? SIBLING : kernel.number();
      kernel.devices().send(next.getKey(), packet(sender, next.getValue()));
    }
  }

  private static byte[] packet(int sender, List<Segment> segments) {
    ByteBuffer packet = ByteBuffer.allocate(1 + segments.stream().mapToInt(Segment::size).sum());
    packet.put((byte) sender);
    segments.forEach(segment -> segment.write(packet));
    return packet.array();
  }

  /// Handles the segments of a packet that belong to this network's connections, and returns the
  /// packet for the sibling.
  public byte[] receiveOwn(int host, byte[] packet) {
    if (packet.length == 0) {
      receive(host, packet);
    }
    if (packet.length == 0 || connections.values().stream().noneMatch(each -> each.host == host)) {
      return packet;
    }
    ByteBuffer in = ByteBuffer.wrap(packet);
    int sender = in.get();
    List<Segment> own = new ArrayList<>();
    List<Segment> others = new ArrayList<>();
    while (in.hasRemaining()) {
      Segment segment = Segment.read(in);
      long end = sender == kernel.number() ? segment.from() : segment.to();
      (connections.containsKey(end) ? own : others).add(segment);
    }
    receive(host, packet(sender, own));
    return packet(sender, others);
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
    // A client in the sibling may write before it learns that its connection has been accepted.
    Connection connection =
        connections.get(
            host == SIBLING ? accepted.getOrDefault(segment.from(), segment.to()) : segment.to());
    if (segment.kind() == Segment.Kind.DATAGRAM) {
      if (udpPorts.containsKey(segment.toPort())) {
        udpPorts.get(segment.toPort()).arrive(host, segment);
      }
    } else if (segment.kind() == Segment.Kind.CONNECT && hasListener(segment.toPort())) {
      if (!accepted.containsKey(segment.from())) {
        Connection opened = open(host, segment.toPort(), segment.fromPort());
        accepted.put(segment.from(), opened.id);
        Objects.requireNonNull(tcpPorts.get(segment.toPort())).admit(opened, segment);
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
