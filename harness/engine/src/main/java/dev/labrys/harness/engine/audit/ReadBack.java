package dev.labrys.harness.engine.audit;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Reply;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FailureReason;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.Context;
import dev.labrys.workload.Generator;
import dev.labrys.workload.WorkloadPlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Performs reads and those that follow from them on new connections, and repeats each until it
/// succeeds or the [RetryBudget] is exhausted.
final class ReadBack {

  private final RetryBudget budget;
  private final Queue<Action> due;

  /// The reads that have failed, and wait for the next round.
  private final List<Action> failed = new ArrayList<>();

  private final Map<Action, Long> invokedNanos = new HashMap<>();
  private final Map<Action, Value> outputs = new LinkedHashMap<>();
  private BiFunction<Action, Value, Optional<Action>> followUp = (_, _) -> Optional.empty();
  private long followUpsLeft;
  private long nextRoundNanos;
  private boolean hasGivenUp;
  private boolean lacksStateMachine = true;
  private int succeeded;
  private String error = "the audit was cut short";

  ReadBack(Collection<Action> reads, RetryBudget budget) {
    this.due = new ArrayDeque<>(reads);
    this.budget = budget;
  }

  /// Also performs the reads that `workload` derives from the results, and returns this object.
  ///
  /// @param max limits the reads of an object that never ends
  ReadBack continuing(WorkloadPlan workload, long max) {
    followUp = workload::nextFinalRead;
    followUpsLeft = max;
    return this;
  }

  /// Performs the reads on the pool that `connect` opens, and returns this object.
  ReadBack perform(Function<ClientPool.Listener, ClientPool> connect) throws InterruptedException {
    if (!due.isEmpty()) {
      try (ClientPool pool = connect.apply(this::completed)) {
        budget.await(pool.run(this::next, () -> 0), pool::stop);
      }
    }
    return this;
  }

  private synchronized Generator.Choice next(Context context, RandomGenerator unused) {
    long nowNanos = budget.nowNanos();
    if (hasGivenUp || (due.isEmpty() && failed.isEmpty() && context.busy() == 0)) {
      return new Generator.Done();
    }
    if (due.isEmpty() && nowNanos >= nextRoundNanos) {
      due.addAll(failed);
      failed.clear();
    }
    Action read = due.poll();
    if (read == null) {
      return new Generator.Wait(
          failed.isEmpty() ? Generator.NO_TIME : context.timeNanos() + nextRoundNanos - nowNanos,
          this::next);
    }
    invokedNanos.put(read, nowNanos);
    return new Generator.Act(read, this::next);
  }

  private synchronized void completed(Action read, long timeNanos, Reply reply) {
    lacksStateMachine &= reply.reason() == FailureReason.NO_STATE_MACHINE;
    if (reply.outcome() instanceof Outcome.Ok(Value output)) {
      budget.renew();
      succeeded++;
      outputs.put(read, output);
      followUp
          .apply(read, output)
          .ifPresent(next -> {
            if (followUpsLeft-- > 0) {
              due.add(next);
            }
          });
    } else {
      if (failed.isEmpty()) {
        nextRoundNanos = timeNanos + budget.backoffNanos();
      }
      failed.add(read);
      error = "%s of key %s: %s".formatted(read.function(), read.key(), reply.remark());
      hasGivenUp |= budget.isExhaustedAt(invokedNanos.getOrDefault(read, timeNanos));
    }
  }

  /// Returns the last result of each read that has succeeded.
  synchronized Map<Action, Value> outputs() {
    return new LinkedHashMap<>(outputs);
  }

  /// Returns whether the node has answered each read by saying that it has no state machine.
  synchronized boolean lacksStateMachine() {
    return lacksStateMachine && !failed.isEmpty();
  }

  synchronized boolean isComplete() {
    return due.isEmpty() && failed.isEmpty();
  }

  synchronized Entry.Audited toEntry(AuditStep step, String node) {
    return budget.toEntry(step, node, succeeded, due.size() + failed.size(), error);
  }
}
