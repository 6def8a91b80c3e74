package dev.labrys.cluster;

import java.util.List;

/// A control experiment: a run whose verdict is known in advance. Verdicts on a system can be
/// trusted only if its correct configuration passes and its known violations are detected.
///
/// @param settings system settings, each as `KEY=VALUE`
/// @param workload the workload; empty for register reads and writes
/// @param faults the kinds of faults; empty for the default
/// @param isValid whether the run is expected to pass
public record Control(List<String> settings, String workload, String faults, boolean isValid) {
  /// The workload of a control that names none.
  public static final String DEFAULT_WORKLOAD = "register";

  public Control {
    settings = List.copyOf(settings);
  }
}
