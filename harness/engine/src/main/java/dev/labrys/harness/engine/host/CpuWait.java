package dev.labrys.harness.engine.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Measures how long processes were runnable but not running because of other programs, cgroup
/// throttling or the hypervisor.
///
/// Wake-up delays do not reveal a busy machine, because the scheduler favors threads that rarely
/// run. CPU-bound threads still have to wait.
public final class CpuWait {
  private static final Path PROC_DIR = Path.of("/proc");

  private Map<Path, Schedule> threads = Map.of();
  private long lastReadNanos = System.nanoTime();

  /// The scheduling statistics of a thread.
  ///
  /// @param waitedNanos the time for which it was runnable and did not run
  /// @param timeSlices the number of time slices
  record Schedule(long ranNanos, long waitedNanos, long timeSlices) {
    private static final Schedule NEW = new Schedule(0, 0, 0);

    /// The typical wait for a time slice on an idle machine.
    private static final long TYPICAL_WAIT_NANOS = 1_000_000;

    /// Parses the file `schedstat` of a thread.
    static Schedule parse(String text) {
      String[] fields = text.strip().split(" ", -1);
      return new Schedule(
          Long.parseLong(fields[0]), Long.parseLong(fields[1]), Long.parseLong(fields[2]));
    }

    private Schedule since(Schedule before) {
      return new Schedule(
          ranNanos - before.ranNanos,
          waitedNanos - before.waitedNanos,
          timeSlices - before.timeSlices);
    }

    private long excessWaitNanos() {
      return Math.max(0, waitedNanos - timeSlices * TYPICAL_WAIT_NANOS);
    }
  }

  /// Returns how long `processes` have waited since the last call. Empty on the first call, or if
  /// the kernel does not report it.
  public Optional<HostStall> next(Stream<ProcessHandle> processes) {
    Map<Path, Schedule> before = threads;
    long since = lastReadNanos;
    threads = read(processes);
    lastReadNanos = System.nanoTime();
    if (before.isEmpty() || threads.isEmpty()) {
      return Optional.empty();
    }
    Map<Path, Schedule> changes = new HashMap<>(threads);
    changes.replaceAll((thread, now) -> now.since(before.getOrDefault(thread, Schedule.NEW)));
    long lostNanos =
        deniedNanos(
            changes.values(), Runtime.getRuntime().availableProcessors(), lastReadNanos - since);
    return Optional.of(new HostStall(since, lostNanos, StallCause.PRESSURE));
  }

  /// Returns the part of `nanos` that the threads lost to other programs. Threads that saturate all
  /// CPUs themselves, as in a busy loop, only wait for each other, which does not count.
  static long deniedNanos(Collection<Schedule> threads, int processors, long nanos) {
    long ran = threads.stream().mapToLong(Schedule::ranNanos).sum();
    long waited = threads.stream().mapToLong(Schedule::excessWaitNanos).sum();
    return Math.max(0, Math.min(waited, nanos - ran / processors));
  }

  private static Map<Path, Schedule> read(Stream<ProcessHandle> processes) {
    Map<Path, Schedule> all = new HashMap<>();
    processes.forEach(process -> {
      try (Stream<Path> tasks = Files.list(PROC_DIR.resolve(process.pid() + "/task"))) {
        for (Path task : tasks.toList()) {
          all.put(task, Schedule.parse(Files.readString(task.resolve("schedstat"))));
        }
      } catch (IOException | UncheckedIOException e) {
        // The process has exited.
      }
    });
    return all;
  }
}
