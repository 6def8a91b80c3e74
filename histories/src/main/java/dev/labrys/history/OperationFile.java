package dev.labrys.history;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// Keeps operations outside the heap, in a temporary file that is mapped into memory when it is
/// complete. The file has no name, so it disappears with the last reference to its operations.
final class OperationFile {
  private static final byte INT = 0;
  private static final byte TEXT = 1;
  private static final byte SEQUENCE = 2;
  private static final byte SET = 3;
  private static final byte MAP = 4;

  /// Any other value, by its position in [#constants]. There are few of those, such as keywords.
  private static final byte CONSTANT = 5;

  private static final byte FAILED = 6;
  private static final byte UNKNOWN = 7;

  private final FileChannel file;
  private final OutputStream stream;
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private final DataOutputStream out = new DataOutputStream(buffer);
  private final List<Value> constants = new ArrayList<>();
  private final Map<Value, Integer> constantPositions = new HashMap<>();

  /// Where each operation begins in the file, by its index.
  private long[] offsets = new long[0];

  private long length;

  OperationFile() throws IOException {
    file = FileChannel.open(Files.createTempFile("labrys-", ".ops"), READ, WRITE, DELETE_ON_CLOSE);
    stream = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
  }

  /// Adds an operation. They may arrive in any order.
  void add(Operation operation) throws IOException {
    buffer.reset();
    out.writeInt(operation.process());
    writeConstant(Value.of(operation.function()));
    write(operation.key());
    write(operation.input());
    switch (operation.outcome()) {
      case Outcome.Ok(Value output) -> write(output);
      case Outcome.Failed _ -> out.writeByte(FAILED);
      case Outcome.Unknown _ -> out.writeByte(UNKNOWN);
    }
    out.writeLong(operation.callTime());
    out.writeLong(operation.returnTime());
    out.writeInt(operation.callPosition());
    out.writeInt(operation.returnPosition());
    if (operation.index() >= offsets.length) {
      offsets = Arrays.copyOf(offsets, operation.index() + 1 + operation.index() / 4);
    }
    offsets[operation.index()] = length;
    length += buffer.size();
    buffer.writeTo(stream);
  }

  private void write(Value value) throws IOException {
    switch (value) {
      case Value.Int(long number) -> {
        out.writeByte(INT);
        out.writeLong(number);
      }
      case Value.Text(String text) -> {
        out.writeByte(TEXT);
        out.writeInt(text.length());
        out.writeChars(text);
      }
      case Value.Sequence(List<Value> items) -> write(SEQUENCE, items);
      case Value.SetOf(Set<Value> items) -> write(SET, items);
      case Value.MapOf(Map<Value, Value> entries) ->
          write(
              MAP,
              entries.entrySet().stream()
                  .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                  .toList());
      default -> writeConstant(value);
    }
  }

  private void write(byte type, Collection<Value> items) throws IOException {
    out.writeByte(type);
    out.writeInt(items.size());
    for (Value item : items) {
      write(item);
    }
  }

  private void writeConstant(Value value) throws IOException {
    if (constantPositions.putIfAbsent(value, constants.size()) == null) {
      constants.add(value);
    }
    out.writeByte(CONSTANT);
    out.writeInt(constantPositions.getOrDefault(value, -1));
  }

  /// Ends the file, and returns a thread-safe function from an index to its operation.
  IntFunction<Operation> finish() throws IOException {
    try (file) {
      stream.flush();
      MemorySegment bytes = file.map(FileChannel.MapMode.READ_ONLY, 0, length, Arena.ofAuto());
      return index -> {
        long size = Math.min(length - offsets[index], Integer.MAX_VALUE - Long.BYTES);
        return read(index, bytes.asSlice(offsets[index], size).asByteBuffer());
      };
    }
  }

  private Operation read(int index, ByteBuffer in) {
    return new Operation(
        index,
        in.getInt(),
        ((Value.Text) read(in.get(), in)).text(),
        read(in.get(), in),
        read(in.get(), in),
        readOutcome(in.get(), in),
        in.getLong(),
        in.getLong(),
        in.getInt(),
        in.getInt());
  }

  private Outcome readOutcome(byte type, ByteBuffer in) {
    return switch (type) {
      case FAILED -> Outcome.failed();
      case UNKNOWN -> Outcome.unknown();
      default -> Outcome.ok(read(type, in));
    };
  }

  private Value read(byte type, ByteBuffer in) {
    return switch (type) {
      case INT -> Value.of(in.getLong());
      case TEXT -> {
        char[] text = new char[in.getInt()];
        in.asCharBuffer().get(text);
        in.position(in.position() + Character.BYTES * text.length);
        yield Value.of(new String(text));
      }
      case SEQUENCE -> new Value.Sequence(readItems(in));
      case SET -> new Value.SetOf(new LinkedHashSet<>(readItems(in)));
      case MAP -> {
        List<Value> items = readItems(in);
        Map<Value, Value> entries = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i += 2) {
          entries.put(items.get(i), items.get(i + 1));
        }
        yield new Value.MapOf(entries);
      }
      default -> constants.get(in.getInt());
    };
  }

  private List<Value> readItems(ByteBuffer in) {
    Value[] items = new Value[in.getInt()];
    Arrays.setAll(items, _ -> read(in.get(), in));
    return List.of(items);
  }
}
