package dev.labrys.checker.run.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Resource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FaultCoverageTest {
  private RunScript run = new RunScript();

  private void fault(
      String kind,
      List<String> nodes,
      List<String> links,
      Runnable meanwhile,
      FaultEffect... effects) {
    long id =
        run.after(1).inject(new FaultDescription(kind, kind, nodes, links, Set.of(effects), 0));
    meanwhile.run();
    run.heal(id);
  }

  private void cut(String link, Runnable meanwhile) {
    fault("cut", List.of(), List.of(link), meanwhile);
  }

  private void kill(List<String> nodes, Runnable meanwhile) {
    fault("kill", nodes, List.of(), meanwhile, FaultEffect.STOPS_PROCESS);
  }

  private void traffic(String... links) {
    run.after(1).record(new Entry.LinksUsed(List.of(links)));
  }

  private void become(List<String> nodes, NodeState state) {
    nodes.forEach(node -> run.after(1).record(new Entry.ProcessChanged(node, state)));
    run.after(1);
  }

  @ParameterizedTest
  @CsvSource({"0, VACUOUS, keep no data in {data}", "1, VALID, 'verified: 1 power-loss'"})
  void powerLossCountsOnlyIfTheNodesHaveData(long bytes, Status status, String reason) {
    run.record(new Entry.ResourcesUsed("n1", 7, new TreeMap<>(Map.of(Resource.DISK, bytes))));
    List<String> nodes = List.of("n1");
    fault(
        "power-loss",
        nodes,
        List.of(),
        () -> become(nodes, NodeState.STOPPED),
        FaultEffect.STOPS_PROCESS,
        FaultEffect.LOSES_UNSYNCED_DATA);

    assertThat(reason(status)).contains(reason);
  }

  private String reason(Status expected) {
    CheckResult result = run.result("faults");
    assertThat(result.status()).as(result.reason()).isEqualTo(expected);
    return result.reason();
  }

  @Test
  void isVacuousIfCutLinksHadNoTraffic() {
    cut("n1>n2", () -> traffic("clients>n1", "n2>n3"));
    traffic("n1>n2");

    assertThat(reason(Status.VACUOUS)).endsWith("no effect: 1 cut");
  }

  @ParameterizedTest
  @CsvSource({"clients>n1, 1", "n1>n2, 0"})
  void killsDoNotMakeUpForLinksThatNeverCarryTraffic(String used, int untested) {
    kill(List.of("n1"), () -> become(List.of("n1"), NodeState.STOPPED));
    for (int i = 0; i < 4; i++) {
      cut("n1>n2", () -> traffic("clients>n1"));
    }
    cut("n1>n2", () -> traffic(used));

    assertThat(CoverageEvidence.ofNetwork(run.events()).untested()).hasSize(untested);
  }

  @Test
  void requiresTrafficInDirectionOfCut() {
    cut("n1>n2", () -> traffic("n2>n1"));
    cut("n2>n1", () -> traffic("n2>n1"));

    assertThat(reason(Status.VALID)).isEqualTo("verified: 1 cut; no effect: 1 cut");
  }

  @Test
  void isVacuousIfKillLeftProcessRunning() {
    become(List.of("n1"), NodeState.STOPPED);
    become(List.of("n1"), NodeState.RUNNING);
    kill(List.of("n1"), () -> become(List.of("n2"), NodeState.STOPPED));

    assertThat(reason(Status.VACUOUS)).endsWith("no effect: 1 kill");
  }

  @Test
  void listsUnobservableFaultsAsNotVerified() {
    cut("n1>n2", () -> {});
    kill(List.of("n1"), () -> {});

    assertThat(reason(Status.VALID)).isEqualTo("not verified: 1 cut, 1 kill");
  }

  @Test
  void listsRequestedFaultsThatWereNeverInjected() {
    run =
        new RunScript(
            RunScript.setup(
                RunScript.NODES,
                "register",
                true,
                Map.of("partition", List.of("isolate", "cut"), "kill", List.of("kill"))));
    cut("n1>n2", () -> traffic("n1>n2"));

    assertThat(reason(Status.VALID))
        .isEqualTo("verified: 1 cut; requested but never injected: kill");
  }

  @Test
  void isInconclusiveIfWriteSucceedsWhileAllNodesAreDown() {
    kill(
        RunScript.NODES,
        () -> {
          become(RunScript.NODES, NodeState.STOPPED);
          run.write();
          become(RunScript.NODES, NodeState.RUNNING);
        });

    assertThat(reason(Status.INCONCLUSIVE)).contains("while all nodes were down");
  }

  @Test
  void acceptsWriteThatRunningNodeMayHaveServed() {
    kill(
        RunScript.NODES,
        () -> {
          become(RunScript.NODES.subList(0, 4), NodeState.STOPPED);
          run.beginWrite(1);
          become(List.of("n5"), NodeState.STOPPED);
          run.clients().ok(1, Value.nil());
          run.beginWrite(2);
          become(List.of("n1"), NodeState.RUNNING);
          run.clients().ok(2, Value.nil());
        });

    assertThat(reason(Status.VALID)).isEqualTo("verified: 1 kill");
  }

  @Test
  void unconfirmedFaultIsNotReportedAsNeverInjected() {
    RunScript script =
        new RunScript(
            RunScript.setup(
                RunScript.NODES, "register", true, Map.of("remove", List.of("remove"))));
    long fault =
        script.begin(
            new FaultDescription(
                "remove:target=n2",
                "remove",
                List.of("n2"),
                List.of(),
                Set.of(FaultEffect.CHANGES_MEMBERSHIP),
                0));
    script.change(fault, FaultPhase.MISSED, "");
    script.heal(fault);

    assertThat(script.result("faults").reason())
        .contains("ended before it was confirmed: 1 remove")
        .doesNotContain("injected");
  }

  @Test
  void isVacuousIfLinkWasIdleDuringCut() {
    traffic("n1>n2");
    cut("n1>n2", () -> traffic("n2>n3"));

    assertThat(reason(Status.VACUOUS)).endsWith("no effect: 1 cut");
  }

  @Test
  void isVacuousIfCorruptionChangedNoFile() {
    run.injectWithoutDamage("n1", FaultEffect.STOPS_PROCESS, FaultEffect.CORRUPTS_DATA);
    become(List.of("n1"), NodeState.STOPPED);
    assertThat(reason(Status.VACUOUS)).endsWith("changed no file: 1 fault");

    run.record(new Entry.Damaged("n1", FaultEffect.CORRUPTS_DATA));
    assertThat(reason(Status.VALID)).isEqualTo("verified: 1 fault");
  }

  @ParameterizedTest
  @CsvSource({"CUTS_LINKS, n1, INCONCLUSIVE", "CUTS_LINKS, n2, VALID", "DELAYS_WRITES, n1, VALID"})
  void isInconclusiveIfIsolatedNodeKeepsCommitting(
      FaultEffect effect, String committer, Status expected) {
    impairLinksOfFirstNode(effect, () -> commitWrites(committer));

    assertThat(run.result("faults").status()).isEqualTo(expected);
  }

  @Test
  void acceptsSingleNodeThatCommitsDuringFault() {
    run = new RunScript(RunScript.setup(List.of("n1"), "register", true, Map.of()));
    fault(
        "command",
        List.of("n1"),
        List.of(),
        () -> commitWrites("n1"),
        FaultEffect.MAY_DEPOSE_LEADER);

    assertThat(run.result("faults").status()).isEqualTo(Status.VALID);
  }

  @Test
  void acceptsIsolatedNodeThatWorksOffItsBacklog() {
    run.status("n2", new NodeStatus(true, 1, 100));
    impairLinksOfFirstNode(FaultEffect.MAY_DEPOSE_LEADER, () -> commitWrites("n1"));

    assertThat(run.result("faults").status()).isEqualTo(Status.VALID);
  }

  @Test
  void acceptsIsolatedNodeThatMayBeTheSoleVoter() {
    fault(
        "remove",
        RunScript.NODES.subList(1, 5),
        List.of(),
        () -> impairLinksOfFirstNode(FaultEffect.MAY_DEPOSE_LEADER, () -> commitWrites("n1")),
        FaultEffect.CHANGES_MEMBERSHIP);

    assertThat(run.result("faults").status()).isEqualTo(Status.VALID);
  }

  private void impairLinksOfFirstNode(FaultEffect effect, Runnable meanwhile) {
    List<String> links =
        RunScript.NODES.stream()
            .skip(1)
            .flatMap(other -> Stream.of("n1>" + other, other + ">n1"))
            .toList();
    fault("isolate", List.of("n1"), links, meanwhile, effect);
  }

  private void commitWrites(String node) {
    for (int index = 1; index <= 20; index++) {
      run.after(0.2).write();
      run.status(node, new NodeStatus(false, 1, index));
    }
  }
}
