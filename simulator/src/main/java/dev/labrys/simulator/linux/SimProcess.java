package dev.labrys.simulator.linux;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.Volume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A process as the model of the kernel knows it.
public final class SimProcess {
  public static final int SIGKILL = 9;
  public static final int SIGTERM = 15;

  private static final int SIGALRM = 14;
  private static final int SIGCHLD = 17;
  private static final long CRASH_HANDLER_NANOS = 1_000_000_000;
  private static final int MAX_SHEBANG_BYTES = 256;

  final Machine machine;
  final int pid;
  final DescriptorTable descriptors;

  /// The child processes that have not been waited for.
  final List<SimProcess> children = new ArrayList<>();

  /// The completed requests of each context of asynchronous I/O.
  final List<Deque<long[]>> aioEvents = new ArrayList<>();

  /// The files on which this process has taken a record lock.
  final Set<Inode> lockedFiles = new HashSet<>();

  Path directory = Volume.DATA_FOLDER;
  Path program = Path.of("/");

  /// The descriptors that were polled and read last.
  int lastEpoll = -1;

  int lastRead = -1;

  long transferredBytes;

  private final List<Call> blocked = new ArrayList<>();
  private final CompletableFuture<Integer> exit = new CompletableFuture<>();
  private @Nullable Guest guest;
  private long maxPreemptionNanos;
  private Clock.@Nullable Alarm alarm;
  private int fatalSignal;
  private boolean isSuspended;

  SimProcess(Machine machine, Consumer<String> output) {
    this(machine, new DescriptorTable(machine, new Device.Console(output)));
  }

  private SimProcess(Machine machine, DescriptorTable descriptors) {
    this.machine = machine;
    this.pid = machine.nextPid();
    this.descriptors = descriptors;
  }

  /// Completes with the exit code, which is 128 plus the signal if that has ended the process.
  public CompletableFuture<Integer> onExit() {
    return exit;
  }

  /// Lets threads lose the processor at random system calls, for up to the given time.
  public void preemptFor(long nanos) {
    maxPreemptionNanos = nanos;
  }

  public void signal(int signal) {
    if (guest != null && signal == SIGKILL) {
      die(signal);
    } else if (guest != null && signal != 0) {
      guest.set(Guest.Field.SIGNALS, guest.get(Guest.Field.SIGNALS) | 1L << (signal - 1));
    }
  }

  /// Keeps the timeouts of some threads of this process and its children from expiring. If only one
  /// thread is to stall, it is drawn from those that are waiting with a timeout.
  public void stall(NodeConditions.Stall stall) {
    children.forEach(child -> child.stall(stall));
    if (guest != null) {
      int[] sleepers =
          IntStream.range(0, (int) guest.get(Guest.Field.THREAD_COUNT))
              .filter(guest::hasTimeout)
              .toArray();
      guest.set(
          Guest.Field.STALLED,
          switch (stall) {
            case NONE -> Guest.NO_THREAD;
            case ONE_THREAD ->
                sleepers.length == 0 ? 0 : sleepers[machine.random.nextInt(sleepers.length)];
            case ALL -> Guest.ALL_THREADS;
          });
    }
  }

  /// Keeps this process and its children from running for a while, as `SIGSTOP` would.
  public void suspend(long nanos) {
    children.forEach(child -> child.suspend(nanos));
    isSuspended = true;
    machine.clock().after(nanos, () -> isSuspended = false);
  }

  /// Returns when a thread can run next.
  long nextNanos() {
    return isSuspended ? Clock.NEVER : guest().nextNanos();
  }

  Guest guest() {
    return Objects.requireNonNull(guest);
  }

  /// Replaces the program, like `execve`.
  void execute(Path path, List<String> arguments, List<String> environment) throws IOException {
    Path real = machine.installation.outside(path);
    Errno.ENOENT.failIf(!Files.isRegularFile(real));
    Errno.EACCES.failIf(!Files.isExecutable(real));
    List<String> words = new ArrayList<>(arguments);
    try (InputStream in = Files.newInputStream(real)) {
      String start = new String(in.readNBytes(MAX_SHEBANG_BYTES), StandardCharsets.UTF_8);
      if (start.startsWith("#!")) {
        words.set(0, path.toString());
        words.addAll(0, List.of(start.substring(2).split("\n", 2)[0].strip().split("\\s+", 2)));
        real = Path.of(words.getFirst());
      }
    }
    program = Path.of(machine.installation.inside(real.toRealPath().toString()));
    descriptors.closeOnExec();
    replaceGuest();
    Path stub = machine.installation.stub().folder();
    words.addAll(
        0,
        Stream.of(stub.resolve("stub"), guest().mailbox(), stub.resolve("vdso.so"), real)
            .map(Path::toString)
            .toList());
    guest().adopt(HostSyscall.spawn(words, environment));
  }

