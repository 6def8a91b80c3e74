package dev.labrys.simulator.jvm.conformance;

import static dev.labrys.simulator.jvm.conformance.Buffers.buffer;
import static dev.labrys.simulator.jvm.conformance.Buffers.read;
import static dev.labrys.simulator.jvm.conformance.Buffers.text;
import static dev.labrys.simulator.jvm.conformance.Expect.expect;
import static dev.labrys.simulator.jvm.conformance.Expect.expectAtLeast;
import static dev.labrys.simulator.jvm.conformance.Expect.expectThrows;
import static java.nio.ByteBuffer.allocate;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Files and directories, through both `java.io` and `java.nio`.
final class FileCases {
  private FileCases() {}

  @Case
  static void outputStreamTruncatesOrAppends(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (var out = new FileOutputStream(file.toFile())) {
      out.write('x');
      out.getFD().sync();
    }
    try (var out = new FileOutputStream(file.toFile(), true)) {
      expect(1L, out.getChannel().position());
      out.write(new byte[] {'-', 'y', 'z'}, 1, 2);
    }
    expect("xyz", Files.readString(file));
  }

  @Case
  static void nullDeviceDiscardsWrites(Path folder) throws Exception {
    Path device = Files.writeString(Path.of("/dev/null"), "abc");
    try (var out = new FileOutputStream(device.toFile())) {
      out.write('x');
    }
    try (var file = new RandomAccessFile(device.toFile(), "rw")) {
      file.write('x');
      file.seek(0);
      expect(-1, file.read());
    }
    expect("", Files.readString(device));
  }

  @Case
  static void inputStreamSkipsAndSeesGrowth(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (var in = new FileInputStream(file.toFile())) {
      expect(2L, in.skip(2));
      expect(4, in.available());
      expect("cdef", new String(in.readAllBytes(), UTF_8));
      expect(-1, in.read());
      Files.write(file, new byte[] {-1}, APPEND);
      expect(255, in.read());
    }
  }

  @Case
  static void closedStreamRejectsWrites(Path folder) throws Exception {
    var out = new FileOutputStream(folder.resolve("file").toFile());
    out.close();
    out.close();
    expect(false, out.getFD().valid());
    expectThrows(IOException.class, () -> out.write(1));
  }

  @Case
  static void randomAccessFileSharesPositionWithChannel(Path folder) throws Exception {
    try (var file = new RandomAccessFile(folder.resolve("file").toFile(), "rwd")) {
      file.writeLong(42);
      expect(8L, file.getChannel().position());
      file.getChannel().position(4);
      expect(42, file.readInt());
      expectThrows(EOFException.class, () -> file.readInt());
      file.seek(99);
      expect(8L, file.length());
    }
  }

  @Case
  static void regrownFileContainsZeros(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (var access = new RandomAccessFile(file.toFile(), "rw")) {
      access.seek(5);
      access.setLength(2);
      access.setLength(4);
      expect(2L, access.getFilePointer());
    }
    expect("ab\0\0", Files.readString(file));
  }

  @Case
  static void readOnlyDescriptorRejectsChanges(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (var access = new RandomAccessFile(file.toFile(), "r")) {
      expectThrows(IOException.class, () -> access.write(1));
      expectThrows(IOException.class, () -> access.setLength(0));
    }
  }

