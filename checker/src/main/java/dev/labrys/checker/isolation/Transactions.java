package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.IntList;
import dev.labrys.checker.internal.ValueInterner;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Models;
import dev.labrys.checker.model.Shape.AppendOnlyLists;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// A history of transactions on append-only lists, in about 70 bytes for each.
///
/// Transactions are numbered in the order in which they ended, and their steps consecutively. Reads
/// make up most of a history, but in a valid one, each is a prefix of the longest read of its list.
/// Only that one is stored, and the lengths of the others.
///
/// This class is not thread-safe.
public final class Transactions {
  private static final AppendOnlyLists SHAPE =
      (AppendOnlyLists) Models.named("list-append").shape();

  private final IntList indexes = new IntList();
  private final IntList processes = new IntList();
  private final IntList calls = new IntList();
  private final IntList ends = new IntList();
  private final IntList firstSteps = new IntList();
  private final BitSet acknowledged = new BitSet();
  private final BitSet failed = new BitSet();

  /// The times of the call and the return of each transaction.
  private long[] times = new long[16];

  private final IntList owners = new IntList();
  private final IntList lists = new IntList();
  private final BitSet reads = new BitSet();

  /// The element of each append, and the length of each read.
  private final IntList values = new IntList();

  /// The elements of the reads that are no prefix of the longest one, by step.
  private final Map<Integer, int[]> divergentReads = new HashMap<>();

  private final ValueInterner names = new ValueInterner(16);
  private final List<IntList> longestReads = new ArrayList<>();
  private final IntList longestReaders = new IntList();

  /// The elements that are not their own code.
  private final ValueInterner otherElements = new ValueInterner(16);

  private final Sessions sessions;

  /// Creates an empty history in which each process is one session.
  public Transactions() {
    this(Sessions.PROCESSES);
  }

  public Transactions(Sessions sessions) {
    this.sessions = sessions;
  }

  /// Adds an operation of the model `list-append`, which must not have ended before the last one.
  ///
  /// @throws IllegalArgumentException if the model does not support it
  public void add(Operation operation) {
    int number = size();
    add(
        operation.index(),
        operation.process(),
        operation.outcome(),
        operation.callPosition(),
        operation.returnPosition(),
        SHAPE.interpret().apply(Call.of(operation)));
    if (times.length <= 2 * number) {
      times = Arrays.copyOf(times, 2 * (number + number / 2));
    }
    times[2 * number] = operation.callTime();
    times[2 * number + 1] = operation.returnTime();
  }

  void add(
      int index,
      int process,
      Outcome outcome,
      int call,
      int end,
      List<AppendOnlyLists.Step> steps) {
    int number = size();
    if (number > 0 && end < end(number - 1)) {
      throw new IllegalStateException("operation %d is added too late".formatted(index));
    }
    indexes.add(index);
    processes.add(process);
    calls.add(call);
    ends.add(end);
    firstSteps.add(steps());
    acknowledged.set(number, outcome instanceof Outcome.Ok);
    failed.set(number, outcome instanceof Outcome.Failed);
    for (AppendOnlyLists.Step step : steps) {
      switch (step) {
        case AppendOnlyLists.Append append -> addStep(append.list(), code(append.value()));
        case AppendOnlyLists.ReadAll read -> addRead(read);
        case AppendOnlyLists.Other other -> throw new IllegalStateException(steps.toString());
      }
    }
  }

  private int addStep(Value name, int value) {
    int list = names.number(name);
    if (list == longestReads.size()) {
      longestReads.add(new IntList());
      longestReaders.add(0);
    }
    owners.add(size() - 1);
    lists.add(list);
    values.add(value);
    return list;
  }

  private void addRead(AppendOnlyLists.ReadAll read) {
    List<Value> seen = read.values();
    int step = steps();
    int list = addStep(read.list(), seen.size());
    reads.set(step);
    IntList longest = longestReads.get(list);
    for (int i = 0; i < seen.size(); i++) {
      int element = code(seen.get(i));
      if (i == longest.size()) {
        longest.add(element);
        longestReaders.set(list, size() - 1);
      } else if (longest.get(i) != element) {
        divergentReads.put(step, seen.stream().mapToInt(this::code).toArray());
        return;
      }
    }
  }

