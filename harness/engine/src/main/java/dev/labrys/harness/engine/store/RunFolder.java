package dev.labrys.harness.engine.store;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.spec.MalformedRunException;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunFiles;
import dev.labrys.history.record.RunRecord;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The folder of a run, which contains everything needed to judge, report and replay it.
///
/// @param isTrusted whether the user vouches for the code that the run names, even without a
///   signature
public record RunFolder(Path path, boolean isTrusted) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String EXPERIMENT = "experiment.json";
  private static final String MARK = "running.json";
  private static final int MAX_RUNS_PER_SECOND = 1_000;

  /// The maximum number of other runs that are saved with a finding.
  public static final int MAX_OTHERS = 20;

  public RunFolder(Path path) {
    this(path, false);
  }

  public RunFolder {
    path = path.toAbsolutePath().normalize();
  }

  /// Creates a folder for a new run below `parent`.
  public static RunFolder create(Path parent, String name, Instant now) throws IOException {
    return createUnique(parent, TIME.format(now) + "-" + sanitize(name));
  }

  /// Copies this folder into `parent`, under the same name if that is free.
  public RunFolder copyInto(Path parent) throws IOException {
    RunFolder copy = createUnique(parent, name());
    FileTrees.copy(path, copy.path);
    return copy;
  }

  private static RunFolder createUnique(Path parent, String name) throws IOException {
    makeParent(parent);
    for (int number = 1; number < MAX_RUNS_PER_SECOND; number++) {
      Path folder = parent.resolve(number == 1 ? name : name + "-" + number);
      try {
        return new RunFolder(Files.createDirectory(folder));
      } catch (FileAlreadyExistsException e) {
        // Another run started in the same second.
      }
    }
    throw new IOException("too many runs were started in the same second in " + parent);
  }

  /// Creates the parent directory if it does not exist.
  ///
  /// @throws IOException if it cannot be created
  static void makeParent(Path parent) throws IOException {
    try {
      Files.createDirectories(parent);
    } catch (FileSystemException e) {
      String reason =
          Optional.ofNullable(e.getReason()).orElseGet(() -> e.getClass().getSimpleName());
      throw new IOException(
          "can't create a directory for runs at %s (%s): choose another".formatted(parent, reason),
          e);
    }
  }

  /// Replaces the characters that are special in file names.
  private static String sanitize(String name) {
    String safe = name.replaceAll("[^A-Za-z0-9._-]+", "-");
    return safe.substring(0, Math.min(safe.length(), 60));
  }

  /// Returns whether `folder` is a run folder, including one whose runner was killed during
  /// startup.
  public static boolean isRunFolder(Path folder) {
    return Files.isRegularFile(folder.resolve(EXPERIMENT))
        || Files.isRegularFile(folder.resolve(MARK));
  }

  /// Returns whether the name begins with a time, like those that [#create] chooses.
  public boolean hasGeneratedName() {
    return name().matches("\\d{8}T\\d{6}-.*");
  }

  /// The settings of the run, and the versions used.
  public Path experiment() {
    return path.resolve(EXPERIMENT);
  }

  /// Returns the settings of the run.
  ///
  /// @throws IOException if they can't be read
  public Experiment readExperiment() throws IOException {
    requireOwnFiles();
    return read(experiment());
  }

  /// Rejects symbolic links and special files. A folder from elsewhere may have links to other
  /// files, or pipes that would block a reader.
  private void requireOwnFiles() throws IOException {
    for (Path file :
        Stream.concat(
                Stream.of(
                    experiment(),
                    huntContext(),
                    target(),
                    sourceLines(),
                    hints(),
                    history(),
                    mark(),
                    nodes()),
                IntStream.rangeClosed(1, MAX_OTHERS).mapToObj(this::other))
            .toList()) {
      if (Files.isSymbolicLink(file)
          || (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file))) {
        throw new MalformedRunException(
            file + " is a link or a special file, which a run must not contain");
      }
    }
  }

  private Experiment read(Path file) throws IOException {
    return ExperimentFile.read(file).experiment(file).toBuilder()
        .huntContext(
            Files.exists(huntContext())
                ? JsonFiles.read(huntContext(), HuntContext.class)
                : HuntContext.NONE)
        .build();
  }

  /// The file with the context that the run has inherited from its hunt, if any.
  public Path huntContext() {
    return path.resolve("hunt-context.json");
  }

  /// Records the violation for which the run was saved, unless it was already saved for another.
  public void writeTarget(Violation.Id id) throws IOException {
    if (!Files.exists(target())) {
      JsonFiles.write(target(), id);
    }
  }

  public Optional<Violation.Id> readTarget() throws IOException {
    return Files.exists(target())
        ? Optional.of(JsonFiles.read(target(), Violation.Id.class))
        : Optional.empty();
  }

  private Path target() {
    return path.resolve("target.json");
  }

  /// Returns the other runs that showed the same findings.
  public List<Experiment> readOthers() throws IOException {
    List<Experiment> others = new ArrayList<>();
    while (others.size() < MAX_OTHERS && Files.exists(other(others.size() + 1))) {
      others.add(read(other(others.size() + 1)));
    }
    return others;
  }

  /// Returns the checks of this run's workload.
  ///
  /// @throws InvalidInputException if they are a user's code, and the run is neither trusted nor
  ///   signed
  public Map<String, Check> checks() throws IOException {
    Experiment experiment = readExperiment();
    if (!experiment.hasBuiltInWorkload()
        && !isTrusted
        && !RunSignature.covers(this, experiment.cluster())) {
      throw new InvalidInputException(
          "checking %s would execute the Java code of its workload; if you trust it, add --trust"
              .formatted(name()));
    }
    return experiment.checks();
  }

  /// Adds to the [other runs][#readOthers], up to a limit. They become trusted if this run is.
  public void addOthers(List<Experiment> others) throws IOException {
    List<Experiment> saved = readOthers();
    boolean isSigned = RunSignature.covers(this, readExperiment().cluster());
    int count = saved.size();
    for (Experiment experiment :
        others.stream()
            .filter(other -> !saved.contains(other))
            .limit((long) MAX_OTHERS - count)
            .toList()) {
      ExperimentFile.of(experiment, false).write(other(++count));
    }
    if (isSigned) {
      RunSignature.write(this);
    }
  }

  /// Returns the files of this run's experiment and of the others.
  List<Path> experimentFiles() {
    return Stream.concat(
            Stream.of(experiment()),
            IntStream.rangeClosed(1, MAX_OTHERS).mapToObj(this::other).filter(Files::exists))
        .toList();
  }

  private Path other(int number) {
    return path.resolve("other-%d.json".formatted(number));
  }

  /// The lines of source code that the stories refer to.
  public Path sourceLines() {
    return path.resolve("source-lines.json");
  }

  /// The functions in which the cause of a violation may be.
  public record Hints(Violation.Id violation, List<String> sentences) {}

  /// Returns the file with the [Hints], which exists if a hunt has computed them.
  public Path hints() {
    return path.resolve("hints.json");
  }

  /// The record of the run.
  public RunFiles files() {
    return RunFiles.in(path);
  }

  /// The part of the record that is a history.
  public Path history() {
    return files().history();
  }

  /// Returns the faults that were injected, with their actual times and target nodes.
  public Plan injectedFaults() throws IOException {
    RunEvents events = RunRecord.read(files()).events();
    Set<Entry.FaultNested> nested = Set.copyOf(events.entries(Entry.FaultNested.class));
    return Plan.replay(
        events.faults().stream()
            .filter(fault -> !nested.contains(new Entry.FaultNested(fault.id())))
            .toList(),
        events.preloadEndNanos());
  }

  /// The requested plan, if the run has faults.
  public Path plan() {
    return path.resolve("plan.txt");
  }

  /// The logs and data of the nodes.
  public Path nodes() {
    return path.resolve("nodes");
  }

  /// Deletes the data directories and disk images of all nodes, but keeps their logs.
  public void deleteNodeData() throws IOException {
    if (Files.isDirectory(nodes())) {
      try (Stream<Path> all = Files.list(nodes())) {
        for (Path data : all.filter(each -> !each.toString().endsWith(".log")).toList()) {
          FileTrees.delete(data);
        }
      }
    }
  }

  /// The stacks of the runner's threads, if the run missed its deadline.
  public Path threadDump() {
    return path.resolve("threads.txt");
  }

  /// The machine-readable results.
  public Path results() {
    return path.resolve("results.json");
  }

  /// The HTML report.
  public Path report() {
    return path.resolve("report.html");
  }

  /// The marker that identifies the runner process while the run is in progress.
  Path mark() {
    return path.resolve(MARK);
  }

  /// Checks that the run has finished.
  ///
  /// @throws IOException if it is still in progress
  public RunFolder requireFinished() throws IOException {
    if (RunnerMarker.isInProgress(this)) {
      throw new IOException("the run " + name() + " is still in progress");
    }
    return this;
  }

  /// The command that repeats the run.
  public Path reproduce() {
    return path.resolve("reproduce.txt");
  }

  /// Returns the name of the folder.
  public String name() {
    return String.valueOf(path.getFileName());
  }
}
