package dev.labrys.sdk.server;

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
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A thread-safe key/value state machine for a Raft library to replicate.
///
/// A command is `get KEY`, `put KEY VALUE` or `cas KEY OLD NEW`, where `-` stands for no value. Its
/// result is what a [Replica] returns, and what a simulated node passes to
/// [dev.labrys.sdk.node.Output.Reply#ok].
public final class KeyValues {
  private static final long FNV_PRIME = 0x100000001b3L;

  private final Map<String, String> values = new HashMap<>();
  private long applied;
  private long hash;

  /// Creates an empty state machine.
  public KeyValues() {}

  /// Applies the command of a log entry, and adds it to the hash.
  public synchronized String apply(long index, String command) {
    applied = index;
    command.chars().forEach(character -> hash = (hash ^ character) * FNV_PRIME);
    return apply(command);
  }

  /// Executes a command without changing the applied index or the hash, as for a read that bypasses
  /// the log.
  public synchronized String apply(String command) {
    String[] words = command.split(" ", -1);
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
  public synchronized void skip(long index) {
    applied = index;
  }

  /// Returns the index of the last applied entry.
  public synchronized long applied() {
    return applied;
  }

  /// Returns the status fields `applied` and `hash`.
  public synchronized String status() {
    return "applied=%d hash=%x".formatted(applied, hash);
  }

  /// Writes a snapshot atomically and durably.
  public void save(Path file) throws IOException {
    Path temporary = file.resolveSibling("incomplete");
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(temporary)))) {
      writeTo(out);
    }
    sync(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    sync(Objects.requireNonNull(file.toAbsolutePath().getParent()));
  }

  /// Replaces the state with a snapshot.
  public void load(Path file) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      readFrom(in);
    }
  }

  /// Writes a snapshot, with the applied index and the hash.
  public synchronized void writeTo(DataOutput out) throws IOException {
    out.writeLong(applied);
    out.writeLong(hash);
    out.writeInt(values.size());
    for (Map.Entry<String, String> entry : values.entrySet()) {
      writeText(out, entry.getKey());
      writeText(out, entry.getValue());
    }
  }

  /// Replaces the state with what [#writeTo] wrote.
  public synchronized void readFrom(DataInput in) throws IOException {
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
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /// A store whose requests are commands for [KeyValues].
  public interface Replica extends LineServer.Store {

    /// Returns the result of a `get`, which must be linearizable. It may simply call [#write].
    String read(String request) throws Exception;

    /// Replicates a command, waits until it is applied, and returns its result.
    String write(String command) throws Exception;

    @Override
    default @Nullable String get(String key) throws Exception {
      String value = read("get " + key);
      return value.equals("-") ? null : value;
    }

    @Override
    default void put(String key, String value) throws Exception {
      write("put " + key + " " + value);
    }

    @Override
    default boolean cas(String key, @Nullable String old, String value) throws Exception {
      return write("cas %s %s %s".formatted(key, old == null ? "-" : old, value)).equals("true");
    }
  }
}
