package dev.labrys.checker.run.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.ServerMilestone;
import dev.labrys.history.record.Setup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CoverageTest {
  @Test
  void countsLoggedMilestonesAndConfirmedMembershipChanges() {
    RunScript run = new RunScript();
    run.record(new Entry.MilestoneLogged("n1", ServerMilestone.COMPACTION, 2));
    run.record(new Entry.MilestoneLogged("n2", ServerMilestone.COMPACTION, 3));
    run.heal(run.inject("n1", FaultEffect.CHANGES_MEMBERSHIP));
    run.inject("n2", FaultEffect.CHANGES_MEMBERSHIP);
    long unconfirmed = run.begin(run.events().faults().getFirst().fault());
    run.change(unconfirmed, FaultPhase.MISSED, "its end time passed");
    run.heal(unconfirmed);

    assertThat(Coverage.of(run.events()).milestones())
        .isEqualTo(Map.of(ServerMilestone.COMPACTION, 5L, ServerMilestone.MEMBERSHIP_CHANGE, 3L));
  }

  @ParameterizedTest
  @CsvSource({"NEMESIS, VACUOUS", "NEMESIS_SPARING_LEADER, VALID"})
  void expectsElectionUnlessPlanSparesLeader(Setup.FaultSource source, Status status) {
    Setup base = RunScript.setup(RunScript.NODES, "register", true, Map.of());
    RunScript run =
        new RunScript(
            new Setup(
                base.nodes(),
                base.checks(),
                List.of(),
                base.recoveryNanos(),
                base.electionNanos(),
                source,
                Map.of(),
                true,
                List.of(),
                false));
    run.leader("n1", 1);
    run.inject("n2", FaultEffect.MAY_DEPOSE_LEADER);
    run.serveUntil(10);

    assertThat(run.result("coverage").status()).isEqualTo(status);
  }
}
