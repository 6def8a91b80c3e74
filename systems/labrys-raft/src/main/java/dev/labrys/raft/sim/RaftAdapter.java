package dev.labrys.raft.sim;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.Replica;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.wire.Wire;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A [Replica] as a step function, which both the simulator and the server run.
public final class RaftAdapter implements Node {
  private final RaftSetup setup;
  private final GroupCommit groupCommit;
  private @Nullable EffectRunner shell;

  /// Which of the writes that are waiting for the disk share one sync.
  public enum GroupCommit {
    /// Those with no other effect between them, which gives the simulator more states to crash in.
    ADJACENT_WRITES,
    /// All of them. Otherwise, a follower on a real disk handles only one message per sync.
    ALL_WRITES
  }

  public RaftAdapter(RaftSetup setup, GroupCommit groupCommit) {
    this.setup = setup;
    this.groupCommit = groupCommit;
  }

  /// Returns all files of a node that has stored nothing but the initial voters.
  public static Map<String, byte[]> initialFiles(List<Integer> voters) {
    return Storage.initialFiles(configuration(voters));
  }

  static Configuration configuration(List<Integer> voters) {
    return new Configuration(voters.stream().map(ServerId::new).toList(), List.of(), List.of());
  }

  /// Describes the payload of a message.
  public static Summary summary(byte[] data) throws WireFormatException {
    return EventReporter.summary(Wire.message(Bytes.wrap(data, 0, data.length)));
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> outputs) {
    if (input instanceof Input.Stop) {
      return;
    }
    try {
      if (input instanceof Input.Start start) {
        shell = new EffectRunner(start, setup, groupCommit, outputs);
      }
      Objects.requireNonNull(shell).handle(nowNanos, input, outputs);
    } catch (WireFormatException e) {
      outputs.accept(new Output.Crash(String.valueOf(e.getMessage())));
    }
  }
}
