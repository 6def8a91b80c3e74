package dev.labrys.checker.isolation;

import dev.labrys.history.Operation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The proof that a history lacks a level: an impossible read, a cycle, or a cycle for each way in
/// which some unread appends can be ordered.
///
/// Sentences call the operation with the index 7 "T7".
///
/// @param level the weakest level that it violates
/// @param operations those that the edges connect, in call order
/// @param evidence the other operations that the edges cite, because their reads order two appends
public record Witness(
    Anomaly anomaly,
    Level level,
    List<Operation> operations,
    List<Operation> evidence,
    List<Case> cases) {
  /// How one operation precedes another.
  public enum Dependency {
    /// The second wrote a later version.
    WRITE_WRITE("ww"),
    /// The second read what the first wrote.
    WRITE_READ("wr"),
    /// The second wrote what the first did not see. This is an anti-dependency.
    READ_WRITE("rw"),
    PROCESS("process"),
    REAL_TIME("realtime"),
    /// Neither precedes the other, but their results contradict each other.
    CONFLICT("conflict");

    private final String label;

    Dependency(String label) {
      this.label = label;
    }

    @Override
    public String toString() {
      return label;
    }
  }

  /// An edge between two operations, which are given by their indexes.
  ///
  /// @param reason a sentence without its period
  public record Edge(int from, int to, Dependency dependency, String reason) {}

  /// A contradiction.
  ///
  /// @param assumptions the order of unread appends under which it follows; usually empty
  public record Case(List<String> assumptions, List<Edge> edges) {
    /// Returns the line that introduces the edges, if they need assumptions.
    public Optional<String> condition() {
      return Optional.of("If %s:".formatted(String.join(", and ", assumptions)))
          .filter(line -> !assumptions.isEmpty());
    }
  }

  /// Returns the conditions and the reasons of the edges, case by case.
  public List<String> sentences() {
    return cases.stream()
        .flatMap(each ->
            Stream.concat(
                each.condition().stream(), each.edges().stream().map(edge -> edge.reason() + ".")))
        .toList();
  }

  /// Returns the name of the anomaly, with Elle's suffix for the order that it needs.
  public String name() {
    return switch (order()) {
      case ANY -> anomaly.toString();
      case SESSION -> anomaly + "-process";
      case REAL_TIME -> anomaly + "-realtime";
    };
  }

  /// Returns a noun phrase for readers who don't know the name.
  public String description() {
    return switch (order()) {
      case ANY -> anomaly.description();
      case SESSION -> anomaly.description() + ", given the order within each process";
      case REAL_TIME -> anomaly.description() + ", given the order in real time";
    };
  }

  private Level.Order order() {
    return level == Level.SEQUENTIAL ? Level.Order.ANY : level.order();
  }

  /// Returns the name by which sentences refer to the operation with this index.
  public static String label(int index) {
    return "T" + index;
  }
}
