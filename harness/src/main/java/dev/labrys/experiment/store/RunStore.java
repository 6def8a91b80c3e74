package dev.labrys.experiment.store;

import dev.labrys.cluster.host.CleanupScope;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.machine.DiskLeftovers;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.JsonFiles;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// The runs stored in a directory.
///
/// @param parent the folder that contains the runs
public record RunStore(Path parent) {
  private static final String RUNNING = "running";

  /// A summary of a run, read without judging it.
  ///
  /// @param verdict the verdict; or `running` for a run in progress, `unfinished` if there is no
  ///   verdict, or `outdated` if the judged files have changed
  /// @param system the system; this and the following strings are empty if the folder is damaged
  /// @param faults the requested faults
  /// @param began the start of the run
  public record Summary(
      RunFolder folder,
      String verdict,
      String system,
      String workload,
      String deployment,
      String faults,
      String seed,
      Instant began,
      long bytes) {

    /// Returns whether the run is in progress, in which case it cannot be judged or removed.
    public boolean isInProgress() {
      return verdict.equals(RUNNING);
    }
  }

  /// Returns all runs, the oldest first.
  public List<Summary> list() throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    List<Path> folders;
    try (Stream<Path> all = Files.list(parent)) {
      folders = all.filter(RunFolder::isRunFolder).toList();
    }
    List<Summary> runs = new ArrayList<>();
    for (Path path : folders) {
      runs.add(summary(new RunFolder(path)));
    }
    runs.sort(Comparator.comparing(Summary::began).thenComparing(run -> run.folder().name()));
    return runs;
  }

  private static Summary summary(RunFolder folder) throws IOException {
    boolean isWritten = Files.exists(folder.experiment());
    FileTime began = Files.getLastModifiedTime(isWritten ? folder.experiment() : folder.path());
    boolean isInProgress = RunnerMarker.isInProgress(folder);
    long bytes = bytes(folder.path());
    try {
      Experiment experiment = folder.readExperiment();
      return new Summary(
          folder,
          isInProgress ? RUNNING : verdict(folder),
          experiment.cluster().system(),
          experiment.load().workload(),
          experiment.cluster().deployment().toString(),
          experiment.nemesis().faults().selection(),
          Long.toString(experiment.seed()),
          began.toInstant(),
          bytes);
    } catch (IOException e) {
      String verdict = isInProgress ? RUNNING : "damaged";
      return new Summary(folder, verdict, "", "", "", "", "", began.toInstant(), bytes);
    }
  }

  private static String verdict(RunFolder folder) throws IOException {
    if (!Files.exists(folder.results())) {
      return "unfinished";
    }
    ResultsFile.Header results = JsonFiles.read(folder.results(), ResultsFile.Header.class);
    if (!Files.isRegularFile(folder.history())) {
      return "outdated";
    }
    // An unchanged stamp avoids reading a large history.
    String stamp = FileStamp.of(folder);
    boolean isUnchanged = !stamp.equals(FileStamp.NONE) && results.stamp().equals(stamp);
    return isUnchanged || results.fingerprint().equals(Fingerprint.of(folder))
        ? results.verdict()
        : "outdated";
  }

  private static long bytes(Path folder) throws IOException {
    AtomicLong bytes = new AtomicLong();
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes.addAndGet(attributes.size());
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            // Deleted concurrently by a run in progress.
            return FileVisitResult.CONTINUE;
          }
        });
    return bytes.get();
  }

  /// Unmounts the node disks of a run and deletes its folder. Symbolic links are not followed.
  ///
  /// @throws IOException if the run is in progress or cannot be deleted
  public static void delete(RunFolder folder) throws IOException {
    folder.requireFinished();
    new DiskLeftovers(folder.path().toRealPath()).remove(CleanupScope.ORPHANS);
    FileTrees.delete(folder.path());
  }
}
