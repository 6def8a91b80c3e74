package dev.labrys.cluster;

import dev.labrys.history.PublicApi;
import java.time.Duration;

/// A client of a system under test that performs one action at a time. Implement this interface to
/// test a system with the existing workloads.
///
/// A client is used by a single thread, which may be interrupted. Outcomes must be accurate: a
/// connection refused before anything was sent is a failure, whereas a timeout after sending is an
/// unknown outcome. A client must not resend a request if the first attempt may have arrived and
/// both could take effect.
@PublicApi
public interface Client extends AutoCloseable {

  /// Performs `action` and waits for the reply. Failures of the system are reported in the reply,
  /// not thrown.
  ///
  /// @param timeout the maximum time to wait
  /// @throws UnsupportedOperationException if the system does not support the action's model
  Reply invoke(Action action, Duration timeout);

  /// Closes the client's connections.
  @Override
  void close();

  /// Selects the node to which a client sends its requests.
  enum Routing {
    /// The leader, found by trying each node in turn.
    LEADER,
    /// The client's assigned node, for every request that the node can serve or forward.
    OWN_NODE
  }
}
