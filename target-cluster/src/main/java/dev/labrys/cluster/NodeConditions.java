package dev.labrys.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The faults that currently apply to a node's clocks, disk and files.
///
/// @param clock the skew of its wall clock
/// @param timers the state of its timers
/// @param disk the state of its disk
/// @param syncDelayNanos the latency added to each sync
/// @param files the damage to its files while it is down
/// @param crash the action after which it crashes, if any
public record NodeConditions(
    WallClock clock,
    Timers timers,
    Disk disk,
    long syncDelayNanos,
    NodeFiles files,
    Optional<CrashTrigger> crash) {

  /// The conditions without faults.
  public static final NodeConditions DEFAULT =
      new NodeConditions(
          WallClock.ACCURATE,
          Timers.ON_TIME,
          Disk.HEALTHY,
          0,
          NodeFiles.Whole.INTACT,
          Optional.empty());

  /// The state of a node's timers.
  ///
  /// @param stall which timers are prevented from firing
  /// @param driftMillionths the drift of the monotonic clock in parts per million; negative if it
  ///   runs slow. Independent of the wall clock
  public record Timers(Stall stall, long driftMillionths) {
    private static final long MAX_DRIFT = 500_000;

    /// Timers that fire on time.
    public static final Timers ON_TIME = new Timers(Stall.NONE, 0);

    /// Timers that never fire.
    public static final Timers STALLED = new Timers(Stall.ALL, 0);

    public Timers {
      if (driftMillionths < -MAX_DRIFT || driftMillionths > MAX_DRIFT) {
        throw new IllegalArgumentException(
            "timer drift must be between -50%% and 50%%: %d ppm".formatted(driftMillionths));
      }
    }

    public boolean areStalled() {
      return stall == Stall.ALL;
    }

    /// Returns timers that fire early, or late if negative.
    public static Timers drifting(long millionths) {
      return new Timers(Stall.NONE, millionths);
    }

    /// Returns the combined effect of both. Drifts add up and are clamped to the valid range.
    public Timers and(Timers other) {
      return new Timers(
          Collections.max(List.of(stall, other.stall)),
          Math.clamp(driftMillionths + other.driftMillionths, -MAX_DRIFT, MAX_DRIFT));
    }
  }

  /// The state of a node's disk. When states are combined, the later constant takes precedence.
  public enum Disk {
    HEALTHY,
    /// Syncs block, and writes may block too.
    STALLED,
    /// No space is left.
    FULL,
    /// All writes fail.
    READ_ONLY,
    /// Syncs fail, and earlier writes may or may not be durable.
    FAILING;

    private Optional<Capability> need() {
      return switch (this) {
        case HEALTHY -> Optional.empty();
        case STALLED -> Optional.of(Capability.STALL_DISK);
        case FULL -> Optional.of(Capability.FILL_DISK);
        case READ_ONLY -> Optional.of(Capability.PROTECT_DISK);
        case FAILING -> Optional.of(Capability.FAIL_SYNCS);
      };
    }
  }

  /// Returns a copy with the given clock.
  public NodeConditions with(WallClock other) {
    return new NodeConditions(other, timers, disk, syncDelayNanos, files, crash);
  }

  /// Returns a copy with the given timers.
  public NodeConditions with(Timers other) {
    return new NodeConditions(clock, other, disk, syncDelayNanos, files, crash);
  }

  /// Returns a copy with the given disk state.
  public NodeConditions with(Disk other) {
    return new NodeConditions(clock, timers, other, syncDelayNanos, files, crash);
  }

  /// Returns a copy with the given sync delay.
  public NodeConditions withSyncDelay(long nanos) {
    return new NodeConditions(clock, timers, disk, nanos, files, crash);
  }

  /// Returns a copy with the given file damage.
  public NodeConditions with(NodeFiles others) {
    return new NodeConditions(clock, timers, disk, syncDelayNanos, others, crash);
  }

  /// Returns a copy with the given crash trigger.
  public NodeConditions with(CrashTrigger trigger) {
    return new NodeConditions(clock, timers, disk, syncDelayNanos, files, Optional.of(trigger));
  }

  /// Returns the combined effect of both: clock skews and delays are combined, the worse disk state
  /// and the first crash trigger win, and files that are already damaged are not damaged again.
  public NodeConditions and(NodeConditions other) {
    return new NodeConditions(
        clock.and(other.clock),
        timers.and(other.timers),
        disk.compareTo(other.disk) > 0 ? disk : other.disk,
        Math.addExact(syncDelayNanos, other.syncDelayNanos),
        files == NodeFiles.Whole.INTACT ? other.files : files,
        crash.or(() -> other.crash));
  }

  /// Checks that these conditions are supported.
  ///
  /// @throws UnsupportedOperationException if a required capability is missing
  public void require(Capabilities capabilities) {
    if (!clock.equals(WallClock.ACCURATE)) {
      capabilities.require(Capability.SHIFT_CLOCK);
    }
    if (timers.areStalled()) {
      capabilities.require(Capability.STALL_TIMERS);
    }
    if (timers.stall() == Stall.ONE_THREAD) {
      capabilities.require(Capability.STALL_THREADS);
    }
    if (timers.driftMillionths() != 0) {
      capabilities.require(
          timers.driftMillionths() < 0 ? Capability.SLOW_TIMERS : Capability.SPEED_UP_TIMERS);
    }
    disk.need().ifPresent(capabilities::require);
    files.need().ifPresent(capabilities::require);
    crash.ifPresent(trigger -> trigger.needs().forEach(capabilities::require));
    if (syncDelayNanos != 0) {
      capabilities.require(Capability.DELAY_SYNCS);
    }
  }

  /// The threads whose timers don't fire.
  public enum Stall {
    NONE,
    ONE_THREAD,
    ALL
  }
}