  @Case
  static void positionalWriteLeavesHoleAndKeepsPosition(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      channel.write(buffer("z"), 8);
      ByteBuffer tail = allocate(9);
      expect(4, channel.read(tail, 5));
      expect("f\0\0z", text(tail));
      expect(-1, channel.read(tail, 9));
      expect(0L, channel.position());
    }
  }

  @Case
  static void truncateOnlyShrinks(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      expect(6L, channel.truncate(99).size());
      expect(2L, channel.position(5).truncate(2).position());
      channel.force(false);
    }
    expect("ab", Files.readString(file));
  }

  @Case
  static void appendFollowsOtherWriters(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, APPEND)) {
      channel.write(buffer("g"));
      Files.writeString(file, "x");
      channel.write(buffer("y"));
    }
    expect("xy", Files.readString(file));
  }

  @Case
  static void scattersAndGathers(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      expect(3L, channel.write(new ByteBuffer[] {buffer("x"), buffer("yz")}));
      ByteBuffer[] parts = {allocate(2), ByteBuffer.allocateDirect(9)};
      expect(6L, channel.position(0).read(parts));
      expect("xy", text(parts[0]));
      expect("zdef", text(parts[1]));
    }
  }

  @Case
  static void missingPathIsReported(Path folder) throws Exception {
    Path missing = folder.resolve("missing");
    expectThrows(NoSuchFileException.class, () -> Files.readString(missing));
    expectThrows(NoSuchFileException.class, () -> Files.size(missing));
    expectThrows(NoSuchFileException.class, () -> Files.delete(missing));
    expectThrows(NoSuchFileException.class, () -> list(missing));
    expectThrows(NoSuchFileException.class, () -> Files.createFile(missing.resolve("child")));
    expectThrows(
        NoSuchFileException.class,
        () -> Files.move(missing, folder.resolve("target"), ATOMIC_MOVE));
    expectThrows(FileNotFoundException.class, () -> new FileInputStream(missing.toFile()).close());
    expect(true, Files.notExists(missing));
    expect(false, missing.toFile().delete());
    expect(0L, missing.toFile().length());
  }

  @Case
  static void existingPathIsReported(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Path other = Files.createFile(folder.resolve("other"));
    expectThrows(FileAlreadyExistsException.class, () -> Files.createFile(file));
    expectThrows(FileAlreadyExistsException.class, () -> Files.createDirectory(folder));
    expectThrows(FileAlreadyExistsException.class, () -> Files.move(other, file));
    expectThrows(FileAlreadyExistsException.class, () -> Files.copy(other, file));
    expectThrows(FileAlreadyExistsException.class, () -> Files.createLink(file, other));
    expect(false, file.toFile().createNewFile());
    expect(false, folder.toFile().mkdir());
    expect("abcdef", Files.readString(file));
  }

  @Case
  static void nonEmptyDirectoryIsKept(Path folder) throws Exception {
    Path full = Files.createDirectories(folder.resolve("full/child")).getParent();
    Path empty = Files.createDirectory(folder.resolve("empty"));
    expectThrows(DirectoryNotEmptyException.class, () -> Files.delete(full));
    expectThrows(FileSystemException.class, () -> Files.move(empty, full, ATOMIC_MOVE));
    expect(false, full.toFile().delete());
    expect(true, full.toFile().renameTo(empty.toFile()));
    expect(List.of("child"), list(empty));
  }

  @Case
  static void wrongKindOfPathIsReported(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Path directory = Files.createDirectory(folder.resolve("directory"));
    expectThrows(NotDirectoryException.class, () -> list(file));
    expectThrows(FileSystemException.class, () -> Files.createFile(file.resolve("child")));
    expectThrows(FileSystemException.class, () -> Files.writeString(directory, "a"));
    expectThrows(FileSystemException.class, () -> Files.move(file, directory, ATOMIC_MOVE));
    expectThrows(FileSystemException.class, () -> Files.move(directory, file, ATOMIC_MOVE));
    expectThrows(IOException.class, () -> Files.readString(directory));
    expectThrows(
        FileNotFoundException.class, () -> new FileInputStream(directory.toFile()).close());
    expect(null, file.toFile().list());
  }

  @Case
  static void renameReplacesTarget(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      Files.move(Files.writeString(folder.resolve("next"), "new"), file, ATOMIC_MOVE);
      expect("new", Files.readString(file));
      expect("abcdef", read(channel, 9));
      expect(List.of("file"), list(folder));
    }
  }

  @Case
  static void renameToSameFileChangesNothing(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Path link = Files.createLink(folder.resolve("link"), file);
    Files.move(file, file, ATOMIC_MOVE);
    Files.move(file, link, ATOMIC_MOVE);
    expect(List.of("file", "link"), list(folder));
  }

  @Case
  static void openFileFollowsRenamedDirectory(Path folder) throws Exception {
    Path old = Files.createDirectory(folder.resolve("old"));
    try (FileChannel channel = FileChannel.open(old.resolve("file"), CREATE_NEW, WRITE)) {
      Files.move(old, folder.resolve("new"));
      channel.write(buffer("a"));
    }
    expect("a", Files.readString(folder.resolve("new/file")));
    expect(false, Files.exists(old));
  }

  @Case
  static void directoryCannotMoveIntoItself(Path folder) throws Exception {
    Path parent = Files.createDirectory(folder.resolve("parent"));
    expectThrows(
        FileSystemException.class, () -> Files.move(parent, parent.resolve("child"), ATOMIC_MOVE));
  }

  @Case
  static void storeToLargeMappingReachesTheFile(Path folder) throws Exception {
    try (var file = new RandomAccessFile(folder.resolve("large").toFile(), "rw")) {
      file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 64 << 20).put(50_000_000, (byte) 7);
      file.seek(50_000_000);
      expect(7, file.read());
    }
  }

  @Case
  static void unlinkedFileStaysUsable(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      Files.delete(file);
      Files.createFile(file);
      channel.write(buffer("x"), 0);
      channel.force(true);
      expect("xbcdef", read(channel, 9));
      expect("", Files.readString(file));
    }
  }

  @Case
  static void hardLinksShareContents(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Path link = Files.createLink(folder.resolve("link"), file);
    expect(true, Files.isSameFile(file, link));
    expect(2, Files.getAttribute(file, "unix:nlink"));
    Files.writeString(file, "new");
    Files.delete(file);
    expect("new", Files.readString(link));
    expect(1, Files.getAttribute(link, "unix:nlink"));
  }

  @Case
  static void listsAndWalksTree(Path folder) throws Exception {
    expect(true, folder.resolve("a/b").toFile().mkdirs());
    expect(true, folder.resolve("a/c").toFile().createNewFile());
    expect(Set.of("b", "c"), Set.of(folder.resolve("a").toFile().list()));
    try (Stream<Path> paths = Files.walk(folder)) {
      expect(
          List.of("", "a", "a/b", "a/c"),
          paths.map(path -> folder.relativize(path).toString()).sorted().toList());
    }
  }

  @Case
  static void entriesCanBeDeletedWhileListing(Path folder) throws Exception {
    for (int i = 0; i < 5; i++) {
      Files.createFile(folder.resolve("log" + i));
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        Files.delete(entry);
      }
    }
    expect(List.of(), list(folder));
  }

  @Case
  static void resolvesDots(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Path indirect = Files.createDirectory(folder.resolve("child")).resolve("./../file");
    expect("abcdef", Files.readString(indirect));
    expect(file.toRealPath(), indirect.toRealPath());
    expect(file.toRealPath().toString(), indirect.toFile().getCanonicalPath());
  }

  @Case
  static void copyIsIndependent(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Path copy = Files.writeString(folder.resolve("copy"), "longer contents");
    Files.copy(file, copy, REPLACE_EXISTING);
    Files.writeString(file, "x", WRITE);
    expect("abcdef", Files.readString(copy));
    expect(false, Files.isSameFile(file, copy));
  }

  @Case
  static void transfersBetweenChannels(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Path copy = folder.resolve("copy");
    try (FileChannel source = FileChannel.open(file);
        FileChannel target = FileChannel.open(copy, CREATE_NEW, WRITE)) {
      expect(2L, source.transferTo(4, 99, target));
      expect(3L, target.transferFrom(source, 2, 3));
      expect(3L, source.position());
      expect(2L, target.position());
    }
    expect("efabc", Files.readString(copy));
  }

  @Case
  static void temporaryFilesAreDistinct(Path folder) throws Exception {
    Path first = Files.createTempFile(folder, "tmp", "");
    expect(true, File.createTempFile("tmp", "", folder.toFile()).isFile());
    expect(true, Files.isDirectory(Files.createTempDirectory(folder, "tmp")));
    expect(3, list(folder).size());
    FileChannel.open(first, DELETE_ON_CLOSE).close();
    expect(false, Files.exists(first));
  }

  @Case
  static void modificationTimeSurvivesRenameButNotWrite(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    Files.setLastModifiedTime(file, FileTime.fromMillis(5000));
    Path moved = Files.move(file, folder.resolve("moved"));
    expect(5000L, moved.toFile().lastModified());
    Files.writeString(moved, "g", APPEND);
    expectAtLeast(5001, Files.getLastModifiedTime(moved).toMillis());
  }

  @Case
  static void locksConflictUntilClosed(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      try (FileChannel other = FileChannel.open(file, WRITE)) {
        FileLock lock = other.lock(0, 3, false);
        expectThrows(OverlappingFileLockException.class, () -> channel.tryLock());
        channel.lock(3, 3, false).release();
        expect(true, lock.isValid());
      }
      expect(true, channel.tryLock().isValid());
    }
  }

  @Case
  static void fileStoreReportsSpace(Path folder) throws Exception {
    FileStore store = Files.getFileStore(folder);
    expect(false, store.isReadOnly());
    expectAtLeast(1, store.getUsableSpace());
    expectAtLeast(store.getUsableSpace(), store.getTotalSpace());
    expectAtLeast(1, folder.toFile().getUsableSpace());
  }

  @Case
  static void directoryCanBeForced(Path folder) throws Exception {
    try (FileChannel directory = FileChannel.open(folder, READ)) {
      directory.force(true);
    }
  }

  @Case
  static void interruptClosesChannel(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      Thread.currentThread().interrupt();
      expectThrows(ClosedByInterruptException.class, () -> channel.write(buffer("x")));
      expect(true, Thread.interrupted());
      expect(false, channel.isOpen());
    }
    expect("abcdef", Files.readString(file));
  }

  @Case
  static void mappingIsCoherentWithReadsAndWrites(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      MappedByteBuffer mapped = channel.map(MapMode.READ_WRITE, 0, 6);
      mapped.put(0, (byte) 'x');
      expect("xbcdef", Files.readString(file));
      channel.write(buffer("y"), 1);
      expect("xycdef", text(mapped.position(6)));
    }
  }

  @Case
  static void mappingsStayCoherentAsFileGrows(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      MappedByteBuffer small = channel.map(MapMode.READ_WRITE, 2, 4);
      MappedByteBuffer large = channel.map(MapMode.READ_WRITE, 0, 1 << 20);
      expect(1L << 20, channel.size());
      small.putInt(0, 42);
      expect(42, large.getInt(2));
      expect(0, large.getInt(100_000));
    }
  }

  @Case
  static void mappingOutlivesChannel(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    MappedByteBuffer mapped;
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      mapped = channel.map(MapMode.READ_WRITE, 0, 6);
    }
    mapped.put(buffer("xy"));
    mapped.force();
    expect("xycdef", Files.readString(file));
  }

  @Case
  static void privateMappingLeavesFileUnchanged(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "abcdef");
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      expect("xbc", text(channel.map(MapMode.PRIVATE, 0, 6).put(buffer("x")).position(3)));
    }
    expect("abcdef", Files.readString(file));
  }

  private static List<String> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    }
  }
}
