package dev.labrys.checker.run.liveness;

import static dev.labrys.checker.run.RunScript.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Tolerance;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterHealthTest {
  private RunScript run = new RunScript();

  @ParameterizedTest
  @CsvSource({
    "STOPS_PROCESS, n2 n3 n4 n5",
    "PAUSES_PROCESS, n2 n3 n4 n5",
    "FAILS_WRITES, none",
    "MAY_CRASH, none"
  })
  void otherNodesMustBeSilent(FaultEffect effect, String core) {
    run.at(1).inject("n1", effect);

    assertThat(coreAt(2)).isEqualTo(core);
  }

  @Test
  void idleWindowEndsWhenTheClientsBeginToReturn() {
    run = RunScript.promising(Tolerance.IDLE_PERIODS);
    Set<FaultEffect> effects = Set.of(FaultEffect.CUTS_OFF_CLIENTS);
    long cut =
        run.at(1)
            .inject(
                new FaultDescription(
                    "cut", "cut", List.of("n1"), List.of("clients>n1"), effects, 0));
    run.at(8).change(cut, FaultPhase.HEALING, "");
    run.at(9).change(cut, FaultPhase.HEALED, "");

    assertThat(
            new ClusterHealth(run.events())
                .windows(RunScript.SECOND, 9 * RunScript.SECOND, 0)
                .getFirst()
                .toNanos())
        .isEqualTo(8 * RunScript.SECOND);
  }

  @Test
  void needsAMajority() {
    Stream.of("n1", "n2").forEach(node -> run.at(1).inject(node, FaultEffect.STOPS_PROCESS));
    run.at(3).down("n3");

    assertThat(coreAt(2)).isEqualTo("n3 n4 n5");
    assertThat(coreAt(4)).isEqualTo("none");
  }

  @ParameterizedTest
  @CsvSource({
    "n1>%s, DOWNGRADES, n2 n3 n4 n5",
    "%s>n1, DOWNGRADES, none",
    "%s>n1, PARTIAL_PARTITIONS, n2 n3 n4 n5",
    "n1>n2, DOWNGRADES, none",
    "n1>n2, PARTIAL_PARTITIONS, n3 n4 n5",
    "clients>%s, DOWNGRADES, none",
    "clients>%s, IDLE_PERIODS, n1 n2 n3 n4 n5"
  })
  void someCutsNeedAPromise(String link, Tolerance promise, String core) {
    run = RunScript.promising(promise);
    impair(link, FaultEffect.CUTS_LINKS, 0);

    assertThat(coreAt(2)).isEqualTo(core);
  }

  @ParameterizedTest
  @CsvSource({"50, n1 n2 n3 n4 n5", "51, none"})
  void onlyLongDelaysAreFaultsAndTheyOutlastTheirHealing(long millis, String core) {
    long fault = impair("n1>%s", FaultEffect.DELAYS_MESSAGES, millis * 1_000_000);
    run.at(3).heal(fault);

    assertThat(coreAt(3.04)).isEqualTo(core);
    assertThat(coreAt(3.06)).isEqualTo("n1 n2 n3 n4 n5");
  }

  @Test
  void eachFaultAndInjectedErrorRestartsTheClock() {
    run.at(6).heal(run.inject("n1", FaultEffect.INSTANTANEOUS));
    run.at(10).record(new Entry.ErrorInjected("n2"));
    run.at(17).phase(Entry.Phase.DRAINING);
    run.at(30).finish();

    assertThat(new ClusterHealth(run.events()).judgedWindows())
        .extracting(HealthyWindow::nanos)
        .containsExactly(6 * SECOND, 7 * SECOND);
  }

  @Test
  void aPlanDeclaresThatItsPermanentFaultsAreTolerated() {
    run.at(1).inject("n1", FaultEffect.FAILS_WRITES);
    run.at(3).phase(Entry.Phase.QUIET);

    assertThat(coreAt(2)).isEqualTo("none");
    assertThat(coreAt(4)).isEqualTo("n2 n3 n4 n5");
  }

  @Test
  void aFaultThatCouldNotBeHealedIsNotTolerated() {
    long fault = run.at(1).inject("n1", FaultEffect.FAILS_WRITES);
    run.at(2).change(fault, FaultPhase.HEALING, "");
    run.change(fault, FaultPhase.FAILED, "busy");
    run.at(3).phase(Entry.Phase.QUIET);

    assertThat(coreAt(4)).isEqualTo("none");
  }

  @Test
  void aNewVoterCountsOnceAllHaveAppliedItsPromotion() {
    long demotion =
        run.at(1).inject("n3", FaultEffect.CHANGES_MEMBERSHIP, FaultEffect.MAKES_LEARNER);
    run.at(2).heal(demotion);
    Stream.of("n1", "n2").forEach(run::down);
    run.status("n3", new NodeStatus(false, 1, 9));
    run.status("n4", new NodeStatus(false, 1, 9));
    run.status("n5", new NodeStatus(false, 1, 8));
    run.at(4).status("n5", new NodeStatus(false, 1, 9));

    assertThat(coreAt(3)).isEqualTo("none");
    assertThat(coreAt(5)).isEqualTo("n3 n4 n5");
  }

  @ParameterizedTest
  @CsvSource({"MEMBERSHIP_CHANGES, n2 n3 n4 n5", "DOWNGRADES, none"})
  void aRemovedNodeIsHarmlessOnlyByPromise(Tolerance promise, String core) {
    run = RunScript.promising(promise);
    run.at(1).inject("n1", FaultEffect.CHANGES_MEMBERSHIP);

    assertThat(coreAt(2)).isEqualTo(core);
  }

  /// Each pair of digits is a link that remains.
  @ParameterizedTest
  @CsvSource({
    "12 23 24 34, n2 n3 n4",
    "12 13 23 14 25, n1 n2 n3",
    "12 13 14 23 24 34 15 25, n1 n2",
    "12 13 23 34 35 45, n3",
    "12 23 34 45, none",
    "12 13 14 15, none"
  })
  void theCoreReachesEveryPossibleLeader(String kept, String core) {
    run = RunScript.promising(Tolerance.PARTIAL_PARTITIONS);
    List<String> cut = new ArrayList<>();
    for (int one = 1; one <= 5; one++) {
      for (int other = one + 1; other <= 5; other++) {
        if (!kept.contains(one + "" + other)) {
          cut.addAll(List.of("n%d>n%d".formatted(one, other), "n%d>n%d".formatted(other, one)));
        }
      }
    }
    run.at(1)
        .inject(
            new FaultDescription(
                "cut", "cut", RunScript.NODES, cut, Set.of(FaultEffect.CUTS_LINKS), 0));

    assertThat(coreAt(2)).isEqualTo(core);
  }

  @Test
  void aLeaderWithOnlySlowLinksOwesNothing() {
    run = RunScript.promising(Tolerance.PARTIAL_PARTITIONS);
    impair("n1>%s", FaultEffect.DELAYS_MESSAGES, SECOND);

    assertThat(coreAt(2)).isEqualTo("none");
  }

  @ParameterizedTest
  @CsvSource({
    "STALLS_WRITES, STALLED_DISKS, n2 n3 n4 n5",
    "STALLS_WRITES, PARTIAL_PARTITIONS, none",
    "FAILS_WRITES, STALLED_DISKS, none",
    "SHIFTS_CLOCK, DOWNGRADES, n1 n2 n3 n4 n5"
  })
  void stalledDisksNeedAPromiseAndWrongClocksNone(
      FaultEffect effect, Tolerance promise, String core) {
    run = RunScript.promising(promise);
    run.at(1).inject("n1", effect);

    assertThat(coreAt(2)).isEqualTo(core);
  }

  private long impair(String link, FaultEffect effect, long delayNanos) {
    return run.at(1)
        .inject(
            new FaultDescription(
                "link",
                "link",
                List.of("n1"),
                RunScript.NODES.stream().skip(1).map(link::formatted).toList(),
                Set.of(effect),
                delayNanos));
  }

  private String coreAt(double seconds) {
    return new ClusterHealth(run.events())
        .windowUntil(Math.round(seconds * SECOND))
        .map(window -> String.join(" ", window.core()))
        .orElse("none");
  }
}
