package dev.labrys.simulator.os.file;

import static dev.labrys.simulator.os.Errno.EEXIST;
import static dev.labrys.simulator.os.Errno.EINVAL;
import static dev.labrys.simulator.os.Errno.EISDIR;
import static dev.labrys.simulator.os.Errno.ENOENT;
import static dev.labrys.simulator.os.Errno.ENOTDIR;
import static dev.labrys.simulator.os.Errno.ENOTEMPTY;
import static dev.labrys.simulator.os.Errno.EPERM;

import dev.labrys.simulator.os.Kernel;
import dev.labrys.simulator.os.SharedMemory;
import dev.labrys.simulator.os.SystemError;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The file system of one host, mounted at `/simulated`. Its state is a function of its [Journal].
/// All other paths are real, and can only be read, except for `/dev/null`.
public final class Volume {
  public static final Path MOUNT_POINT = Path.of("/simulated");
  public static final Path DATA_FOLDER = MOUNT_POINT.resolve("data");
  public static final Path TEMPORARY_FOLDER = MOUNT_POINT.resolve("tmp");
  public static final Path EVENT_FILE = MOUNT_POINT.resolve("events");

  private static final String NULL_DEVICE = "/dev/null";
  private static final int NULL = 0;
  private static final int ROOT = 1;
  private static final int DATA = 2;
  private static final int TEMPORARY = 3;
  private static final int EVENTS = 4;

  static final List<Change> INITIAL =
      List.of(
          new Change.Link(ROOT, "data", DATA, true),
          new Change.Link(ROOT, "tmp", TEMPORARY, true),
          new Change.Link(ROOT, "events", EVENTS, false));

  final Kernel kernel;
  private final TreeMap<Integer, Inode> inodes = new TreeMap<>();
  private final List<Inode> mapped = new ArrayList<>();
  private final InodePaths names = new InodePaths();
  private int journalLength;
  private int lastProvided;
  private boolean hasSymbolicLinks;

  /// A name in a directory, which need not exist.
  private record Entry(Inode directory, String name) {
    @Nullable Inode target() {
      return name.isEmpty() ? directory : directory.entries.get(name);
    }

    Change.Link link(Inode target) {
      return new Change.Link(
          directory.number, name, target.number, target.isDirectory, target.destination);
    }

    Change.Unlink unlink() {
      return new Change.Unlink(directory.number, name);
    }
  }

  public Volume(Kernel kernel) {
    this.kernel = kernel;
  }

  public void mount(List<Change> journal) {
    inode(ROOT).isDirectory = true;
    INITIAL.forEach(this::apply);
    journal.forEach(this::apply);
    journalLength = journal.size();
  }

  /// Adds a file that is not on the disk, such as a configuration file, and its directories.
  public void provide(Path path, byte[] data) {
    Inode inode = inode(ROOT);
    for (int i = 1; i < path.getNameCount(); i++) {
      String name = path.getName(i).toString();
      if (!inode.entries.containsKey(name)) {
        apply(new Change.Link(inode.number, name, --lastProvided, i + 1 < path.getNameCount()));
      }
      inode = Objects.requireNonNull(inode.entries.get(name));
    }
    inode.resize(0);
    inode.changesFor(0, data).forEach(this::apply);
  }

  public static Path normalize(Object path) {
    return DATA_FOLDER.resolve(path.toString()).normalize();
  }

  private Entry entry(Object path) throws SystemError {
    Path absolute = normalize(path);
    if (!absolute.startsWith(MOUNT_POINT)) {
      kernel.unsupported("a writable or relative path outside its data directory (" + path + ")");
    }
    Entry entry = new Entry(inode(ROOT), "");
    for (int i = 1; i < absolute.getNameCount(); i++) {
      Inode directory = existing(entry.target());
      ENOTDIR.failIf(!directory.isDirectory);
      entry = new Entry(directory, absolute.getName(i).toString());
    }
    return entry;
  }

  public Optional<Inode> find(Object path) {
    try {
      return Optional.ofNullable(lookUp(path));
    } catch (SystemError _) {
      return Optional.empty();
    }
  }

  public Inode get(Object path) throws SystemError {
    return existing(lookUp(path));
  }

  private static Inode existing(@Nullable Inode inode) throws SystemError {
    if (inode == null) {
      throw new SystemError(ENOENT);
    }
    return inode;
  }

