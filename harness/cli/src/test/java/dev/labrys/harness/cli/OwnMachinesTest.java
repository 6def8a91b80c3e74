package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests runs whose nodes Labrys starts on SSH hosts. Requires root.
@Timeout(1800)
@Isolated("Under CPU contention, faults over SSH take so long that a run is inconclusive.")
final class OwnMachinesTest {
  @TempDir private Path folder;

  private Process run(Hosts hosts, String system, String user, String plan, String... options)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "run",
                system,
                "--hosts",
                hosts.all(user + "@%2$s"),
                "--workload",
                "register",
                "--rate",
                "30",
                "--faults",
                Files.writeString(folder.resolve("plan.yaml"), plan).toString()));
    arguments.addAll(List.of(options));
    return hosts.labrys(arguments.toArray(String[]::new));
  }

  /// Returns a plan that injects the faults one after another, the first until it has caused an
  /// election.
  private static String inTurns(String... faults) {
    return Stream.of(faults)
        .map(fault -> "  - {when: operations=20, fault: '%s', for: 1500ms}\n".formatted(fault))
        .collect(
            Collectors.joining(
                "",
                """
                plan:
                  - when: operations=20
                    fault: isolate:target=leader,direction=both
                    during: [{when: election, within: 30s, wait: 500ms}]
                """,
                "end: {quiet: until-recovered}"));
  }

  @Test
  @Tag("gate")
  void unprivilegedUserTestsAClusterAndLeavesNothing() throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      String output =
          Hosts.output(
              run(hosts, "labrys-raft", "guest", inTurns("kill:target=n2"), "--time", "3m"));

      assertThat(output)
          .contains("\nVALID  register on 3 nodes of labrys-raft", "1 isolate, 1 kill");
      hosts.awaitClean();
    }
  }

  @ParameterizedTest
  @Tag("night-clusters")
  @ValueSource(strings = {"root", "admin"})
  void faultsThatNeedRootWorkWithRootOrSudo(String user) throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      String plan =
          inTurns(
              "power-loss:target=leader",
              "disk-stall:target=n1",
              "lose-packets:target=n2",
              "pause:target=n3",
              "cut-clients:target=leader");

      String output =
          Hosts.output(run(hosts, "etcd", user, plan, "--links", "kernel", "--time", "3m"));

      assertThat(output)
          .contains(
              "\nVALID  ",
              "1 cut-clients, 1 disk-stall, 1 isolate, 1 lose-packets, 1 pause, 1 power-loss");
      hosts.awaitClean();
    }
  }

  @Test
  @Tag("night-clusters")
  void faultsOfClocksAndDisksNeedNoRoot() throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      assertThat(Hosts.output(run(hosts, "etcd", "guest", Hosts.TRACED_FAULTS, "--time", "3m")))
          .contains("\nVALID  ", Hosts.TRACED_FAULT_COUNTS);
      hosts.awaitClean();
    }
  }

  @Test
  @Tag("night-clusters")
  void hostsMayShareTheirFolder() throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      String shared = hosts.all("root@%2$s:" + Files.createDirectory(folder.resolve("shared")));
      assertThat(
              Hosts.output(
                  hosts.labrys(
                      "run",
                      "etcd",
                      "--hosts",
                      shared,
                      "--links",
                      "kernel",
                      "--faults",
                      "none",
                      "--time",
                      "3s")))
          .contains("\nVALID  ");
    }
  }

  @Test
  @Tag("night-clusters")
  void refusalNamesTheHostAndThePrivilege() throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      assertThat(Hosts.output(run(hosts, "etcd", "guest", inTurns("disk-full:target=n1"))))
          .contains("disk-full", "guest@" + hosts.address(1), "sudo");
      hosts.awaitClean();
    }
  }

  @Test
  @Tag("night-clusters")
  void findsAViolation() throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      Process runner =
          run(
              hosts,
              "etcd",
              "guest",
              "1s..12s isolate:target=leader,direction=both",
              "--set",
              "reads=local",
              "--time",
              "23s",
              "--fail-fast");

      assertThat(Hosts.output(runner)).contains("\nINVALID  ");
    }
  }

  @Test
  @Tag("night-clusters")
  void unreachableHostMakesTheRunInconclusiveAndCleansUpByItself() throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      Process runner =
          run(
              hosts,
              "etcd",
              "root",
              "1s..50s isolate:target=n2,direction=both",
              "--links",
              "kernel",
              "--time",
              "64s");
      try {
        awaitFilter(hosts, runner);
        hosts.run(2, "ip", "link", "set", "eth0", "down");

        assertThat(Hosts.output(runner))
            .contains(
                "\nINCONCLUSIVE  ",
                "the host root@%s became unreachable".formatted(hosts.address(2)));
      } finally {
        runner.destroyForcibly().onExit().join();
      }
      // The session of the node stays open, and idle, until sshd learns that its client is gone.
      hosts.awaitClean(process -> process.contains("# node.sh"));
      hosts.run(2, "ip", "link", "set", "eth0", "up");
      hosts.awaitClean();
    }
  }

  @Test
  @Tag("night-clusters")
  void hostsUndoTheFaultsOfAKilledRunner() throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      Process runner =
          run(
              hosts,
              "etcd",
              "admin",
              "1s..50s disk-stall:target=n1\n"
                  + "1s..50s pause:target=n3\n"
                  + "3s..50s isolate:target=n2,direction=both",
              "--links",
              "kernel",
              "--time",
              "64s");
      try {
        awaitFilter(hosts, runner);
      } finally {
        runner.destroyForcibly().onExit().join();
      }

      hosts.awaitClean();
      assertThat(ExternalCommand.run("losetup", "--list")).doesNotContain("labrys-lease-run");
      assertThat(Hosts.output(hosts.labrys("clean", "--hosts", hosts.all("admin@%2$s"))))
          .isEqualTo("nothing to clean up");
    }
  }

  private static void awaitFilter(Hosts hosts, Process runner) throws IOException {
    Await.until(
        Duration.ofMinutes(10),
        () -> !hosts.run(2, "nft", "list", "tables").isEmpty() || !runner.isAlive());
    assertThat(runner.isAlive()).as(() -> Hosts.output(runner)).isTrue();
  }
}
