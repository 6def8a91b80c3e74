package dev.labrys.raft.node;

import java.io.Closeable;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The real file system.
final class DiskFileLayer implements FileLayer {

  /// Windows cannot open directories, and does not need them to be synced.
  private static final boolean MUST_FORCE_FOLDERS = File.separatorChar == '/';

  @Override
  public void createFolders(Path folder) throws IOException {
    List<Path> missing = new ArrayList<>();
    for (Path path = folder.toAbsolutePath();
        path != null && !Files.exists(path);
        path = path.getParent()) {
      missing.add(path);
    }
    Files.createDirectories(folder);
    for (Path created : missing) {
      forceFolder(created.resolveSibling(""));
    }
  }

  @Override
  public List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Override
  public OpenFile create(Path file) throws IOException {
    return new ChannelFile(
        FileChannel.open(
            file,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE));
  }

  @Override
  public OpenFile open(Path file) throws IOException {
    return new ChannelFile(
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.delete(file);
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    if (MUST_FORCE_FOLDERS) {
      try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  @Override
  public Closeable lock(Path file) throws IOException, StorageException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException _) {
      // This process already holds the lock.
    }
    channel.close();
    throw new StorageException(
        "%s is in use by another server".formatted(file.toAbsolutePath().getParent()),
        "Stop that server, or use a different folder");
  }

  private record ChannelFile(FileChannel channel) implements OpenFile {

    /// The maximum number of bytes per channel call, because channels cache a buffer of that size
    /// for each thread.
    private static final int MAX_CHUNK_BYTES = 1 << 20;

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void read(long position, byte[] target, int offset, int length) throws IOException {
      int transferred = 0;
      while (transferred < length) {
        int chunk = Math.min(MAX_CHUNK_BYTES, length - transferred);
        int read =
            channel.read(
                ByteBuffer.wrap(target, offset + transferred, chunk), position + transferred);
        if (read < 0) {
          throw new EOFException("unexpected end of file reading at %d".formatted(position));
        }
        transferred += read;
      }
    }

    @Override
    public void write(long position, byte[] source, int offset, int length) throws IOException {
      int transferred = 0;
      while (transferred < length) {
        int chunk = Math.min(MAX_CHUNK_BYTES, length - transferred);
        transferred +=
            channel.write(
                ByteBuffer.wrap(source, offset + transferred, chunk), position + transferred);
      }
    }

    @Override
    public void truncate(long size) throws IOException {
      channel.truncate(size);
    }

    /// Syncs the contents and size, but skips the timestamps to save time.
    @Override
    public void force() throws IOException {
      channel.force(false);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
