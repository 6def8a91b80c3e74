package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class RunTagTest {

  @Test
  void tagsAreUnique() {
    assertThat(RunTag.next()).isNotEqualTo(RunTag.next());
    assertThat(RunTag.next().text()).matches("[a-z0-9_]+");
  }

  @Test
  void roundTripsThroughText() {
    RunTag mark = RunTag.next();

    assertThat(RunTag.parse(mark.text())).contains(mark);
    assertThat(RunTag.parse("run")).isEmpty();
    assertThat(RunTag.parse(mark + "/..")).isEmpty();
    assertThatThrownBy(() -> new RunTag("run")).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void runIsOverOnceRunnerExits() throws IOException {
    Process process = new ProcessBuilder("sleep", "1000").start();
    RunTag mark = RunTag.of(ProcessIdentity.of(process.toHandle()), 1);
    try {
      assertThat(mark.isGone()).isFalse();
      assertThat(mark.isIn(CleanupScope.ORPHANS)).isFalse();
      assertThat(mark.isIn(CleanupScope.ALL)).isTrue();
    } finally {
      process.destroyForcibly().onExit().join();
    }

    assertThat(mark.isGone()).isTrue();
    assertThat(mark.isIn(CleanupScope.ORPHANS)).isTrue();
  }

  @Test
  void runnerWithReusedPidIsGone() {
    ProcessIdentity self = ProcessIdentity.self();

    assertThat(RunTag.of(self, 1).isGone()).isFalse();
    assertThat(RunTag.of(new ProcessIdentity(self.place(), self.pid(), "before"), 1).isGone())
        .isTrue();
  }

  @Test
  void stateOfRemoteRunIsUnknown() {
    ProcessIdentity self = ProcessIdentity.self();
    RunTag mark = RunTag.of(new ProcessIdentity("another machine", self.pid(), "then"), 1);

    assertThat(mark.isGone()).isFalse();
    assertThat(mark.isIn(CleanupScope.ALL)).isFalse();
  }
}
