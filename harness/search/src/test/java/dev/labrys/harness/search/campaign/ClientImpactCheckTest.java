package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.Experiment;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientImpactCheckTest {
  @TempDir private Path folder;

  /// The run ends at the first early commit, long before any fault.
  @ParameterizedTest
  @CsvSource({"none, clients see no violation", "'isolate:target=leader', clients are harmed"})
  @Tag("night-random")
  void tellsWhatHappensAfterTheViolation(String faults, String expected) throws IOException {
    Experiment run = Samples.small("register", faults, 1, "mutant=commit-without-majority");
    Violation violation = SimulatedRun.inMemory(run, Samples.DRIVERS).violations().getFirst();

    Reproduction saved =
        Reproduction.write(new RunExecutor(folder, Samples.DRIVERS, run.cluster()), run, violation);

    assertThat(violation.kind()).isEqualTo(Violation.Kind.INVARIANT);
    assertThat(saved.story().notes().getLast()).contains(expected);
  }
}
