package jdk.internal.sim.file;

import static jdk.internal.sim.file.FileError.Code.EEXIST;
import static jdk.internal.sim.file.FileError.Code.EINVAL;
import static jdk.internal.sim.file.FileError.Code.EIO;
import static jdk.internal.sim.file.FileError.Code.EISDIR;
import static jdk.internal.sim.file.FileError.Code.ENOENT;
import static jdk.internal.sim.file.FileError.Code.ENOTDIR;
import static jdk.internal.sim.file.FileError.Code.ENOTEMPTY;
import static jdk.internal.sim.file.FileError.Code.EPERM;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import jdk.internal.sim.Calls;
import jdk.internal.sim.Machine;
import jdk.internal.sim.ProcessHooks;
import jdk.internal.sim.Scheduler;
import jdk.internal.sim.Task;

/// The file system of one host, mounted at `/simulated`. Its state is a function of its [Journal].
/// All other paths are real, and can only be read, except for `/dev/null`.
public final class Volume {
  private static final String MOUNT_POINT = "/simulated";
  private static final String NULL_DEVICE = "/dev/null";
  private static final int NULL = 0;
  private static final int ROOT = 1;
  private static final int DATA = 2;
  private static final int TEMPORARY = 3;
  private static final int EVENTS = 4;

  private final Machine machine;
  private final TreeMap<Integer, Inode> inodes = new TreeMap<>();
  private final List<Inode> mapped = new ArrayList<>();
  private int journalLength;

  /// A name in a directory, which need not exist.
  private record Entry(Inode directory, String name) {
    Inode target() {
      return name.isEmpty() ? directory : directory.entries.get(name);
    }

    Change.Link link(Inode target) {
      return new Change.Link(directory.number, name, target.number, target.isDirectory);
    }

    Change.Unlink unlink() {
      return new Change.Unlink(directory.number, name);
    }
  }

  public Volume(Machine machine) {
    this.machine = machine;
  }

  public void mount(List<Change> journal) {
    inode(ROOT).isDirectory = true;
    apply(new Change.Link(ROOT, "data", DATA, true));
    apply(new Change.Link(ROOT, "tmp", TEMPORARY, true));
    apply(new Change.Link(ROOT, "events", EVENTS, false));
    journal.forEach(this::apply);
    journalLength = journal.size();
  }

  /// Returns whether a path belongs to the volume of the calling thread, as all relative ones do.
  public static boolean contains(Object path) {
    return Calls.isSimulated()
        && (!path.toString().startsWith("/") || (path + "/").startsWith(MOUNT_POINT + "/"));
  }

  public static Path normalize(Object path) {
    return Path.of(MOUNT_POINT, "data").resolve(path.toString()).normalize();
  }

  private Entry entry(Object path) throws FileError {
    Path absolute = normalize(path);
    if (!absolute.startsWith(MOUNT_POINT)) {
      Calls.unsupported("a writable or relative path outside its data directory (" + path + ")");
    }
    Entry entry = new Entry(inode(ROOT), "");
    for (int i = 1; i < absolute.getNameCount(); i++) {
      ENOENT.failIf(entry.target() == null);
      ENOTDIR.failIf(!entry.target().isDirectory);
      entry = new Entry(entry.target(), absolute.getName(i).toString());
    }
    return entry;
  }

  public Optional<Inode> find(Object path) {
    try {
      return Optional.ofNullable(lookUp(path));
    } catch (FileError _) {
      return Optional.empty();
    }
  }

  public Inode get(Object path) throws FileError {
    Inode inode = lookUp(path);
    ENOENT.failIf(inode == null);
    return inode;
  }

  private Inode lookUp(Object path) throws FileError {
    return path.toString().equals(NULL_DEVICE) ? inode(NULL) : entry(path).target();
  }

  public int links(int number) {
    Inode file = inode(number);
    return inodes.values().stream()
        .mapToInt(directory -> Collections.frequency(directory.entries.values(), file))
        .sum();
  }

  public List<String> list(Object path) throws FileError {
    ENOTDIR.failIf(!get(path).isDirectory);
    return get(path).names();
  }