  private @Nullable Inode lookUp(Object path) throws SystemError {
    return path.toString().equals(NULL_DEVICE) ? inode(NULL) : entry(path).target();
  }

  /// Returns the current path of a file or directory, or the last one that it had.
  public Path pathOf(Inode inode) {
    return names.of(inode.number);
  }

  public int links(int number) {
    Inode file = inode(number);
    return inodes.values().stream()
        .mapToInt(directory -> Collections.frequency(directory.entries.values(), file))
        .sum();
  }

  public List<String> list(Object path) throws SystemError {
    ENOTDIR.failIf(!get(path).isDirectory);
    return get(path).names();
  }

  public OpenFile open(Object path, Set<StandardOpenOption> options) throws SystemError {
    boolean creates =
        options.contains(StandardOpenOption.CREATE_NEW)
            || (options.contains(StandardOpenOption.CREATE) && find(path).isEmpty());
    Inode inode = creates ? create(path, false) : get(path);
    EISDIR.failIf(inode.isDirectory && options.contains(StandardOpenOption.WRITE));
    OpenFile file = new OpenFile(this, inode, options);
    if (!creates && options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
      file.truncate(0);
    }
    return file;
  }

  public Inode create(Object path, boolean isDirectory) throws SystemError {
    return create(path, isDirectory, "");
  }

  public void createSymbolicLink(Object path, String destination) throws SystemError {
    create(path, false, destination);
  }

  /// Replaces the first symbolic link in an absolute path by its destination; empty if it has none.
  /// The other methods never follow links.
  ///
  /// @param includesLast whether the last name of the path may be that link
  public Optional<Path> followLink(Path path, boolean includesLast) {
    int names = hasSymbolicLinks && path.startsWith(MOUNT_POINT) ? path.getNameCount() : 0;
    Path prefix = MOUNT_POINT;
    for (int i = 1; i < (includesLast ? names : names - 1); i++) {
      prefix = prefix.resolve(path.getName(i));
      String destination = find(prefix).map(Inode::destination).orElse("");
      if (!destination.isEmpty()) {
        return Optional.of(prefix.resolveSibling(destination).resolve(prefix.relativize(path)));
      }
    }
    return Optional.empty();
  }

  private Inode create(Object path, boolean isDirectory, String destination) throws SystemError {
    Entry entry = entry(path);
    EEXIST.failIf(entry.target() != null);
    Inode inode = inode(inodes.lastKey() + 1);
    inode.isDirectory = isDirectory;
    inode.destination = destination;
    commit(entry.link(inode), touch(inode));
    return inode;
  }

  public void link(Object existing, Object path) throws SystemError {
    EPERM.failIf(get(existing).isDirectory);
    EEXIST.failIf(find(path).isPresent());
    commit(entry(path).link(get(existing)));
  }

  public void remove(Object path) throws SystemError {
    ENOTEMPTY.failIf(!get(path).entries.isEmpty());
    commit(entry(path).unlink());
  }

  public void rename(Object from, Object to) throws SystemError {
    Inode moved = get(from);
    Inode replaced = entry(to).target();
    if (moved.equals(replaced)) {
      return;
    }
    EINVAL.failIf(normalize(to).startsWith(normalize(from)));
    if (replaced != null) {
      (moved.isDirectory ? ENOTDIR : EISDIR).failIf(moved.isDirectory != replaced.isDirectory);
      ENOTEMPTY.failIf(!replaced.entries.isEmpty());
      commit(new Change.Replace(moved.number));
    }
    commit(new Change.Rename(entry(from).unlink(), entry(to).link(moved)));
  }

  public void setModified(Inode inode, long millis) {
    commit(new Change.Touch(inode.number, millis));
  }

  void write(Inode file, long position, byte[] data) {
    kernel.flush();
    if (file.number == EVENTS) {
      kernel.devices().report(data);
    } else if (file.number != NULL) {
      List<Change> changes = file.changesFor(position, data);
      changes.add(touch(file));
      store(changes);
    }
  }

  /// Returns the inode whose [#sync] covers all files.
  public Inode everything() {
    return inode(Change.ALL);
  }

