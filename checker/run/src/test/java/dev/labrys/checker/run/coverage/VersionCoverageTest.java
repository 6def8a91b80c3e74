package dev.labrys.checker.run.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class VersionCoverageTest {
  @Test
  void upgradeCountsOnlyOnceANodeHasStartedTheOtherVersion() {
    RunScript run =
        new RunScript(
            RunScript.setup(
                RunScript.NODES, "register", true, Map.of("upgrade", List.of("upgrade"))));
    RunScript.NODES.forEach(node -> run.record(new Entry.VersionStarted(node, "1.0.0")));
    run.at(1).inject("n2", FaultEffect.CHANGES_VERSION);
    assertThat(run.result("versions").status()).isEqualTo(Status.VACUOUS);

    run.at(2).record(new Entry.VersionStarted("n2", "2.0.0"));

    assertThat(run.result("versions").status()).isEqualTo(Status.VALID);
    assertThat(run.result("versions").reason())
        .startsWith("all nodes began with 1.0.0; n2 changed to 2.0.0 at 2");
  }
}
