package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `value-size`, `preload` and the scenario `slow-catch-up` on real nodes.
@Timeout(1800)
final class LargeValuesTest {
  @TempDir private Path folder;

  @Test
  @Tag("gate")
  void nodeThatTheFirstFaultTakesAwayFetchesThePreloadLater() throws IOException {
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - {fault: "bandwidth:target=n3,direction=inbound,rate=20mbit", for: rest-of-plan}
          - {fault: "kill:target=n3", for: 100ms}
          - {when: healed, wait: 1s}
        end: {quiet: until-recovered}
        """);

    CommandLineResult run =
        labrys("run -n 3 -w counter -r 20 -f plan.yaml --preload 4MiB --value-size 1KiB");

    RunResult result = RunResult.of(RunStore.list(folder.resolve("runs")).getFirst());
    RunEvents events = result.record().events();
    long loadNanos = events.start(Entry.Phase.LOAD).orElseThrow();
    assertThat(result.violations()).as(run.toString()).isEmpty();
    assertThat(events.entries(Entry.Preloaded.class).getFirst().written()).isEqualTo(64);
    assertThat(events.faults().get(1).healingNanos()).isGreaterThan(loadNanos);
    assertThat(events.entries(Entry.TrafficCounted.class).getLast().receivedBytes())
        .hasEntrySatisfying("n3", bytes -> assertThat(bytes).isGreaterThan(4 << 20));
    assertThat(result.record().history().of("register").operations())
        .filteredOn(each -> each.function().equals("read") && each.isOk())
        .extracting(Operation::output)
        .hasSizeGreaterThanOrEqualTo(32)
        .allMatch(Value.Int.class::isInstance);
  }

  @Test
  void simulationIsRefused() {
    CommandLineResult run = labrys("run --deploy simulation --preload 1MiB");

    assertThat(run.exitCode()).isEqualTo(64);
    assertThat(run.err()).contains("--deploy processes");
  }

  @ParameterizedTest
  @Tag("night-systems")
  @CsvSource({"etcd, '', 0", "jraft, --set snapshot-interval=5, 1"})
  void followerMustCatchUpOverASlowLink(String system, String options, int exitCode) {
    CommandLineResult hunt =
        labrys(
            "hunt %s --deploy processes --scenario slow-catch-up --nodes 3 --runs 1 --no-shrink %s"
                .formatted(system, options));

    assertThat(hunt.exitCode()).as(hunt.toString()).isEqualTo(exitCode);
  }

  private CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(folder, arguments.split(" "));
  }
}
