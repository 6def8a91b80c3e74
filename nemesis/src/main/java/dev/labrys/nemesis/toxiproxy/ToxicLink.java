package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.toxic.Chunk;
import dev.labrys.nemesis.toxiproxy.toxic.Outlet;
import dev.labrys.nemesis.toxiproxy.toxic.Pipe;
import dev.labrys.nemesis.toxiproxy.toxic.Stage;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// One direction of a connection. Bytes are read from one socket, pass through the toxics of that
/// direction in order, and are written to the other socket.
///
/// ```
/// read -> pipe, stage -> pipe, stage -> pipe -> write
/// ```
///
/// A full pipe stalls the stage before it and eventually stops reading, so TCP flow control applies
/// backpressure to the sender.
final class ToxicLink {
  /// The maximum read size, and thus chunk size, on a link with toxics.
  private static final int MAX_CHUNK = 1 << 15;

  private final EventLoop loop;
  private final Connection connection;
  private final Endpoint from;
  private final Endpoint to;
  private final RandomGenerator random;
  private final List<Slot> slots = new ArrayList<>();

  /// The bytes waiting to be written to the receiver.
  private final Pipe output = new Pipe();

  private final EventLoop.Timer timer;

  /// The read size on a link without toxics. It grows only while the receiver keeps up, because
  /// unwritten bytes must be buffered.
  private int readSize = MAX_CHUNK;

  private boolean isStarted;
  private boolean hasSourceEnded;
  private boolean isFinished;
  private long received;
  private long sent;

  ToxicLink(
      Connection connection, Endpoint from, Endpoint to, EventLoop loop, RandomGenerator random) {
    this.connection = connection;
    this.from = from;
    this.to = to;
    this.loop = loop;
    this.random = random;
    this.timer = loop.timer(this::pump);
  }

  /// Starts forwarding bytes.
  void start() {
    isStarted = true;
    pump();
  }

  /// Called when the source socket is readable.
  void onReadable() {
    if (!mayRead()) {
      return;
    }
    ByteBuffer readBuffer = loop.readBuffer();
    boolean isDirect = isDirect();
    readBuffer.limit(isDirect ? readSize : MAX_CHUNK);
    int count = read(readBuffer);
    if (count < 0) {
      endSource();
    } else if (isDirect) {
      writeThrough(readBuffer.flip());
    } else {
      first().put(Chunk.copyOf(readBuffer.flip(), loop.now()));
      pump();
    }
  }

  /// Reads once. An error is treated as end of stream, so bytes read earlier are still delivered.
  private int read(ByteBuffer readBuffer) {
    try {
      int count = from.read(readBuffer);
      received += Math.max(0, count);
      if (count > 0) {
        connection.onData(this);
      }
      return count;
    } catch (IOException _) {
      return -1;
    }
  }

  /// Returns whether the link has no active toxics and no buffered bytes.
  private boolean isDirect() {
    for (int i = 0; i < slots.size(); i++) {
      if (slots.get(i).isActive() || !slots.get(i).in().isEmpty()) {
        return false;
      }
    }
    return output.isEmpty();
  }

  private void writeThrough(ByteBuffer bytes) {
    boolean wasFull = bytes.limit() == readSize;
    try {
      sent += to.write(bytes);
    } catch (IOException _) {
      abort();
      return;
    }
    if (bytes.hasRemaining()) {
      readSize = MAX_CHUNK;
      output.put(Chunk.copyOf(bytes, 0));
      reschedule(Stage.NEVER);
    } else if (wasFull) {
      readSize = Math.min(2 * readSize, EventLoop.READ_BUFFER_SIZE);
    }
  }

  /// Marks the end of the sender's stream.
  void endSource() {
    if (!hasSourceEnded) {
      hasSourceEnded = true;
      first().end(loop.now());
      if (isStarted) {
        pump();
      }
    }
  }

  private Pipe first() {
    return slots.isEmpty() ? output : slots.getFirst().in();
  }