  private int code(Value element) {
    return element instanceof Value.Int(long number) && number >= 0 && number <= Integer.MAX_VALUE
        ? (int) number
        : ~otherElements.number(element);
  }

  Value element(int code) {
    return code >= 0 ? Value.of(code) : otherElements.value(~code);
  }

  public int size() {
    return indexes.size();
  }

  /// Returns the number of transactions that succeeded.
  public int successes() {
    return acknowledged.cardinality();
  }

  /// Returns whether the result of any read is known.
  public boolean hasReads() {
    return !reads.isEmpty();
  }

  /// Returns the codes of the elements that a [divergent][#isDivergent] read returned.
  int[] divergentRead(int step) {
    return Objects.requireNonNull(divergentReads.get(step));
  }

  /// Returns a transaction as an operation. Unless it succeeded, its reads are omitted.
  public Operation operation(int transaction) {
    return new Operation(
        index(transaction),
        process(transaction),
        "txn",
        Value.nil(),
        describe(transaction, false),
        isAcknowledged(transaction)
            ? Outcome.ok(describe(transaction, true))
            : hasFailed(transaction) ? Outcome.failed() : Outcome.unknown(),
        times[2 * transaction],
        times[2 * transaction + 1],
        call(transaction),
        end(transaction));
  }

  private Value describe(int transaction, boolean hasResults) {
    return new Value.Sequence(
        stepsOf(transaction)
            .<Value>mapToObj(step ->
                Value.sequence(
                    Value.keyword(isRead(step) ? "r" : "append"),
                    name(list(step)),
                    isRead(step) ? hasResults ? result(step) : Value.nil() : element(value(step))))
            .toList());
  }

  /// Returns the list that a read returned.
  Value result(int step) {
    IntStream codes =
        isDivergent(step)
            ? IntStream.of(divergentReads.get(step))
            : IntStream.range(0, value(step)).map(longestRead(list(step))::get);
    return new Value.Sequence(codes.mapToObj(this::element).toList());
  }

  int index(int transaction) {
    return indexes.get(transaction);
  }

  int process(int transaction) {
    return processes.get(transaction);
  }

  int session(int transaction) {
    return sessions.of(index(transaction), process(transaction));
  }

  /// Returns the position of its call in the history.
  int call(int transaction) {
    return calls.get(transaction);
  }

  /// Returns the position of its completion. Unless it is acknowledged, it may commit later.
  int end(int transaction) {
    return ends.get(transaction);
  }

  boolean isAcknowledged(int transaction) {
    return acknowledged.get(transaction);
  }

  boolean hasFailed(int transaction) {
    return failed.get(transaction);
  }

  IntStream stepsOf(int transaction) {
    return IntStream.range(firstStep(transaction), firstStep(transaction + 1));
  }

  /// Returns the first step of a transaction, or the number of steps after the last transaction.
  int firstStep(int transaction) {
    return transaction == size() ? steps() : firstSteps.get(transaction);
  }

  int steps() {
    return owners.size();
  }

  int owner(int step) {
    return owners.get(step);
  }

  int list(int step) {
    return lists.get(step);
  }

  boolean isRead(int step) {
    return reads.get(step);
  }

  /// Returns the code of an append's element, or the length of a read.
  int value(int step) {
    return values.get(step);
  }

  /// Returns whether a read is no prefix of the longest read of its list.
  boolean isDivergent(int step) {
    return !divergentReads.isEmpty() && divergentReads.containsKey(step);
  }

  int lists() {
    return longestReads.size();
  }

  Value name(int list) {
    return names.value(list);
  }

  /// Returns the codes of the elements that the reads of a list have seen.
  IntList longestRead(int list) {
    return longestReads.get(list);
  }

  int longestReader(int list) {
    return longestReaders.get(list);
  }
}
