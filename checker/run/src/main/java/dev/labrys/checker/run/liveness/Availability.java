package dev.labrys.checker.run.liveness;

import dev.labrys.history.Interval;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/// The availability of a system: its outages, and its recovery after each fault. It is reported,
/// and no verdict depends on it.
public final class Availability {
  private static final long OUTAGE_NANOS = 500_000_000L;

  private final long[] successes;

  /// The successful requests, in the order of their calls.
  private final List<Operation> served;

  /// The start times of the requests that the system could have served.
  private final long[] calls;

  private final long[] returns;

  /// The intervals with outstanding requests, ignoring gaps shorter than [#OUTAGE_NANOS].
  private final List<Interval> requestIntervals;

  private Availability(List<Operation> all, List<Operation> served, List<Operation> requests) {
    this.successes = served.stream().mapToLong(Operation::returnTime).sorted().toArray();
    this.served = served;
    this.calls = requests.stream().mapToLong(Operation::callTime).sorted().toArray();
    this.returns = requests.stream().mapToLong(Operation::returnTime).sorted().toArray();
    List<Interval> busy =
        merge(ListView.filter(all, each -> !isPromptRejection(each)), (_, _) -> false);
    long[] anySuccesses =
        all.stream().filter(Operation::isOk).mapToLong(Operation::returnTime).sorted().toArray();
    // Clients that are all blocked in reads can't send writes, but the system is still unavailable.
    this.requestIntervals =
        merge(
            requests,
            (from, to) ->
                countUpTo(anySuccesses, from) == countUpTo(anySuccesses, to)
                    && busy.stream()
                        .anyMatch(each -> each.fromNanos() <= from && to <= each.toNanos()));
  }

  /// Returns the intervals in which `requests` were outstanding.
  ///
  /// @param ignoresGap receives the start and end of each gap of at least [#OUTAGE_NANOS]
  private static List<Interval> merge(
      List<Operation> requests, BiPredicate<Long, Long> ignoresGap) {
    List<Interval> merged = new ArrayList<>();
    for (Operation request : requests) {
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
  public static Availability of(RunHistory history) {
    List<Operation> all = history.whole().operations();
    List<Operation> writes =
        ListView.filter(
            all, each -> each.isOk() ? history.changedState(each) : history.isWrite(each));
    List<Operation> counted = writes.isEmpty() ? all : writes;
    return new Availability(
        all,
        ListView.filter(counted, Operation::isOk),
        ListView.filter(counted, each -> !isPromptRejection(each)));
  }

  /// Returns whether an operation was legitimately and promptly rejected, such as an attempt to
  /// acquire a held lock. A client that reaches no node takes longer to fail.
  private static boolean isPromptRejection(Operation operation) {
    return OperationEffects.isLocking(operation.function())
        && operation.outcome() instanceof Outcome.Failed
        && operation.returnTime() - operation.callTime() < OUTAGE_NANOS;
  }

  /// Returns the earliest time at or after `time` at which a request was outstanding, or
  /// [RecordedFault#NEVER].
  private long nextRequestTime(long time) {
    int next = countUpTo(calls, time);
    if (next > countUpTo(returns, time)) {
      return time;
    }
    return next == calls.length ? RecordedFault.NEVER : calls[next];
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
    for (int i = countUpTo(successes, from); i < successes.length && successes[i] <= to; i++) {
      addOutage(last, successes[i], outages);
      last = successes[i];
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

  /// Returns the time from `time` to the next success, or [RecordedFault#NEVER] if none succeeded.
  /// The success of a request that began before `time` does not count, because its reply may
  /// already have been on its way.
  public long recovery(long time) {
    long first = RecordedFault.NEVER;
    for (Operation success : Timed.since(served, Operation::callTime, time)) {
      if (success.callTime() >= first) {
        break;
      }
      first = Math.min(first, success.returnTime());
    }
    return first == RecordedFault.NEVER ? first : first - time;
  }
}
