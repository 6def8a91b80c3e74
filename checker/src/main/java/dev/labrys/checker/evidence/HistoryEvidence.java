package dev.labrys.checker.evidence;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Evidence derived from the history itself. If only one operation produces a value and another
/// operation observed it, the producer took effect before the observer returned. An optional
/// producer thus becomes required.
public final class HistoryEvidence {
  private static final int NONE = -1;

  private final Partition partition;
  private final @Nullable CallValueFootprint[] footprints;

  /// For each value, the only operation that produces it, or NONE if there are several.
  private final Map<Value, Integer> producer = new HashMap<>();

  /// For each value, the first to return of the required operations that saw it.
  private final Map<Value, Integer> firstObserver = new HashMap<>();

  private final Set<Value> initial = new HashSet<>();

  private HistoryEvidence(
      Partition partition, @Nullable CallValueFootprint[] footprints, Shape shape) {
    this.partition = partition;
    this.footprints = footprints;
    if (shape instanceof Shape.Cell cell) {
      initial.add(cell.initial());
    }
  }

  /// Returns the evidence in a partition, or null if its shape allows none.
  public static @Nullable HistoryEvidence of(Partition partition, Shape shape) {
    CallValueFootprint[] footprints = new CallValueFootprint[partition.size()];
    for (int i = 0; i < footprints.length; i++) {
      CallValueFootprint footprint = CallValueFootprint.of(shape, partition.call(i));
      if (footprint == null) {
        return null;
      }
      footprints[i] = footprint;
    }
    HistoryEvidence evidence = new HistoryEvidence(partition, footprints, shape);
    for (int i = 0; i < footprints.length; i++) {
      evidence.index(i, footprints[i]);
    }
    return evidence;
  }

  private void index(int operation, CallValueFootprint footprint) {
    for (Value value : footprint.produced()) {
      producer.merge(value, operation, (one, other) -> NONE);
    }
    if (partition.isRequired(operation)) {
      for (Value value : footprint.observed()) {
        firstObserver.merge(
            value,
            operation,
            (one, other) -> partition.returnAt(one) <= partition.returnAt(other) ? one : other);
      }
    }
  }

  /// Returns the first operation to return that proves that `operation` took effect, or NONE.
  private int observerOf(int operation) {
    CallValueFootprint footprint = footprints[operation];
    int first = NONE;
    if (footprint == null || partition.isRequired(operation)) {
      return first;
    }
    for (Value value : footprint.produced()) {
      int observer = firstObserver.getOrDefault(value, NONE);
      boolean isProof =
          observer != NONE
              && producer.getOrDefault(value, NONE) == operation
              && !initial.contains(value)
              && partition.returnAt(observer) > partition.callAt(operation);
      if (isProof && (first == NONE || partition.returnAt(observer) < partition.returnAt(first))) {
        first = observer;
      }
    }
    return first;
  }

  /// Returns the deadlines of the partition, including those derived for operations that were
  /// observed.
  int[] deadlines() {
    int[] deadlines = new int[partition.size()];
    for (int i = 0; i < deadlines.length; i++) {
      int proof = observerOf(i);
      deadlines[i] = partition.returnAt(proof == NONE ? i : proof);
    }
    return deadlines;
  }

  /// Returns a description of why `operation` must have taken effect, or an empty string.
  public String justification(int operation) {
    int proof = observerOf(operation);
    if (proof == NONE) {
      return "";
    }
    Operation observer = partition.operation(proof);
    return "took effect: operation %d observed a value that only this operation writes"
        .formatted(observer.index());
  }
}
