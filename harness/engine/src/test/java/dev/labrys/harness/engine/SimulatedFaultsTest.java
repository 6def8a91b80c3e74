package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Entry;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The faults that exist only in simulation.
@Tag("gate")
final class SimulatedFaultsTest {
  private static final String FAILOVER = "1s..1500ms kill:target=leader\n";

  private static RunResult run(String schedule, String... settings) throws IOException {
    Experiment.NemesisPlan nemesis =
        new Experiment.NemesisPlan(Plan.parse(schedule), Duration.ofSeconds(3));
    return SimulatedRun.inMemory(
        Samples.simulated("register", nemesis, 1, settings).toBuilder()
            .time(Duration.ofSeconds(8))
            .build());
  }

  private static List<String> crashed(RunResult runResult) {
    return runResult.record().events().entries(Entry.TriggerFired.class).stream()
        .map(Entry.TriggerFired::node)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"send", "write", "vote", "append-ack"})
  void eachTargetCrashesAtMostOnceAndRecovers(String after) throws IOException {
    RunResult runResult = run(FAILOVER + "1s..4s crash:target=all,how=power-loss,after=" + after);

    assertThat(crashed(runResult)).isNotEmpty().doesNotHaveDuplicates();
    assertThat(runResult.conclusion().status()).isEqualTo(Status.VALID);
  }

  @Test
  void crashThatNeverFiresIsVacuous() throws IOException {
    RunResult runResult = run("2s..3s crash:target=all,after=snapshot-message");

    assertThat(crashed(runResult)).isEmpty();
    assertThat(runResult.conclusion().status()).isEqualTo(Status.VACUOUS);
  }

  @Test
  void crashAfterAnUnsyncedSendExposesAMissingSync() throws IOException {
    String crash = "2s..3s crash:target=all,after=unsynced-send,how=";

    assertThat(run(crash + "power-loss", "fsync=never").violations()).isNotEmpty();
    assertThat(run(crash + "kill", "fsync=never").violations()).isEmpty();
  }

  @Test
  void delayReordersRequests() throws IOException {
    String delay = "1s..4s delay-clients:target=all,delay=0s..3s";

    assertThat(run(delay, "mutant=reexecutes-evicted-requests").violations())
        .extracting(Violation::property)
        .contains("Exactly Once");
    assertThat(run(delay).violations()).isEmpty();
  }

  @Test
  void snapshotCompactsTheLogThatAFollowerNeeds() throws IOException {
    String lagging = "1s..3s kill:target=n1\n";
    String[] settings = {"mutant=never-sends-snapshots", "snapshot-entries=0"};

    assertThat(run(lagging + "2900ms.. snapshot:target=all", settings).violations())
        .extracting(Violation::property)
        .containsExactly("replicas");
    assertThat(run(lagging, settings).violations()).isEmpty();
  }

  @Test
  void runEndsOnRecoveryOnlyIfAllReplicasHaveCaughtUp() throws IOException {
    String plan =
        """
        plan: [{fault: 'kill:target=leader', at: 1s, for: 2s}]
        end: {quiet: until-recovered}
        """;

    RunResult correct = run(plan, "snapshot-entries=5");
    RunResult stuck = run(plan, "snapshot-entries=5", "mutant=never-sends-snapshots");

    assertThat(correct.conclusion().status()).isEqualTo(Status.VALID);
    assertThat(correct.history().operations().getLast().callTime()).isLessThan(5_000_000_000L);
    assertThat(stuck.violations()).extracting(Violation::property).containsExactly("replicas");
  }

  @Test
  void excusesRefusalToStartWithDamagedFiles() throws IOException {
    RunResult runResult = run("1s..2s corrupt:target=n2,file=log,how=bit-flip");

    assertThat(runResult.conclusion().status()).isEqualTo(Status.VALID);
    assertThat(runResult.record().events().entries(Entry.Repaired.class))
        .containsExactly(new Entry.Repaired("n2"));
    assertThat(runResult.checkResults())
        .filteredOn(result -> result.checker().equals("excused"))
        .extracting(CheckResult::reason)
        .singleElement()
        .asString()
        .contains("corrupt:target=n2", "checksum mismatch");
  }
}