  private Outlet outletAfter(int index) {
    return index + 1 < slots.size()
        ? new Outlet(slots.get(index + 1).in(), slots.get(index + 1).capacity())
        : new Outlet(output, Stage.ONE_CHUNK);
  }

  private boolean mayRead() {
    long capacity = slots.isEmpty() ? Stage.ONE_CHUNK : slots.getFirst().capacity();
    return isStarted && !isFinished && !hasSourceEnded && !first().isFull(capacity);
  }

  /// Runs the stages until no more bytes can be forwarded.
  void pump() {
    long wakeUpNanos = Stage.NEVER;
    long before = -1;
    while (!isFinished && isStarted && before != changes()) {
      before = changes();
      wakeUpNanos = Stage.NEVER;
      long now = loop.now();
      for (int i = 0; i < slots.size(); i++) {
        Outlet out = outletAfter(i);
        wakeUpNanos = Math.min(wakeUpNanos, slots.get(i).flow(out, now));
        if (out.pipe().isReset()) {
          connection.reset();
          return;
        }
      }
      drain();
    }
    reschedule(wakeUpNanos);
  }

  private long changes() {
    long changes = output.changes();
    for (int i = 0; i < slots.size(); i++) {
      changes += slots.get(i).in().changes();
    }
    return changes;
  }

  private void drain() {
    try {
      for (Chunk next = output.first(); next != null; next = output.first()) {
        int count = to.write(next.bytes());
        if (count == 0) {
          return;
        }
        sent += count;
        output.wrote(count);
      }
    } catch (IOException _) {
      abort();
      return;
    }
    if (output.isAtEnd()) {
      finish();
    }
  }

  /// Discards all bytes after a failed write.
  private void abort() {
    sent = -1;
    finish();
  }

  /// Closes the destination socket. Half-closed connections are not supported.
  private void finish() {
    isFinished = true;
    discard();
    to.close();
    connection.onFinished(this);
  }

  private void discard() {
    timer.cancel();
    output.discard();
    slots.forEach(slot -> slot.in().discard());
  }

  /// Updates the sockets' interest sets and schedules the timer for `wakeUpNanos`.
  private void reschedule(long wakeUpNanos) {
    if (isFinished || !isStarted) {
      return;
    }
    from.wantReads(mayRead());
    to.wantWrites(!output.isEmpty());
    timer.set(wakeUpNanos);
  }

  /// Releases the link after its connection has closed.
  void abandon() {
    isFinished = true;
    discard();
  }

  boolean isFinished() {
    return isFinished;
  }

  /// Returns the number of bytes read from the sender.
  long received() {
    return received;
  }

  /// Returns the number of bytes written to the receiver, or -1 if a write failed.
  long sent() {
    return sent;
  }

  boolean allowsConnect() {
    return slots.stream().allMatch(Slot::allowsConnect);
  }

  boolean refuses() {
    return slots.stream().anyMatch(Slot::refuses);
  }

  /// Returns whether the named toxic has dropped bytes from this stream.
  boolean hasDroppedData(String toxic) {
    return slots.stream().anyMatch(slot -> slot.name().equals(toxic) && slot.hasDroppedData());
  }

  /// Appends a toxic. Bytes that have already passed the existing toxics are not affected.
  void add(Toxic toxic) {
    Slot slot = new Slot(toxic, random);
    if (received > 0) {
      slot.startMidStream();
    }
    slots.add(slot);
    pump();
  }

  void update(Toxic toxic) {
    int index = indexOf(toxic.name());
    slots.get(index).update(toxic, outletAfter(index));
    pump();
  }

  /// Removes a toxic and forwards its buffered bytes immediately.
  void remove(String toxic) {
    int index = indexOf(toxic);
    slots.get(index).onRemove(outletAfter(index));
    slots.remove(index);
    pump();
  }

  private int indexOf(String toxic) {
    for (int i = 0; i < slots.size(); i++) {
      if (slots.get(i).name().equals(toxic)) {
        return i;
      }
    }
    throw new IllegalArgumentException("this link has no toxic " + toxic);
  }
}
