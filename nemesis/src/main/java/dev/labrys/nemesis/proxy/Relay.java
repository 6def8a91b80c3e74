package dev.labrys.nemesis.proxy;

import dev.labrys.cluster.LinkState;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One direction of a connection: it reads from one socket, applies a [LinkState], and writes to
/// the other socket.
///
/// Like TCP, it never leaves a gap in the stream, unless it is asked to drop whole messages. During
/// a cut it stops reading, so the data and the end of the stream wait in the sender's socket. When
/// too much is in transit, or the receiver does not read, TCP's flow control slows the sender.
final class Relay {
  private static final long MAX_BYTES_IN_TRANSIT = 32 << 20;

  /// A larger message is forwarded like any other bytes.
  private static final int MAX_MESSAGE_BYTES = 4 << 20;

  /// So is one that stays incomplete for this long, because the framing may be wrong.
  private static final long INCOMPLETE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final EventLoop loop;
  private final @Nullable FrameScanner scanner;
  private final Runnable onData;
  private final LinkMeter meter;
  private final InFlightQueue transit;
  private Optional<LinkState> state = Optional.empty();
  private OptionalLong bytesPerSecond = OptionalLong.empty();
  private @Nullable Channel from;
  private @Nullable Channel to;

  /// The bytes so far of a frame that began while the link was unreliable.
  private @Nullable ByteArrayOutputStream frame;

  /// When the latest bytes entered the link. On a throttled one, that may be in the future, and
  /// nothing more is read until then.
  private long lastReadNanos = System.nanoTime();

  private @Nullable Future<?> timer;
  private boolean hasEnded;

  Relay(
      EventLoop loop,
      Optional<FrameScanner> scanner,
      RandomGenerator random,
      LinkMeter meter,
      Runnable onData) {
    this.meter = meter;
    this.loop = loop;
    this.scanner = scanner.orElse(null);
    this.transit = new InFlightQueue(random);
    this.onData = onData;
  }

  /// Returns the handler for the socket from which this relay reads.
  ChannelHandler reader() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object data) {
        read((ByteBuf) data);
      }

      @Override
      public void channelInactive(ChannelHandlerContext context) {
        hasEnded = true;
        pump();
        context.fireChannelInactive();
      }

      // A reset ends the stream. What was read before it is still delivered.
      @Override
      public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        ChannelFuture _ = context.close();
      }
    };
  }

  /// Returns the handler for the socket to which this relay writes.
  ChannelHandler writer() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelWritabilityChanged(ChannelHandlerContext context) {
        pump();
      }
    };
  }

  void start(Channel source, Channel destination) {
    from = source;
    to = destination;
    pump();
  }

  void set(Optional<LinkState> link) {
    OptionalLong newLimit = link.map(LinkState::bytesPerSecond).orElse(OptionalLong.empty());
    Optional<LinkState> newState = link.flatMap(LinkState::unthrottled);
    if (!newState.equals(state) || !newLimit.equals(bytesPerSecond)) {
      state = newState;
      bytesPerSecond = newLimit;
      // What was waiting under the old limit must not outlast it.
      meter.drain();
      lastReadNanos = Math.min(lastReadNanos, System.nanoTime());
      releaseFrame();
      transit.reschedule(state);
      pump();
    }
  }

  private void read(ByteBuf data) {
    onData.run();
    lastReadNanos = meter.send(data.readableBytes(), bytesPerSecond);
    if (state.isEmpty() && bytesPerSecond.isEmpty() && transit.isEmpty() && to != null) {
      // A healthy link forwards the buffer itself.
      for (int index = data.readerIndex(); scanner != null && index < data.writerIndex(); ) {
        index = scanner.advance(data, index);
      }
      ChannelFuture _ = to.writeAndFlush(data, to.voidPromise());
      return;
    }
    try {
      for (int index = data.readerIndex(); index < data.writerIndex(); ) {
        index = readPart(data, index);
      }
    } finally {
      data.release();
    }
    pump();
  }

  /// Takes the bytes from `start` to the end of their frame or of the buffer, and returns the next
  /// index.
  private int readPart(ByteBuf data, int start) {
    if (scanner != null
        && scanner.isBetweenFrames()
        && state.orElse(null) instanceof LinkState.Unreliable) {
      frame = new ByteArrayOutputStream();
    }
    int end = scanner == null ? data.writerIndex() : scanner.advance(data, start);
    byte[] bytes = new byte[end - start];
    data.getBytes(start, bytes);
    if (frame == null || scanner == null) {
      transit.addInOrder(bytes, lastReadNanos, state);
      return end;
    }
    frame.writeBytes(bytes);
    if (!scanner.isBetweenFrames()) {
      if (frame.size() > MAX_MESSAGE_BYTES || scanner.isLost()) {
        releaseFrame();
      }
    } else if (scanner.wasMessage() && state.orElse(null) instanceof LinkState.Unreliable faults) {
      transit.addMessage(frame.toByteArray(), lastReadNanos, faults);
      frame = null;
    } else {
      transit.addInOrder(frame.toByteArray(), lastReadNanos, state);
      frame = null;
    }
    return end;
  }

  /// Forwards an incomplete frame. All earlier messages precede it, so that none is delivered in
  /// its middle.
  private void releaseFrame() {
    if (frame != null) {
      transit.reschedule(Optional.empty());
      transit.addInOrder(frame.toByteArray(), lastReadNanos, Optional.empty());
      frame = null;
    }
  }

  /// Writes what is due, sets the timer for the rest, and decides whether to read more.
  private void pump() {
    if (from == null || to == null) {
      return;
    }
    if (timer != null) {
      timer.cancel(false);
    }
    boolean isCut = state.orElse(null) instanceof LinkState.Blocked;
    long now = System.nanoTime();
    if (hasEnded
        || (from.config().isAutoRead() && now - lastReadNanos >= INCOMPLETE_TIMEOUT_NANOS)) {
      releaseFrame();
    }
    // The messages of a closed destination are discarded, so that the source is closed too.
    while (!isCut && (to.isWritable() || !to.isActive()) && transit.nanosUntilDue(now) <= 0) {
      ChannelFuture _ = to.writeAndFlush(Unpooled.wrappedBuffer(transit.take()), to.voidPromise());
    }
    if (hasEnded && !isCut && transit.isEmpty()) {
      ChannelFuture _ =
          to.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
      return;
    }
    boolean isBusy = lastReadNanos - now > 0;
    from.config()
        .setAutoRead(
            !isCut && !isBusy && to.isWritable() && transit.bytes() < MAX_BYTES_IN_TRANSIT);
    long wait = isBusy ? lastReadNanos - now : Long.MAX_VALUE;
    if (frame != null) {
      wait = Math.min(wait, INCOMPLETE_TIMEOUT_NANOS);
    }
    wait = Math.min(wait, transit.nanosUntilDue(now));
    if (!isCut && wait > 0 && wait != Long.MAX_VALUE) {
      timer = loop.schedule(this::pump, wait, TimeUnit.NANOSECONDS);
    }
  }
}
