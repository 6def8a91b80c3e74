package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.net.Segment.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One end of a TCP connection: an ordered stream with flow control, over packets that may be lost.
public final class Connection {
  /// The number of bytes that may be written and not yet read.
  public static final int WINDOW_BYTES = 256 << 10;

  /// The retransmission timeout, which is Linux's initial one. Backoff is not modeled, because a
  /// recovery that it delays is not the program's fault.
  private static final long RETRANSMIT_NANOS = 200_000_000;

  private static final long ACKNOWLEDGE_NANOS = 150_000_000;

  final long id;
  final int host;
  final int remotePort;
  private final int localPort;
  private final Network network;
  private final Clock clock;
  private Runnable onChange = () -> {};

  /// The ID of the other end; 0 until the connection is established.
  private long peer;

  private final Deque<Segment> unacknowledged = new ArrayDeque<>();
  private Clock.@Nullable Alarm retransmission;
  private int sent;
  private long written;
  private long consumedByPeer;
  private long reopenings;

  private final Map<Integer, Segment> early = new HashMap<>();
  private final Deque<ByteBuffer> readable = new ArrayDeque<>();
  private Clock.@Nullable Alarm acknowledgment;
  private int received;
  private int available;
  private long consumed;
  private long advertised;

  private boolean hasInputEnded;
  private boolean hasOutputEnded;
  private boolean isClosed;
  private boolean isReset;

  Connection(Network network, long id, int host, int localPort, int remotePort) {
    this.network = network;
    this.clock = network.kernel.clock();
    this.id = id;
    this.host = host;
    this.localPort = localPort;
    this.remotePort = remotePort;
  }

  Connection connect() {
    send(Kind.CONNECT, Segment.NO_DATA);
    return this;
  }

  void accept(Segment request) {
    peer = request.from();
    received = 1;
    send(Kind.ACCEPT, Segment.NO_DATA);
  }

  /// Sets what to call when [#readiness] may have changed.
  public void onChange(Runnable listener) {
    onChange = listener;
  }

  int readiness() {
    if (isReset) {
      return Pollable.IN | Pollable.OUT | Pollable.ERROR | Pollable.INPUT_ENDED;
    }
    return (available > 0 || hasInputEnded ? Pollable.IN : 0)
        | (hasInputEnded ? Pollable.INPUT_ENDED : 0)
        | (writable() > 0 || hasOutputEnded ? Pollable.OUT : 0);
  }

  /// See [Pollable#edges].
  long edges() {
    return consumed
        + available
        + reopenings
        + (isEstablished() ? 1 : 0)
        + (hasInputEnded ? 1 : 0)
        + (isReset ? 1 : 0);
  }

  /// Returns up to `limit` bytes without consuming them.
  public byte[] peek(int limit) {
    ByteBuffer data = ByteBuffer.allocate(Math.min(limit, available));
    readable.forEach(part ->
        data.put(part.slice(part.position(), Math.min(part.remaining(), data.remaining()))));
    return data.array();
  }

  public boolean isEstablished() {
    return peer != 0;
  }

  public int available() {
    return available;
  }

  /// Returns the number of bytes that may be written now.
  public int writable() {
    return isEstablished() ? (int) (WINDOW_BYTES - written + consumedByPeer) : 0;
  }

  /// Returns up to `limit` bytes, none if the caller must wait, or null at the end of the stream.
  public byte @Nullable [] read(int limit) throws IOException {
    if (available == 0 && hasInputEnded) {
      return null;
    }
    if (available == 0 && isReset) {
      throw network.kernel.failure(Errno.ECONNRESET);
    }
    byte[] data = new byte[Math.min(limit, available)];
    for (int done = 0; done < data.length; ) {
      int count = Math.min(data.length - done, readable.element().remaining());
      if (!readable.element().get(data, done, count).hasRemaining()) {
        readable.remove();
      }
      done += count;
    }
    available -= data.length;
    consumed += data.length;
    if (consumed - advertised > WINDOW_BYTES / 4) {
      probe();
    }
    return data;
  }

