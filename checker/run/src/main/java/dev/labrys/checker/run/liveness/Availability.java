package dev.labrys.checker.run.liveness;

import dev.labrys.history.History;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RecordedFault;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// The availability of a system: its outages, and its recovery after each fault.
public final class Availability {
  static final long OUTAGE_NANOS = 500_000_000L;

  private final String noun;
  private final List<Operation> all;
  private final List<Operation> requests;
  private final long[] successes;

  /// The start times of the requests that the system could have served.
  private final long[] calls;

  private final long[] returns;

  /// The intervals with outstanding requests, ignoring gaps shorter than [#OUTAGE_NANOS].
  private final List<Interval> requestIntervals;

  private Availability(
      String noun,
      List<Operation> all,
      List<Operation> served,
      List<Operation> requests,
      long maxGapNanos) {
    this.noun = noun;
    this.all = all;
    this.requests = requests;
    this.successes = served.stream().mapToLong(Operation::returnTime).sorted().toArray();
    this.calls = requests.stream().mapToLong(Operation::callTime).sorted().toArray();
    this.returns = requests.stream().mapToLong(Operation::returnTime).sorted().toArray();
    List<Interval> busy =
        merge(all.stream().filter(each -> !isPromptRejection(each)).toList(), (_, _) -> false);
    long[] anySuccesses =
        all.stream().filter(Operation::isOk).mapToLong(Operation::returnTime).sorted().toArray();
    // Clients that are all blocked in reads can't send writes, but the system is still unavailable.
    this.requestIntervals =
        merge(
            requests,
            (from, to) ->
                to - from <= maxGapNanos
                    || (countUpTo(anySuccesses, from) == countUpTo(anySuccesses, to)
                        && busy.stream()
                            .anyMatch(each -> each.fromNanos() <= from && to <= each.toNanos())));
  }

  /// Returns the intervals in which `requests` were outstanding.
  ///
  /// @param ignoresGap receives the start and end of each gap of at least [#OUTAGE_NANOS]
  private static List<Interval> merge(
      List<Operation> requests, BiPredicate<Long, Long> ignoresGap) {
    List<Interval> merged = new ArrayList<>();
    for (Operation request :
        requests.stream().sorted(Comparator.comparingLong(Operation::callTime)).toList()) {
      Interval last = merged.isEmpty() ? null : merged.getLast();
      if (last == null
          || (request.callTime() - OUTAGE_NANOS >= last.toNanos()
              && !ignoresGap.test(last.toNanos(), request.callTime()))) {
        merged.add(new Interval(request.callTime(), request.returnTime()));
      } else if (request.returnTime() > last.toNanos()) {
        merged.set(merged.size() - 1, new Interval(last.fromNanos(), request.returnTime()));
      }
    }
    return merged;
  }

  /// Returns the availability for writes, or for reads if the workload has no writes. A system can
  /// serve reads while it is unable to commit.
  public static Availability of(History history) {
    return ofWrites(history.operations(), 0);
  }

  /// Returns the availability for writes, in which a time of up to `maxGapNanos` without a write
  /// does not end an outage.
  Availability forWrites(long maxGapNanos) {
    return ofWrites(all, maxGapNanos);
  }

  private static Availability ofWrites(List<Operation> all, long maxGapNanos) {
    List<Operation> writes =
        all.stream()
            .filter(operation ->
                operation.isOk()
                    ? OperationEffects.changedState(operation)
                    : OperationEffects.isWrite(operation))
            .toList();
    return counting("write", writes.isEmpty() ? all : writes, all, maxGapNanos);
  }

  /// Returns the availability for requests of any kind, which shows an outage in which clients
  /// happened to send few writes.
  ///
  /// @param maxGapNanos the longest time without a request that does not end an outage
  Availability forAllRequests(long maxGapNanos) {
    return counting("request", all, all, maxGapNanos);
  }

  /// Returns the availability for reads, which may bypass the log and so fail on their own.
  Availability forReads() {
    List<Operation> reads =
        all.stream().filter(operation -> OperationEffects.isRead(operation.function())).toList();
    // If none has ever succeeded, the system may not implement them.
    return counting("read", reads.stream().anyMatch(Operation::isOk) ? reads : List.of(), all, 0);
  }

  /// Returns the name of the operations that are counted.
  String noun() {
    return noun;
  }

