package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class OwnerTagTest {

  @Test
  void tagsAreUnique() {
    assertThat(OwnerTag.next()).isNotEqualTo(OwnerTag.next());
    assertThat(OwnerTag.next().text()).matches("[a-z0-9_]+");
  }

  @Test
  void roundTripsThroughText() {
    OwnerTag mark = OwnerTag.next();

    assertThat(OwnerTag.parse(mark.text())).contains(mark);
    assertThat(OwnerTag.parse("run")).isEmpty();
    assertThat(OwnerTag.parse(mark + "/..")).isEmpty();
    assertThatThrownBy(() -> new OwnerTag("run")).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void runIsOverOnceRunnerExits() throws IOException {
    Process process = new ProcessBuilder("sleep", "1000").start();
    OwnerTag mark = OwnerTag.of(ProcessIdentity.of(process.toHandle()), 1);
    try {
      assertThat(mark.isGone()).isFalse();
      assertThat(mark.isIn(RunsToClean.ORPHANS)).isFalse();
      assertThat(mark.isIn(RunsToClean.ALL)).isTrue();
    } finally {
      process.destroyForcibly().onExit().join();
    }

    assertThat(mark.isGone()).isTrue();
    assertThat(mark.isIn(RunsToClean.ORPHANS)).isTrue();
  }

  @Test
  void runnerWithReusedPidIsGone() {
    ProcessIdentity self = ProcessIdentity.self();

    assertThat(OwnerTag.of(self, 1).isGone()).isFalse();
    assertThat(OwnerTag.of(new ProcessIdentity(self.place(), self.pid(), "before"), 1).isGone())
        .isTrue();
  }

  @Test
  void stateOfRemoteRunIsUnknown() {
    ProcessIdentity self = ProcessIdentity.self();
    OwnerTag mark = OwnerTag.of(new ProcessIdentity("another machine", self.pid(), "then"), 1);

    assertThat(mark.isGone()).isFalse();
    assertThat(mark.isIn(RunsToClean.ALL)).isFalse();
  }
}
