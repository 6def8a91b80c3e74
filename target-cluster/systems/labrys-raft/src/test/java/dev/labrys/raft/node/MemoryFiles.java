package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// An in-memory file system with realistic failures.
///
/// It tracks what has been synced. A power loss discards some of the unsynced data and directory
/// changes.
final class MemoryFiles implements FileLayer {

  /// The directory entries that survive a power loss.
  private final Map<Path, MemoryFile> forcedNames = new TreeMap<>();

  private final Map<Path, MemoryFile> names = new TreeMap<>();

  /// The directory changes that have not been synced.
  private final List<Renaming> unsyncedBytes = new ArrayList<>();

  private final RandomGenerator random;
  private boolean isLocked;

  /// Incremented on each start, to invalidate handles from before.
  private int life;

  private long operations;
  private long forces;
  private long crashAt = Long.MAX_VALUE;
  private long failForceAt = Long.MAX_VALUE;
  private long capacity = Long.MAX_VALUE;
  private IgnoredSyncs ignoredSyncs = IgnoredSyncs.NOTHING;

  /// A directory change.
  ///
  /// @param removed the names that it removes
  private record Renaming(List<Path> removed, Map<Path, MemoryFile> added) {
    void applyTo(Map<Path, MemoryFile> names) {
      removed.forEach(names::remove);
      names.putAll(added);
    }
  }

  /// The syncs that a faulty disk acknowledges without performing them.
  enum IgnoredSyncs {
    NOTHING,
    FORCED_FILES,
    FORCED_FOLDERS
  }

  /// @param random decides what survives a power loss
  MemoryFiles(RandomGenerator random) {
    this.random = random;
  }

  /// Returns the number of mutating operations.
  long operations() {
    return operations;
  }

  /// Returns the number of syncs.
  long forces() {
    return forces;
  }

  /// Crashes the process after the given number of further operations.
  void crashAfter(long moreOperations) {
    crashAt = operations + moreOperations;
  }

  /// Fails a sync after the given number of successful ones.
  void failForceAfter(long moreForces) {
    failForceAt = forces + moreForces;
  }

  /// Limits the capacity of the disk.
  void limitTo(long bytes) {
    capacity = bytes;
  }

  /// Returns whether the scheduled crash has happened.
  boolean isCrashed() {
    return operations >= crashAt;
  }

  void ignoredSyncs(IgnoredSyncs ignored) {
    ignoredSyncs = ignored;
  }

  long used() {
    return names.values().stream().mapToLong(MemoryFile::size).sum();
  }

  /// Kills the process. Completed writes survive.
  void kill() {
    life++;
    isLocked = false;
    crashAt = Long.MAX_VALUE;
    failForceAt = Long.MAX_VALUE;
    capacity = Long.MAX_VALUE;
  }

  /// Kills the process, and loses some of the unsynced data.
  void losePower() {
    kill();
    int mode = random.nextInt(4);
    for (Renaming renaming : unsyncedBytes) {
      if (mode == 0 || (mode > 1 && random.nextBoolean())) {
        renaming.applyTo(forcedNames);
      }
    }
    unsyncedBytes.clear();
    names.clear();
    names.putAll(forcedNames);
    names.values().forEach(file -> file.losePower(random));
  }

  /// Returns a copy of all files, including unsynced data.
  Map<Path, byte[]> contents() {
    Map<Path, byte[]> contents = new TreeMap<>();
    names.forEach((path, file) -> contents.put(path, file.contents()));
    return contents;
  }

  /// Returns the durable contents of a folder, by file name.
  Map<String, Bytes> forced(Path folder) {
    Map<String, Bytes> forced = new TreeMap<>();
    forcedNames.forEach((path, file) -> {
      if (folder.equals(path.getParent())) {
        forced.put(path.getFileName().toString(), file.forced());
      }
    });
    return forced;
  }

