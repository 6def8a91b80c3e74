package dev.labrys.cluster.process;

import dev.labrys.cluster.Address;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// A node that sends a byte to a peer on request, and reports whether it is echoed. It keeps one
/// connection to each peer.
final class PingNode {
  private static final int TIMEOUT_MILLIS = 500;
  private static final int MAX_SENT = 120;

  private final Map<Address, Socket> open = new HashMap<>();
  private int sent;

  private PingNode() {}

  /// Serves until it is terminated.
  ///
  /// @param arguments the host, the client port and the peer port
  public static void main(String... arguments) throws IOException {
    try (ServerSocket clients = listen(arguments[0], arguments[1]);
        ServerSocket peers = listen(arguments[0], arguments[2])) {
      Thread.ofPlatform().daemon().start(() -> echoAll(peers));
      System.out.println("READY");
      PingNode node = new PingNode();
      while (true) {
        try (Socket client = clients.accept()) {
          node.serve(client);
        }
      }
    }
  }

  private static ServerSocket listen(String host, String port) throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.bind(new InetSocketAddress(host, Integer.parseInt(port)));
    return socket;
  }

  private static void echoAll(ServerSocket peers) {
    try {
      while (true) {
        Socket peer = peers.accept();
        Thread.ofVirtual().start(() -> echo(peer));
      }
    } catch (IOException e) {
      System.out.println("no peer is heard any more: " + e);
    }
  }

  private static void echo(Socket peer) {
    try (peer) {
      peer.getInputStream().transferTo(peer.getOutputStream());
    } catch (IOException e) {
      System.out.println("a peer is gone: " + e);
    }
  }

  private void serve(Socket client) throws IOException {
    byte[] asked = client.getInputStream().readAllBytes();
    String[] peer = new String(asked, StandardCharsets.UTF_8).strip().split(" ", 2);
    boolean isHeard = speak(new Address(peer[0], Integer.parseInt(peer[1])));
    client.getOutputStream().write((isHeard ? "heard" : "mute").getBytes(StandardCharsets.UTF_8));
  }

  private boolean speak(Address peer) throws IOException {
    Socket socket = open.get(peer);
    if (socket == null) {
      socket = new Socket();
      try {
        socket.connect(new InetSocketAddress(peer.host(), peer.port()), TIMEOUT_MILLIS);
      } catch (SocketTimeoutException e) {
        socket.close();
        return false;
      }
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      open.put(peer, socket);
    }
    sent = (sent + 1) % MAX_SENT;
    OutputStream out = socket.getOutputStream();
    out.write(sent);
    try {
      // Data that was held arrives first.
      int heard = socket.getInputStream().read();
      while (heard >= 0 && heard != sent) {
        heard = socket.getInputStream().read();
      }
      return heard == sent;
    } catch (SocketTimeoutException e) {
      return false;
    }
  }
}
