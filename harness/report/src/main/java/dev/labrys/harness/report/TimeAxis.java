package dev.labrys.harness.report;

import dev.labrys.history.Operation;

/// The time axis of a run's page, from 0 to the last event shown.
///
/// @param endNanos the end of the axis, at least 1
record TimeAxis(long endNanos) {
  /// Limits the axis to this multiple of the run's duration, so that one bad timestamp cannot
  /// shrink the run to a dot.
  private static final int MAX_SCALE = 2;

  static TimeAxis of(RunReport report) {
    long end = Math.max(1, report.run().durationNanos());
    for (Operation operation : report.history().operations()) {
      end = Math.max(end, operation.callTime());
      if (operation.returnTime() != Operation.NEVER_TIME) {
        end = Math.max(end, operation.returnTime());
      }
    }
    long bound = end * MAX_SCALE;
    for (RunReport.Fault fault : report.faults()) {
      end = extend(end, fault.startNanos(), bound);
      end = extend(end, fault.healedNanos(), bound);
    }
    for (RunReport.NodeReport node : report.nodes()) {
      for (RunReport.StateInterval state : node.states()) {
        end = extend(end, state.interval().toNanos(), bound);
      }
    }
    return new TimeAxis(end);
  }

  private static long extend(long end, long time, long bound) {
    return time > bound ? end : Math.max(end, time);
  }

  /// Clamps a time to the axis.
  long clamp(long nanos) {
    return Math.clamp(nanos, 0L, endNanos);
  }

  /// Returns the slice that contains a time, when the run is divided into `slices` equal parts.
  int slice(long nanos, int slices) {
    double part = (double) clamp(nanos) / endNanos;
    return Math.min(slices - 1, (int) (part * slices));
  }

  /// Returns how long the client waited. Without a response, that is until the end of the run.
  long latency(Operation operation) {
    long until =
        operation.returnTime() == Operation.NEVER_TIME
            ? Math.max(endNanos, operation.callTime())
            : operation.returnTime();
    return until - operation.callTime();
  }
}
