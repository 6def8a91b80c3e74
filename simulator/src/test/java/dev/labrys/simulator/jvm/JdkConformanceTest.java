package dev.labrys.simulator.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.simulator.jvm.conformance.Conformance;
import dev.labrys.simulator.os.file.PowerLossPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the same cases on the real JDK and on the simulated one.
@Tag("night-languages")
final class JdkConformanceTest {
  private static final int SEEDS = 5;

  static List<String> cases() {
    return Conformance.names();
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Timeout(60)
  void holdsOnTheRealJdk(String name, @TempDir Path folder) throws Throwable {
    Conformance.run(name, folder);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void holdsInSimulation(String name) throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      try (TestCluster cluster =
          new TestCluster(
              1, seed, PowerLossPolicy.EXT4, Programs.class.getName(), "conformance", name)) {
        cluster.simulation.start();
        assertThat(cluster.await("passed")).isEqualTo(name);
      }
    }
  }
}
