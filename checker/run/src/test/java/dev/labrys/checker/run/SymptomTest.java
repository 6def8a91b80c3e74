package dev.labrys.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.raft.Invariant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SymptomTest {
  private static Violation invariant(String property) {
    return new Violation(property, Violation.Kind.INVARIANT, List.of(), 0, "");
  }

  /// Users' files contain these names, so renaming a constant is an incompatible change.
  @Test
  void namesAreStable() {
    assertThat(Symptom.builtIn())
        .map(Symptom::name)
        .contains(
            """
            lost-write aborted-read stale-read inconsistent-history failed-restart crash no-recovery
            stuck-replica unstable-leadership failed-admin-operation election-safety leader-append-only log-matching
            leader-completeness state-machine-safety commitment own-term-commitment
            monotone-commit-index monotone-term vote-durability vote-granting log-durability
            apply-order linearizable-reads current-voters membership-overlap exactly-once
            livelock hang resource-exhaustion
            read-quorum unanswered-request confirmed-commitment
            """
                .split("\\s+"));
  }

  @Test
  void adapterNamesItsOwnInvariants() {
    assertThat(Symptom.of(invariant("Latest Voters")).name()).isEqualTo("latest-voters");
  }

  @Test
  void staleReadIsShownByItsInvariantOnly() {
    assertThat(Invariant.values())
        .filteredOn(each -> new Symptom("stale-read").isShownBy(invariant(each.title())))
        .containsExactly(Invariant.LINEARIZABLE_READS);
  }
}
