package dev.labrys.suite;

import dev.labrys.experiment.spec.AtomicFile;
import dev.labrys.experiment.spec.ExperimentFile;
import dev.labrys.experiment.spec.JsonFiles;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.experiment.store.RunStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The results folder of one suite run. Each result is synced to disk as it arrives, so that the
/// suite run can be resumed after a crash.
public final class NightlyRun {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final int MAX_EARLIER_NIGHTS = 29;
  private static final String HEADER = "night.json";
  private static final String PLANS = "plans";
  private static final String RESULTS = "results.jsonl";

  private final Path folder;
  private final List<Result> results = new ArrayList<>();
  private Header header;

  /// The lock file, if this process is running the night.
  private @Nullable FileChannel lock;

  /// The contents of `night.json`.
  record Header(
      int labrysNight,
      String suite,
      String suiteText,
      long beganMillis,
      List<String> cells,
      boolean finished) {
    Header asFinished() {
      return new Header(labrysNight, suite, suiteText, beganMillis, cells, true);
    }
  }

  private NightlyRun(Path folder, Header header) {
    this.folder = folder;
    this.header = header;
  }

  /// Creates the folder for a new suite run.
  ///
  /// @param parent the parent folder of all suite runs
  public static NightlyRun begin(Path parent, Suite suite, Instant now) throws IOException {
    return begin(parent, suite, now, ids(suite));
  }

  /// Creates a finished night with the results of `shards`.
  public static NightlyRun merge(Path parent, Suite suite, Instant now, List<NightlyRun> shards)
      throws IOException {
    NightlyRun merged =
        begin(
            parent,
            suite,
            now,
            shards.stream().flatMap(shard -> shard.header.cells().stream()).toList());
    for (int i = 0; i < shards.size(); i++) {
      for (Result result : shards.get(i).results()) {
        merged.add(result.copyTo(merged.folder, shards.get(i).folder, i + 1));
        for (String finding : result.findings()) {
          Optional<ExperimentFile> plan = shards.get(i).plan(finding);
          if (plan.isPresent()) {
            merged.savePlan(finding, plan.get());
          }
        }
      }
    }
    merged.end();
    return merged;
  }

  private static NightlyRun begin(Path parent, Suite suite, Instant now, List<String> cells)
      throws IOException {
    Path folder = parent.resolve(suite.name()).resolve(TIME.format(now));
    if (Files.exists(folder.resolve(HEADER))) {
      throw new IOException(
          folder + " already exists: another suite run started in the same second");
    }
    Files.createDirectories(folder);
    Header header = new Header(1, suite.name(), suite.text(), now.toEpochMilli(), cells, false);
    NightlyRun night = new NightlyRun(folder, header);
    night.lock();
    JsonFiles.write(folder.resolve(HEADER), header);
    return night;
  }

  private static List<String> ids(Suite suite) {
    return suite.cells().stream().map(Cell::id).toList();
  }

  /// Resumes an interrupted night, discarding an incomplete last line of results.
  ///
  /// @throws IOException if the night is still in progress
  public static NightlyRun resume(Path folder) throws IOException {
    NightlyRun night = read(folder);
    night.lock();
    Path results = folder.resolve(RESULTS);
    if (Files.exists(results)) {
      String text = Files.readString(results);
      String complete = text.substring(0, text.lastIndexOf('\n') + 1);
      if (complete.length() < text.length()) {
        AtomicFile.write(results, out -> out.write(complete.getBytes(StandardCharsets.UTF_8)));
      }
    }
    return night;
  }

  /// Locks the folder until the night or this process ends.
  private void lock() throws IOException {
    FileChannel file =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    lock = file;
    boolean isLocked;
    try {
      isLocked = file.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      isLocked = false;
    }
    if (!isLocked) {
      file.close();
      throw new IOException("another process is running the suite in " + folder);
    }
  }

  /// Reads the folder of a night, ignoring an incomplete last line of results.
  public static NightlyRun read(Path folder) throws IOException {
    NightlyRun night = new NightlyRun(folder, JsonFiles.read(folder.resolve(HEADER), Header.class));
    Path results = folder.resolve(RESULTS);
    if (Files.exists(results)) {
      String text = Files.readString(results);
      String complete = text.substring(0, text.lastIndexOf('\n') + 1);
      for (String line : complete.lines().toList()) {
        night.results.add(JsonFiles.parse(results, line, Result.class));
      }
    }
    return night;
  }

