package dev.labrys.cluster.host;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// Folders that outlive a command. Any number of threads and processes may share them.
public record BuildCache(Path root) {
  private static final Duration MAX_UNUSED = Duration.ofDays(14);
  private static final String LOCK = ".lock";
  private static final String COMPLETE = ".complete";

  /// The locks that exclude other threads. A file lock can't do that, because it belongs to the
  /// whole process.
  private static final Map<Path, Lock> THREAD_LOCKS = new ConcurrentHashMap<>();

  /// Works in a folder that no other process is changing.
  @FunctionalInterface
  public interface Task {
    void run(Path folder) throws IOException;
  }

  /// Returns the cache of this user, or a temporary one if that is not writable.
  public static BuildCache ofUser() throws IOException {
    File folder = UserCache.folder().toFile();
    if (folder.mkdirs() || folder.canWrite()) {
      return new BuildCache(folder.toPath());
    }
    // A container may have no writable home.
    Path temporary = new TemporaryFolders().create("build");
    Closeable _ = TemporaryFolders.deleteLater(temporary);
    return new BuildCache(temporary);
  }

  /// Returns the folder for a key, which `task` fills unless it has succeeded before. The folder
  /// never changes afterwards.
  public Path computeIfAbsent(String name, String key, Task task) throws IOException {
    return update(
        name,
        key,
        folder -> {
          if (!isComplete(folder)) {
            deleteUnused();
            FileTrees.empty(folder);
            task.run(folder);
            Files.createFile(folder.resolve(COMPLETE));
          }
        });
  }

  /// Returns whether a folder is one that [#computeIfAbsent] has filled.
  public static boolean isComplete(Path folder) {
    return Files.exists(folder.resolve(COMPLETE));
  }

  /// Runs `task` in the folder for a key, which has what earlier tasks left there.
  public Path update(String name, String key, Task task) throws IOException {
    Path folder =
        root.resolve(name + "-" + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)));
    Files.createDirectories(root);
    Lock threads = threadLock(folder);
    threads.lock();
    try (FileChannel lock = openLock(folder)) {
      if (lock.tryLock() == null) {
        System.err.println("labrys: waiting for another command that is building in " + folder);
        lock.lock();
      }
      Files.createDirectories(folder);
      Files.setLastModifiedTime(folder, FileTime.from(Instant.now()));
      task.run(folder);
    } finally {
      threads.unlock();
    }
    return folder;
  }

  private void deleteUnused() throws IOException {
    for (String name : FileTrees.names(root)) {
      Path folder = root.resolve(name);
      Lock threads = threadLock(folder);
      if (isUnused(folder) && threads.tryLock()) {
        try (FileChannel lock = openLock(folder)) {
          if (lock.tryLock() != null && isUnused(folder)) {
            Files.deleteIfExists(folder.resolve(COMPLETE));
            FileTrees.delete(folder);
          }
        } finally {
          threads.unlock();
        }
      }
    }
  }

  private static Lock threadLock(Path folder) {
    return THREAD_LOCKS.computeIfAbsent(folder, _ -> new ReentrantLock());
  }

  private static boolean isUnused(Path folder) {
    return Files.isDirectory(folder)
        && folder.toFile().lastModified() < Instant.now().minus(MAX_UNUSED).toEpochMilli();
  }

  /// Opens the lock file of a folder. Lock files are never deleted, because another process may be
  /// waiting for them.
  private static FileChannel openLock(Path folder) throws IOException {
    return FileChannel.open(
        Path.of(folder + LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }
}
