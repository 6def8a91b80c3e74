package dev.labrys.simulator.server;

/// Passes requests to a port of a program, and its answers back.
public interface PortSessions {
  /// Sends a request, whose reply will have the same `id`.
  void send(long id, byte[] request);

  /// Closes all connections. Pending requests get no reply.
  void close();
}