  /// Tries to make a file or directory durable, and later tells `done` whether it is.
  ///
  /// @param isDataSync whether this is an `fdatasync` and not an `fsync`
  public void sync(Inode inode, boolean isDataSync, Consumer<Boolean> done) {
    kernel.flush();
    Change sync =
        new Change.Sync(
            inode.number, journalLength, isDataSync && !inode.isDirectory && !inode.hasNewLayout);
    inode.hasNewLayout = false;
    kernel
        .devices()
        .sync(isDurable -> {
          if (isDurable) {
            commit(sync);
          } else {
            inode.hasNewLayout = true;
          }
          done.accept(isDurable);
        });
  }

  /// Maps a file up to `end`.
  public SharedMemory map(Inode file, long end, boolean isWritable) throws IOException {
    SharedMemory memory = file.map(kernel, end, isWritable);
    if (!mapped.contains(file)) {
      mapped.add(file);
    }
    return memory;
  }

  /// Forgets the memory of the files that can't be reached any more, and returns it.
  public List<SharedMemory> unmapDeleted(Predicate<Inode> isOpen) {
    List<Inode> deleted =
        mapped.stream().filter(file -> links(file.number) == 0 && !isOpen.test(file)).toList();
    mapped.removeAll(deleted);
    return deleted.stream().map(file -> Objects.requireNonNull(file.mapping)).toList();
  }

  /// Returns the file whose memory passes a test.
  public Optional<Inode> mappedFile(Predicate<SharedMemory> test) {
    return mapped.stream()
        .filter(file -> file.mapping != null && test.test(file.mapping))
        .findAny();
  }

  /// Adds the stores to mapped files to the journal, so that they survive a kill.
  public void saveMappings() {
    // The order of the stores is unknown, so a crash must keep all of them or none.
    List<Change> changes = new ArrayList<>();
    mapped.forEach(file -> changes.addAll(file.mappedChanges()));
    store(changes);
  }

  void commit(Change... changes) {
    kernel.flush();
    store(List.of(changes));
  }

  private void store(List<Change> changes) {
    if (!changes.isEmpty()) {
      kernel.markBusy();
      changes.forEach(this::apply);
      journalLength += changes.size();
      kernel.devices().store(Journal.encode(changes));
    }
  }

  private void apply(Change change) {
    Inode inode = inode(change.inode());
    names.apply(change);
    switch (change) {
      case Change.Link link -> {
        inode(link.target()).isDirectory = link.isDirectory();
        inode(link.target()).destination = link.destination();
        hasSymbolicLinks |= !link.destination().isEmpty();
        inode.entries.put(link.name(), inode(link.target()));
      }
      case Change.Unlink unlink -> inode.entries.remove(unlink.name());
      case Change.Rename rename -> List.of(rename.from(), rename.to()).forEach(this::apply);
      case Change.Write write -> {
        inode.write(write.position(), write.data());
        inode.hasUnsyncedWrites = true;
      }
      case Change.Resize resize -> inode.resize(resize.size());
      case Change.Touch touch -> inode.modifiedMillis = touch.millis();
      case Change.Sync _ ->
          (inode.number == Change.ALL ? inodes.values() : List.of(inode))
              .forEach(synced -> synced.hasUnsyncedWrites = false);
      case Change.Replace _ -> {}
    }
  }

  /// Describes the paths that would differ if all of `journal` had survived.
  public List<String> lossesOf(List<Change> journal) {
    Volume whole = new Volume(kernel);
    whole.mount(journal);
    List<String> losses = new ArrayList<>();
    compare("", whole.inode(DATA), inode(DATA), losses);
    return losses;
  }

  private static void compare(
      String path, @Nullable Inode before, @Nullable Inode after, List<String> losses) {
    if (before == null || after == null || before.number != after.number) {
      losses.add(
          (before == null
                  ? "the removal of "
                  : after == null ? "the creation of " : "the replacement of ")
              + path);
    } else if (!before.hasSameData(after)) {
      losses.add("writes to " + path);
    } else {
      Stream.concat(before.names().stream(), after.names().stream())
          .distinct()
          .forEach(name ->
              compare(
                  path.isEmpty() ? name : path + "/" + name,
                  before.entries.get(name),
                  after.entries.get(name),
                  losses));
    }
  }

  private Change touch(Inode inode) {
    return new Change.Touch(inode.number, kernel.clock().wallNanos() / 1_000_000);
  }

  private Inode inode(int number) {
    return inodes.computeIfAbsent(number, Inode::new);
  }
}