  /// Returns a file system with these files.
  static MemoryFiles of(Map<Path, byte[]> contents, RandomGenerator random) {
    MemoryFiles files = new MemoryFiles(random);
    contents.forEach((path, bytes) -> files.names.put(path, new MemoryFile(bytes)));
    files.forcedNames.putAll(files.names);
    return files;
  }

  @Override
  public void createFolders(Path folder) {}

  @Override
  public List<String> names(Path folder) {
    return names.keySet().stream()
        .filter(path -> folder.equals(path.getParent()))
        .map(path -> path.getFileName().toString())
        .sorted()
        .toList();
  }

  @Override
  public OpenFile create(Path file) throws IOException {
    operate();
    if (names.containsKey(file)) {
      throw new IOException(file + " exists");
    }
    MemoryFile created = new MemoryFile(new byte[0]);
    rename(new Renaming(List.of(), Map.of(file, created)));
    return new Handle(created, life);
  }

  private void rename(Renaming renaming) {
    renaming.applyTo(names);
    unsyncedBytes.add(renaming);
  }

  @Override
  public OpenFile open(Path file) throws IOException {
    return new Handle(existing(file), life);
  }

  private MemoryFile existing(Path path) throws IOException {
    MemoryFile file = names.get(path);
    if (file == null) {
      throw new NoSuchFileException(path.toString());
    }
    return file;
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    operate();
    rename(new Renaming(List.of(from), Map.of(to, existing(from))));
  }

  @Override
  public void delete(Path file) throws IOException {
    operate();
    existing(file);
    rename(new Renaming(List.of(file), Map.of()));
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    operate();
    force();
    if (ignoredSyncs != IgnoredSyncs.FORCED_FOLDERS) {
      unsyncedBytes.forEach(renaming -> renaming.applyTo(forcedNames));
      unsyncedBytes.clear();
    }
  }

  private void force() throws IOException {
    if (forces++ == failForceAt) {
      // Like a kernel that drops the dirty pages after a failed sync, and reports success from then
      // on.
      ignoredSyncs = IgnoredSyncs.FORCED_FILES;
      throw new IOException("Input/output error");
    }
  }

  @Override
  public Closeable lock(Path file) throws StorageException {
    if (isLocked) {
      throw new StorageException("in use", "Don't");
    }
    isLocked = true;
    int holder = life;
    return () -> isLocked = isLocked && holder != life;
  }

  private void operate() throws IOException {
    if (isCrashed()) {
      throw new IOException("the process ended");
    }
    operations++;
  }

  private final class Handle implements OpenFile {
    private final MemoryFile file;
    private final int opened;
    private boolean isClosed;

    Handle(MemoryFile file, int opened) {
      this.file = file;
      this.opened = opened;
    }

    private void use() {
      if (isClosed || opened != life) {
        throw new IllegalStateException("the file is closed");
      }
    }

    @Override
    public long size() {
      use();
      return file.size();
    }

    @Override
    public void read(long position, byte[] target, int offset, int length) throws IOException {
      use();
      if (position + length > file.size()) {
        throw new EOFException();
      }
      file.read((int) position, target, offset, length);
    }

    @Override
    public void write(long position, byte[] source, int offset, int length) throws IOException {
      use();
      if (isCrashed()) {
        file.write((int) position, source, offset, random.nextInt(length + 1));
      }
      operate();
      long room = capacity - used();
      int fitting = (int) Math.min(length, Math.max(0, file.size() - position + room));
      file.write((int) position, source, offset, fitting);
      if (fitting < length) {
        throw new IOException("No space left on device");
      }
    }

    @Override
    public void truncate(long size) throws IOException {
      use();
      operate();
      file.truncate((int) size);
    }

    @Override
    public void force() throws IOException {
      use();
      operate();
      MemoryFiles.this.force();
      if (ignoredSyncs != IgnoredSyncs.FORCED_FILES) {
        file.force();
      }
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
