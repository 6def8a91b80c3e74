package dev.labrys.nemesis.toxiproxy;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/// One of the two sockets of a connection. It is the source of one link and the destination of the
/// other.
final class Endpoint implements EventLoop.Handler {
  private final Connection connection;
  private final EventLoop loop;
  private SocketChannel channel;
  private SelectionKey key;
  private int interest;

  /// Takes ownership of `channel`, which need not be connected yet.
  Endpoint(SocketChannel channel, Connection connection, EventLoop loop) throws IOException {
    this.connection = connection;
    this.loop = loop;
    this.channel = channel;
    this.key = register(channel);
  }

  private SelectionKey register(SocketChannel opened) throws IOException {
    // Disable Nagle's algorithm, so that the proxy does not delay small writes.
    opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
    return loop.register(opened, this);
  }

  @Override
  public void onReady(int operations) {
    connection.onReady(this, operations);
  }

  /// Starts connecting, and returns whether the connection was established immediately. If not, the
  /// selector reports completion later. May be called again after a failure.
  boolean connect(SocketAddress address) throws IOException {
    if (!channel.isOpen()) {
      channel = SocketChannel.open();
      key = register(channel);
      interest = 0;
    }
    boolean isConnected = channel.connect(address);
    setInterest(isConnected ? 0 : SelectionKey.OP_CONNECT);
    return isConnected;
  }

  void finishConnect() throws IOException {
    if (!channel.finishConnect()) {
      throw new IOException("the selector reported a connection that is not complete");
    }
    setInterest(0);
  }

  int read(ByteBuffer into) throws IOException {
    return channel.read(into);
  }

  int write(ByteBuffer bytes) throws IOException {
    return channel.write(bytes);
  }

  void wantReads(boolean isWanted) {
    want(SelectionKey.OP_READ, isWanted);
  }

  void wantWrites(boolean isWanted) {
    want(SelectionKey.OP_WRITE, isWanted);
  }

  private void want(int operation, boolean isWanted) {
    setInterest(isWanted ? interest | operation : interest & ~operation);
  }

  private void setInterest(int operations) {
    if (operations != interest && key.isValid()) {
      interest = operations;
      key.interestOps(operations);
    }
  }

  /// Closes the socket.
  void close() {
    try {
      channel.close();
    } catch (IOException _) {
      // The channel is closed even if close() throws.
    }
  }

  /// Closes the socket with a TCP reset.
  void reset() {
    try {
      channel.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException _) {
      // Already closed, or never connected.
    }
    close();
  }
}
