package dev.labrys.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ShardJobTest {
  @Test
  void parsesTheIndexesOfAJobStatus() {
    assertThat(ShardJob.indexes("0,3-5,12")).containsExactly(0, 3, 4, 5, 12);
    assertThat(ShardJob.indexes(null)).isEmpty();
  }
}
