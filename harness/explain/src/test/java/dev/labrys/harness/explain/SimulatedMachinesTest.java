package dev.labrys.harness.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.RunReport;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests complete simulated runs with clock, disk and file faults.
@Tag("gate")
final class SimulatedMachinesTest {
  private static final String ALL = "timer-drift,corrupt,disk,power-loss,kill";

  @TempDir private Path folder;

  private RunFolder make(Experiment experiment) throws IOException {
    return RunFolder.create(folder, experiment.name(), Instant.EPOCH);
  }

  private RunReport run(Experiment experiment) throws IOException {
    return Reports.perform(Run.of(experiment, make(experiment), Samples.DRIVERS));
  }

  private static void requireStatus(Status status, RunReport report) {
    assertThat(report.conclusion().status()).as("%s", report.conclusion()).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void toleratesMachineFaultsDeterministically(long seed) throws IOException {
    Experiment experiment = Samples.small("cas-register", ALL, seed);
    RunFolder one = make(experiment);
    RunFolder other = make(experiment);

    RunReport report = Reports.perform(Run.of(experiment, one, new Drivers()));
    Reports.perform(Run.of(experiment, other, new Drivers()));

    requireStatus(Status.VALID, report);
    assertThat(Files.mismatch(one.history(), other.history())).isEqualTo(-1);
  }

  /// The recorded faults form a schedule that reproduces them.
  @Test
  void replaysRecordedFaults() throws IOException {
    RunFolder drawn = make(Samples.simulated("register", ALL, 4));
    Reports.perform(Run.of(Samples.simulated("register", ALL, 4), drawn, new Drivers()));
    Plan done = drawn.injectedFaults();

    RunReport report =
        run(
            Samples.simulated(
                "register",
                new Experiment.NemesisPlan(Plan.parse(done.text()), Duration.ofSeconds(5)),
                4));

    requireStatus(Status.VALID, report);
    assertThat(report.faults()).hasSize(done.timedFaults().size());
    assertThat(report.faults())
        .extracting(RunReport.Fault::outcome)
        .containsOnly(RunReport.FaultOutcome.HEALED);
  }

  @Test
  void powerLossDropsAcknowledgedWritesWithoutFsync() throws IOException {
    String faults = "power-loss:target=all";

    requireStatus(Status.VALID, run(Samples.simulated("register", faults, 5)));
    requireStatus(Status.INVALID, run(Samples.simulated("register", faults, 5, "fsync=never")));
  }

  /// A lease of 90% of the minimum election timeout tolerates clock rates that differ by at most
  /// one ninth. Read index reads do not depend on clocks.
  @ParameterizedTest
  @CsvSource({
    "lease,-5%,5%,VALID",
    "lease,5%,-5%,VALID",
    "lease,-50%,0.1%,INVALID",
    "lease,-0.1%,50%,INVALID",
    "index,-50%,50%,VALID"
  })
  void leasesTolerateOnlyBoundedClockDrift(
      String reads, String leader, String followers, Status status) throws IOException {
    String plan =
        """
        plan:
          - until: 10s
            quiet: 500ms
            steps:
              - together:
                  - fault: timer-drift:target=leader,rate=%s
                    for: 4s
                  - fault: timer-drift:target=followers,rate=%s
                    for: 4s
                  - steps:
                      - wait: 1s
                      - fault: isolate:target=leader,direction=both
                        for: 2s
        """
            .formatted(leader, followers);

    Experiment.NemesisPlan nemesis =
        new Experiment.NemesisPlan(Plan.parse(plan), Duration.ofSeconds(5));

    // Whether a follower times out within the lease is a matter of chance, so try several seeds.
    int seeds = status == Status.INVALID ? 20 : 3;
    Conclusion conclusion;
    do {
      conclusion =
          SimulatedRun.inMemory(Samples.simulated("register", nemesis, seeds, "reads=" + reads))
              .conclusion();
    } while (conclusion.status() == Status.VALID && --seeds > 0);

    assertThat(conclusion.status()).as("%s", conclusion).isEqualTo(status);
  }
}
