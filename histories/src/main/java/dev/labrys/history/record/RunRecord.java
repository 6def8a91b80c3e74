package dev.labrys.history.record;

import dev.labrys.history.Event;
import dev.labrys.history.Operation;
import dev.labrys.history.io.HistoryReader;
import dev.labrys.history.io.ReadOptions;
import dev.labrys.history.io.TornTailPolicy;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/// Everything that was observed in a real or simulated run. Its verdict depends on nothing else.
///
/// @param history the operations of clients
/// @param events faults, statuses, exits, host stalls and the other entries
/// @param nodeEvents the file with the events of nodes, which are too many to keep in memory
public record RunRecord(RunHistory history, RunEvents events, Optional<Path> nodeEvents) {
  /// Reads a record. If the runner was killed, the record may end anywhere, but must otherwise be
  /// intact.
  ///
  /// @throws DamagedRecordException if the record is damaged
  public static RunRecord read(RunFiles files) throws IOException {
    if (!Files.isRegularFile(files.history())) {
      throw new NoSuchFileException(files.history().toString());
    }
    try (HistoryReader reader =
        HistoryReader.open(
            files.history(), ReadOptions.standard().withTail(TornTailPolicy.RECOVER))) {
      try {
        return read(reader, files);
      } catch (IllegalArgumentException e) {
        throw new DamagedRecordException(
            files.history() + ":" + reader.line(),
            String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
      }
    }
  }

  private static RunRecord read(HistoryReader reader, RunFiles files) throws IOException {
    if (!reader.advance()) {
      throw new IllegalArgumentException(
          "it has no events; its runner may have been killed during startup");
    }
    if (!(reader.event() instanceof Event.Note first
        && EntryCodec.decode(first) instanceof Entry.Started started)) {
      throw new IllegalArgumentException("it does not begin with the setup of a run");
    }
    RunHistory.Builder history =
        new RunHistory.Builder(started.setup(), files.history().toString(), RunHistory.MAX_ON_HEAP);
    RunEvents events = new RunEvents(started.setup(), false);
    events.add(new Timed<>(first.time(), started));
    for (long count = 1; reader.advance(); count++) {
      if (!(reader.event() instanceof Event.Note note)) {
        history.add(reader.event(), reader.line());
        events.extendTo(reader.event().time());
      } else if (!TornTailPolicy.isTorn(note)) {
        Entry entry = EntryCodec.decode(note);
        if (entry instanceof Entry.Finished finished && count < finished.events()) {
          throw new IllegalArgumentException(
              "it has %,d of %,d events".formatted(count, finished.events()));
        }
        events.add(new Timed<>(note.time(), entry));
      }
    }
    boolean hasNodeEvents = Files.isRegularFile(files.nodeEvents(), LinkOption.NOFOLLOW_LINKS);
    if (!hasNodeEvents && writtenNodeEvents(events).orElse(0) > 0) {
      throw new DamagedRecordException(files.nodeEvents(), "the file is missing");
    }
    return new RunRecord(
        history.build(),
        events,
        hasNodeEvents ? Optional.of(files.nodeEvents()) : Optional.empty());
  }

  private static OptionalLong writtenNodeEvents(RunEvents events) {
    return events.entries(Entry.Finished.class).stream()
        .mapToLong(Entry.Finished::nodeEvents)
        .findFirst();
  }

  public Setup setup() {
    return events.setup();
  }

  /// Returns all operations, including the audit's reads, which begin at [RunEvents#loadEndNanos]
  /// or later.
  public List<Operation> operations() {
    return history.whole().operations();
  }

  /// Returns whether the servers have served no request. The record then can't tell a bug from a
  /// wrong setup. That doubt does not arise for a library, whose nodes Labrys has set up itself.
  public boolean mayBeMisconfigured() {
    return !events.hasLibraryNodes() && operations().stream().noneMatch(Operation::isOk);
  }

  /// Passes the events of nodes to an observer. Their times are on the clock of the [Entry.Origin].
  ///
  /// @param untilNanos the time of the last event to pass, on that clock
  /// @param observer creates the observer from the features of the system
  /// @return the observer; empty if nodes reported no events
  /// @throws DamagedRecordException if the events are malformed or incomplete
  public <T extends Observer> Optional<T> replay(
      long untilNanos, Function<Set<Feature>, T> observer) throws IOException {
    return nodeEvents.isEmpty()
        ? Optional.empty()
        : EventFile.read(
            nodeEvents.get(),
            setup().nodes().size(),
            writtenNodeEvents(events),
            untilNanos,
            observer);
  }
}
