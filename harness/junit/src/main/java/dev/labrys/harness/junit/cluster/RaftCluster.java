package dev.labrys.harness.junit.cluster;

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
  /// The name of the system, or the path of a system file or a cluster file. This element and the
  /// next five are the argument and the options of `labrys run`.
  String system() default "labrys-raft";

  /// System settings, each in the form `key=value`.
  String[] set() default {};

  /// The number of nodes; by default 3, or those of the cluster file.
  int nodes() default 0;

  /// How to run the nodes: `processes`, `containers` or `simulation`. The default depends on the
  /// system. Virtual time passes only within the methods of [TestCluster], and simulated nodes have
  /// no [address][TestCluster#address].
  String deploy() default "";

  /// The links between real nodes: `proxies`, `kernel`, `toxiproxy`, or the URL of a Toxiproxy.
  String links() default "";

  /// The container image, or the path of a Dockerfile.
  String image() default "";

  /// Java files with your own workloads, client or faults.
  String[] java() default {};

  /// Faults that require cluster setup, such as `power-loss` or `clock-jump`. All other faults are
  /// always available.
  String[] faults() default {};

  /// The client workload, as for `labrys run --workload`.
  String workload() default "register";

  int clients() default 10;

  /// The total request rate of all clients, in operations per second.
  int rate() default 200;
}