  /// Returns a new file descriptor.
  public int open(Object path, Set<StandardOpenOption> options) throws FileError {
    boolean creates =
        options.contains(StandardOpenOption.CREATE_NEW)
            || (options.contains(StandardOpenOption.CREATE) && find(path).isEmpty());
    Inode inode = creates ? create(path, false) : get(path);
    EISDIR.failIf(inode.isDirectory && options.contains(StandardOpenOption.WRITE));
    OpenFile file = new OpenFile(this, inode, options);
    if (!creates && options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
      file.truncate(0);
    }
    return machine.open(file);
  }

  public Inode create(Object path, boolean isDirectory) throws FileError {
    Entry entry = entry(path);
    EEXIST.failIf(entry.target() != null);
    Inode inode = inode(inodes.lastKey() + 1);
    inode.isDirectory = isDirectory;
    commit(entry.link(inode), touch(inode));
    return inode;
  }

  public void link(Object existing, Object path) throws FileError {
    EPERM.failIf(get(existing).isDirectory);
    EEXIST.failIf(find(path).isPresent());
    commit(entry(path).link(get(existing)));
  }

  public void remove(Object path) throws FileError {
    ENOTEMPTY.failIf(!get(path).entries.isEmpty());
    commit(entry(path).unlink());
  }

  public void rename(Object from, Object to) throws FileError {
    Inode moved = get(from);
    Inode replaced = entry(to).target();
    if (moved == replaced) {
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
    machine.flush();
    if (file.number == EVENTS) {
      machine.hardware.report(data);
    } else if (file.number != NULL) {
      List<Change> changes = file.changesFor(position, data);
      changes.add(touch(file));
      store(changes);
    }
  }

  /// Blocks the calling thread until a file or directory is durable.
  void sync(Inode inode) throws IOException {
    machine.flush();
    Change sync = new Change.Sync(inode.number, journalLength);
    Task task = Task.current();
    AtomicReference<Boolean> result = new AtomicReference<>();
    machine.hardware.sync(isDurable -> {
      if (isDurable) {
        commit(sync);
      }
      result.set(isDurable);
      task.wake();
    });
    while (result.get() == null) {
      task.block(Task.Wait.KERNEL, Scheduler.NEVER);
    }
    EIO.failTransferIf(!result.get());
  }

  /// Maps a file up to `end`, and returns the address of its first byte.
  public long map(Inode file, long end, boolean isWritable) throws IOException {
    long address = file.map(end, isWritable);
    if (!mapped.contains(file)) {
      mapped.add(file);
    }
    return address;
  }

  public void syncMapping(long address) throws IOException {
    Optional<Inode> file = mapped.stream().filter(each -> each.maps(address)).findAny();
    if (file.isPresent()) {
      sync(file.get());
    }
  }

  /// Adds the stores to mapped files to the journal, so that they survive a kill.
  public void saveMappings() {
    // The order of the stores is unknown, so a crash must keep all of them or none.
    List<Change> changes = new ArrayList<>();
    mapped.forEach(file -> changes.addAll(file.mappedChanges()));
    store(changes);
  }

  void commit(Change... changes) {
    machine.flush();
    store(List.of(changes));
  }

  private void store(List<Change> changes) {
    if (!changes.isEmpty()) {
      Task.markBusy();
      changes.forEach(this::apply);
      journalLength += changes.size();
      machine.hardware.store(Journal.encode(changes));
    }
  }

  private void apply(Change change) {
    Inode inode = inode(change.inode());
    switch (change) {
      case Change.Link link -> {
        inode(link.target()).isDirectory = link.isDirectory();
        inode.entries.put(link.name(), inode(link.target()));
      }
      case Change.Unlink unlink -> inode.entries.remove(unlink.name());
      case Change.Rename rename -> List.of(rename.from(), rename.to()).forEach(this::apply);
      case Change.Write write -> inode.write(write.position(), write.data());
      case Change.Resize resize -> inode.resize(resize.size());
      case Change.Touch touch -> inode.modifiedMillis = touch.millis();
      case Change.Replace _, Change.Sync _ -> {}
    }
  }

  /// Describes the paths whose state differs on `other`, which has lost some of the changes.
  public List<String> lossesOn(Volume other) {
    List<String> losses = new ArrayList<>();
    compare("", inode(DATA), other.inode(DATA), losses);
    return losses;
  }

  private static void compare(String path, Inode before, Inode after, List<String> losses) {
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
    return new Change.Touch(inode.number, ProcessHooks.currentTimeMillis());
  }

  private Inode inode(int number) {
    return inodes.computeIfAbsent(number, Inode::new);
  }
}
