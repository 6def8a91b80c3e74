package dev.labrys.suite;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.experiment.spec.Circumstances;
import dev.labrys.experiment.spec.KnownFinding;
import dev.labrys.report.Story;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The result of one run of a suite, stored as a line of `results.jsonl`.
///
/// @param cell the combination, by its [id][Cell#id]
/// @param system the system and its settings
/// @param reason the reason for the verdict, in a sentence
/// @param isFatal whether the adapter or the harness failed, or known findings left a hunt without
///   a verdict, which other runs can't make up for
/// @param runs the number of runs: more than one for a hunt
/// @param violations all violations
/// @param leaderChanges the number of leader terms after the first
/// @param nanos the elapsed time
/// @param slowestRecoveryNanos the longest recovery after a fault; 0 if none was measured
/// @param folder the run folder, relative to the suite run's folder; empty if it was removed
/// @param replay the command that repeats it
/// @param version the version or image digest of the system; empty if it is unknown
/// @param rerunOf the ID of the finding whose plan was rerun; empty for an ordinary run
public record Result(
    String cell,
    String system,
    long seed,
    @JsonProperty("verdict") Status status,
    String reason,
    boolean isFatal,
    List<Found> violations,
    long runs,
    long operations,
    long leaderChanges,
    long nanos,
    long slowestRecoveryNanos,
    String folder,
    String replay,
    String version,
    String rerunOf) {

  public Result {
    violations = List.copyOf(violations);
  }

  /// A violation, with the first run that showed it.
  ///
  /// @param runs the number of runs that showed it
  /// @param folder the folder of that run, relative to the night's folder; empty if it was removed
  /// @param replay the command that repeats that run
  /// @param circumstances what all the runs have in common

  public record Found(
      Story story, long runs, String folder, String replay, Circumstances circumstances) {
    public Violation violation() {
      return story.violation();
    }
  }

  /// Returns the result of a run that could not be performed.
  ///
  /// @param folder the folder of the run; empty if there is none
  static Result failed(Cell cell, long seed, String reason, String folder, String rerunOf) {
    return new Result(
        cell.id(),
        cell.system(),
        seed,
        Status.INCONCLUSIVE,
        reason,
        false,
        List.of(),
        1,
        0,
        0,
        0,
        0,
        folder,
        "",
        "",
        rerunOf);
  }

  /// Returns the folders of all runs that are kept for this result.
  List<String> folders() {
    return Stream.concat(Stream.of(folder), violations.stream().map(Found::folder))
        .filter(path -> !path.isEmpty())
        .distinct()
        .toList();
  }

  /// Returns a copy without references to the run folders.
  Result withoutFolders() {
    // A command that refers to a deleted folder no longer works.
    return with(_ -> "", command -> folders().stream().anyMatch(command::contains) ? "" : command);
  }

  private Result with(UnaryOperator<String> folders, UnaryOperator<String> commands) {
    return new Result(
        cell,
        system,
        seed,
        status,
        reason,
        isFatal,
        violations.stream()
            .map(item ->
                new Found(
                    item.story(),
                    item.runs(),
                    folders.apply(item.folder()),
                    commands.apply(item.replay()),
                    item.circumstances()))
            .toList(),
        runs,
        operations,
        leaderChanges,
        nanos,
        slowestRecoveryNanos,
        folders.apply(folder),
        commands.apply(replay),
        version,
        rerunOf);
  }

  /// Copies the run folders into another night and returns a result that refers to the copies.
  ///
  /// @param to the folder of the target night
  /// @param from the folder of the source night
  /// @param part the index of the source night among those being merged
  public Result copyTo(Path to, Path from, int part) throws IOException {
    Result moved = this;
    for (String original : folders()) {
      Path copy = Path.of("runs", "part-%d-%s".formatted(part, Path.of(original).getFileName()));
      FileTrees.copy(from.resolve(original), to.resolve(copy));
      // The command may name the folder as it was on another machine.
      String oldPath = "[^\\s']*" + Pattern.quote(original) + "(?![\\w-])";
      String newPath = Matcher.quoteReplacement(to.resolve(copy).toString());
      moved =
          moved.with(
              path -> path.equals(original) ? copy.toString() : path,
              command -> command.replaceAll(oldPath, newPath));
    }
    return moved;
  }

  /// Returns the stable IDs of the violations.
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  List<String> findings() {
    return violations.stream().map(this::name).distinct().toList();
  }

  private String name(Found found) {
    return KnownFinding.id(system, found.violation());
  }

  /// Returns the IDs of the violations that no entry of `known` describes.
  List<String> newFindings(List<KnownFinding> known) {
    return violations.stream()
        .filter(found -> known.stream().noneMatch(entry -> matches(entry, found)))
        .map(this::name)
        .toList();
  }

  boolean matches(KnownFinding entry, Found found) {
    return entry.matches(system, found.violation(), found.circumstances());
  }

  /// Returns the violation with the given name.
  Optional<Found> violation(String finding) {
    return violations.stream().filter(item -> name(item).equals(finding)).findFirst();
  }

  /// Returns the number of runs that showed the violation with the given name.
  long runsWith(String finding) {
    return violations.stream()
        .filter(item -> name(item).equals(finding))
        .mapToLong(Found::runs)
        .sum();
  }

  public boolean isRerun() {
    return !rerunOf.isEmpty();
  }

  /// Returns whether there is a safety violation, as opposed to a liveness violation.
  boolean isUnsafe() {
    return violations.stream().anyMatch(item -> !item.violation().kind().isLiveness());
  }
}
