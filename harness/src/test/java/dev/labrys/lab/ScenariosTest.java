package dev.labrys.lab;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.labrys.history.Seed;
import dev.labrys.raft.ReplicaFactory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Raft passes every test of the labs: once, or with `-Dnightly=simulation` hundreds of times.
final class ScenariosTest {
  private static final Seed ROOT = new Seed(20_260_101);
  private static final int RUNS = "simulation".equals(System.getProperty("nightly")) ? 300 : 1;

  @TestFactory
  Stream<DynamicTest> raftPasses() {
    return LabTests.all().stream()
        .map(test -> DynamicTest.dynamicTest(test.name(), () -> passes(test, List.of())));
  }

  private static void passes(LabTest test, List<String> options) {
    for (int run = 1; run <= RUNS; run++) {
      long seed = ROOT.stream("lab/%s/%d".formatted(test.name(), run)).nextLong() >>> 32;
      assertThatCode(new LabRun(test, seed, ReplicaFactory.RAFT, options)::play)
          .as("%s with seed %d", test, seed)
          .doesNotThrowAnyException();
    }
  }

  /// The tests of part 4 don't depend on exact indexes, so they also pass with production options.
  @TestFactory
  Stream<DynamicTest> storesPassWithOtherOptions() {
    List<LabTest> stores =
        LabTests.all().stream().filter(test -> test.part().compareTo(Part.MACHINE) >= 0).toList();
    return Stream.of(
            List.of("no-op=true", "reads=index"),
            List.of("no-op=true", "reads=lease"),
            List.of("pre-vote=false", "check-quorum=false"),
            List.of("pipeline=1", "batch-bytes=100"))
        .map(options ->
            DynamicTest.dynamicTest(
                options.toString(), () -> stores.forEach(test -> passes(test, options))));
  }
}
