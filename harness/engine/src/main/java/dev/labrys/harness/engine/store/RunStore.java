package dev.labrys.harness.engine.store;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.labrys.checker.Status;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.engine.spec.AtomicFile;
import dev.labrys.harness.engine.spec.JsonFiles;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Lists and deletes saved runs.
public final class RunStore {
  private static final Comparator<RunFolder> OLDEST_FIRST =
      Comparator.comparingLong(RunStore::startMillis).thenComparing(RunFolder::name);

  /// The time that a runner has between creating a folder and writing its marker.
  public static final Duration STARTUP_GRACE = Duration.ofMinutes(1);

  private RunStore() {}

  /// Returns the runs in `parent`, the oldest first.
  public static List<RunFolder> list(Path parent) throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(parent)) {
      return all.filter(RunFolder::isRunFolder).map(RunFolder::new).sorted(OLDEST_FIRST).toList();
    }
  }

  /// Deletes finished runs until the rest fit in `maxBytes`, oldest first and those with a
  /// violation last.
  public static void prune(List<RunFolder> runs, long maxBytes) throws IOException {
    long bytes = bytes(runs);
    List<RunFolder> ordered = new ArrayList<>(runs);
    ordered.sort(Comparator.comparing(RunStore::isInvalid).thenComparing(OLDEST_FIRST));
    for (RunFolder run : ordered) {
      if (bytes > maxBytes && !RunnerMarker.isInProgress(run)) {
        bytes -= bytes(run.path());
        delete(run);
      }
    }
  }

  /// Deletes the folders in `parent` whose runner was killed before it had written its marker. They
  /// are not [listed][#list], because nothing identifies them as runs. Also deletes the files that
  /// a killed runner was writing there, such as a new index.
  public static void deleteUnstarted(Path parent, Instant now) throws IOException {
    if (!Files.isDirectory(parent)) {
      return;
    }
    for (String name : FileTrees.names(parent)) {
      RunFolder folder = new RunFolder(parent.resolve(name));
      try {
        if (isUnstarted(folder, now)) {
          FileTrees.delete(folder.path());
        }
      } catch (NoSuchFileException e) {
        // Deleted concurrently by its runner.
      }
    }
  }

  private static boolean isUnstarted(RunFolder folder, Instant now) throws IOException {
    Path path = folder.path();
    boolean isIncomplete =
        Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
            ? folder.hasGeneratedName()
                && FileTrees.names(path).stream().allMatch(AtomicFile::isTemporary)
            : AtomicFile.isTemporary(folder.name());
    return isIncomplete
        && !Files.getLastModifiedTime(path).toInstant().plus(STARTUP_GRACE).isAfter(now);
  }

  private static long startMillis(RunFolder run) {
    return (Files.exists(run.experiment()) ? run.experiment() : run.path()).toFile().lastModified();
  }

  /// The part of a run's results that decides which runs are deleted first.
  @JsonIgnoreProperties(ignoreUnknown = true)
  record SavedVerdict(Status verdict) {}

  private static boolean isInvalid(RunFolder run) {
    try {
      return JsonFiles.read(run.results(), SavedVerdict.class).verdict() == Status.INVALID;
    } catch (IOException e) {
      // The run has no verdict, because it is in progress or was killed.
      return false;
    }
  }

  /// Returns the total size of the runs that still exist.
  public static long bytes(List<RunFolder> runs) throws IOException {
    long bytes = 0;
    for (RunFolder run : runs) {
      bytes += bytes(run.path());
    }
    return bytes;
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

  /// Deletes the folder of a run. Symbolic links are not followed.
  ///
  /// @throws IOException if the run is in progress or cannot be deleted
  public static void delete(RunFolder folder) throws IOException {
    folder.requireFinished();

    FileTrees.delete(folder.path());
  }
}
