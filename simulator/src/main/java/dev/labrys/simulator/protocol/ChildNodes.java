package dev.labrys.simulator.protocol;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.history.record.node.RunawayLimit;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.api.Nodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The nodes of one run, hosted in a child process that is replaced if it exits or hangs.
///
/// Nodes are deterministic, so repeating their inputs restores them in a new child. The exit of one
/// node therefore leaves the others running. A step that runs out of time or memory is repeated in
/// the same way: if the host or an earlier run was to blame, the run continues as if nothing had
/// happened.
final class ChildNodes implements Nodes {
  static final int MAX_OUTPUTS_PER_STEP = 100_000;

  /// The amount by which each earlier step raises [#MAX_OUTPUTS_PER_STEP], because a node reports
  /// its whole log when it starts.
  private static final int MAX_OUTPUTS_PER_EARLIER_STEP = 10;

  /// A run whose inputs take more memory than this can't be restored.
  private static final long MAX_JOURNAL_BYTES = 64 << 20;

  private static final int BYTES_PER_STEP = 128;

  /// The timeout of a step that has hung before. A failed run is repeated to save and explain it.
  private static final Duration REPEATED_HANG_TIMEOUT = Duration.ofSeconds(1);

  private final ChildPool pool;
  private final Runnable onClose;

  /// The steps of the running nodes since they started, in order.
  private final List<Exchange> journal = new ArrayList<>();

  private final BitSet running = new BitSet();
  private final List<Output> outputs = new ArrayList<>();
  private final Map<Integer, Consumer<Debuggee>> breakpoints = new HashMap<>();
  private Child child;
  private long journalBytes;
  private long steps;

  /// A hash of the nodes, times and outputs of the steps so far.
  private long fingerprint;

  /// Whether the child has hosted only this run.
  private boolean isChildNew;

  private boolean hasFailed;

  private record Exchange(int node, long nowNanos, Input input, Child.Done ending) {}

  ChildNodes(ChildPool pool, Child child, Runnable onClose) {
    this.onClose = onClose;
    this.pool = pool;
    this.child = child;
  }

  @Override
  public void step(int node, long nowNanos, Input input, Consumer<Output> consumer) {
    if (hasFailed) {
      throw new AdapterException("the program has already failed");
    }
    boolean isStop = input instanceof Input.Stop;
    outputs.clear();
    try {
      if (!isStop || (running.get(node) && !child.isClosed())) {
        perform(node, nowNanos, input);
      }
      if (isStop) {
        forget(node);
      }
    } catch (AdapterException | LimitException e) {
      hasFailed = true;
      throw e;
    } finally {
      child.takePrinted().forEach(consumer);
      outputs.forEach(consumer);
    }
  }

  @Override
  public void breakAtNextStep(int node, Consumer<Debuggee> pause) {
    breakpoints.put(node, pause);
  }

  private void perform(int node, long nowNanos, Input input) {
    boolean isFirstStart = steps++ == 0 && input instanceof Input.Start;
    running.set(node);
    if (child.isClosed()) {
      restore("the process of all nodes has exited");
    }
    Optional.ofNullable(breakpoints.remove(node))
        .ifPresent(pause -> pause.accept(child.debug(node, nowNanos, input)));
    Child.Ending ending = firstAttempt(node, nowNanos, input);
    if (ending instanceof Child.Exhausted first) {
      if (isFirstStart && first.limit() == RunawayLimit.STEP_TIME) {
        throw child.fail("hung or did not flush: it sent no 'done'");
      }
      blameIfOwn(first, node);
      restore(first.evidence());
      outputs.clear();
      ending = child.step(node, nowNanos, input, maxOutputs(), outputs::add);
      if (ending instanceof Child.Exhausted second && second.limit() != first.limit()) {
        throw new AdapterException(second.evidence());
      }
    }
    switch (ending) {
      case Child.Done done -> remember(new Exchange(node, nowNanos, input, done));
      case Child.Exhausted again -> {
        if (again.limit() == RunawayLimit.STEP_TIME) {
          pool.rememberHang(fingerprint, again);
        }
        throw new LimitException(again.limit(), node, again.evidence());
      }
      case Child.Exited exit when isFirstStart && !exit.isBySignal() ->
          throw child.fail(
              "refused to start, perhaps because of a setting: it exited with code " + exit.code());
      // The outputs of a stop are ignored, so a crash would go unnoticed.
      case Child.Exited exit when input instanceof Input.Stop ->
          throw child.fail("exited with code " + exit.code());
      case Child.Exited exit -> {
        forget(node);
        outputs.add(exit.crash());
      }
    }
  }

  /// @throws LimitException if the step hangs where it did in an earlier execution of this run
  private Child.Ending firstAttempt(int node, long nowNanos, Input input) {
    fingerprint = 31 * (31 * fingerprint + node) + nowNanos;
    Optional<Child.Exhausted> hang = pool.hangAt(fingerprint);
    if (hang.isEmpty()) {
      return child.step(node, nowNanos, input, maxOutputs(), outputs::add);
    }
    Child.Ending ending =
        child.step(node, nowNanos, input, maxOutputs(), outputs::add, REPEATED_HANG_TIMEOUT);
    if (ending instanceof Child.Exhausted again && again.limit() == RunawayLimit.STEP_TIME) {
      throw new LimitException(again.limit(), node, hang.get().evidence());
    }
    return ending;
  }

  private long maxOutputs() {
    return MAX_OUTPUTS_PER_STEP + MAX_OUTPUTS_PER_EARLIER_STEP * steps;
  }

  /// Throws a [LimitException] if a child that has hosted only this run has exhausted a resource of
  /// its own. A leak need not fill the heap in the same step twice, but no other run can have
  /// filled it.
  private void blameIfOwn(Child.Ending ending, int node) {
    if (isChildNew && ending instanceof Child.Exhausted own && !own.dependsOnHost()) {
      throw new LimitException(own.limit(), node, own.evidence());
    }
  }

  private void remember(Exchange step) {
    fingerprint = 31 * fingerprint + step.ending().checksum();
    journalBytes +=
        BYTES_PER_STEP
            + switch (step.input()) {
              case Input.Message message -> message.data().length;
              case Input.Request(long _, byte[] request) -> request.length;
              default -> 0;
            };
    if (journalBytes > MAX_JOURNAL_BYTES) {
      journal.clear();
    } else {
      journal.add(step);
    }
  }

  private void forget(int node) {
    running.clear(node);
    journal.removeIf(step -> step.node() == node);
  }

  /// Replaces the child, and brings the running nodes back to their current state.
  private void restore(String cause) {
    if (journalBytes > MAX_JOURNAL_BYTES) {
      throw new AdapterException(
          "the run is too long to repeat in a new process after this: " + cause);
    }
    try {
      child = pool.start();
    } catch (IOException e) {
      throw new AdapterException("the program could not be restarted: " + e.getMessage(), e);
    }
    isChildNew = true;
    for (Exchange step : journal) {
      Child.Ending ending =
          child.step(step.node(), step.nowNanos(), step.input(), maxOutputs(), _ -> {});
      child.clearOutput();
      blameIfOwn(ending, step.node());
      if (!ending.equals(step.ending())) {
        throw new AdapterException("the run did not repeat in a new process after this: " + cause);
      }
    }
  }

  @Override
  public void close() {
    if (!hasFailed && running.isEmpty() && child.isReusable()) {
      pool.release(child);
    } else {
      child.close();
    }
    onClose.run();
  }
}
