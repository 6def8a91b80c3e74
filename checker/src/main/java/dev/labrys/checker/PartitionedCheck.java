package dev.labrys.checker;

import dev.labrys.checker.Verdict.Certificate;
import dev.labrys.checker.internal.CertificateVerifier;
import dev.labrys.checker.internal.Decision;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One run of the checker: checks all partitions of a history and stops at the first contradiction.
///
/// Partitions are checked in rounds with growing budgets, so that a hard partition does not delay
/// an easy contradiction in another. Each round restarts the undecided partitions from scratch.
/// This wastes little work, because the budgets grow quickly, and avoids keeping the tables of all
/// partitions in memory.
///
/// Results are recorded in the order of the partitions, so threads don't change which contradiction
/// is reported. The exception is the last, unlimited round, which ends at any contradiction.
///
/// @param <S> the state of the model
public final class PartitionedCheck<S> {
  private static final long[] ROUNDS = {1 << 13, 1 << 19, Long.MAX_VALUE};

  private final PartitionChecker<S> checker;
  private final List<Partition> partitions;
  private final SearchLimits limits;
  private final @Nullable Decision[] decisions;
  private boolean hasContradiction;
  private Verdict.Effort effort = new Verdict.Effort(0, 0, 0, 0);

  PartitionedCheck(PartitionChecker<S> checker, List<Partition> partitions, SearchLimits limits) {
    this.checker = checker;
    this.partitions = partitions;
    this.limits = limits;
    this.decisions = new Decision[partitions.size()];
  }

  void run(int threads, long startNanos, long operations) {
    for (long effortPerPartition : ROUNDS) {
      int[] order = undecided();
      if (threads == 1 || order.length == 1) {
        for (int index : order) {
          // A single remaining partition cannot delay any other, so it needs no limit.
          record(index, decide(index, order.length == 1 ? Long.MAX_VALUE : effortPerPartition));
        }
      } else if (order.length > 0) {
        runOnThreads(threads, order, effortPerPartition);
      }
    }
    long configurations = 0;
    for (int i = 0; i < partitions.size(); i++) {
      Decision decision = decisions[i];
      configurations += decision == null ? 0 : decision.configurations();
    }
    effort =
        new Verdict.Effort(
            operations, partitions.size(), configurations, System.nanoTime() - startNanos);
  }

  /// Returns the partitions without a final result, the largest first.
  private int[] undecided() {
    return IntStream.range(0, partitions.size())
        .filter(i -> {
          Decision decision = decisions[i];
          return decision == null || decision.answer() instanceof SearchAnswer.Undecided;
        })
        .boxed()
        .sorted(Comparator.comparingInt(i -> -partitions.get(i).size()))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  private void runOnThreads(int threads, int[] order, long effortPerPartition) {
    ExecutorService pool =
        Executors.newFixedThreadPool(
            threads, Thread.ofPlatform().daemon().name("labrys-checker").factory());
    try {
      List<Future<@Nullable Decision>> tasks = new ArrayList<>();
      for (int index : order) {
        tasks.add(pool.submit(() -> decide(index, effortPerPartition)));
      }
      for (int i = 0; i < order.length && !hasContradiction; i++) {
        record(order[i], tasks.get(i).get());
      }
    } catch (InterruptedException e) {
      // The partitions left undecided make the verdict *undecided*.
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      pool.shutdownNow();
      pool.close();
    }
  }

  private @Nullable Decision decide(int index, long effort) {
    if (limits.isReached()) {
      return null;
    }
    Decision decision = checker.decide(partitions.get(index), limits, effort);
    if (effort == Long.MAX_VALUE && decision.answer() instanceof SearchAnswer.Contradiction) {
      limits.isCancelled().set(true);
    }
    return decision;
  }

  private void record(int index, @Nullable Decision decision) {
    if (decision != null) {
      decisions[index] = decision;
      hasContradiction = decision.answer() instanceof SearchAnswer.Contradiction;
      limits.isCancelled().compareAndSet(false, hasContradiction);
    }
  }

  Status status() {
    Status status = Status.VALID;
    for (int i = 0; i < partitions.size(); i++) {
      Decision decision = decisions[i];
      SearchAnswer answer = decision == null ? SearchAnswer.Undecided.INSTANCE : decision.answer();
      status =
          status.worse(
              switch (answer) {
                case SearchAnswer.Linearizable valid -> Status.VALID;
                case SearchAnswer.Contradiction invalid -> Status.INVALID;
                case SearchAnswer.Undecided none -> Status.UNKNOWN;
                case SearchAnswer.Aborted none -> Status.UNKNOWN;
              });
    }
    return status;
  }

  Verdict verdict() {
    Verdict undecided = null;
    List<Certificate> certificates = new ArrayList<>(partitions.size());
    for (int i = 0; i < partitions.size(); i++) {
      Partition partition = partitions.get(i);
      Decision decision = decisions[i];
      if (decision == null) {
        undecided = undecided(partition, limits.reason(), 0, undecided);
        continue;
      }
      switch (decision.answer()) {
        case SearchAnswer.Linearizable valid ->
            certificates.add(certificate(partition, valid.order(), decision.procedure()));
        case SearchAnswer.Contradiction invalid -> {
          Optional<Verdict.Counterexample> proof =
              new Explainer<>(checker, limits).explain(partition, invalid, decision);
          if (proof.isPresent()) {
            return new Verdict.Invalid(proof.get(), effort);
          }
          undecided =
              undecided(
                  partition,
                  "a contradiction was found but could not be confirmed",
                  decision.established(),
                  undecided);
        }
        case SearchAnswer.Aborted aborted ->
            undecided = undecided(partition, aborted.reason(), decision.established(), undecided);
        case SearchAnswer.Undecided none ->
            undecided = undecided(partition, limits.reason(), decision.established(), undecided);
      }
    }
    return undecided != null ? undecided : new Verdict.Valid(certificates, effort);
  }

  private Verdict undecided(
      Partition partition, String reason, int established, @Nullable Verdict earlier) {
    return earlier != null
        ? earlier
        : new Verdict.Undecided(reason, partition.key(), established, partition.required(), effort);
  }

  private Certificate certificate(Partition partition, int[] order, String procedure) {
    CertificateVerifier.verify(checker.model(), partition, order);
    List<Operation> operations = new ArrayList<>(order.length);
    for (int index : order) {
      operations.add(partition.operation(index));
    }
    return new Certificate(partition.key(), operations, procedure);
  }
}
