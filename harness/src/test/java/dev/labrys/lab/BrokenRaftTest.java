package dev.labrys.lab;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.record.node.ViolationException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The lab tests can fail: each planted bug fails the tests that look for it.
final class BrokenRaftTest {
  /// The number of seeds within which a bug must be found.
  private static final int SEEDS = 12;

  @ParameterizedTest
  @CsvSource({
    "NEVER_VOTES, InitialElection3A",
    "ANSWERS_BEFORE_IT_WRITES, InitialElection3A",
    "ELECTED_BY_ITSELF, ReElection3A",
    "ELECTED_BY_ITSELF, ManyElections3A",
    "ELECTED_BY_ITSELF, FailAgree3B",
    "FIXED_TIMEOUT, ManyElections3A",
    "COMMITS_WITHOUT_MAJORITY, FollowerFailure3B",
    "COMMITS_WITHOUT_MAJORITY, LeaderFailure3B",
    "COMMITS_WITHOUT_MAJORITY, FailNoAgree3B",
    "COMMITS_WITHOUT_MAJORITY, Rejoin3B",
    "COMMITS_WITHOUT_MAJORITY, Backup3B",
    "COMMITS_WITHOUT_MAJORITY, Figure83C",
    "BACKS_UP_ONE_BY_ONE, Figure8Unreliable3C",
    "FORGETS_ITS_LOG, Persist13C",
    "FORGETS_ITS_LOG, Persist23C",
    "FORGETS_ITS_LOG, Persist33C",
    "FORGETS_ITS_LOG, Figure83C",
    "FORGETS_ITS_LOG, SnapshotAllCrash3D",
    "FORGETS_ITS_LOG, SnapshotInit3D",
    "FORGETS_ITS_SNAPSHOT, SnapshotInit3D",
    "SENDS_TOO_OFTEN, RPCBytes3B",
    "SENDS_TOO_OFTEN, Count3B",
    "APPLIES_TWICE, BasicAgree3B",
    "KEEPS_SNAPSHOTS_TO_ITSELF, SnapshotInstall3D",
    "KEEPS_SNAPSHOTS_TO_ITSELF, SnapshotInstallUnCrash3D",
    "IGNORES_SNAPSHOTS, SnapshotBasic3D",
  })
  void whatIsWrongIsFound(Mutant mutant, String test) {
    assertFound(mutant, test, List.of());
  }

  /// Who asks first whether it could win does not win with a log that is behind.
  @ParameterizedTest
  @CsvSource({
    "VOTES_FOR_ANY_LOG, Rejoin3B",
    "VOTES_FOR_ANY_LOG, Backup3B",
    "VOTES_FOR_ANY_LOG, Persist23C",
    "VOTES_FOR_ANY_LOG, Figure83C",
    "COMMITS_OLD_TERMS, Figure8Unreliable3C",
  })
  void whatPreVoteHidesIsFoundWithoutIt(Mutant mutant, String test) {
    assertFound(mutant, test, List.of("pre-vote=false"));
  }

  @ParameterizedTest
  @CsvSource({
    "reads=local, OnePartition4B",
    "reads=local, Concurrent4B",
    "fsync=never, PersistConcurrent4B",
    "fsync=never, RestartReplay4A",
    "heartbeat=5ms, Count3B",
    "no-op=true, BasicAgree3B",
  })
  void whatAnOptionDoesIsFound(String option, String test) {
    assertFound(Mutant.NONE, test, List.of(option));
  }

  private static void assertFound(Mutant mutant, String name, List<String> options) {
    assertThatThrownBy(
            () -> {
              for (int seed = 1; seed <= SEEDS; seed++) {
                new LabRun(LabTests.named(name), seed, mutant.factory(), options).play();
              }
            })
        .as("%s by %s", mutant, name)
        .isInstanceOfAny(LabFailure.class, ViolationException.class);
  }
}
