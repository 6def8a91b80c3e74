package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Records the events of a run in a journal. This class is thread-safe.
///
/// Record an invocation *before* the request is sent and a completion *after* the response has
/// arrived. The journal may then omit a real ordering, but never implies a false one.
///
/// ```java
/// try (Recorder recorder = Recorder.toFile(path, System::nanoTime)) {
///   recorder.invoke(process, "write", Value.nil(), Value.of(5));
///   client.write(5);
///   recorder.ok(process, Value.nil());
/// }
/// ```
///
/// Ill-formed events are rejected when they are recorded ([dev.labrys.history.JournalRules]).
/// Timestamps never decrease, even if the clock moves backwards.
public final class Recorder implements AutoCloseable {
  private final LongSupplier clock;
  private final Consumer<Event> journal;
  private final @Nullable JournalFile file;
  private final @Nullable HistoryBuilder builder;
  private final ReentrantLock lock = new ReentrantLock();
  private long lastTime = Long.MIN_VALUE;
  private long lastFault;

  private Recorder(
      LongSupplier clock,
      Consumer<Event> journal,
      @Nullable JournalFile file,
      @Nullable HistoryBuilder builder) {
    this.clock = clock;
    this.journal = journal;
    this.file = file;
    this.builder = builder;
  }

  /// Creates a recorder that keeps events in memory; see [#history].
  ///
  /// @param clock supplies nanoseconds since the start of the run
  public static Recorder inMemory(LongSupplier clock) {
    HistoryBuilder builder = new HistoryBuilder();
    return new Recorder(clock, builder::add, null, builder);
  }

  /// Creates a recorder that passes each event to `events`, in order, on the recording thread.
  ///
  /// @param clock supplies nanoseconds since the start of the run
  public static Recorder to(Consumer<Event> events, LongSupplier clock) {
    return new Recorder(clock, events, null, null);
  }

  /// Creates a recorder that writes [HistoryFormat#JSONL] to `file`, which must not exist.
  ///
  /// If the process is killed, the last few milliseconds of events are lost and the last line may
  /// be torn; read such a file with [TornTailPolicy#RECOVER]. After a write error, every call
  /// throws [java.io.UncheckedIOException].
  ///
  /// @param clock supplies nanoseconds since the start of the run
  public static Recorder toFile(Path file, LongSupplier clock) throws IOException {
    return toFile(file, clock, event -> {});
  }

  /// Like [#toFile(Path, LongSupplier)], but also passes each appended event to `tap`, in order.
  /// `tap` runs on the recording thread and must return quickly.
  public static Recorder toFile(Path file, LongSupplier clock, Consumer<Event> tap)
      throws IOException {
    JournalFile journal = JournalFile.create(file);
    Consumer<Event> append = journal::append;
    return new Recorder(clock, append.andThen(tap), journal, null);
  }

  /// Records that `process` is about to send a request.
  public void invoke(int process, String function, Value key, Value input) {
    invoke(process, function, key, input, Value.MapOf.empty());
  }

  /// Records that `process` is about to send a request, with `extras`. Returns the recorded time.
  public long invoke(int process, String function, Value key, Value input, Value.MapOf extras) {
    return append(time -> new Event.Invoked(process, function, key, input, time, extras));
  }

  /// Records that `process` received a successful response.
  public void ok(int process, Value output) {
    complete(process, Outcome.ok(output));
  }

  /// Records that the operation of `process` definitely did not take effect, and never will.
  public void fail(int process) {
    complete(process, Outcome.failed());
  }

  /// Records that `process` stopped waiting: its operation may still take effect.
  public void unknown(int process) {
    complete(process, Outcome.unknown());
  }

  /// Records the completion of the pending operation of `process`.
  public void complete(int process, Outcome outcome) {
    complete(process, outcome, Value.MapOf.empty());
  }

  /// Records the completion of the pending operation of `process`, with `extras` such as an error.
  /// Returns the recorded time.
  public long complete(int process, Outcome outcome, Value.MapOf extras) {
    return append(time -> new Event.Completed(process, outcome, time, extras));
  }

  /// Records that a fault is about to start. Returns the id to pass to [#faultHealed].
  public long faultStarted(String fault, Value targets) {
    lock.lock();
    try {
      long id = lastFault + 1;
      faultStarted(id, fault, targets);
      return id;
    } finally {
      lock.unlock();
    }
  }

  /// Records that a fault is about to start, with a unique id chosen by the caller.
  public void faultStarted(long id, String fault, Value targets) {
    lock.lock();
    try {
      append(time -> new Event.FaultStarted(id, fault, targets, time, Value.MapOf.empty()));
      lastFault = Math.max(lastFault, id);
    } finally {
      lock.unlock();
    }
  }

  /// Records that the fault `id` was healed.
  public void faultHealed(long id) {
    append(time -> new Event.FaultHealed(id, time, Value.MapOf.empty()));
  }

  /// Records any other event. Returns the recorded time.
  public long note(String source, String label, Value value) {
    return append(time -> new Event.Note(source, label, value, time, Value.MapOf.empty()));
  }

  /// Appends the event for the current time, and returns that time.
  private long append(LongFunction<Event> event) {
    lock.lock();
    try {
      lastTime = Math.max(lastTime, clock.getAsLong());
      journal.accept(event.apply(lastTime));
      return lastTime;
    } finally {
      lock.unlock();
    }
  }

  /// Blocks until all recorded events would survive a crash of this process.
  public void flush() {
    if (file != null) {
      file.flush();
    }
  }

  /// Returns the history so far.
  ///
  /// @throws IllegalStateException if this recorder writes to a file; read that instead
  public History history() {
    if (builder == null) {
      throw new IllegalStateException(
          "not an in-memory recorder; read the file with HistoryReader");
    }
    lock.lock();
    try {
      return builder.build();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
