package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/// Checks connectivity in both directions between this machine and a Toxiproxy server by sending a
/// byte through a proxy.
final class Reachability {
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int BYTE = 42;

  private Reachability() {}

  /// Checks the server.
  ///
  /// @throws IOException if the byte does not arrive
  static void require(ToxiproxyLinks links, Address api) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket node = new ServerSocket(0, 1, loopback)) {
      node.setSoTimeout(TIMEOUT_MILLIS);
      Address upstream = new Address(loopback.getHostAddress(), node.getLocalPort());
      Address proxy =
          links.between(new Party.Clients(), NodeId.numbered(1), upstream, upstream.host());
      if (!isForwarded(node, proxy)) {
        throw new IOException("data sent through a proxy did not arrive");
      }
    } catch (IOException e) {
      throw new IOException(
          ("the Toxiproxy server at %s cannot proxy local connections; run it on this machine,"
                  + " in the host network: %s")
              .formatted(api, e.getMessage()),
          e);
    }
  }

  private static boolean isForwarded(ServerSocket node, Address proxy) throws IOException {
    try (Socket client = new Socket()) {
      client.connect(new InetSocketAddress(proxy.host(), proxy.port()), TIMEOUT_MILLIS);
      client.getOutputStream().write(BYTE);
      try (Socket accepted = node.accept()) {
        accepted.setSoTimeout(TIMEOUT_MILLIS);
        return accepted.getInputStream().read() == BYTE;
      }
    }
  }
}
