package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Errno;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What TCP and UDP sockets share: addresses and options.
public abstract sealed class Endpoint extends Pollable permits TcpSocket, UdpSocket {
  public static final Option LINGER = new Option(1, 13);
  private static final Option SEND_BUFFER = new Option(1, 7);
  private static final Option RECEIVE_BUFFER = new Option(1, 8);

  /// The values of the socket options. Only `SO_LINGER` has an effect.
  public final Map<Option, Integer> options =
      new HashMap<>(Map.of(LINGER, -1, SEND_BUFFER, 1 << 17, RECEIVE_BUFFER, 1 << 17));

  final Network network;
  InetSocketAddress local = new InetSocketAddress(InetAddress.ofLiteral("0.0.0.0"), 0);
  @Nullable InetSocketAddress remote;

  /// The arguments of `setsockopt` on Linux.
  public record Option(int level, int name) {}

  Endpoint(Network network) {
    this.network = network;
  }

  /// Takes a port, and returns false if it is in use.
  abstract boolean claim(int port);

  public final void bind(InetAddress address, int port) throws IOException {
    if (network.host(address) != network.kernel.number()) {
      throw network.kernel.failure(Errno.EADDRNOTAVAIL);
    }
    int chosen = port == 0 ? network.ephemeralPort() : port;
    if (!claim(chosen)) {
      throw network.kernel.failure(Errno.EADDRINUSE);
    }
    local = new InetSocketAddress(InetAddress.getByAddress(address.getAddress()), chosen);
  }

  public void connect(InetAddress address, int port) throws IOException {
    boolean isLocal = network.host(address) == network.kernel.number();
    if (local.getPort() == 0) {
      bind(local.getAddress(), 0);
    }
    if (local.getAddress().isAnyLocalAddress()) {
      local =
          new InetSocketAddress(
              isLocal ? InetAddress.getLoopbackAddress() : Network.address(network.kernel.number()),
              local.getPort());
    }
    remote = new InetSocketAddress(InetAddress.getByAddress(address.getAddress()), port);
  }

  public final InetSocketAddress local() {
    return local;
  }

  public final @Nullable InetSocketAddress remote() {
    return remote;
  }
}
