package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.history.record.RunRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class PerformanceTest {
  @TempDir private Path folder;

  /// Reads the history with nothing but a JSON parser.
  @Test
  void figuresOfANightAgreeWithAnIndependentReadingOfTheHistory() throws IOException {
    String command =
        "run --deploy simulation --nodes 3 --rate 30 --seed 7 --faults kill --time 10s";
    assertThat(CommandLineResult.in(folder, command.split(" ")).exitCode()).isZero();
    RunFolder run = RunStore.list(folder.resolve("runs")).getFirst();
    Map<JsonNode, Long> invocations = new HashMap<>();
    List<Long> latencies = new ArrayList<>();
    long nanos = 0;
    for (JsonNode event :
        new ObjectMapper()
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(run.history().toFile())
            .readAll()) {
      if (event.at("/value/phase").asString().equals("FINAL_READS")) {
        break;
      }
      nanos = event.path("time").asLong();
      if (event.path("type").asString().equals("invoke")) {
        invocations.put(event.path("process"), nanos);
      } else if (event.path("type").asString().equals("ok")) {
        latencies.add(nanos - invocations.getOrDefault(event.path("process"), nanos));
      }
    }
    Collections.sort(latencies);

    Performance measured =
        Performance.of(run.readExperiment().load(), RunRecord.read(run.files()), 0);

    assertThat(measured.successes()).isEqualTo(latencies.size());
    assertThat(measured.latencyNanos()).isEqualTo(latencies.get(latencies.size() / 2));
    assertThat(measured.loadNanos()).isCloseTo(nanos, withinPercentage(1));
  }
}
