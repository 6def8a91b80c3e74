package dev.labrys.history.record;

import dev.labrys.history.Event;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Feature;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Writes the record of a real or simulated run, to files or to memory. This class is thread-safe.
public final class RunRecorder implements Closeable {
  private final RunEvents events;
  private final LongSupplier clock;
  private final Recorder recorder;
  private final Destination destination;
  private final AtomicLong count = new AtomicLong();
  private final List<Consumer<Timed<?>>> listeners = new CopyOnWriteArrayList<>();
  private volatile Optional<EventFile> eventFile = Optional.empty();

  private sealed interface Destination {}

  private record Disk(RunFiles files) implements Destination {}

  private record Memory(RunHistory.Builder history) implements Destination {}

  private RunRecorder(Setup setup, LongSupplier clock, Destination destination, Consumer<Event> tap)
      throws IOException {
    this.events = new RunEvents(setup, destination instanceof Disk);
    this.clock = clock;
    this.destination = destination;
    Consumer<Event> counted =
        tap.andThen(event -> {
          count.incrementAndGet();
          events.extendTo(event.time());
        });
    this.recorder =
        destination instanceof Disk(RunFiles files)
            ? Recorder.toFile(files.history(), clock, counted)
            : Recorder.to(counted, clock);
    record(new Entry.Started(setup));
  }

  /// Starts a record in files, which must not exist.
  ///
  /// @param clock supplies nanoseconds since the start of the run
  /// @param tap receives each event of the history, in order, and must return quickly
  public static RunRecorder toFiles(
      RunFiles files, Setup setup, LongSupplier clock, Consumer<Event> tap) throws IOException {
    return new RunRecorder(setup, clock, new Disk(files), tap);
  }

  /// Starts a record in memory. It omits the events of nodes, which must be checked as they happen.
  public static RunRecorder inMemory(Setup setup, LongSupplier clock) {
    RunHistory.Builder history = new RunHistory.Builder(setup, "", Integer.MAX_VALUE);
    try {
      return new RunRecorder(setup, clock, new Memory(history), event -> history.add(event, 0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the recorder for the operations of clients.
  public Recorder operations() {
    return recorder;
  }

  /// Returns the entries so far, which later ones join. If the record is in files, they lack the
  /// older polls and measurements.
  public RunEvents events() {
    return events;
  }

  /// Passes all later entries to `listener`, in order, on the recording thread.
  public void listen(Consumer<Timed<?>> listener) {
    listeners.add(listener);
  }

  /// Records an entry at the current time.
  public synchronized void record(Entry entry) {
    long nanos =
        switch (destination) {
          case Disk disk ->
              recorder.note(EntryCodec.SOURCE, EntryCodec.label(entry), EntryCodec.encode(entry));
          case Memory memory -> clock.getAsLong();
        };
    Timed<Entry> timed = new Timed<>(nanos, entry);
    events.add(timed);
    if (entry instanceof Entry.FaultChanged change) {
      mark(change);
    }
    listeners.forEach(listener -> listener.accept(timed));
  }

  /// Marks the interval of a fault for tools that read the file as a plain history.
  private void mark(Entry.FaultChanged change) {
    if (change.phase() == FaultPhase.BEGINS) {
      FaultDescription fault = change.fault().orElseThrow();
      recorder.faultStarted(
          change.id(),
          fault.text(),
          new Value.Sequence(fault.nodes().stream().<Value>map(Value::of).toList()));
    } else if (change.phase() == FaultPhase.HEALED) {
      recorder.faultHealed(change.id());
    }
  }

  /// Returns the observer that records the events of nodes. It may be requested once, and is not
  /// thread-safe.
  public Observer nodeEvents(Set<Feature> features) throws IOException {
    if (destination instanceof Disk(RunFiles files)) {
      eventFile = Optional.of(new EventFile(files.nodeEvents(), features));
      return eventFile.orElseThrow();
    }
    return new Observer() {};
  }

  /// Makes the events of nodes survive a crash of this process. Only their thread may call this.
  public void flushNodeEvents() throws IOException {
    if (eventFile.isPresent()) {
      eventFile.orElseThrow().flush();
    }
  }

  /// Marks the record as complete. Nodes must have stopped reporting events.
  public void finish() throws IOException {
    long nodeEvents = eventFile.map(EventFile::count).orElse(0L);
    closeEventFile();
    record(new Entry.Finished(count.get(), nodeEvents));
  }

  /// Returns the record so far, without the events of nodes if it is in memory.
  public RunRecord toRecord() {
    return switch (destination) {
      case Memory(RunHistory.Builder history) ->
          new RunRecord(history.build(), events, Optional.empty());
      case Disk(RunFiles files) -> {
        recorder.flush();
        try {
          yield RunRecord.read(files);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }

  private void closeEventFile() throws IOException {
    Optional<EventFile> open = eventFile;
    eventFile = Optional.empty();
    if (open.isPresent()) {
      open.get().close();
    }
  }

  @Override
  public void close() throws IOException {
    try (recorder) {
      closeEventFile();
    }
  }
}
