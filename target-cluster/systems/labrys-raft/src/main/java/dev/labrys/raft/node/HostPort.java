package dev.labrys.raft.node;

import java.net.InetSocketAddress;

/// A host name or address with a port; port 0 means any free port.
record HostPort(String host, int port) {

  /// Any free port on the loopback interface.
  static final HostPort LOOPBACK = new HostPort("127.0.0.1", 0);

  private static final int PORT_COUNT = 1 << 16;

  HostPort {
    if (host.isBlank() || port < 0 || port >= PORT_COUNT) {
      throw invalidAddress(host + ":" + port);
    }
  }

  /// Parses `host:port`, with an IPv6 host in brackets.
  ///
  /// @throws IllegalArgumentException if the text is malformed
  static HostPort parse(String text) {
    int colon = text.lastIndexOf(':');
    try {
      String host = text.substring(0, Math.max(0, colon)).replaceFirst("^\\[(.*)]$", "$1");
      return new HostPort(host, Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException _) {
      throw invalidAddress(text);
    }
  }

  private static IllegalArgumentException invalidAddress(String text) {
    return new IllegalArgumentException(
        "invalid address '%s': expected host:port, for example 127.0.0.1:7001".formatted(text));
  }

  /// Returns the address to which a socket is bound.
  static HostPort of(InetSocketAddress bound) {
    return new HostPort(bound.getAddress().getHostAddress(), bound.getPort());
  }

  /// Resolves the host name, which may block.
  InetSocketAddress resolve() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
  }
}
