package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Errno;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/// A UDP socket.
public final class UdpSocket extends Endpoint {
  private static final int MAX_DATAGRAM_BYTES = 65_507;
  private static final int MAX_QUEUED = 1_000;

  private final Deque<Datagram> queue = new ArrayDeque<>();
  private int remoteHost;
  private boolean isRefused;

  private record Datagram(InetSocketAddress sender, Segment segment) {}

  public UdpSocket(Network network) {
    super(network);
  }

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

  public void send(InetSocketAddress target, byte[] data) throws IOException {
    if (data.length > MAX_DATAGRAM_BYTES) {
      throw network.kernel.failure(Errno.EMSGSIZE);
    }
    int host = network.host(target.getAddress());
    isRefused =
        remote != null
            && host == network.kernel.number()
            && !network.udpPorts.containsKey(target.getPort());
    epolls.forEach(epoll -> epoll.isQuiet = false);
    network.send(
        host,
        new Segment(Segment.Kind.DATAGRAM, 0, 0, local.getPort(), target.getPort(), 0, 0, 0, data));
  }

  void arrive(int host, Segment segment) {
    if (queue.size() < MAX_QUEUED
        && (remote == null || (host == remoteHost && segment.fromPort() == remote.getPort()))) {
      queue.add(new Datagram(network.source(host, segment.fromPort()), segment));
      changed();
    }
  }

  /// Returns the sender of the datagram that the next read returns.
  public Optional<InetSocketAddress> nextSender() {
    return Optional.ofNullable(queue.peek()).map(Datagram::sender);
  }

  @Override
  public byte[] take(int limit) throws IOException {
    if (isRefused) {
      isRefused = false;
      throw network.kernel.failure(Errno.ECONNREFUSED);
    }
    byte[] data = queue.isEmpty() ? new byte[0] : queue.remove().segment.data();
    return Arrays.copyOf(data, Math.min(limit, data.length));
  }

  @Override
  public void write(byte[] data) throws IOException {
    if (remote == null) {
      throw network.kernel.failure(Errno.ENOTCONN);
    }
    send(remote, data);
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
