package dev.labrys.simulator;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Applies a [CrashTrigger] to one simulated node.
final class CrashFaults {
  private static final int MILLION = 1_000_000;

  /// An update, such as that of a term and a vote, rarely takes more writes than this.
  private static final int WRITES_PER_UPDATE = 3;

  private final SimNode node;
  private final RandomGenerator random;
  private final Runnable onCrash;
  private final CrashPoints points;
  private Optional<CrashTrigger> current = Optional.empty();
  private ReplicaState before = ReplicaState.INITIAL;
  private int writesLeft;
  private int pointsPassed;

  CrashFaults(Simulation simulation, SimNode node, CrashPoints points, Runnable onCrash) {
    this.points = points;
    this.node = node;
    this.random = simulation.random("crashes " + node.number());
    this.onCrash = onCrash;
  }

  /// Sets or removes the trigger. Setting the same trigger again does not make it fire twice.
  void set(Optional<CrashTrigger> trigger) {
    if (!trigger.equals(current)) {
      current = trigger;
      before = node.state();
      writesLeft = 0;
      pointsPassed = 0;
      node.crashAt(trigger.map(this::crashPoint));
    }
  }

  private SimNode.CrashPoint crashPoint(CrashTrigger trigger) {
    return new SimNode.CrashPoint(
        output -> {
          boolean fires =
              matches(trigger.after(), output)
                  && (trigger.point() == 0
                      || (points.isAtPoint() && ++pointsPassed == trigger.point()))
                  && Randoms.below(random, MILLION) < trigger.chanceMillionths();
          if (fires) {
            onCrash.run();
            points.crash(node.number(), trigger.loss());
          }
          return fires;
        },
        trigger.loss() == CrashTrigger.Loss.POWER_LOSS);
  }

  private boolean matches(CrashTrigger.After after, Output output) {
    Summary summary = output instanceof Output.Send send ? send.summary() : Summary.NONE;
    Summary.Kind kind = summary.kind();
    return switch (after) {
      case SEND -> output instanceof Output.Send;
      case REPLY -> output instanceof Output.Reply;
      case WRITE -> output instanceof Output.Write;
      case TERM_WRITE -> isPartOfUpdate(output, node.state().term() > before.term());
      case RARE_WRITE -> isPartOfUpdate(output, isRare(output));
      case UNSYNCED_SEND ->
          (output instanceof Output.Send || output instanceof Output.Reply)
              && node.disk().hasUnsyncedWrites();
      case VOTE_REQUEST -> kind == Summary.Kind.VOTE_REQUEST;
      case VOTE -> kind == Summary.Kind.VOTE_RESPONSE && summary.isOk();
      case APPEND_REQUEST -> kind == Summary.Kind.APPEND_REQUEST;
      case APPEND_ACK -> kind == Summary.Kind.APPEND_RESPONSE && summary.isOk();
      case SNAPSHOT_MESSAGE ->
          kind == Summary.Kind.SNAPSHOT_REQUEST || kind == Summary.Kind.SNAPSHOT_RESPONSE;
    };
  }

  private boolean isRare(Output output) {
    return switch (output) {
      case Event.Truncate _, Event.Config _ -> true;
      case Event.Entry entry -> entry.index() <= before.log().lastIndex();
      case Event.Snapshot snapshot -> snapshot.index() > before.applied();
      default -> false;
    };
  }

  private boolean isPartOfUpdate(Output output, boolean beginsUpdate) {
    before = node.state();
    if (beginsUpdate) {
      writesLeft = WRITES_PER_UPDATE;
    }
    return output instanceof Output.Write && writesLeft-- > 0;
  }
}
