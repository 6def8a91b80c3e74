import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/// A key/value state machine. A command is a line protocol request, and its result is the text
/// after `ok` in the reply.
final class KeyValues {
  private static final long FNV_PRIME = 0x100000001b3L;

  private final Map<String, String> values = new HashMap<>();
  private long applied;
  private long hash;

  /// Applies the command of a log entry, and adds it to the hash.
  synchronized String apply(long index, String command) {
    applied = index;
    command.chars().forEach(character -> hash = (hash ^ character) * FNV_PRIME);
    return apply(command);
  }

  /// Executes a command without changing the applied index or the hash.
  synchronized String apply(String command) {
    String[] words = command.split(" ");
    String value = values.getOrDefault(words[1], "-");
    return switch (words[0]) {
      case "get" -> value;
      case "put" -> {
        values.put(words[1], words[2]);
        yield "";
      }
      case "cas" -> {
        boolean matches = value.equals(words[2]);
        if (matches) {
          values.put(words[1], words[3]);
        }
        yield Boolean.toString(matches);
      }
      default -> throw new IllegalArgumentException(command);
    };
  }

  /// Applies a log entry that has no command.
  synchronized void skip(long index) {
    applied = index;
  }

  synchronized long applied() {
    return applied;
  }

  /// Returns the status fields `applied` and `hash`.
  synchronized String status() {
    return "applied=%d hash=%x".formatted(applied, hash);
  }

  /// Writes a snapshot atomically and durably.
  void save(Path file) throws IOException {
    Path temporary = file.resolveSibling("incomplete");
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(temporary)))) {
      writeTo(out);
    }
    sync(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    sync(file.getParent());
  }

  /// Replaces the state with a snapshot.
  void load(Path file) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      readFrom(in);
    }
  }

  synchronized void writeTo(DataOutput out) throws IOException {
    out.writeLong(applied);
    out.writeLong(hash);
    out.writeInt(values.size());
    for (Map.Entry<String, String> entry : values.entrySet()) {
      writeText(out, entry.getKey());
      writeText(out, entry.getValue());
    }
  }

  synchronized void readFrom(DataInput in) throws IOException {
    applied = in.readLong();
    hash = in.readLong();
    values.clear();
    for (int remaining = in.readInt(); remaining > 0; remaining--) {
      values.put(readText(in), readText(in));
    }
  }

  /// Values can exceed the 64 KB limit of `writeUTF`.
  private static void writeText(DataOutput out, String text) throws IOException {
    out.writeInt(text.length());
    out.write(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static String readText(DataInput in) throws IOException {
    byte[] text = new byte[in.readInt()];
    in.readFully(text);
    return new String(text, StandardCharsets.US_ASCII);
  }

  /// Syncs a file or a directory.
  static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /// A node that replicates commands.
  interface Node extends LineServer.Store {

    /// Returns the result of a `get`.
    String read(String request) throws Exception;

    /// Replicates a command, and returns its result.
    String write(String command) throws Exception;

    @Override
    default String get(String key) throws Exception {
      String value = read("get " + key);
      return value.equals("-") ? null : value;
    }

    @Override
    default void put(String key, String value) throws Exception {
      write("put " + key + " " + value);
    }

    @Override
    default boolean cas(String key, String old, String value) throws Exception {
      return write("cas %s %s %s".formatted(key, old == null ? "-" : old, value)).equals("true");
    }
  }
}
