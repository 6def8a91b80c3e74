package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The descriptors that are neither on the volume nor on the network.
sealed interface Device extends Descriptor {
  /// Standard output and error. As standard input, it is empty.
  final class Console implements Device {
    private static final int MAX_LINE_BYTES = 4_000;

    private final Consumer<String> lines;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    Console(Consumer<String> lines) {
      this.lines = lines;
    }

    @Override
    public byte @Nullable [] take(int limit) {
      return null;
    }

    @Override
    public void write(byte[] text) {
      for (int start = 0, end = 0; start < text.length; start = ++end) {
        while (end < text.length && text[end] != '\n') {
          end++;
        }
        line.write(text, start, Math.min(end - start, MAX_LINE_BYTES - line.size()));
        if (end < text.length) {
          close();
        }
      }
    }

    /// Ends the line.
    @Override
    public void close() {
      if (line.size() > 0) {
        lines.accept(line.toString(StandardCharsets.UTF_8));
        line.reset();
      }
    }
  }

  /// `/dev/urandom` or `/dev/zero`.
  record Source(RandomGenerator random) implements Device {
    @Override
    public byte[] take(int limit) {
      byte[] data = new byte[limit];
      random.nextBytes(data);
      return data;
    }
  }

  /// A routing socket, on which every list of interfaces and addresses is empty.
  final class Netlink implements Device {
    private static final int REPLY_BYTES = 20;
    private static final int NLMSG_DONE = 3;
    private static final int SEQUENCE_OFFSET = 8;

    private final ByteBuffer reply =
        Call.struct(REPLY_BYTES).putInt(REPLY_BYTES).putInt(NLMSG_DONE);

    @Override
    public byte[] take(int limit) {
      byte[] data = new byte[Math.min(limit, REPLY_BYTES)];
      reply.get(0, data);
      return data;
    }

    @Override
    public void write(byte[] request) {
      reply.put(
          SEQUENCE_OFFSET, Arrays.copyOf(request, REPLY_BYTES), SEQUENCE_OFFSET, Integer.BYTES);
    }
  }

  /// A file or directory of the real machine, which can only be read.
  final class RealFile implements Device {
    final Path path;
    long position;

    RealFile(Path path) {
      this.path = path;
    }

    @Override
    public byte @Nullable [] take(int limit) throws IOException {
      byte[] data = readAt(position, limit);
      position += data.length;
      return data.length == 0 ? null : data;
    }

    byte[] readAt(long start, int limit) throws IOException {
      Errno.EISDIR.failIf(Files.isDirectory(path));
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
        byte[] data = new byte[Math.clamp(file.length() - start, 0, limit)];
        file.seek(start);
        file.readFully(data);
        return data;
      }
    }
  }
}
