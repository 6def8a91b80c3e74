package example;

import dev.labrys.harness.junit.cluster.RaftCluster;
import dev.labrys.harness.junit.cluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class LeaderTest {
  /// With `@RaftCluster(set = "reads=local")`, this test fails and explains the stale read. With
  /// `@RaftCluster(system = "etcd")`, it tests etcd.
  @Test
  @RaftCluster
  void losesNoWritesWhenLeaderFails(TestCluster cluster) throws IOException {
    cluster.isolate("leader");
    cluster.awaitOperations(1_000);
  }
}
