package dev.labrys.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.raft.Message.AppendEntries;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Tests safety under arbitrary interleavings in small clusters, and liveness afterwards. Faulty
/// rules verify that the monitor detects violations.
final class RandomInterleavingsTest {
  private static final int RUNS =
      (Boolean.getBoolean("test.full") ? 1_000 : 200) * (Boolean.getBoolean("stress") ? 10 : 1);

  /// Enough to find Figure 8, which needs a long sequence of faults.
  private static final int RUNS_WITH_FAULTY_RULES = 30_000;

  private static final int MAX_STEPS = 3_000;

  @Test
  void preservesSafetyAndLiveness() {
    Map<String, Integer> counts = new TreeMap<>();

    Property.forAll(RUNS, (random, size) -> run(Rules.RAFT, random, size, counts));

    if (Long.getLong("property.seed") == null) {
      for (String often :
          List.of("LEADER", "applied Command", "applied Membership", "read", "restored", "done")) {
        assertThat(counts.get(often)).as(often).isGreaterThan(300);
      }
    }
  }

  @Test
  void preservesSafetyAndLivenessWithBatchedInputs() {
    Map<String, Integer> counts = new TreeMap<>();

    Property.forAll(
        RUNS, (random, size) -> run(Rules.RAFT, random, size, random.nextInt(2, 6), counts));

    if (Long.getLong("property.seed") == null) {
      for (String often : List.of("LEADER", "applied Command", "applied Membership", "read")) {
        assertThat(counts.get(often)).as(often).isGreaterThan(300);
      }
    }
  }

  @TestFactory
  Stream<DynamicTest> detectsFaultyRules() {
    Map<String, Rules> wrong = new TreeMap<>();
    wrong.put("votes more than once per term", votesRepeatedly());
    wrong.put("votes for outdated logs", votesForOutdatedLogs());
    wrong.put("is elected without a majority", electsWithoutMajority());
    wrong.put("skips the consistency check", skipsConsistencyCheck());
    wrong.put("commits earlier terms by counting replicas", commitsOldTerms());
    wrong.put("counts half as a majority", commitsWithHalf());
    wrong.put("adopts the leader's commit index unchecked", adoptsLeaderCommitUnchecked());
    wrong.put("keeps entries that conflict with a snapshot", keepsAnySuffix());
    wrong.put("reads before committing in its term", readsTooEarly());
    wrong.put("truncates without a conflict", alwaysTruncates());
    return wrong.entrySet().stream()
        .map(each -> DynamicTest.dynamicTest(each.getKey(), () -> assertDetected(each.getValue())));
  }

  private static void assertDetected(Rules rules) {
    assertThatThrownBy(() ->
            Property.forAll(
                RUNS_WITH_FAULTY_RULES,
                (random, size) -> run(rules, random, size, new TreeMap<>())))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("falsified: -Dproperty.seed=");
  }

  private static Rules votesRepeatedly() {
    return new Rules() {
      @Override
      public boolean grantsVote(
          HardState mine, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
        return candidateLast.compareTo(myLast) >= 0;
      }
    };
  }

  private static Rules votesForOutdatedLogs() {
    return new Rules() {
      @Override
      public boolean grantsVote(
          HardState mine, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
        return Rules.super.grantsVote(mine, LogPosition.ZERO, candidate, candidateLast);
      }
    };
  }

  private static Rules electsWithoutMajority() {
    return new Rules() {
      @Override
      public boolean isElected(Configuration configuration, Predicate<ServerId> hasVotedForMe) {
        return configuration.members().stream().anyMatch(hasVotedForMe);
      }
    };
  }

  private static Rules skipsConsistencyCheck() {
    return new Rules() {
      @Override
      public boolean hasPrevious(LogView log, LogPosition previous) {
        return previous.index() <= log.last().index();
      }
    };
  }

  private static Rules commitsOldTerms() {
    return new Rules() {
      @Override
      public long leaderCommit(long commitIndex, long replicated, LogView log, long term) {
        return Math.max(commitIndex, replicated);
      }
    };
  }

  private static Rules commitsWithHalf() {
    return new Rules() {
      @Override
      public long replicated(Configuration configuration, ToLongFunction<ServerId> matchIndex) {
        List<Long> numbers =
            configuration.voters().stream().map(matchIndex::applyAsLong).sorted().toList();
        return numbers.get(numbers.size() / 2);
      }
    };
  }

  private static Rules adoptsLeaderCommitUnchecked() {
    return new Rules() {
      @Override
      public long followerCommit(long commitIndex, AppendEntries message) {
        return Math.max(commitIndex, message.commitIndex());
      }
    };
  }

  private static Rules keepsAnySuffix() {
    return new Rules() {
      @Override
      public boolean keepsSuffix(LogView log, LogPosition snapshot) {
        return snapshot.index() <= log.last().index();
      }
    };
  }

  private static Rules readsTooEarly() {
    return new Rules() {
      @Override
      public boolean hasCommittedInCurrentTerm(LogView log, long commitIndex, long term) {
        return true;
      }
    };
  }

  private static Rules alwaysTruncates() {
    return new Rules() {
      @Override
      public long firstToWrite(LogView log, List<Entry> entries) {
        return entries.isEmpty() ? log.last().index() + 1 : entries.getFirst().index();
      }
    };
  }

  private static void run(
      Rules rules, RandomGenerator random, int size, Map<String, Integer> counts) {
    run(rules, random, size, 1, counts);
  }

  /// @param together the number of inputs per batch
  private static void run(
      Rules rules, RandomGenerator random, int size, int together, Map<String, Integer> counts) {
    int servers = random.nextInt(1, 6);
    int members = random.nextBoolean() ? servers : random.nextInt(1, servers + 1);
    RandomCluster cluster = new RandomCluster(random, options(random), rules, servers, members);
    cluster.setBatchSize(together);

    try {
      cluster.runSteps(Math.min(MAX_STEPS, 20 * size));
      cluster.healAndVerify();
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError(
          failure.getMessage() + " after\n" + String.join("\n", cluster.events()), failure);
    }
    cluster.counts().forEach((what, count) -> counts.merge(what, count, Integer::sum));
  }

  /// Uses small batches and chunks, so that there are many of them.
  private static RaftOptions options(RandomGenerator random) {
    String reads = List.of("index", "lease", "log").get(random.nextInt(3));
    boolean hasNoop = !reads.equals("log") || random.nextBoolean();
    boolean hasCheckQuorum = reads.equals("lease") || random.nextBoolean();
    return RaftOptions.parse(
        List.of(
            "reads=" + reads,
            "no-op=" + hasNoop,
            "check-quorum=" + hasCheckQuorum,
            "pre-vote=" + random.nextBoolean(),
            "batch-entries=" + random.nextInt(1, 4),
            "pipeline=" + random.nextInt(1, 5),
            "snapshot-chunk=" + random.nextInt(1, 30),
            "waiting-requests=" + random.nextInt(1, 20)));
  }
}