  private static Availability counting(
      String noun, List<Operation> counted, List<Operation> all, long maxGapNanos) {
    return new Availability(
        noun,
        all,
        counted.stream().filter(Operation::isOk).toList(),
        counted.stream().filter(operation -> !isPromptRejection(operation)).toList(),
        maxGapNanos);
  }

  /// Returns whether the system served requests before `time`, but never changed its state.
  boolean isReadOnly(long time) {
    return all.stream().anyMatch(operation -> operation.isOk() && operation.callTime() < time)
        && all.stream().noneMatch(OperationEffects::changedState);
  }

  /// Returns whether an operation was legitimately and promptly rejected, such as an attempt to
  /// acquire a held lock. A client that reaches no node takes longer to fail.
  private static boolean isPromptRejection(Operation operation) {
    return OperationEffects.isLocking(operation)
        && operation.outcome() instanceof Outcome.Failed
        && operation.returnTime() - operation.callTime() < OUTAGE_NANOS;
  }

  /// Returns the earliest time at or after `time` at which a request was outstanding, or
  /// [RecordedFault#NEVER].
  long nextRequestTime(long time) {
    int next = countUpTo(calls, time);
    if (next > countUpTo(returns, time)) {
      return time;
    }
    return next == calls.length ? RecordedFault.NEVER : calls[next];
  }

  /// Returns the first interval of more than `boundNanos` between `from` and `to` without a
  /// success, in which requests were still failing after half that time. Unlike an
  /// [outage][#outages], it may contain very few requests.
  ///
  /// @param isExcused selects the requests that a correct system need not serve. They are ignored
  ///   only if a later success shows that it still served others.
  Optional<Interval> suspectedOutage(
      long from, long to, long boundNanos, Predicate<Operation> isExcused) {
    long[] failedCalls =
        requests.stream()
            .filter(request -> !request.isOk() && !isExcused.test(request))
            .mapToLong(Operation::callTime)
            .sorted()
            .toArray();
    long last = from;
    for (int i = countUpTo(successes, from); last < to; i++) {
      long next = i < successes.length ? Math.min(successes[i], to) : to;
      long[] attempts = i < countUpTo(successes, to) ? failedCalls : calls;
      if (next - last > boundNanos
          && countUpTo(attempts, next) > countUpTo(attempts, last + boundNanos / 2)) {
        return Optional.of(new Interval(last, next));
      }
      last = next;
    }
    return Optional.empty();
  }

  /// Returns how many of `times` are not after `time`.
  private static int countUpTo(long[] times, long time) {
    int low = 0;
    int high = times.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (times[middle] <= time) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /// Returns the outages between `from` and `to`: intervals of at least 500 ms in which requests
  /// were sent but none succeeded.
  public List<Interval> outages(long from, long to) {
    List<Interval> outages = new ArrayList<>();
    long last = from;
    for (long time : successes) {
      if (time > from && time <= to) {
        addOutage(last, time, outages);
        last = time;
      }
    }
    addOutage(last, Math.max(last, to), outages);
    return outages;
  }

  private void addOutage(long last, long to, List<Interval> outages) {
    long from = to - last < OUTAGE_NANOS ? RecordedFault.NEVER : nextRequestTime(last);
    if (from == RecordedFault.NEVER) {
      return;
    }
    for (Interval interval : requestIntervals) {
      long start = Math.max(from, interval.fromNanos());
      long end = Math.min(to, interval.toNanos());
      if (end - start >= OUTAGE_NANOS) {
        outages.add(new Interval(start, end));
      }
    }
  }

  /// Returns the time from the first request after `time` to the first success, or
  /// [RecordedFault#NEVER] if none succeeded.
  public long recovery(long time) {
    int next = Arrays.binarySearch(successes, time);
    int at = next >= 0 ? next : -next - 1;
    return at == successes.length
        ? RecordedFault.NEVER
        : Math.max(0, successes[at] - nextRequestTime(time));
  }

  /// Returns for how long requests are known to have been served between `from` and `to`. Each
  /// success accounts for the time since the previous one, up to `maxNanos`, unless it ends an
  /// outage.
  long servedNanos(long from, long to, long maxNanos) {
    long served = 0;
    long last = from;
    for (int i = countUpTo(successes, from); i < successes.length && successes[i] <= to; i++) {
      List<Interval> outages = new ArrayList<>();
      addOutage(last, successes[i], outages);
      served += outages.isEmpty() ? Math.min(successes[i] - last, maxNanos) : 0;
      last = successes[i];
    }
    return served;
  }
}
