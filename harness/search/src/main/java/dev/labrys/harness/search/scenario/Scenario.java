package dev.labrys.harness.search.scenario;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.labrys.harness.engine.spec.Experiment;
import java.util.List;
import java.util.function.Function;

/// A named kind of run that hunts draw. [Scenarios] lists them.
///
/// @param name the name for `labrys hunt --scenario`, from which the seeds of its runs are derived
/// @param description one line, without a final period
/// @param needs what a cluster must provide
/// @param draw draws a run on a cluster that meets the needs
public record Scenario(
    String name,
    String description,
    Weight weight,
    List<ScenarioRequirement> needs,
    Function<ScenarioRunBuilder, Experiment> draw,
    Tuning tuning) {

  Scenario(
      String name,
      String description,
      Weight weight,
      List<ScenarioRequirement> needs,
      Function<ScenarioRunBuilder, Experiment> draw) {
    this(name, description, weight, needs, draw, Tuning.VARIED);
  }

  /// Where the settings of a run come from.
  enum Tuning {
    /// The settings of the system are drawn, and the user may choose the load.
    VARIED,
    /// The scenario needs its own rate and size of values. The system keeps its ordinary settings,
    /// because the extreme ones that hunts draw are meant for tiny values.
    OWN_LOAD
  }

  /// How often a scenario is drawn with each [ClusterProfile], relative to the others. Simulated
  /// servers draw a blend.
  record Weight(int simulated, int fast, int slow) {
    /// The weight of a scenario that is worth one run in every hunt, and few more.
    static final Weight LOW = new Weight(1, 1, 1);

    Weight {
      if (simulated < 1 || fast < 1 || slow < 1) {
        throw new IllegalArgumentException(
            "weights must be positive: %d, %d, %d".formatted(simulated, fast, slow));
      }
    }

    int of(DrawnCluster cluster) {
      return switch (cluster.profile()) {
        case LIBRARY -> simulated;
        case SERVERS -> simulated + 2 * fast;
        case BINARIES ->
            simulated / 2
                + 2 * (ClusterProfile.ifReal(cluster.plan()) == ClusterProfile.FAST ? fast : slow);
        case FAST -> fast;
        case SLOW -> slow;
      };
    }
  }

  public Scenario {
    needs = List.copyOf(needs);
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Scenario named(String name) {
    return Scenarios.named(name);
  }

  @JsonValue
  @Override
  public String toString() {
    return name;
  }
}
