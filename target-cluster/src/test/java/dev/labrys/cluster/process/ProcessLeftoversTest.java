package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.cluster.host.RunsToClean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ProcessLeftoversTest {
  private static final ProcessIdentity SELF = ProcessIdentity.self();
  private static final OwnerTag GONE =
      OwnerTag.of(new ProcessIdentity(SELF.place(), SELF.pid(), "earlier"), 1);
  private static final OwnerTag ELSEWHERE =
      OwnerTag.of(new ProcessIdentity("another machine", SELF.pid(), "earlier"), 1);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final List<Process> started = new ArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void killProcesses() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void killsOnlyOrphans() throws IOException {
    Process orphan = start(GONE.text(), "echo; read _");
    Process used = start(OwnerTag.next().text(), "echo; read _");
    Process remote = start(ELSEWHERE.text(), "echo; read _");
    Process foreign = start("malformed", "echo; read _");

    assertThat(new ProcessLeftovers().find(RunsToClean.ALL))
        .anyMatch(names(orphan))
        .anyMatch(names(used))
        .noneMatch(names(remote).or(names(foreign)));
    assertThat(new ProcessLeftovers().remove(RunsToClean.ORPHANS)).anyMatch(names(orphan));

    assertThat(orphan.onExit()).succeedsWithin(TIMEOUT);
    assertThat(List.of(used, remote, foreign)).allMatch(Process::isAlive);
  }

  @Test
  void killsMemberOfGroupThatHasClearedItsEnvironment() throws IOException {
    Process leader = start(GONE.text(), "env -i /bin/sh -c 'echo; exec sleep 1000' & wait");
    ProcessIdentity member = ProcessIdentity.of(leader.children().findAny().orElseThrow());

    new ProcessLeftovers().remove(RunsToClean.ORPHANS);

    assertThat(member.isGone()).isTrue();
  }

  @Test
  void daemonOutlivesItsNodeButNotItsCluster() throws IOException {
    Sleeper program =
        new Sleeper(
            "(setsid sh -c 'echo $$ >daemon; echo READY; exec sleep 100' &); exec sleep 100");
    ProcessIdentity daemon;
    try (ProcessCluster cluster = ProcessCluster.start(ProcessOptions.of(folder, 1), program)) {
      long pid = Long.parseLong(Files.readString(folder.resolve("n1/daemon")).strip());
      daemon = ProcessIdentity.of(ProcessHandle.of(pid).orElseThrow());

      cluster.act(NodeAction.KILL, NodeId.numbered(1));
      assertThat(daemon.isGone()).isFalse();
    }
    assertThat(Await.until(TIMEOUT, daemon::isGone)).isTrue();
  }

  /// Starts a script in its own process group, and waits for its first line.
  private Process start(String tag, String script) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("setsid", "sh", "-c", script);
    builder.environment().put(OwnerTag.VARIABLE, tag);
    started.add(builder.start());
    assertThat(started.getLast().getInputStream().read()).isEqualTo('\n');
    return started.getLast();
  }

  private static Predicate<String> names(Process process) {
    return name -> name.startsWith("process " + process.pid() + " ");
  }
}
