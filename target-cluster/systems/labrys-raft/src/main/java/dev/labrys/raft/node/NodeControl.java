package dev.labrys.raft.node;

import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.store.SessionCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/// Controls individual nodes for the test harness. Nodes are identified by their client address.
///
/// @param cluster the name of the cluster
/// @param timeout the timeout of each request
public record NodeControl(String cluster, Duration timeout) {

  /// Returns the status of `node`, or empty if it does not respond.
  public Optional<ServerStatus> status(String node) {
    try {
      return Optional.of(
          ServerStatus.read(new WireReader(perform(node, new NodeRequest.Status()))));
    } catch (IOException | WireFormatException _) {
      return Optional.empty();
    }
  }

  /// Stalls all timers of `node` for `duration`, as on an overloaded machine. Zero ends the stall.
  public void stallTimers(String node, Duration duration) throws IOException {
    perform(node, new NodeRequest.StallTimers(duration.toNanos()));
  }

  /// Speeds up the timers of `node` by the given parts per million, or slows them down if negative.
  public void driftTimers(String node, long millionths) throws IOException {
    perform(node, new NodeRequest.DriftTimers(millionths));
  }

  /// Injects a disk fault into `node`, replacing any earlier one.
  ///
  /// @param kind `healthy`, `stalled`, `full`, `read_only` or `failing`
  /// @param syncDelay the extra latency of each sync
  public void setDiskFault(String node, String kind, Duration syncDelay) throws IOException {
    FaultyFiles.Kind faultKind = FaultyFiles.Kind.valueOf(kind.toUpperCase(Locale.ROOT));
    perform(
        node, new NodeRequest.SetDiskFault(new FaultyFiles.Fault(faultKind, syncDelay.toNanos())));
  }

  /// Transfers leadership from the leader `node` to the server `target`, and waits for completion.
  public void transfer(String node, int target) throws IOException {
    perform(node, new NodeRequest.Transfer(new ServerId(target)));
  }

  /// Changes the voters of the cluster through the leader `node`, and waits for completion.
  public void members(String node, Collection<Integer> voters) throws IOException {
    perform(node, new NodeRequest.Membership(voters.stream().map(ServerId::new).toList()));
  }

  /// Executes `command` on `node` only.
  ///
  /// @throws IOException if it was not executed, or if the outcome is unknown
  public void execute(String node, Command command) throws IOException {
    SessionCommand unprotected = new SessionCommand.Unprotected(command.toBytes());
    perform(node, new NodeRequest.Command(unprotected.toBytes()));
  }

  private Bytes perform(String node, NodeRequest request) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try (ClientConnection connection =
        ClientConnection.open(HostPort.parse(node), cluster, deadline)) {
      return switch (connection.call(request, deadline)) {
        case NodeReply.Answered(Bytes answer) -> answer;
        case NodeReply.Refused(String reason, String _) ->
            throw new IOException("the node at %s refused: %s".formatted(node, reason));
        case NodeReply.Unknown(String reason) ->
            throw new IOException("unknown outcome on the node at %s: %s".formatted(node, reason));
      };
    }
  }
}
