package dev.labrys.nemesis.toxiproxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// An upstream server for tests. It runs a handler for each client on a virtual thread.
public final class Backend implements TestBed.Resource {
  private static final int BACKLOG = 1024;

  private final ServerSocket listener;
  private final ConcurrentLinkedQueue<Peer> open = new ConcurrentLinkedQueue<>();
  private final LinkedBlockingQueue<Peer> arrived = new LinkedBlockingQueue<>();
  private final Handler handler;

  /// Serves one client.
  interface Handler {
    void serve(Peer client) throws IOException;
  }

  private Backend(ServerSocket listener, Handler handler) {
    this.listener = listener;
    this.handler = handler;
  }

  /// Returns a backend that runs `handler` for each client and leaves the socket open.
  static Backend withHandler(Handler handler) {
    return at(0, handler);
  }

  static Backend at(int port, Handler handler) {
    try {
      ServerSocket listener = new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
      Backend backend = new Backend(listener, handler);
      Thread.ofVirtual().name("backend").start(backend::accept);
      return backend;
    } catch (IOException failed) {
      throw new AssertionError("cannot start the backend", failed);
    }
  }

  /// Returns an echo server.
  static Backend echo() {
    return withHandler(Peer::echo);
  }

  /// Returns a backend that only accepts connections, which the test gets from [#next].
  public static Backend silent() {
    return withHandler(_ -> {});
  }

  /// Returns a backend that sends `bytes` to every client.
  static Backend greeting(byte[] bytes) {
    return withHandler(client -> client.send(bytes));
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket socket = listener.accept();
        Peer peer = Peer.of(socket);
        open.add(peer);
        arrived.add(peer);
        Thread.ofVirtual().name("backend-client").start(() -> serve(peer));
      } catch (IOException _) {
        // The server socket was closed.
      }
    }
  }

  private void serve(Peer peer) {
    try {
      handler.serve(peer);
    } catch (IOException _) {
      peer.close();
    }
  }

  int port() {
    return listener.getLocalPort();
  }

  String address() {
    return "127.0.0.1:" + port();
  }

  /// Returns the next accepted connection, in order of arrival.
  public Peer next() throws InterruptedException {
    Peer peer = arrived.poll(TestBed.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    if (peer == null) {
      throw new AssertionError("no client connected to the backend");
    }
    return peer;
  }

  /// Returns the number of accepted connections that [#next] has not returned yet.
  public int waiting() {
    return arrived.size();
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException failed) {
      throw new AssertionError("cannot close the backend", failed);
    }
    open.forEach(Peer::close);
  }
}