  /// Returns all readable nights of a suite, oldest first.
  public static List<NightlyRun> all(Path parent, String suite) throws IOException {
    Path folder = parent.resolve(suite);
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    List<Path> folders;
    try (Stream<Path> found = Files.list(folder)) {
      folders = found.filter(path -> Files.exists(path.resolve(HEADER))).sorted().toList();
    }
    List<NightlyRun> nights = new ArrayList<>();
    for (Path path : folders) {
      try {
        nights.add(read(path));
      } catch (IOException e) {
        // A corrupt earlier night must not prevent a new one from running.
      }
    }
    return nights;
  }

  /// Adds a result, and syncs it to disk.
  public synchronized void add(Result result) throws IOException {
    byte[] line = JsonFiles.line(result).getBytes(StandardCharsets.UTF_8);
    try (FileChannel file =
        FileChannel.open(
            folder.resolve(RESULTS),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.APPEND)) {
      ByteBuffer bytes = ByteBuffer.wrap(line);
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      file.force(true);
    }
    results.add(result);
  }

  /// Marks the night as finished, so that it is not resumed.
  public void end() throws IOException {
    header = header.asFinished();
    JsonFiles.write(folder.resolve(HEADER), header);
    if (lock != null) {
      lock.close();
    }
  }

  /// Deletes run folders until the rest fit in `maxBytes`, oldest first and those with a violation
  /// last. Their results are kept.
  public static void prune(List<NightlyRun> nights, long maxBytes) throws IOException {
    List<RunFolder> runs = new ArrayList<>();
    for (NightlyRun night : nights) {
      runs.addAll(RunStore.list(night.runs()));
    }
    RunStore.prune(runs, maxBytes);
  }

  public Path folder() {
    return folder;
  }

  /// Returns the folder for its runs.
  public Path runs() {
    return folder.resolve("runs");
  }

  public String suite() {
    return header.suite();
  }

  public Instant began() {
    return Instant.ofEpochMilli(header.beganMillis());
  }

  /// Returns whether this night was started from a file with the same content as that of `other`.
  public boolean hasSameFile(Suite other) {
    return header.suiteText().lines().toList().equals(other.text().lines().toList());
  }

  /// Returns whether this night runs the same shard of the same file as `other`.
  public boolean hasSameShard(Suite other) {
    return hasSameFile(other) && header.cells().equals(ids(other));
  }

  public boolean isOver() {
    return header.finished();
  }

  public synchronized List<Result> results() {
    return List.copyOf(results);
  }

  /// Returns the results of a combination, without the reruns of earlier findings.
  List<Result> results(String cell) {
    return results().stream()
        .filter(result -> result.cell().equals(cell) && !result.isRerun())
        .toList();
  }

  /// Returns whether this night was to run a combination. It wasn't if its shard was not merged.
  boolean includes(Cell cell) {
    return header.cells().contains(cell.id());
  }

  /// Returns the rerun of an earlier finding.
  Optional<Result> rerun(String finding) {
    return results().stream().filter(result -> result.rerunOf().equals(finding)).findFirst();
  }

  public boolean hasFinding(String id) {
    return results().stream().anyMatch(result -> result.findings().contains(id));
  }

  void savePlan(String finding, ExperimentFile plan) throws IOException {
    Files.createDirectories(folder.resolve(PLANS));
    plan.write(folder.resolve(PLANS).resolve(finding + ".json"));
  }

  /// Returns the shrunk run of a finding, if this night has saved one that can still be read.
  Optional<ExperimentFile> plan(String finding) {
    try {
      return Optional.of(ExperimentFile.read(folder.resolve(PLANS).resolve(finding + ".json")));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  LocalDate date() {
    return LocalDate.ofInstant(began(), ZoneOffset.UTC);
  }

  /// Returns the last of `nights` that reports and reruns consider.
  static List<NightlyRun> recent(List<NightlyRun> nights) {
    return nights.subList(Math.max(0, nights.size() - MAX_EARLIER_NIGHTS), nights.size());
  }
}
