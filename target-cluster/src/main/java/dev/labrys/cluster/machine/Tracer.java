package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.host.Await;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Skews the clocks of one node, and makes its disk slow or failing, without its help.
///
/// A process traces the node's system calls, but only while such a fault is in force. The kernel
/// heals the faults if that process dies. See `docs/background/tracer.md`.
final class Tracer implements Closeable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CLOCK_TIMEOUT = Duration.ofSeconds(5);
  private static final long STALL_MILLIONTHS = -1_000_000;

  private final TracerProgram program;
  private final Locator node;

  /// The last request, which is in force if the process is alive.
  private Request request = Request.NONE;

  private @Nullable Process process;
  private int unanswered;
  private boolean hasAffectedClock;
  private boolean hasAffectedDisk;

  /// Finds the process of the node, which is another after each restart.
  interface Locator {
    MachineNode.Tracee tracee() throws IOException;
  }

  /// The part of a node's conditions that a tracer provides.
  record Request(
      WallClock clock, long timerDriftMillionths, long syncDelayNanos, NodeConditions.Disk disk) {
    static final Request NONE = of(NodeConditions.DEFAULT);

    static Request of(NodeConditions all) {
      return new Request(
          all.clock(),
          all.timers().areStalled() ? STALL_MILLIONTHS : all.timers().driftMillionths(),
          all.syncDelayNanos(),
          all.disk() == NodeConditions.Disk.FULL ? NodeConditions.Disk.HEALTHY : all.disk());
    }

    boolean affectsClocks() {
      return !clock.equals(WallClock.ACCURATE) || timerDriftMillionths != 0;
    }

    boolean affectsDisk() {
      return syncDelayNanos != 0 || disk != NodeConditions.Disk.HEALTHY;
    }

    /// Returns the fields of `struct faults`.
    private String line() {
      int diskState =
          switch (disk) {
            case HEALTHY, FULL -> 0;
            case STALLED -> 1;
            case FAILING -> 2;
            case READ_ONLY -> 3;
          };
      return "%d %d %d %d %d %d %d\n"
          .formatted(
              clock.offsetNanos(),
              clock.driftMillionths(),
              clock.strobeNanos(),
              clock.periodNanos(),
              timerDriftMillionths,
              syncDelayNanos,
              diskState);
    }
  }

  Tracer(TracerProgram program, Locator node) {
    this.program = program;
    this.node = node;
  }

  /// Applies a request to the node, which must be running, also if that has restarted.
  ///
  /// @throws IOException if the faults have no effect, or the tracer had to give up the earlier
  ///   ones
  synchronized void apply(Request next) throws IOException {
    if (next.equals(Request.NONE) || (process != null && !process.isAlive())) {
      close();
    }
    if (next.equals(request)) {
      return;
    }
    if (process == null) {
      process = program.start(node.tracee());
    }
    request = next;
    unanswered++;
    process.getOutputStream().write(next.line().getBytes(StandardCharsets.US_ASCII));
    process.getOutputStream().flush();
    await(TIMEOUT, () -> unanswered == 0, "the node's threads did not stop for the tracer");
    // A node that waits for its disk may not look at the time.
    if (!next.affectsDisk()) {
      await(
          CLOCK_TIMEOUT,
          () -> hasAffectedClock,
          "the node was not seen to read its clock, or to wait for a timer");
    }
  }

  /// Returns whether a call to the disk was delayed or has failed, since the last time that this
  /// was asked.
  synchronized boolean takeDiskEffect() throws IOException {
    readOutput();
    boolean result = hasAffectedDisk;
    hasAffectedDisk = false;
    return result;
  }

  /// Returns whether the node has ever been seen to read a skewed clock.
  synchronized boolean hasAffectedClock() {
    return hasAffectedClock;
  }

  private void await(Duration timeout, BooleanSupplier condition, String problem)
      throws IOException {
    Process tracer = Objects.requireNonNull(process);
    Await.untilUninterruptibly(
        timeout,
        () -> {
          readOutput();
          return condition.getAsBoolean() || !tracer.isAlive();
        });
    if (!condition.getAsBoolean()) {
      String cause = tracer.isAlive() ? problem : "the node has exited";
      close();
      throw new IOException(cause);
    }
  }

  private void readOutput() throws IOException {
    while (process != null && process.inputReader().ready()) {
      switch (process.inputReader().readLine()) {
        case "applied" -> unanswered--;
        case "clock" -> hasAffectedClock = true;
        case "disk" -> hasAffectedDisk = true;
        case null, default -> throw new IOException("the tracer has printed something unexpected");
      }
    }
  }

  /// Heals the faults.
  @Override
  public synchronized void close() throws IOException {
    Process tracer = process;
    if (tracer == null) {
      return;
    }
    try {
      if (tracer.isAlive()) {
        tracer.getOutputStream().close();
      }
      if (!Await.untilUninterruptibly(TIMEOUT, () -> !tracer.isAlive())) {
        throw new IOException("the tracer did not release the node");
      }
      readOutput();
      if (tracer.exitValue() != 0) {
        String cause =
            new String(tracer.getErrorStream().readNBytes(1_000), StandardCharsets.UTF_8);
        throw new IOException("the tracer had to stop: " + cause.strip());
      }
    } finally {
      tracer.destroy();
      process = null;
      request = Request.NONE;
      unanswered = 0;
    }
  }
}
