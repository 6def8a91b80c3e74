package dev.labrys.raft.node;

import dev.labrys.raft.RaftOptions.Fsync;
import dev.labrys.sdk.node.Output;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The data folder of a node.
///
/// A power loss must keep a prefix of the writes ([Output.Write]). The only unsynced writes are
/// therefore appends to a single file, which are synced before any other file changes.
final class Disk {
  private static final String IDENTITY = "identity";

  private final Path folder;
  private final Sync sync;
  private final FileChannel lock;

  private @Nullable Path unsynced;

  /// Makes a file or a folder durable.
  interface Sync {
    void force(Path path) throws IOException;
  }

  Disk(Path folder, Fsync fsync) throws IOException {
    this(folder, fsync == Fsync.ALWAYS ? Disk::force : _ -> {});
  }

  Disk(Path folder, Sync sync) throws IOException {
    this.folder = folder.toAbsolutePath();
    this.sync = sync;
    create(this.folder);
    lock =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private void create(Path path) throws IOException {
    Path parent = path.getParent();
    if (parent != null && !Files.exists(path)) {
      create(parent);
      Files.createDirectories(path);
      sync.force(parent);
    }
  }

  /// Locks the folder until the process ends, and returns its files, all of them durable.
  ///
  /// @param initial the files of a new folder
  /// @throws IOException if the folder is in use, belongs to another node, or lacks a file
  SortedMap<String, byte[]> open(String identity, Map<String, byte[]> initial) throws IOException {
    if (lock.tryLock() == null) {
      throw new IOException(folder + " is in use by another server; use a different directory");
    }
    if (!Files.exists(folder.resolve(IDENTITY))) {
      for (Map.Entry<String, byte[]> file : initial.entrySet()) {
        if (!Files.exists(folder.resolve(file.getKey()))) {
          replace(file.getKey(), file.getValue());
        }
      }
      replace(IDENTITY, identity.getBytes(StandardCharsets.UTF_8));
    }
    String owner = Files.readString(folder.resolve(IDENTITY));
    if (!owner.equals(identity)) {
      throw new IOException(
          "%s belongs to %s, but this is %s; use a different directory"
              .formatted(folder, owner, identity));
    }
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (String name : initial.keySet()) {
      files.put(name, Files.readAllBytes(folder.resolve(name)));
      // The node will rely on whatever a killed process has written but not synced.
      sync.force(folder.resolve(name));
    }
    sync.force(folder);
    return files;
  }

  /// Appends to a file that exists.
  void append(String name, byte[] data) throws IOException {
    Path file = folder.resolve(name);
    if (!file.equals(unsynced)) {
      sync();
    }
    Files.write(file, data, StandardOpenOption.APPEND);
    unsynced = file;
  }

  /// Replaces or creates a file, atomically and durably.
  void replace(String name, byte[] data) throws IOException {
    sync();
    Path temporary = folder.resolve(name + ".tmp");
    Files.write(temporary, data);
    sync.force(temporary);
    Files.move(temporary, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    sync.force(folder);
  }

  /// Makes all earlier writes durable.
  void sync() throws IOException {
    if (unsynced != null) {
      sync.force(unsynced);
      unsynced = null;
    }
  }

  private static void force(Path path) throws IOException {
    boolean isFolder = Files.isDirectory(path);
    // Windows cannot open folders, and does not need them to be synced.
    if (!isFolder || File.separatorChar == '/') {

      try (FileChannel channel =
          FileChannel.open(path, isFolder ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
        channel.force(isFolder);
      }
    }
  }
}
