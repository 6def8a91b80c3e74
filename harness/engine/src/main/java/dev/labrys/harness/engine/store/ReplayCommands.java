package dev.labrys.harness.engine.store;

import dev.labrys.cluster.host.ShellWords;
import dev.labrys.harness.engine.spec.DefaultBudget;
import dev.labrys.harness.engine.spec.Experiment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the commands that repeat or shrink a run.
public record ReplayCommands(Experiment experiment, RunFolder folder) {

  /// Returns the name by which Labrys was started, which the launcher passes as a system property.
  public static String launcher() {
    Path launcher = Path.of(System.getProperty("labrys.command", "labrys"));
    // A shell passes the whole path of a script that it has found on the PATH.
    Optional<Path> found =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
            .map(folder -> Path.of(folder, "labrys"))
            .filter(Files::isExecutable)
            .findFirst();
    return found.equals(Optional.of(launcher)) ? "labrys" : launcher.toString();
  }

  /// Returns the command that repeats a run with the same fault plan.
  public String command() {
    return command("replay");
  }

  private String command(String name) {
    return command(name, folder.path(), options());
  }

  /// Returns a command that takes a saved run.
  public static String command(String name, Path run, List<String> options) {
    return Stream.concat(Stream.of(launcher(), name, run.toString()), options.stream())
        .map(ShellWords::quote)
        .collect(Collectors.joining(" "));
  }

  /// Returns the command that repeats a run with exactly the faults that were injected.
  public String exactFaults() {
    return command() + " --exact-faults";
  }

  /// Returns the number of new seeds with which a fix is tested.
  public static int defaultSeeds(Experiment experiment) {
    return DefaultBudget.of(experiment.cluster().deployment()).fixSeeds();
  }

  /// Returns the command that shrinks a run.
  public String shrink() {
    return command("shrink");
  }

  /// Returns the options that name the cluster file of a run, if it has one.
  public static List<String> clusterOptions(Experiment experiment) {
    return experiment
        .cluster()
        .running()
        .map(cluster -> List.of("--system", cluster.file().toString()))
        .orElse(List.of());
  }

  /// Returns the options that any command needs to repeat the run.
  public List<String> options() {
    return clusterOptions(experiment);
  }

  /// Adds an option and its value, quoted for a shell if necessary.
  public static void add(List<String> words, String option, String value) {
    words.add(option);
    words.add(ShellWords.quote(value));
  }
}
