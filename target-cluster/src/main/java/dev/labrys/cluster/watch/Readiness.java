package dev.labrys.cluster.watch;

/// How to detect that a node is ready.
public sealed interface Readiness {

  /// The node logs a line that contains this text.
  record Line(String text) implements Readiness {}

  /// The node accepts connections on the named port.
  record Port(String port) implements Readiness {}
}
