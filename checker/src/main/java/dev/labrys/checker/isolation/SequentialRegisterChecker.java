package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.Digraph;
import dev.labrys.checker.isolation.Witness.Dependency;
import dev.labrys.checker.isolation.Witness.Edge;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides whether each register with unique values is sequentially consistent, in linear time.
///
/// In any order of the operations, each write is directly followed by the reads of its value, so
/// only the order of the values is open. The initial one comes first, and each process orders those
/// that it has read or written. If that makes no cycle, an order exists.
public final class SequentialRegisterChecker {
  private final List<Operation> operations;
  private final Level level;
  private final Sessions sessions;

  /// The operations of each value that may have been written. The first value is the initial one,
  /// and each other begins with its write.
  private final List<List<Operation>> versions = new ArrayList<>();

  private final Map<Value, Integer> numbers = new HashMap<>();

  /// Two operations of one process that order their values.
  private record Sequel(Operation first, Operation second) {}

  private SequentialRegisterChecker(List<Operation> operations, Level level, Sessions sessions) {
    this.operations = operations;
    this.level = level;
    this.sessions = sessions;
  }

  /// Decides a level for the operations of the model `register`.
  ///
  /// @param level [Level#SEQUENTIAL], or [Level#READ_COMMITTED] to ignore the order of processes
  /// @throws AmbiguousWriteException if a value was written to the same register twice
  public static LevelFinding decide(List<Operation> operations, Level level, Sessions sessions) {
    List<Integer> certificate = new ArrayList<>();
    for (List<Operation> register :
        operations.stream()
            .collect(Collectors.groupingBy(Operation::key, LinkedHashMap::new, Collectors.toList()))
            .values()) {
      LevelFinding finding = new SequentialRegisterChecker(register, level, sessions).decide();
      if (!(finding instanceof LevelFinding.Holds holds)) {
        return finding;
      }
      certificate.addAll(holds.certificate());
    }
    return new LevelFinding.Holds(certificate);
  }

  private LevelFinding decide() {
    numbers.put(Value.nil(), 0);
    versions.add(new ArrayList<>());
    for (Operation write : operations) {
      if (isWrite(write) && write.mayHaveHappened()) {
        if (numbers.putIfAbsent(write.input(), versions.size()) != null) {
          throw new AmbiguousWriteException(write.key(), write.input());
        }
        versions.add(new ArrayList<>(List.of(write)));
      }
    }
    for (Operation read : operations) {
      if (!isWrite(read) && read.isOk()) {
        Optional<Witness> problem = examine(read);
        if (problem.isPresent()) {
          return new LevelFinding.Violated(problem.get());
        }
        versions.get(version(read)).add(read);
      }
    }
    return order(level == Level.SEQUENTIAL ? sequels() : List.of());
  }

  private Optional<Witness> examine(Operation read) {
    String label = Witness.label(read.index());
    if (!numbers.containsKey(read.output())) {
      Optional<Operation> failed =
          operations.stream()
              .filter(each -> isWrite(each) && each.input().equals(read.output()))
              .findFirst();
      String problem =
          failed
              .map(write -> Witness.label(write.index()) + ", which wrote it, failed")
              .orElse("nobody wrote that");
      return Optional.of(
          conflict(
              failed.isPresent() ? Anomaly.G1A : Anomaly.GARBAGE_READ,
              Level.READ_COMMITTED,
              new Sequel(failed.orElse(read), read),
              "%s %s, but %s".formatted(label, action(read), problem)));
    }
    return versions.get(version(read)).stream()
        .limit(1)
        .filter(write -> level == Level.SEQUENTIAL && isWrite(write))
        .filter(write -> session(write) == session(read) && read.precedes(write))
        .map(write -> new Sequel(read, write))
        .map(sequel -> conflict(Anomaly.FUTURE_READ, level, sequel, describe(sequel)))
        .findFirst();
  }

  /// A write with an unknown outcome may take effect after the later operations of its process.
  private List<Sequel> sequels() {
    List<Sequel> sequels = new ArrayList<>();
    Map<Integer, Operation> latest = new HashMap<>();
    for (Operation operation : operations) {
      if (operation.isOk() || (isWrite(operation) && operation.mayHaveHappened())) {
        Operation previous = latest.get(session(operation));
        if (previous != null && version(previous) != version(operation)) {
          sequels.add(new Sequel(previous, operation));
        }
        if (operation.isOk()) {
          latest.put(session(operation), operation);
        }
      }
    }
    return sequels;
  }

