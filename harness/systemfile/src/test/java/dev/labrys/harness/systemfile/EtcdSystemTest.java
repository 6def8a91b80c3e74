package dev.labrys.harness.systemfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EtcdSystemTest {
  private static final SystemUnderTest ETCD = Systems.named("etcd");

  @Test
  void pinnedElectionTimeoutIsDoubledAndFixesTheHeartbeat() {
    Settings pinned = Settings.of("election-timeout=700");

    assertThat(ETCD.electionTimeout(pinned)).hasMillis(1400);
    assertThat(ETCD.variedSettings(Deployment.PROCESSES, pinned))
        .extracting(VariedSetting::name)
        .containsExactlyInAnyOrder(
            "learners",
            "pre-vote",
            "snapshot-count",
            "snapshot-catchup-entries",
            "compaction-batch-limit",
            "watch-progress-notify-interval");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data-dir=/elsewhere",
        "pre-vote",
        "pre-vote=",
        "pre-vote=true --name=n9",
        "reads=guessed",
        "="
      })
  void rejectsInvalidSetting(String text) {
    assertThatThrownBy(() -> ETCD.resolve(Settings.of(text)))
        .isInstanceOf(InvalidInputException.class);
  }
}
