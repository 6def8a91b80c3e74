package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Tests runs on existing clusters, whose hosts are reached over SSH. Requires root. `-Dkills=100`
/// kills 100 runners instead of two.
@Tag("night-clusters")
@Timeout(1800)
@Isolated("Under CPU contention, faults over SSH take so long that a run is inconclusive.")
final class RunningClusterTest {
  private static final int KILLS = Integer.getInteger("kills", 2);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir private Path folder;

  private static String etcd(Hosts hosts, int number) {
    String address = hosts.address(number);
    return "etcd --name=n%d --data-dir=%s/data%1$d --listen-client-urls=http://%s:2379"
            .formatted(number, hosts.folder(), address)
        + " --advertise-client-urls=http://%s:2379 --listen-peer-urls=http://%1$s:2380"
            .formatted(address)
        + " --initial-advertise-peer-urls=http://%s:2380 --initial-cluster=%s"
            .formatted(address, hosts.all("n%d=http://%s:2380"));
  }

  private static String raft(Hosts hosts, int number) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return "%s -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp %s"
            .formatted(java, System.getProperty("java.class.path"))
        + " dev.labrys.raft.node.NodeMain --cluster labrys-raft --members n1,n2,n3"
        + " --node n%d --data %s/data%1$d".formatted(number, hosts.folder())
        + " --listen-peer %s:7001 --listen-client %1$s:8001".formatted(hosts.address(number))
        + " --peers "
        + hosts
            .all("n%d=%s:7001")
            .replaceFirst(",?n%d=[^,]*".formatted(number), "")
            .replaceFirst("^,", "");
  }

  @Test
  void restoresClusterAfterTest() throws IOException {
    try (Hosts hosts = Hosts.start(folder, RunningClusterTest::etcd)) {
      Path file = hosts.describe("etcd", 2379, "allow-faults: hosts\nallow-majority-loss: yes\n");
      Address first = new Address(hosts.address(1), 2379);
      await(() -> hosts.areOpen(2379));
      await(() -> post(first, "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%1$s\"}", "labrys"));
      Path schedule =
          Files.writeString(
              folder.resolve("faults.txt"),
              """
              plan:
                - when: operations=30
                  fault: isolate:target=leader,direction=both
                  during: [{when: election, within: 30s, wait: 500ms}]
                - {when: operations=200, fault: "kill:target=n2", for: 2s}
                - {when: operations=200, fault: "pause:target=n3", for: 2s}
              end: {quiet: until-recovered}
              """);

      CommandLineResult checked = CommandLineResult.in(folder, "systems", "check", file.toString());
      CommandLineResult right = run(file, "--time", "2m", "--faults", schedule.toString());
      // The run stops at the first violation.
      CommandLineResult wrong =
          run(
              file,
              "--time",
              "60s",
              "--faults",
              "isolate:target=leader,direction=both,interval=500ms,duration=8s",
              "--set",
              "reads=local",
              "--fail-fast");

      assertThat(checked.exitCode()).isZero();
      assertThat(checked.out())
          .contains(
              "hosts: 3 nodes of etcd", "can    cut links between nodes", "can    cut nodes off");
      assertThat(right.out())
          .as(right.err())
          .startsWith("VALID  register on 3 nodes of etcd in the running cluster hosts")
          .contains("1 isolate, 1 kill, 1 pause", "every fault was injected");
      assertThat(wrong.out()).contains("\nINVALID  ");
      hosts.awaitClean();
      // Only the original key and the released claim remain.
      assertThat(keys(first)).contains("\"count\":\"2\"").contains(base64("labrys"));
    }
  }

  /// A bridge leaves every node connected to a majority, so only the control can show its effect.
  @Test
  void passesOnlyIfCutsMatchTheAddressesOfTheNodes() throws IOException {
    try (Hosts hosts = Hosts.start(folder, RunningClusterTest::etcd)) {
      Path file = hosts.describe("etcd", 2379, "allow-faults: hosts\n");
      Address first = new Address(hosts.address(1), 2379);
      await(() -> post(first, "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%1$s\"}", "labrys"));
      Path bridges =
          Files.writeString(
              folder.resolve("bridges.txt"), "1s..6s cut:links=n1<>n2\n7s..12s cut:links=n2<>n3");
      String[] options = {"--time", "23s", "--faults", bridges.toString()};

      CommandLineResult right = run(file, options);
      Files.writeString(
          file,
          Files.readString(file).replaceAll("peer: \"?[\\d.]+\\.(\\d+)\"?", "peer: 192.0.2.$1"));
      CommandLineResult wrong = run(file, options);

      assertThat(right.exitCode()).as("%s", right).isZero();
      assertThat(wrong.out()).startsWith("INCONCLUSIVE").contains("sent nothing through the links");
    }
  }

  @Test
  void tracesServersOnlyWithConsent() throws IOException {
    try (Hosts hosts = Hosts.start(folder, RunningClusterTest::etcd)) {
      Address first = new Address(hosts.address(1), 2379);
      await(() -> post(first, "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%1$s\"}", "labrys"));
      Path plan = Files.writeString(folder.resolve("plan.yaml"), Hosts.TRACED_FAULTS);
      String[] options = {"--time", "3m", "--faults", plan.toString()};
      String consent = "allow-faults: hosts\n";

      CommandLineResult refused = run(hosts.describe("etcd", 2379, consent), options);
      CommandLineResult traced =
          run(hosts.describe("etcd", 2379, consent + "allow-tracing: hosts\n"), options);

      assertThat(refused.err()).contains("allow-tracing");
      assertThat(traced.out())
          .as(traced.err())
          .startsWith("VALID  ")
          .contains(Hosts.TRACED_FAULT_COUNTS);
      hosts.awaitClean();
    }
  }

  private CommandLineResult run(Path file, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("run", file.toString(), "--workload", "register"));
    arguments.addAll(List.of(options));
    return CommandLineResult.in(folder, arguments.toArray(String[]::new));
  }

  private static boolean post(Address node, String path, String json, String text) {
    return new HttpProbe(Duration.ofSeconds(2))
        .post(node, path, json.formatted(base64(text)))
        .isPresent();
  }

  private static String keys(Address node) {
    return new HttpProbe(Duration.ofNanos(TIMEOUT_NANOS))
        .post(node, "/v3/kv/range", "{\"key\":\"AA==\",\"range_end\":\"AA==\"}")
        .map(answer -> new String(answer, StandardCharsets.UTF_8))
        .orElse("no answer");
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void clusterHealsItselfAfterRunnerIsKilled() throws Exception {
    try (Hosts hosts = Hosts.start(folder, RunningClusterTest::raft)) {
      Path file = hosts.describe("labrys-raft", 8001, "allow-faults: hosts\nheal-timeout: 4s\n");
      List<String> faults =
          List.of("isolate:target=n1,direction=both", "kill:target=n2", "pause:target=n3");
      await(() -> hosts.areOpen(8001));
      for (int kill = 0; kill < KILLS; kill++) {
        Path schedule =
            Files.writeString(
                folder.resolve("faults.txt"),
                "100ms..50s %s\n".formatted(faults.get(kill % faults.size())));
        Process runner =
            hosts.labrys("run", file.toString(), "--faults", schedule.toString(), "--time", "64s");
        try {
          await(() -> hasUndoCommand() || !runner.isAlive());
          assertThat(runner.isAlive()).as(() -> Hosts.output(runner)).isTrue();
          if (kill == 0) {
            assertThat(Hosts.output(hosts.labrys("run", file.toString())))
                .contains("another run is testing this cluster");
          }
        } finally {
          runner.destroyForcibly().onExit().join();
        }

        hosts.awaitClean();
      }
      assertThat(Hosts.output(hosts.labrys("systems", "check", file.toString())))
          .doesNotContain("accepts no clients", "does not accept", "accepts clients")
          .contains("leads term", "follows in term");
    }
  }

  private boolean hasUndoCommand() throws IOException {
    return !ExternalCommand.run(
            "sh",
            "-c",
            "ls \"$0\"/tmp*/labrys-lease-*/undo/* 2>/dev/null || true",
            folder.toString())
        .isEmpty();
  }

  @Test
  void yieldsToANodeThatDiesOnItsOwn() throws IOException {
    try (Hosts hosts = Hosts.start(folder, RunningClusterTest::etcd)) {
      Path file = hosts.describe("etcd", 2379, "allow-faults: hosts\n");
      Address first = new Address(hosts.address(1), 2379);
      await(() -> post(first, "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%1$s\"}", "labrys"));
      Path plan =
          Files.writeString(
              folder.resolve("faults.txt"), "1s..20s pause:target=n1\n21s..25s kill:target=n2");
      Process runner =
          hosts.labrys(
              "run", file.toString(), "--faults", plan.toString(), "--time", "36s", "--verbose");
      try {
        await(() -> !first.reacts() || !runner.isAlive());
        hosts.run(3, "sh", "-c", "kill -s KILL $(cat %s/n3.pid)".formatted(folder));

        assertThat(Hosts.output(runner))
            .contains("n3 fell silent", "n3 does not answer")
            .doesNotContain("\nVALID", "liveness:");
      } finally {
        runner.destroyForcibly().onExit().join();
      }
      assertThat(post(first, "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%1$s\"}", "labrys"))
          .isTrue();
      assertThat(new Address(hosts.address(3), 2379).isOpen()).isFalse();
    }
  }

  @Test
  void namesANodeThatDiesWhileItIsPaused() throws IOException {
    try (Hosts hosts = Hosts.start(folder, RunningClusterTest::etcd)) {
      Path file = hosts.describe("etcd", 2379, "allow-faults: hosts\n");
      Address first = new Address(hosts.address(1), 2379);
      await(() -> post(first, "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%1$s\"}", "labrys"));
      Path plan = Files.writeString(folder.resolve("faults.txt"), "1s..8s pause:target=n1");
      Process runner =
          hosts.labrys(
              "run", file.toString(), "--faults", plan.toString(), "--time", "20s", "--verbose");
      try {
        await(() -> !first.reacts() || !runner.isAlive());
        hosts.run(1, "sh", "-c", "kill -s KILL $(cat %s/n1.pid)".formatted(folder));

        assertThat(Hosts.output(runner))
            .contains("n1 exited by itself")
            .doesNotContain("\nVALID", "could not be healed");
      } finally {
        runner.destroyForcibly().onExit().join();
      }
      hosts.awaitClean();
    }
  }

  @Test
  void performsNoSetupStepWithoutConsent() throws IOException {
    Files.writeString(
        folder.resolve("mine.yaml"),
        "{name: mine, extends: etcd, setup: [{request: put ready 1}]}");
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "{name: hosts, system: mine.yaml, nodes: {n1: {client: '127.0.0.1:1'}}}");

    assertThat(run(file, "--faults", "none").err())
        .contains("add 'allow-setup: hosts' to cluster.yaml");
  }

  private static void await(Await.Condition<IOException> condition) throws IOException {
    assertThat(Await.until(Duration.ofNanos(TIMEOUT_NANOS), condition))
        .as("condition met in time")
        .isTrue();
  }
}
