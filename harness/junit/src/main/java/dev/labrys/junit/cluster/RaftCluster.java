package dev.labrys.junit.cluster;

import dev.labrys.cluster.Deployment;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Provides each test with its own cluster, as a parameter of type [TestCluster].
///
/// Clients run a workload during the test. Afterward, all faults are healed and the cluster is torn
/// down. The test fails unless the history is valid and the cluster recovered.
///
/// ```java
/// @Test
/// @RaftCluster(system = "etcd")
/// void survivesLeaderLoss(TestCluster cluster) throws IOException {
///   cluster.isolate("leader");
///   cluster.awaitOperations(1_000);
/// }
/// ```
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(ClusterExtension.class)
public @interface RaftCluster {
  /// The name of the system, or the path of a system file, as for `labrys run`.
  String system() default "labrys-raft";

  /// System settings, each in the form `key=value`.
  String[] settings() default {};

  int nodes() default 3;

  /// Whether the nodes run as processes, as containers or in the simulator. A system that supports
  /// only simulation is simulated by default. Virtual time passes only within the methods of
  /// [TestCluster], and simulated nodes have no [address][TestCluster#address].
  Deployment deployment() default Deployment.PROCESSES;

  /// Faults that require cluster setup, such as `power-loss` or `clock-jump`. All other faults are
  /// always available.
  String[] faults() default {};

  /// The client workload, as for `labrys run --workload`.
  String workload() default "register";

  int clients() default 10;

  /// The total request rate of all clients, in operations per second.
  int rate() default 200;
}
