package jdk.internal.sim.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import jdk.internal.sim.Memory;

/// A UDP socket.
public final class UdpSocket extends Endpoint {
  private static final int MAX_DATAGRAM_BYTES = 65_507;
  private static final int MAX_QUEUED = 1_000;

  private final Deque<Datagram> queue = new ArrayDeque<>();
  private int remoteHost;
  private boolean isRefused;

  private record Datagram(InetSocketAddress sender, byte[] data) {}

  public UdpSocket() {}

  @Override
  boolean claim(int port) {
    return network.udpPorts.putIfAbsent(port, this) == null;
  }

  @Override
  public void connect(InetAddress address, int port) throws IOException {
    super.connect(address, port);
    remoteHost = network.host(address);
  }

  public void disconnect() {
    remote = null;
  }

  public int send(InetSocketAddress target, long address, int length) throws SocketException {
    if (length > MAX_DATAGRAM_BYTES) {
      throw new SocketException("Message too long");
    }
    int host = network.host(target.getAddress());
    isRefused =
        remote != null
            && host == network.machine.host
            && !network.udpPorts.containsKey(target.getPort());
    network.send(
        host,
        new Segment(
            Segment.Kind.DATAGRAM,
            0,
            0,
            local.getPort(),
            target.getPort(),
            0,
            0,
            0,
            Memory.read(address, length)));
    return length;
  }

  void arrive(int host, Segment segment) {
    if (queue.size() < MAX_QUEUED
        && (remote == null || (host == remoteHost && segment.fromPort() == remote.getPort()))) {
      queue.add(new Datagram(network.source(host, segment.fromPort()), segment.data()));
      changed();
    }
  }

  /// Returns the sender of the datagram that the next read returns.
  public Optional<InetSocketAddress> nextSender() {
    return Optional.ofNullable(queue.peek()).map(Datagram::sender);
  }

  @Override
  public int read(long address, int length) throws IOException {
    if (isRefused) {
      isRefused = false;
      throw new PortUnreachableException();
    }
    if (queue.isEmpty()) {
      return WOULD_BLOCK;
    }
    byte[] data = queue.remove().data;
    Memory.write(address, data, 0, Math.min(length, data.length));
    return Math.min(length, data.length);
  }

  @Override
  public int write(long address, int length) throws IOException {
    return send(remote, address, length);
  }

  @Override
  int readiness() {
    return OUT | (queue.isEmpty() ? 0 : IN) | (isRefused ? ERROR : 0);
  }

  @Override
  void release() {
    network.udpPorts.remove(local.getPort(), this);
  }
}
