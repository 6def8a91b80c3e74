package dev.labrys.nemesis.proxy;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;

/// Follows the frames of a stream from its first byte, without holding any back. A fault that
/// begins later therefore knows where the next message starts.
final class FrameScanner {
  private final Framing framing;
  private final ByteBuffer header;

  /// The bytes that the current frame still lacks, once its header is complete; negative if that
  /// was malformed.
  private long missingBytes;

  private boolean isBetweenFrames = true;
  private boolean wasMessage = true;

  FrameScanner(Framing framing) {
    this.framing = framing;
    this.header =
        ByteBuffer.allocate(
            framing instanceof Framing.WithHeader headers ? headers.headerBytes() : 0);
  }

  /// Scans from `start` to the end of the current frame or of the data, and returns the next index.
  int advance(ByteBuf data, int start) {
    return switch (framing) {
      case Framing.Lines _ -> {
        int newline = data.indexOf(start, data.writerIndex(), (byte) '\n');
        isBetweenFrames = newline >= 0;
        yield isBetweenFrames ? newline + 1 : data.writerIndex();
      }
      case Framing.WithHeader headers -> advance(headers, data, start);
    };
  }

  private int advance(Framing.WithHeader headers, ByteBuf data, int start) {
    int index = start;
    isBetweenFrames = false;
    while (header.hasRemaining() && index < data.writerIndex()) {
      header.put(data.getByte(index++));
      if (!header.hasRemaining()) {
        missingBytes = headers.bodyBytes(header);
        wasMessage = headers.isMessage(header);
      }
    }
    if (header.hasRemaining() || isLost()) {
      return data.writerIndex();
    }
    int count = (int) Math.min(missingBytes, data.writerIndex() - index);
    missingBytes -= count;
    if (missingBytes == 0) {
      isBetweenFrames = true;
      header.clear();
    }
    return index + count;
  }

  boolean isBetweenFrames() {
    return isBetweenFrames;
  }

  /// Returns whether the frame that has just ended is subject to faults.
  boolean wasMessage() {
    return wasMessage;
  }

  /// Returns whether a header was malformed, so that no further frame can be found.
  boolean isLost() {
    return missingBytes < 0;
  }
}
