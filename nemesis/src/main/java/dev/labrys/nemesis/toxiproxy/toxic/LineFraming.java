package dev.labrys.nemesis.toxiproxy.toxic;

import java.nio.ByteBuffer;
import java.util.Optional;

/// One message per line.
final class LineFraming implements Framing {
  @Override
  public Decoder fromStart() {
    return new Lines();
  }

  /// Starts after the current line.
  @Override
  public Optional<Decoder> midStream() {
    return Optional.of(
        new Decoder() {
          private final Lines lines = new Lines();
          private boolean isAtStart;

          @Override
          public Frame next(ByteBuffer bytes) {
            if (isAtStart) {
              return lines.next(bytes);
            }
            for (int i = bytes.position(); i < bytes.limit(); i++) {
              if (bytes.get(i) == '\n') {
                isAtStart = true;
                return new Plain(i + 1L - bytes.position());
              }
            }
            return new Plain(bytes.remaining());
          }
        });
  }

  private static final class Lines implements Decoder {
    /// The number of bytes already scanned for a newline.
    private int scanned;

    @Override
    public Frame next(ByteBuffer bytes) {
      int start = bytes.position();
      for (int i = start + scanned; i < bytes.limit(); i++) {
        if (bytes.get(i) == '\n') {
          scanned = 0;
          return new Message(i + 1L - start);
        }
      }
      scanned = bytes.limit() - start;
      return Pending.MORE;
    }
  }
}
