package dev.labrys.sdk.internal;

import dev.labrys.sdk.node.Output;
import java.util.Objects;
import java.util.function.Consumer;

/// The fixes of known bugs that are switched on during one step of a node.
///
/// @param fixes the value of [#SETTING], such as `full-log+log-head@100@250@170`, in which a bug
///   may be followed by the time on each node's clock from which its fix is on
/// @param outputs receives the probes
public record FixSwitches(String fixes, int node, long nowNanos, Consumer<Output> outputs) {
  public static final String SETTING = "fixes";

  /// The environment variable that gives the setting to a server.
  public static final String VARIABLE = "LABRYS_FIXES";

  /// The value that switches all fixes on, and reports each use of one as a probe.
  public static final String WATCHED = "watched";

  /// A real server has no steps, and nobody receives its probes.
  private static volatile FixSwitches current =
      new FixSwitches(Objects.requireNonNullElse(System.getenv(VARIABLE), ""), 1, 0, probe -> {});

  public static FixSwitches current() {
    return current;
  }

  static void setCurrent(FixSwitches switches) {
    current = switches;
  }

  public boolean isFixed(String bug) {
    if (fixes.equals(WATCHED)) {
      outputs.accept(new Output.Probe(bug));
      return true;
    }
    for (String fix : fixes.split("\\+", -1)) {
      String[] fields = fix.split("@", -1);
      if (fields[0].equals(bug)) {
        return fields.length == 1 || nowNanos >= Long.parseLong(fields[node]);
      }
    }
    return false;
  }

  public boolean probe(String bug, boolean isFaulty) {
    if (!isFaulty || isFixed(bug)) {
      return isFaulty;
    }
    outputs.accept(new Output.Probe(bug));
    return false;
  }
}