  private LevelFinding order(List<Sequel> sequels) {
    for (Sequel sequel : sequels) {
      if (version(sequel.second()) == 0) {
        return new LevelFinding.Violated(
            conflict(Anomaly.CYCLIC_VERSIONS, level, sequel, describe(sequel)));
      }
    }
    // No edge leads to the initial value, so it stays first.
    Digraph.Sorted sorted =
        new Digraph(
                versions.size(),
                edges ->
                    sequels.forEach(
                        each -> edges.add(version(each.first()), version(each.second()))))
            .sort();
    if (sorted.isCycle()) {
      return new LevelFinding.Violated(cycle(sorted.nodes(), sequels));
    }
    List<Operation> order =
        IntStream.of(sorted.nodes()).mapToObj(versions::get).flatMap(List::stream).toList();
    verify(order);
    return new LevelFinding.Holds(
        order.stream().flatMap(each -> Stream.of(each.index(), each.index())).toList());
  }

  /// Executes the operations of one register in the given order.
  ///
  /// @throws IllegalStateException if that contradicts the history
  private void verify(List<Operation> order) {
    Value state = Value.nil();
    Map<Integer, Integer> latestCalls = new HashMap<>();
    for (Operation operation : order) {
      state = isWrite(operation) ? operation.input() : state;
      int latestCall = latestCalls.merge(session(operation), operation.callPosition(), Math::max);
      if (!operation.mayHaveHappened()
          || !value(operation).equals(state)
          || (level == Level.SEQUENTIAL
              && operation.isOk()
              && operation.returnPosition() < latestCall)) {
        throw new IllegalStateException("invalid certificate at operation " + operation.index());
      }
    }
    if (order.stream().filter(Operation::isOk).mapToInt(Operation::index).distinct().count()
        != operations.stream().filter(Operation::isOk).count()) {
      throw new IllegalStateException("invalid certificate: it omits an operation");
    }
  }

  /// Returns the witness of a cycle of values. Consecutive edges of one process become one.
  private Witness cycle(int[] values, List<Sequel> sequels) {
    Map<List<Integer>, Sequel> byValues = new HashMap<>();
    sequels.forEach(
        each -> byValues.putIfAbsent(List.of(version(each.first()), version(each.second())), each));
    List<Sequel> hops = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      Sequel hop =
          Objects.requireNonNull(byValues.get(List.of(values[i], values[(i + 1) % values.length])));
      boolean continues = !hops.isEmpty() && hops.getLast().second().equals(hop.first());
      hops.add(
          continues && version(hops.getLast().first()) != version(hop.second())
              ? new Sequel(hops.removeLast().first(), hop.second())
              : hop);
    }
    return witness(
        Anomaly.CYCLIC_VERSIONS,
        level,
        hops,
        hops.stream().map(hop -> edge(hop, Dependency.PROCESS, describe(hop))).toList());
  }

  private static Witness conflict(Anomaly anomaly, Level level, Sequel pair, String reason) {
    return witness(anomaly, level, List.of(pair), List.of(edge(pair, Dependency.CONFLICT, reason)));
  }

  private static Witness witness(
      Anomaly anomaly, Level level, List<Sequel> pairs, List<Edge> edges) {
    return new Witness(
        anomaly,
        level,
        pairs.stream()
            .flatMap(pair -> Stream.of(pair.first(), pair.second()))
            .distinct()
            .sorted(Comparator.comparingInt(Operation::index))
            .toList(),
        List.of(),
        List.of(new Witness.Case(List.of(), edges)));
  }

  private static Edge edge(Sequel pair, Dependency kind, String reason) {
    return new Edge(pair.first().index(), pair.second().index(), kind, reason);
  }

  private static String describe(Sequel sequel) {
    return "process %d %s in %s, and then %s in %s"
        .formatted(
            sequel.first().process(),
            action(sequel.first()),
            Witness.label(sequel.first().index()),
            action(sequel.second()),
            Witness.label(sequel.second().index()));
  }

  private static String action(Operation operation) {
    return (isWrite(operation) ? "wrote " : "read ")
        + (value(operation).isNil() ? "the initial value" : value(operation).brief());
  }

  private int session(Operation operation) {
    return sessions.of(operation.index(), operation.process());
  }

  private int version(Operation operation) {
    return Objects.requireNonNull(numbers.get(value(operation)));
  }

  private static Value value(Operation operation) {
    return isWrite(operation) ? operation.input() : operation.output();
  }

  private static boolean isWrite(Operation operation) {
    return operation.function().equals("write");
  }
}
