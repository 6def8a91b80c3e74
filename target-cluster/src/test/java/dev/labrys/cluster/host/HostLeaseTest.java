package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class HostLeaseTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path folder;

  private HostLease lease(Host host, Duration timeout) {
    return new HostLease(host, folder, "test", timeout);
  }

  private HostLease lease() {
    return lease(LocalHost.INSTANCE, Duration.ofHours(1));
  }

  private List<String> shell(String script) {
    return List.of("sh", "-c", "cd \"$0\" && " + script, folder.toString());
  }

  private boolean exists(String name) {
    return Files.exists(folder.resolve(name));
  }

  private static HostLease.Change change(String name) {
    return new HostLease.Change("n1", name);
  }

  private static void await(Await.Condition<IOException> condition) throws IOException {
    assertThat(Await.until(PATIENCE, condition)).as("condition met in time").isTrue();
  }

  /// A host whose first command, which receives the heartbeats, can be cut off.
  private static final class FlakyHost implements Host {
    private final List<Process> commands = new CopyOnWriteArrayList<>();

    @Override
    public String name() {
      return "flaky";
    }

    @Override
    public Process start(List<String> command) throws IOException {
      Process started = LocalHost.INSTANCE.start(command);
      commands.add(started);
      return started;
    }

    void signalSession(String signal) throws IOException {
      LocalHost.INSTANCE.run(
          List.of("sh", "-c", "kill -s %s %d".formatted(signal, commands.getFirst().pid())));
    }
  }

  @Test
  void closingUndoesTheRemainingFaultsNewestFirst() throws IOException {
    HostLease lease = lease();
    try (lease) {
      for (String fault : List.of("first", "healed", "disarmed", "last")) {
        lease.arm(change(fault), shell("echo %s >>undone".formatted(fault)));
      }
      lease.heal(change("healed"), PATIENCE);
      lease.disarm(change("disarmed"));
    }

    assertThat(folder.resolve("undone")).hasContent("healed\nlast\nfirst");
    assertThat(lease.folder()).doesNotExist();
  }

  @Test
  void aStartThatWaitsForAQuorumDoesNotKeepThePartitionFromHealing() throws IOException {
    try (HostLease lease = lease()) {
      lease.arm(new HostLease.Change("partition"), shell("touch healed"));
      lease.arm(change("start"), shell("until [ -f healed ]; do sleep 0.1; done; touch started"));
    }

    assertThat(exists("started")).isTrue();
  }

  @Test
  @Tag("night-clusters")
  void hostUndoesFaultsWhenHeartbeatsStopAndThenRefusesNewOnes() throws IOException {
    FlakyHost host = new FlakyHost();
    try (HostLease lease = lease(host, Duration.ofSeconds(12))) {
      lease.injection(change("fault"), shell("touch fault"), shell("rm -f fault")).output();
      assertThat(exists("fault")).isTrue();

      host.signalSession("STOP");
      try {
        await(() -> !exists("fault") && lease.isLost());
      } finally {
        host.signalSession("KILL");
      }

      assertThatIOException()
          .isThrownBy(
              () -> lease.injection(change("late"), shell("touch late"), shell("true")).output())
          .withMessageContaining("the host flaky became unreachable");
      assertThat(exists("late")).isFalse();
    }
  }

  @Test
  void undoesAFaultThatTakesEffectAfterTheLeaseHasEnded() throws IOException {
    FlakyHost host = new FlakyHost();
    try (HostLease lease = lease(host, Duration.ofHours(1))) {
      ExternalCommand slow =
          lease.injection(
              change("slow"),
              shell("touch held; while [ -f held ]; do sleep 0.1; done; touch fault"),
              shell("touch undone; rm -f fault"));
      FutureTask<String> injection = new FutureTask<>(slow::output);
      Thread.ofPlatform().start(injection);
      await(() -> exists("held"));
      assertThatIOException()
          .isThrownBy(() -> lease.heal(change("slow"), PATIENCE))
          .withMessageContaining("still being injected");

      host.signalSession("TERM");
      await(() -> exists("undone"));
      Files.delete(folder.resolve("held"));
      await(() -> injection.isDone() && !Files.exists(lease.folder()));

      assertThat(exists("fault")).isFalse();
    }
  }

  @Test
  void anUndoThatFailsIsReportedAndRetried() throws IOException {
    HostLease lease = lease();
    lease.arm(change("older"), shell("touch older"));
    lease.arm(change("fault"), shell("cat fixed"));

    assertThatIOException().isThrownBy(lease::close).withMessageContaining("fixed");
    assertThat(lease.siblings().find(RunsToClean.ALL)).hasSize(1);

    assertThat(exists("older")).isFalse();
    Files.createFile(folder.resolve("fixed"));
    await(() -> !Files.exists(lease.folder()));
  }

  @Test
  void leaseOfALiveRunIsNoOrphanAndExcludesOtherRuns() throws IOException {
    try (HostLease first = lease();
        HostLease second = lease()) {
      first.acquireExclusively();

      assertThat(second.siblings().find(RunsToClean.ORPHANS)).isEmpty();
      assertThatIOException()
          .isThrownBy(second::acquireExclusively)
          .withMessageContaining("another run is using");
      assertThat(first.folder()).exists();
    }
  }
}
