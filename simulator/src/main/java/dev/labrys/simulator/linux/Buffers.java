package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.SystemError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The memory of a process that one read fills, or one write sends.
record Buffers(Guest guest, List<Part> parts, int length) {
  private record Part(long address, int length) {}

  /// Returns the buffer whose address and length are the second and third argument.
  static Buffers of(Call call) {
    return single(call, call.word(1), call.word(2));
  }

  static Buffers single(Call call, long address, long bytes) {
    int length = Math.clamp(bytes, 0, Call.MAX_BYTES);
    return new Buffers(call.guest, List.of(new Part(address, length)), length);
  }

  static Buffers vector(Call call) throws SystemError {
    return vector(call, call.word(1), call.integer(2));
  }

  static Buffers vector(Call call, long address, long count) throws SystemError {
    List<Part> parts = new ArrayList<>();
    int total = 0;
    for (ByteBuffer in = call.get(address, count * 2 * Long.BYTES);
        in.hasRemaining();
        total += parts.getLast().length) {
      parts.add(new Part(in.getLong(), Math.clamp(in.getLong(), 0, Call.MAX_BYTES - total)));
    }
    return new Buffers(call.guest, parts, total);
  }

  /// Returns up to `limit` bytes from their start.
  byte[] gather(int limit) throws SystemError {
    ByteBuffer data = ByteBuffer.allocate(Math.min(length, limit));
    for (Part part : parts) {
      data.put(guest.read(part.address, Math.min(part.length, data.remaining())));
    }
    return data.array();
  }

  long scatter(byte[] data) throws SystemError {
    int done = 0;
    for (Part part : parts) {
      int count = Math.min(part.length, data.length - done);
      guest.write(part.address, data, done, count);
      done += count;
    }
    return done;
  }
}
