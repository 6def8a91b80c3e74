package dev.labrys.experiment.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.experiment.Samples;
import dev.labrys.experiment.Trial;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.history.History;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.Evidence;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Incident;
import dev.labrys.record.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// A run passes only if its faults were applied.
final class FaultCoverageTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  private final AtomicLong clock = new AtomicLong();
  private final Recorder recorder = Recorder.inMemory(clock::incrementAndGet);
  private int entries;

  private void fault(String text, Runnable meanwhile) {
    int entry = entries++;
    new Incident(0, entry, Incident.Phase.BEGINS, Fault.parse(text), "")
        .record(recorder, Value.nil());
    meanwhile.run();
    new Incident(0, entry, Incident.Phase.HEALED, Fault.parse(text), "")
        .record(recorder, Value.nil());
  }

  private void traffic(String... links) {
    Evidence.Traffic.record(recorder, List.of(links));
  }

  private void become(List<String> nodes, NodeState state) {
    nodes.forEach(node -> Evidence.ProcessState.record(recorder, node, state));
  }

  private void beginWrite(int process) {
    recorder.invoke(process, "write", Value.nil(), Value.of(process));
  }

  private String judged(String requested, Status expected) {
    History history = recorder.history();
    Finding finding =
        new FaultCoverage(
                Samples.simulated("register", requested, 1), history, RunEvents.of(history))
            .judge()
            .orElseThrow();
    assertThat(finding.status()).as(finding.reason()).isEqualTo(expected);
    return finding.reason();
  }

  @Test
  void aCutOfLinksWithoutTrafficIsVacuous() {
    fault("isolate:target=n1", () -> traffic("clients>n1", "n2>n3"));
    traffic("n1>n2");

    assertThat(judged("partition", Status.VACUOUS)).endsWith("no effect: 1 isolate");
  }

  @Test
  void aOneWayCutNeedsTrafficInItsDirection() {
    fault("cut:links=n1>n2", () -> traffic("n2>n1"));
    fault("cut:links=n2>n1", () -> {});

    assertThat(judged("split", Status.VALID)).isEqualTo("verified: 1 cut; no effect: 1 cut");
  }

  @Test
  void aKillThatLeftTheProcessRunningIsVacuous() {
    become(List.of("n1"), NodeState.STOPPED);
    become(List.of("n1"), NodeState.RUNNING);
    fault("kill:target=n1", () -> become(List.of("n2"), NodeState.STOPPED));

    assertThat(judged("kill", Status.VACUOUS)).endsWith("no effect: 1 kill");
  }

  @Test
  void faultsThatCannotBeObservedAreNotVerified() {
    fault("isolate:target=n1", () -> {});
    fault("kill:target=n1", () -> {});
    fault("disk-full:target=n1", () -> {});

    assertThat(judged("partition,kill,disk", Status.VALID))
        .isEqualTo("not verified: 1 disk-full, 1 isolate, 1 kill");
  }

  @Test
  void requestedFaultsThatNeverHappenedAreNamed() {
    fault("cut:links=n1<>n2", () -> traffic("n1>n2"));
    new Incident(0, 9, Incident.Phase.MISSED, Fault.parse("kill:target=leader"), "no leader")
        .record(recorder, Value.nil());

    assertThat(judged("auto:partition,latency,kill,pause", Status.VALID))
        .isEqualTo("verified: 1 cut; requested but never injected: latency, kill, pause");
  }

  @Test
  void aWriteAcknowledgedWhileAllNodesAreDownIsNotValid() {
    fault(
        "kill:target=n1+n2+n3+n4+n5",
        () -> {
          become(NODES, NodeState.STOPPED);
          beginWrite(1);
          recorder.ok(1, Value.nil());
          become(NODES, NodeState.RUNNING);
        });

    assertThat(judged("kill", Status.INCONCLUSIVE)).contains("while all nodes were down");
  }

  @Test
  void aWriteThatANodeMayHaveServedIsFine() {
    fault(
        "kill:target=n1+n2+n3+n4+n5",
        () -> {
          become(NODES.subList(0, 4), NodeState.STOPPED);
          beginWrite(1);
          become(List.of("n5"), NodeState.STOPPED);
          recorder.ok(1, Value.nil());
          beginWrite(2);
          become(List.of("n1"), NodeState.RUNNING);
          recorder.ok(2, Value.nil());
        });

    assertThat(judged("kill", Status.VALID)).isEqualTo("verified: 1 kill");
  }

  @Test
  void faultsOfASimulatedRunAreVerified() throws IOException {
    String schedule =
        """
        1s..2s isolate:target=leader
        3s..4s kill:target=all
        5s..6s pause:target=n2
        7s..8s cut-clients:target=n1
        9s..10s stall-timers:target=n1
        """;

    Trial trial =
        Trial.of(
            Samples.simulated(
                "register",
                new Experiment.NemesisPlan(
                    Faults.parse(schedule, Duration.ZERO), Duration.ofSeconds(5)),
                1));

    assertThat(trial.conclusion().status()).isEqualTo(Status.VALID);
    assertThat(trial.findings())
        .filteredOn(finding -> finding.checker().equals("faults"))
        .extracting(Finding::reason)
        .containsExactly(
            "verified: 1 cut-clients, 1 isolate, 1 kill, 1 pause; not verified: 1 stall-timers");
  }
}
