package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.JournalRules;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A journal backed by a file in the native format.
///
/// Events are appended to a buffer, which a background thread writes to the file a few milliseconds
/// later. Buffered events are lost if the process is killed. Writes are sequential, so only the
/// last line can be torn.
final class JournalFile implements AutoCloseable {
  private static final long FLUSH_NANOS = 2_000_000;
  private static final int FLUSH_THRESHOLD_BYTES = 1 << 18;
  private static final int MAX_PENDING_BYTES = 1 << 23;

  private final Path file;
  private final OutputStream out;
  private final JsonlEncoder encoder = new JsonlEncoder();
  private final JournalRules rules = new JournalRules("");
  private final Thread flusher;

  // The fields below are guarded by this, except for the buffer that the flusher is writing.
  private Utf8Buffer pending = new Utf8Buffer();
  private Utf8Buffer spare = new Utf8Buffer();
  private long appended;
  private long batchEnd;
  private long written;
  private boolean isFlushRequested;
  private boolean isClosing;
  private @Nullable Exception failure;

  /// Takes ownership of `out`, which must be a stream to the empty file `file`.
  JournalFile(Path file, OutputStream out) {
    this.file = file;
    this.out = out;
    flusher = new Thread(this::flushUntilClosed, "labrys-recorder " + file.getFileName());
    flusher.setDaemon(true);
    flusher.start();
  }

  /// Creates `file`. Fails if the file exists, so that a recording is never overwritten.
  static JournalFile create(Path file) throws IOException {
    OutputStream out =
        Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    Utf8Buffer header = new Utf8Buffer();
    new JsonlEncoder().start(header);
    header.writeTo(out);
    return new JournalFile(file, out);
  }

  /// Appends the next event, unless it contradicts earlier events.
  synchronized void append(Event event) {
    awaitWhile(() -> pending.size() >= MAX_PENDING_BYTES && failure == null);
    requireUsable();
    int sizeBefore = pending.size();
    try {
      encoder.event(pending, event);
      rules.admit(event, appended);
    } catch (RuntimeException e) {
      pending.truncate(sizeBefore);
      throw e;
    }
    appended++;
    if (sizeBefore == 0
        || (sizeBefore < FLUSH_THRESHOLD_BYTES && pending.size() >= FLUSH_THRESHOLD_BYTES)) {
      notifyAll();
    }
  }

  /// Blocks until all appended events would survive a crash of this process.
  synchronized void flush() {
    long target = appended;
    isFlushRequested = true;
    notifyAll();
    awaitWhile(() -> written < target && failure == null);
    requireUsable();
  }

  private void requireUsable() {
    if (failure != null) {
      throw new UncheckedIOException(writeError(failure));
    }
    if (isClosing) {
      throw new IllegalStateException("the recording to " + file + " is closed");
    }
  }

  private IOException writeError(Exception cause) {
    return new IOException("cannot write %s: %s".formatted(file, cause.getMessage()), cause);
  }

  /// Waits on the monitor, which the caller must hold. Preserves the thread's interrupt status.
  private void awaitWhile(BooleanSupplier condition) {
    boolean isInterrupted = false;
    while (condition.getAsBoolean()) {
      try {
        wait();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void flushUntilClosed() {
    try {
      for (Utf8Buffer batch = take(); batch.size() > 0; batch = take()) {
        batch.writeTo(out);
        recycle(batch);
      }
    } catch (IOException | RuntimeException | InterruptedException e) {
      fail(e);
    }
  }

  /// Waits for bytes to write. Returns an empty buffer once the journal is closed and drained.
  private synchronized Utf8Buffer take() throws InterruptedException {
    while (pending.size() == 0 && !isClosing) {
      wait();
    }
    // Wait briefly for more events, so that the cost of a write is shared by a batch.
    long deadline = System.nanoTime() + FLUSH_NANOS;
    long remaining = FLUSH_NANOS;
    while (remaining > 0
        && pending.size() < FLUSH_THRESHOLD_BYTES
        && !isFlushRequested
        && !isClosing) {
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
      remaining = deadline - System.nanoTime();
    }
    Utf8Buffer batch = pending;
    pending = spare;
    spare = batch;
    batchEnd = appended;
    isFlushRequested = false;
    return batch;
  }

  private synchronized void recycle(Utf8Buffer batch) {
    batch.clear();
    written = batchEnd;
    notifyAll();
  }

  private synchronized void fail(Exception cause) {
    failure = cause;
    notifyAll();
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      isClosing = true;
      notifyAll();
    }
    try (out) {
      join();
    }
    if (failure != null) {
      throw writeError(failure);
    }
  }

  private void join() {
    boolean isInterrupted = false;
    while (flusher.isAlive()) {
      try {
        flusher.join();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
