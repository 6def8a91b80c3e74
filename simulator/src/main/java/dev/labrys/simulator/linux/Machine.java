package dev.labrys.simulator.linux;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Devices;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.Kernel;
import dev.labrys.simulator.os.SharedMemory;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.file.Volume;
import dev.labrys.simulator.os.net.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// One simulated Linux host between a start and a crash: its kernel and its processes.
///
/// An unmodified binary is deterministic only if its threads, its clock and the results of its
/// system calls are. Each program therefore runs natively in a real process, but under the stub in
/// `simulator/stub`. The stub loads it at fixed addresses, traps its system calls, and runs its
/// threads one at a time. It forwards the calls on files and sockets through a mailbox in shared
/// memory ([Guest]), and [CallTable] performs them on this host's [Volume] and [Network]. Either a
/// process runs or the model does, never both, so the real scheduler can't affect the outcome.
///
/// [#runUntil] is the main loop. It retries the blocked calls, advances the [Clock] to the earliest
/// alarm or runnable [SimProcess], and fires that alarm or runs that process until its next
/// request. For example, a thread reads from an empty socket:
///
/// 1. The stub traps the `read`, writes its arguments to the mailbox, and waits for the model.
/// 2. There is no data, so the [Call] is kept as blocked. The stub continues with other threads.
/// 3. A packet arrives. The loop retries the call, which copies the data into the memory of the
///    process, and makes the thread runnable.
/// 4. When the stub next chooses that thread, the `read` returns.
///
/// By default, a call that the model lacks ends the run without a verdict, so that a gap in the
/// model does not look like a bug in the program.
public final class Machine implements Kernel, AutoCloseable {
  private static final int MAX_PROCESSES = 100;

  public final Network network;
  public final Volume volume = new Volume(this);
  public final GuestPathResolver files;

  final SharedMachineConfig installation;
  final RandomGenerator random;

  /// The processes that have not exited, the latest first.
  final List<SimProcess> processes = new CopyOnWriteArrayList<>();

  /// The open files that hold a lock, and whether it is exclusive.
  final Map<OpenFile, Boolean> locks = new HashMap<>();

  /// The addresses of Unix domain sockets. Each is a port on loopback.
  final List<String> socketNames = new ArrayList<>();

  private final int number;
  private final Clock clock;
  private final Devices devices;
  private final List<MemoryFile> mappings = new ArrayList<>();
  private int startedProcesses;

  public Machine(
      int number,
      SharedMachineConfig installation,
      RandomGenerator random,
      long nowNanos,
      Devices devices) {
    this.number = number;
    this.installation = installation;
    this.random = random;
    this.devices = devices;
    this.clock = new Clock(random, nowNanos);
    this.network = new Network(this, random);
    this.files = new GuestPathResolver(this);
  }

  /// Starts a program, which is sought on the `PATH` of its environment.
  ///
  /// @param output receives each line of its standard output and error
  public SimProcess start(
      List<String> command, Map<String, String> environment, Consumer<String> output) {
    SimProcess process = new SimProcess(this, output);
    try {
      Path program =
          Stream.of(environment.getOrDefault("PATH", "").split(":", -1))
              .map(folder -> Path.of(folder).resolve(command.getFirst()))
              .filter(Files::isExecutable)
              .findFirst()
              .orElseThrow(() -> new SystemError(Errno.ENOENT));
      process.execute(
          Path.of(installation.inside(program.toString())),
          command.stream().map(installation::inside).toList(),
          environment.entrySet().stream()
              .map(each -> installation.inside(each.getKey() + "=" + each.getValue()))
              .sorted()
              .toList());
      return process;
    } catch (IOException e) {
      throw new AdapterException(
          "n%d can't execute %s: %s".formatted(number, command.getFirst(), e.getMessage()));
    }
  }

  /// Returns an ID that leaves room for those of the process's threads.
  int nextPid() {
    if (processes.size() >= MAX_PROCESSES) {
      unsupported("more than %d processes".formatted(MAX_PROCESSES));
    }
    return ++startedProcesses * Guest.MAX_THREADS;
  }

  /// Runs all alarms and processes that are due by `limitNanos`, and returns the time at which the
  /// next one is due. Among processes that are due together, the one that started last runs first.
  /// A gateway therefore passes a premature reply on before its server can finish the work that the
  /// reply claims.
  public long runUntil(long limitNanos) {
    while (true) {
      completeCalls();
      SimProcess first = null;
      long firstNanos = Math.max(clock.nextNanos(), clock.nowNanos());
      long secondNanos = limitNanos;
      for (SimProcess process : processes) {
        long nanos = Math.max(process.nextNanos(), clock.nowNanos());
        secondNanos = Math.min(secondNanos, Math.max(firstNanos, nanos));
        if (nanos < firstNanos) {
          first = process;
          firstNanos = nanos;
        }
      }
      if (firstNanos > limitNanos) {
        flush();
        return firstNanos;
      }
      clock.advanceTo(firstNanos);
      if (first == null) {
        clock.fireNext();
      } else {
        first.run(secondNanos, limitNanos);
      }
    }
  }

  private void completeCalls() {
    for (boolean hasChanged = true; hasChanged; ) {
      hasChanged = false;
      for (SimProcess process : processes) {
        hasChanged |= process.retryCalls();
      }
    }
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Devices devices() {
    return devices;
  }

  @Override
  public void flush() {
    volume.saveMappings();
    network.flush();
  }

  @Override
  public SharedMemory share() {
    // A program's own mapping of a deleted file stays valid.
    for (SharedMemory unused :
        volume.unmapDeleted(
            inode -> processes.stream().anyMatch(process -> process.descriptors.hasOpen(inode)))) {
      mappings.remove(unused);
      ((MemoryFile) unused).close();
    }
    mappings.add(new MemoryFile(SharedMemory.MAX_BYTES));
    return mappings.getLast();
  }

  @Override
  public void unsupported(String feature) {
    throw gap("uses " + feature);
  }

  /// Returns the exception that ends a run without a verdict.
  public AdapterException gap(String predicate) {
    return new AdapterException(
        "n%d %s, which the simulation does not support; avoid that, or use --deploy processes"
            .formatted(number, predicate));
  }

  /// Ends the real processes, without any simulated effect.
  @Override
  public void close() {
    processes.forEach(process -> process.guest().close());
    mappings.forEach(MemoryFile::close);
    processes.clear();
    mappings.clear();
  }
}
