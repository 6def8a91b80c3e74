package dev.labrys.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.sdk.internal.NodeHost;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BugsTest {
  @ParameterizedTest
  @CsvSource({
    "none, 0, false, true",
    "other+full-log, 0, true, false",
    "full, 0, false, true",
    "full-log@0@50@0, 49, false, true",
    "full-log@99@50@99, 50, true, false",
    "watched, 0, true, true"
  })
  void fixActsOrProbeReports(String fixes, long nowNanos, boolean acts, boolean reports) {
    List<Boolean> results = new ArrayList<>();
    List<Output> outputs = new ArrayList<>();
    NodeHost host =
        new NodeHost(() ->
            (now, input, sink) -> {
              results.add(Bugs.probe("full-log", () -> false));
              results.add(Bugs.probe("full-log", () -> true));
            });

    host.step(
        2,
        nowNanos,
        new Input.Start(2, 1, List.of(1, 2, 3), Map.of("fixes", fixes), new TreeMap<>()),
        outputs::add);

    assertThat(results).containsExactly(false, acts);
    assertThat(outputs).isEqualTo(reports ? List.of(new Output.Probe("full-log")) : List.of());
  }
}
