package dev.labrys.nemesis.toxiproxy.toxic;

import dev.labrys.nemesis.toxiproxy.internal.Limits;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// `messages`: splits the stream into messages and drops, delays, duplicates or reorders them
/// individually. A message is never delivered in part.
///
/// Unlike other stages, this one buffers bytes itself, because it can reorder them. Oversized
/// messages and everything after malformed bytes pass through unchanged. An incomplete message is
/// forwarded after a timeout, so that the connection can't hang.
final class Messages implements Stage {
  /// The maximum number of bytes in flight. Beyond that, the sender is blocked.
  static final long CAPACITY = 1L << 25;

  private static final long TIMEOUT_MILLIS = 1_000;

  /// The maximum time that a message waits to be overtaken.
  private static final long MAX_REORDER_MILLIS = 100;

  private static final long MAX_REORDER_DISTANCE = 4;

  private final String framing;
  private final MessageRule rule;
  private final RandomGenerator random;
  private final InFlightMessages transit = new InFlightMessages();

  /// The bytes received but not yet decoded.
  private DecodeBuffer undecoded = new DecodeBuffer();

  /// The decoder of messages; null while the stream passes through unchanged.
  private Framing.@Nullable Decoder decoder;

  /// The first frame in `undecoded`, if its length is known but it is incomplete.
  private Framing.Frame nextFrame = Framing.Pending.MORE;

  /// The number of upcoming bytes to pass through unchanged.
  private long passThroughBytes;

  private long lastReadNanos;

  Messages(Attributes attributes, RandomGenerator random) {
    this.framing = attributes.string("framing");
    this.rule = new MessageRule(attributes);
    this.random = random;
    this.decoder = Framing.named(framing).map(Framing::fromStart).orElse(null);
  }

  @Override
  public void startMidStream() {
    nextFrame = Framing.Pending.MORE;
    decoder = Framing.named(framing).flatMap(Framing::midStream).orElse(null);
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    while (!in.isEmpty() && hasRoom(out)) {
      Chunk chunk = in.take();
      lastReadNanos = chunk.atNanos();
      undecoded.add(chunk.bytes());
      decode(out);
    }
    boolean isAtEnd = in.isAtEnd();

    long wake = transit.release(out, nowNanos, isAtEnd);
    if (isAtEnd && transit.isEmpty()) {
      stopDecoding(out);
      out.end(Math.max(in.endedAtNanos(), transit.lastDueNanos()));
    } else if (!isAtEnd && in.isEmpty() && undecoded.length() > 0) {
      long deadline = Stage.after(lastReadNanos, TIMEOUT_MILLIS);
      if (deadline > nowNanos) {
        return Math.min(wake, deadline);
      }
      stopDecoding(out);
      startMidStream();
    }
    return wake;
  }

  private boolean hasRoom(Outlet out) {
    return transit.bufferedBytes() + undecoded.length() < CAPACITY
        && !(isPassingThrough() && out.isFull());
  }

  /// Returns whether the next bytes pass unchanged.
  private boolean isPassingThrough() {
    return passThroughBytes > 0 || decoder == null;
  }

  private void decode(Outlet out) {
    while (undecoded.length() > 0) {
      Framing.Decoder current = decoder;
      if (current == null) {
        out.put(undecoded.take(undecoded.length(), lastReadNanos));
      } else if (passThroughBytes > 0) {
        int count = (int) Math.min(passThroughBytes, undecoded.length());
        out.put(undecoded.take(count, lastReadNanos));
        passThroughBytes -= count;
      } else if (!decodeFrame(current, out)) {
        return;
      }
    }
  }

  /// Handles the next frame.
  ///
  /// @return whether the frame was complete
  private boolean decodeFrame(Framing.Decoder current, Outlet out) {
    if (nextFrame == Framing.Pending.MORE) {
      nextFrame = current.next(undecoded.bytes().asReadOnlyBuffer());
    }
    switch (nextFrame) {
      case Framing.Pending.MORE -> {
        if (undecoded.length() <= Limits.MESSAGE) {
          return false;
        }
        stopDecoding(out);
      }
      case Framing.Pending.MALFORMED -> stopDecoding(out);
      case Framing.Plain(long length) when length <= Limits.MESSAGE -> {
        if (undecoded.length() < length) {
          return false;
        }
        transit.add(undecoded.take((int) length, lastReadNanos), lastReadNanos);
      }
      case Framing.Message(long length) when length <= Limits.MESSAGE -> {
        if (undecoded.length() < length) {
          return false;
        }
        send(undecoded.take((int) length, lastReadNanos));
      }
      case Framing.Plain(long length) -> passThrough(length, out);
      case Framing.Message(long length) -> passThrough(length, out);
    }
    nextFrame = Framing.Pending.MORE;
    return true;
  }

  /// Passes the next `length` bytes through unchanged. Buffered messages are flushed first, so that
  /// none is inserted among those bytes.
  private void passThrough(long length, Outlet out) {
    transit.releaseAll(out, lastReadNanos);
    passThroughBytes = length;
  }

  private void send(Chunk chunk) {
    if (MessageRule.sample(rule.drop(), random)) {
      return;
    }
    if (MessageRule.sample(rule.duplicate(), random)) {
      Chunk copy = Chunk.copyOf(chunk.bytes().duplicate(), lastReadNanos);
      transit.add(copy, lastReadNanos + rule.delayNanos(random));
    }
    long due = lastReadNanos + rule.delayNanos(random);
    if (MessageRule.sample(rule.reorder(), random)) {
      long reorderDistance = 1 + random.nextLong(MAX_REORDER_DISTANCE);
      transit.addReordered(chunk, due, Stage.after(due, MAX_REORDER_MILLIS), reorderDistance);
    } else {
      transit.add(chunk, due);
    }
  }

  /// Stops decoding and passes the rest of the stream through unchanged.
  private void stopDecoding(Outlet out) {
    transit.releaseAll(out, lastReadNanos);
    out.put(undecoded.take(undecoded.length(), lastReadNanos));
    nextFrame = Framing.Pending.MORE;
    passThroughBytes = 0;
    decoder = null;
  }

  @Override
  public void beforeUpdate(Pipe in, Outlet out) {
    transit.releaseAll(out, lastReadNanos);
  }

  @Override
  public void onRemove(Outlet out) {
    stopDecoding(out);
  }

  /// Takes over the state of the previous stage.
  @Override
  public void inheritState(Stage predecessor) {
    if (predecessor instanceof Messages other) {
      undecoded = other.undecoded;
      passThroughBytes = other.passThroughBytes;
      lastReadNanos = other.lastReadNanos;
      if (framing.equals(other.framing)) {
        decoder = other.decoder;
        nextFrame = other.nextFrame;
      } else {
        startMidStream();
      }
    }
  }
}