  private void replaceGuest() {
    Guest next = new Guest();
    next.set(Guest.Field.PID, pid);
    next.set(Guest.Field.SEED, machine.random.nextLong());
    if (guest == null) {
      machine.processes.addFirst(this);
    } else {
      guest.close();
    }
    guest = next;
    blocked.clear();
  }

  /// Prepares a child, whose real process the stub then creates.
  long fork() {
    SimProcess child = new SimProcess(machine, descriptors.copy());
    child.directory = directory;
    child.program = program;
    child.maxPreemptionNanos = maxPreemptionNanos;
    child.replaceGuest();
    children.add(child);
    guest().pass(child.guest().mailbox());
    return 0;
  }

  private void die(int signal) {
    fatalSignal = signal;
    exit(128 + signal);
  }

  /// Returns how the process has ended, as `wait4` reports it.
  int waitStatus() {
    return fatalSignal == 0 ? exit.join() << Byte.SIZE : fatalSignal;
  }

  Optional<SimProcess> parent() {
    return machine.processes.stream().filter(each -> each.children.contains(this)).findAny();
  }

  /// Returns whether this process is probably in a crash handler, whose failures are not the cause
  /// of its exit.
  boolean isCrashing() {
    long nanos = guest().get(Guest.Field.FAULTED_AT);
    return nanos > 0 && machine.clock().nowNanos() - nanos < CRASH_HANDLER_NANOS;
  }

  /// Sets the timer that raises `SIGALRM`, or stops it if the delay is not positive.
  void setAlarm(long delayNanos, long periodNanos) {
    machine.clock().cancel(alarm);
    if (delayNanos > 0 && guest != null) {
      alarm =
          machine
              .clock()
              .after(
                  delayNanos,
                  () -> {
                    signal(SIGALRM);
                    setAlarm(periodNanos, periodNanos);
                  });
    }
  }

  void exit(int code) {
    machine.processes.remove(this);
    guest().close();
    guest = null;
    descriptors.closeAll();
    parent().ifPresent(parent -> parent.signal(SIGCHLD));
    exit.complete(code);
  }

  /// Runs the process until its next request, and serves that.
  ///
  /// @param horizonNanos when something else is due
  void run(long horizonNanos, long limitNanos) {
    Guest running = guest();
    running.set(Guest.Field.NOW, machine.clock().nowNanos());
    running.set(Guest.Field.EPOCH, machine.clock().wallNanos() - machine.clock().nowNanos());
    running.set(Guest.Field.HORIZON, horizonNanos);
    running.set(Guest.Field.LIMIT, limitNanos);
    running.set(Guest.Field.MAX_PREEMPTION, maxPreemptionNanos);
    running.set(Guest.Field.QUIET_EPOLL, descriptors.isQuiet(lastEpoll, 0) ? lastEpoll : -1);
    running.set(
        Guest.Field.DRAINED_FD,
        descriptors.isQuiet(lastRead, OpenFileDescription.O_NONBLOCK) ? lastRead : -1);
    running.resume();
    machine.clock().advanceTo(running.get(Guest.Field.NOW));
    Call call = new Call(this);
    switch (call.number) {
      case Guest.REQUEST_IDLE -> {}
      case Guest.REQUEST_DIE -> die(call.integer(0));
      case Guest.REQUEST_FAIL ->
          throw machine.gap(
              "runs %s, and that %s".formatted(program.getFileName(), running.text()));
      case Guest.REQUEST_SPIN ->
          throw machine.gap(
              "has run %s for %d s of CPU time in a loop without a system call (at 0x%x)"
                  .formatted(program.getFileName(), call.word(0), call.word(1)));
      case Guest.REQUEST_FORKED -> {
        children.getLast().guest().adopt(call.word(0));
        running.setThread(call.thread, 0, children.getLast().pid, Guest.Wait.NONE);
      }
      default -> {
        blocked.removeIf(earlier -> earlier.thread == call.thread);
        if (!call.attempt()) {
          blocked.add(call);
        }
      }
    }
  }

  boolean runs(Guest other) {
    return other.equals(guest);
  }

  /// Returns whether a blocked call has ended, or has made progress.
  boolean retryCalls() {
    if (isSuspended) {
      return false;
    }
    long before = transferredBytes;
    return blocked.removeIf(call -> !call.isAwaited() || call.attempt())
        || transferredBytes != before;
  }
}