  public void write(byte[] data) throws IOException {
    if (isReset || hasOutputEnded) {
      throw network.kernel.failure(Errno.EPIPE);
    }
    if (data.length > 0) {
      written += data.length;
      send(Kind.DATA, data);
    }
  }

  public void endInput() {
    hasInputEnded = true;
    onChange.run();
  }

  public void endOutput() {
    if (!hasOutputEnded && !isReset) {
      hasOutputEnded = true;
      send(Kind.FINISH, Segment.NO_DATA);
      onChange.run();
    }
  }

  /// Closes this end. As on Linux, the connection is reset if there is unread data.
  public void close() {
    isClosed = true;
    if (available > 0 || !isEstablished()) {
      abort();
    } else {
      endOutput();
    }
  }

  void abort() {
    reset();
    network.send(host, segment(Kind.RESET, Segment.NO_DATA));
  }

  private void reset() {
    isReset = true;
    network.remove(this);
    clock.cancel(retransmission);
    clock.cancel(acknowledgment);
    onChange.run();
  }

  /// Advertises the window, and so finds out whether the other end still exists.
  void probe() {
    if (isEstablished() && !isClosed && !isReset) {
      send(Kind.PROBE, Segment.NO_DATA);
    }
  }

  /// Handles a segment that has found no process. If that had received all data, its end was closed
  /// in order.
  void returned(Segment segment) {
    if (segment.to() == peer) {
      hasInputEnded |=
          isEstablished() && unacknowledged.stream().noneMatch(each -> each.kind() == Kind.DATA);
      reset();
    }
  }

  private Segment segment(Kind kind, byte[] data) {
    clock.cancel(acknowledgment);
    acknowledgment = null;
    return new Segment(kind, id, peer, localPort, remotePort, sent, received, consumed, data);
  }

  private void send(Kind kind, byte[] data) {
    Segment segment = segment(kind, data);
    sent++;
    advertised = consumed;
    if (isRemote()) {
      unacknowledged.add(segment);
      if (unacknowledged.size() == 1) {
        restartTimer();
      }
    }
    network.send(host, segment);
  }

  private void restartTimer() {
    clock.cancel(retransmission);
    if (!unacknowledged.isEmpty()) {
      retransmission = clock.after(RETRANSMIT_NANOS, this::retransmit);
    } else if (writable() == 0) {
      // Otherwise, a writer would never learn that the reader has lost power.
      retransmission = clock.after(RETRANSMIT_NANOS, this::probe);
    }
  }

  private void retransmit() {
    unacknowledged.forEach(segment -> network.send(host, segment));
    restartTimer();
  }

  boolean expects(Segment segment) {
    return !isEstablished() || segment.from() == peer;
  }

  void receive(Segment segment) {
    if (segment.kind() == Kind.RESET) {
      reset();
      return;
    }
    peer = segment.from();
    reopenings += writable() <= 0 && segment.consumed() > consumedByPeer ? 1 : 0;
    consumedByPeer = Math.max(consumedByPeer, segment.consumed());
    if (unacknowledged.removeIf(each -> each.number() < segment.received())) {
      restartTimer();
    }
    if (segment.kind() != Kind.ACKNOWLEDGE) {
      if (isRemote() && acknowledgment == null) {
        acknowledgment = clock.after(ACKNOWLEDGE_NANOS, this::acknowledge);
      }
      reassemble(segment);
    }
    if (segment.kind() == Kind.ACCEPT) {
      acknowledge();
    }
    if (isClosed && available > 0) {
      abort();
    }
    onChange.run();
  }

  private void acknowledge() {
    network.send(host, segment(Kind.ACKNOWLEDGE, Segment.NO_DATA));
  }

  private void reassemble(Segment segment) {
    if (segment.number() >= received) {
      early.put(segment.number(), segment);
    }
    for (Segment next = early.remove(received); next != null; next = early.remove(++received)) {
      hasInputEnded |= next.kind() == Kind.FINISH;
      if (next.kind() == Kind.DATA) {
        readable.add(ByteBuffer.wrap(next.data()));
        available += next.data().length;
      }
    }
  }

  private boolean isRemote() {
    return network.isRemote(host);
  }
}
