package dev.labrys.nemesis.toxiproxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/// An address in Go's syntax, such as `127.0.0.1:5432`, `localhost:http`, `[::1]:80` or `:0`.
///
/// @param host a host name, an IP address, or empty for all interfaces
record HostPort(String host, int port) {
  private static final int PORTS = 1 << 16;

  /// Port numbers of well-known services.
  private static final Map<String, Integer> SERVICES =
      Map.of("ftp", 21, "ssh", 22, "smtp", 25, "domain", 53, "http", 80, "https", 443);

  /// Parses an address as Toxiproxy does. An empty string means all interfaces and any free port.
  ///
  /// @throws ListenException with Toxiproxy's error message if the address is malformed
  static HostPort parse(String text) throws ListenException {
    if (text.isEmpty()) {
      return new HostPort("", 0);
    }
    int colon = text.lastIndexOf(':');
    if (colon < 0 || text.endsWith("]")) {
      throw new ListenException("address %s: missing port in address".formatted(text));
    }
    String host = text.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    } else if (host.indexOf(':') >= 0) {
      throw new ListenException("address %s: too many colons in address".formatted(text));
    }
    return new HostPort(host, port(text.substring(colon + 1)));
  }

  private static int port(String text) throws ListenException {
    if (text.isEmpty()) {
      return 0;
    }
    if (text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      int port = text.length() > 9 ? PORTS : Integer.parseInt(text);
      if (port >= PORTS) {
        throw new ListenException("address %s: invalid port".formatted(text));
      }
      return port;
    }
    Integer known = SERVICES.get(text);
    if (known == null) {
      throw new ListenException("lookup tcp/%s: unknown port".formatted(text));
    }
    return known;
  }

  /// Returns whether the host is empty.
  boolean isWildcard() {
    return host.isEmpty();
  }

  /// Returns the host as an IP address.
  ///
  /// @throws IllegalArgumentException if the host is a name
  InetAddress literal() {
    return InetAddress.ofLiteral(host);
  }

  /// Returns the address to bind to, resolving the host name if necessary.
  InetSocketAddress resolve() throws ListenException {
    if (isWildcard()) {
      return new InetSocketAddress(port);
    }
    try {
      return new InetSocketAddress(InetAddress.getByName(host), port);
    } catch (IOException _) {
      throw new ListenException("lookup %s: no such host".formatted(host));
    }
  }

  /// Formats an address numerically, as the API reports it.
  static String text(InetSocketAddress address) {
    InetAddress host = address.getAddress();
    if (host.isAnyLocalAddress()) {
      return "[::]:" + address.getPort();
    }
    String ip = host.getHostAddress();
    return (ip.indexOf(':') < 0 ? ip : "[" + ip + "]") + ":" + address.getPort();
  }
}
