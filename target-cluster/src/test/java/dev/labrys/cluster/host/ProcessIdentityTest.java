package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ProcessIdentityTest {
  private static final ProcessIdentity SELF = ProcessIdentity.self();

  @Test
  void findsProcessWhileItRuns() throws IOException {
    Process process = new ProcessBuilder("sleep", "1000").start();
    ProcessIdentity known = ProcessIdentity.of(process.toHandle());
    try {
      assertThat(known.find()).contains(process.toHandle());
      assertThat(known.isGone()).isFalse();
    } finally {
      process.destroyForcibly().onExit().join();
    }

    assertThat(known.find()).isEmpty();
    assertThat(known.isGone()).isTrue();
  }

  @Test
  void detectsReusedPid() {
    ProcessIdentity earlier = new ProcessIdentity(SELF.place(), SELF.pid(), "the day before");

    assertThat(earlier.find()).isEmpty();
    assertThat(earlier.isGone()).isTrue();
  }

  @Test
  void remoteProcessIsNeitherFoundNorGone() {
    ProcessIdentity elsewhere = new ProcessIdentity("another machine", SELF.pid(), SELF.started());

    assertThat(elsewhere.find()).isEmpty();
    assertThat(elsewhere.isGone()).isFalse();
  }

  /// Its parent is a shell that no longer reaps its children.
  @Test
  void treatsZombieAsGone() throws IOException {
    Process parent =
        new ProcessBuilder("sh", "-c", "sleep 1000 & echo $!; exec sleep 1000").start();
    try {
      long pid = Long.parseLong(parent.inputReader().readLine());
      ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
      ProcessIdentity known = ProcessIdentity.of(child);
      assertThat(known.isGone()).isFalse();

      child.destroyForcibly();

      while (!known.isGone()) {
        Thread.onSpinWait();
      }
    } finally {
      parent.destroyForcibly();
    }
  }
}
