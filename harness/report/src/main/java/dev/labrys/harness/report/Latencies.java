package dev.labrys.harness.report;

import dev.labrys.history.History;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// The latencies of a run's operations, by function.
///
/// Latencies are corrected for coordinated omission: while all clients are blocked they send no
/// requests, so a one-second stall would otherwise affect only a few operations. Each request that
/// was due during a stall is counted with the time until a client became free, plus the latency of
/// an operation after the stall.
///
/// @param functions the statistics per function, in alphabetical order
public record Latencies(List<FunctionStats> functions) {
  /// A gap of at least this many request intervals is treated as a stall.
  private static final int STALL_INTERVALS = 10;

  /// Caps the omitted requests per recorded operation, in case the target rate is unattainable.
  private static final int MAX_OMITTED = 10;

  public Latencies {
    functions = List.copyOf(functions);
  }

  /// The statistics of one function. Percentiles cover successful operations only, use the
  /// nearest-rank method, and are 0 if there are none.
  ///
  /// @param function the name of the function
  /// @param ok the number of successful operations
  /// @param failed the number of operations that definitely had no effect
  /// @param unknown the number of operations with an unknown outcome
  public record FunctionStats(
      String function,
      int ok,
      int failed,
      int unknown,
      long p50Nanos,
      long p90Nanos,
      long p99Nanos,
      long p999Nanos,
      long maxNanos) {}

  /// Computes the latencies of a history.
  ///
  /// @param rate the target rate in operations per second, or 0 for unlimited, which disables the
  ///   correction
  public static Latencies of(History history, double rate) {
    Map<String, List<Operation>> byFunction =
        new TreeMap<>(ListView.groupBy(history.operations(), Operation::function));
    Map<String, LongStream.Builder> omitted =
        rate == 0 || history.size() == 0 ? Map.of() : omitted(history.operations(), rate);
    List<FunctionStats> functions = new ArrayList<>();
    byFunction.forEach((function, operations) ->
        functions.add(
            of(
                function,
                operations,
                omitted.getOrDefault(function, LongStream.builder()).build())));
    return new Latencies(functions);
  }

  /// Returns the latencies of the requests that were not sent, by function.
  private static Map<String, LongStream.Builder> omitted(List<Operation> operations, double rate) {
    long[] returns = operations.stream().mapToLong(Operation::returnTime).sorted().toArray();
    long length = operations.getLast().callTime() - operations.getFirst().callTime();
    long interval = Math.max(Math.round(1e9 / rate), 1 + length / MAX_OMITTED / returns.length);
    Map<String, LongStream.Builder> omitted = new HashMap<>();
    int returned = 0;
    int clients = 0;
    for (int next = 1; next < operations.size(); next++) {
      int waiting = next - returned;
      clients = Math.max(clients, waiting);
      // Idle time after the last response is not caused by the system.
      long due = 0;
      while (returned < returns.length && returns[returned] <= operations.get(next).callTime()) {
        due = (returns[returned++] - operations.get(next - 1).callTime()) / interval;
      }
      if (due < STALL_INTERVALS || waiting < clients) {
        continue;
      }
      for (int i = 0; i < due && next + i < operations.size(); i++) {
        Operation sample = operations.get(next + i);
        if (sample.isOk()) {
          omitted
              .computeIfAbsent(sample.function(), name -> LongStream.builder())
              .add((due - 1 - i) * interval + nanos(sample));
        }
      }
    }
    return omitted;
  }

  private static long nanos(Operation operation) {
    return operation.returnTime() - operation.callTime();
  }

  private static FunctionStats of(String function, List<Operation> operations, LongStream omitted) {
    long[] ok = operations.stream().filter(Operation::isOk).mapToLong(Latencies::nanos).toArray();
    long[] sorted = LongStream.concat(LongStream.of(ok), omitted).sorted().toArray();
    int failed = (int) operations.stream().filter(each -> !each.mayHaveHappened()).count();
    return new FunctionStats(
        function,
        ok.length,
        failed,
        operations.size() - ok.length - failed,
        percentile(sorted, 500),
        percentile(sorted, 900),
        percentile(sorted, 990),
        percentile(sorted, 999),
        percentile(sorted, 1000));
  }

  static long percentile(long[] sorted, int perMille) {
    if (sorted.length == 0) {
      return 0;
    }
    long rank = Math.ceilDiv((long) sorted.length * perMille, 1000L);
    return sorted[Math.toIntExact(Math.max(rank, 1)) - 1];
  }
}
