package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// See [Generator#paced].
///
/// @param dueNanos when the next action is due
record Paced(Pace pace, long dueNanos, Generator source) implements Generator {

  /// The maximum backlog that late clients catch up on.
  private static final long MAX_BACKLOG_NANOS = 100_000_000;

  @Override
  public Choice next(Context context, RandomGenerator random) {
    if (context.timeNanos() < dueNanos) {
      return new Wait(dueNanos, this);
    }
    return switch (source.next(context, random)) {
      case Act(Action action, Generator rest) -> {
        long baseNanos = Math.max(dueNanos, context.timeNanos() - MAX_BACKLOG_NANOS);

        yield new Act(action, new Paced(pace, pace.after(baseNanos, random), rest));
      }
      case Wait(long untilNanos, Generator rest, Scope scope) ->
          new Wait(untilNanos, new Paced(pace, dueNanos, rest), scope);
      case Done done -> done;
    };
  }

  @Override
  public Generator unpaced() {
    return source;
  }

  @Override
  public Generator finalReads() {
    return source.finalReads();
  }

  @Override
  public Generator completed(int client, Action action, Outcome outcome) {
    return new Paced(pace, dueNanos, source.completed(client, action, outcome));
  }

  /// A retry does not wait, but counts against the rate.
  @Override
  public Optional<Act> retry(Action failed, Context context, RandomGenerator random) {
    return source
        .retry(failed, context, random)
        .map(act ->
            new Act(act.action(), new Paced(pace, pace.after(dueNanos, random), act.rest())));
  }
}
