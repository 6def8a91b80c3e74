package dev.labrys.suite;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.experiment.spec.Circumstances;
import dev.labrys.report.Story;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A suite with a canary, two combinations that should be valid and one that should not, and
/// results for it.
final class Samples {
  static final String TEXT =
      """
      suite: sample
      time: 2s
      deploy: simulation
      systems:
        - labrys-raft
        - {system: labrys-raft, set: {reads: local}, expect: violation}
      workloads: [register]
      faults: [kill, partition]
      """;

  private Samples() {}

  static Suite suite(String text) {
    return Suite.parse(Path.of("/etc/sample.yaml"), text);
  }

  /// Returns the expected result for a cell.
  static Result expected(Cell cell) {
    return result(
        cell,
        cell.expectation() == Cell.Expectation.VALID ? Status.VALID : Status.INVALID,
        "old read");
  }

  static Result result(Cell cell, Status status, String property) {
    return result(cell, status, property, Violation.Kind.INVARIANT);
  }

  static Result result(Cell cell, Status status, String property, Violation.Kind kind) {
    return result(cell, status, property, kind, "");
  }

  static Result result(
      Cell cell, Status status, String property, Violation.Kind kind, String version) {
    return result(cell, status, new Violation(property, kind, List.of(), 0, "key 1"), version);
  }

  static Result result(Cell cell, Status status, Violation violation, String version) {
    return new Result(
        cell.id(),
        cell.system(),
        1,
        status,
        "a reason",
        false,
        status == Status.INVALID
            ? List.of(
                new Result.Found(Story.of(violation), 1, "", "./labrys run", Circumstances.UNKNOWN))
            : List.of(),
        1,
        1_000,
        2,
        1,
        1,
        "",
        "./labrys run",
        version,
        "");
  }

  /// Performs a night without runs of real clusters.
  static NightlyRun night(Path parent, Suite suite, Instant time, SuiteRun.Performer performer)
      throws IOException, InterruptedException {
    List<NightlyRun> earlier = NightlyRun.all(parent, suite.name());
    NightlyRun night = NightlyRun.begin(parent, suite, time);
    new SuiteRun(suite, night, earlier, performer, _ -> {}, Optional.empty()).perform(1);
    return night;
  }

  /// Returns a performer that gives other results for some combinations.
  static SuiteRun.Performer but(Predicate<Cell> some, SuiteRun.Performer other) {
    return (cell, seed, runs) -> some.test(cell) ? other.perform(cell, seed, runs) : expected(cell);
  }
}
