package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.container.ContainerLeftovers;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.engine.store.RunSignature;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.raft.node.NodeMain;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests complete runs through Shopify's Toxiproxy. A statically linked `toxiproxy-server` must be
/// on the `PATH`.
@Tag("night-clusters")
@Timeout(600)
final class ShopifyToxiproxyTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  /// Each step waits for the cluster, so a busy machine only makes the run longer. The isolation is
  /// repeated because an unplanned election can make it miss the leader.
  private static final String PLAN =
      """
      plan:
        - when: operations=30
          fault: isolate:target=leader,direction=%s
          during:
            - {when: election, within: 30s, wait: 500ms}
            - {when: operations=50, wait: 0s}
          repeat: 3
          quiet: 500ms
        - {fault: "latency:links=n1>n2,delay=20ms", for: 500ms}
      end: {quiet: until-recovered}
      """;

  private final List<Process> processes = new ArrayList<>();
  private final Address api = freeAddress();
  private final ToxiproxyClient client = new ToxiproxyClient(api.host(), api.port());
  @TempDir private Path folder;

  private enum Variant {
    CORRECT("reads=index", ExitCode.SUCCESS, "every fault was injected"),

    /// Only a deposed leader returns stale data, so this is caught only if cuts take effect.
    BROKEN("mutant=leader-reads-without-quorum", ExitCode.VIOLATION, "invalid +linearizable");

    private final String options;
    private final ExitCode verdict;
    private final String output;

    Variant(String setting, ExitCode verdict, String output) {
      this.options =
          "--set election-min=1s --set election-max=1500ms --set check-quorum=false --set "
              + setting;
      this.verdict = verdict;
      this.output = output;
    }
  }

  ShopifyToxiproxyTest() throws IOException {}

  @BeforeEach
  void startServer() throws IOException {
    start(List.of("toxiproxy-server", "--host=" + api.host(), "--port=" + api.port()));
    assertThat(Await.until(TIMEOUT, api::isOpen)).isTrue();
  }

  @AfterEach
  void stopProcesses() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @ParameterizedTest
  @EnumSource
  void injectsFaultsThroughAServerProcess(Variant variant) throws IOException {
    assertVerdict(variant, run("both", "--nodes 3 --links http://" + api + " " + variant.options));

    assertThat(client.getProxies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"CORRECT, outbound", "BROKEN, both"})
  @Tag("gate")
  @ResourceLock("container engine")
  void injectsFaultsBetweenContainers(Variant variant, String direction) throws IOException {
    runThroughAContainer(variant, "containers", direction);
  }

  @Test
  @ResourceLock("container engine")
  void injectsFaultsBetweenProcessesThroughAContainer() throws IOException {
    runThroughAContainer(Variant.BROKEN, "processes", "both");
  }

  private void runThroughAContainer(Variant variant, String deployment, String direction)
      throws IOException {
    Engine engine = Engine.find();
    // It is the default for containers.
    String cluster =
        deployment.equals("containers")
            ? "--nodes 3 --deploy containers "
            : "--nodes 3 --links toxiproxy ";

    CommandLineResult result = run(direction, cluster + variant.options);
    assertVerdict(variant, result);
    assertThat(result.out())
        .containsPattern("faults +verified: \\d isolate")
        .contains(
            "invariants checked: Election Safety", "the links passed through Shopify's Toxiproxy");

    assertThat(RunStore.list(folder.resolve("runs")))
        .singleElement()
        .satisfies(
            run -> assertThat(RunSignature.covers(run, run.readExperiment().cluster())).isTrue());
    assertThat(new ContainerLeftovers(engine).find(RunsToClean.ALL))
        .noneMatch(name -> name.contains("toxiproxy"));
  }

  @Test
  @ResourceLock("container engine")
  void containersUseTheEmbeddedProxyForFaultsOfMessages() throws IOException {
    Files.writeString(folder.resolve("plan.yaml"), "1s..3s unreliable:target=all");

    assertThat(
            CommandLineResult.in(
                    folder, "run --deploy containers -n 3 -r 40 -f plan.yaml -v".split(" ", -1))
                .out())
        .contains("1 unreliable", "the links passed through the embedded proxy, because");
  }

  /// Toxiproxy can't disable a proxy while it tries to reach a stopped container.
  @Test
  @ResourceLock("container engine")
  void disconnectsANodeWhileAnotherContainerIsStopped() throws IOException {
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - when: operations=30
            fault: kill:target=n3
            during:
              - {wait: 3s}
              - {fault: "disconnect:target=n1", for: 2s}
          - {when: healed, fault: "disconnect:target=n2", for: 2s}
        end: {quiet: until-recovered}
        """);
    String line = "run --deploy containers -n 3 -r 40 -f plan.yaml --time 4m --recovery 60s";

    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));

    assertThat(result.exitCode()).as(result.out()).isEqualTo(ExitCode.SUCCESS.code());
    assertThat(result.out()).contains("2 disconnect", "passed through Shopify's Toxiproxy");
  }

  /// Hunts draw their faults from the same list, before the container is started.
  @Test
  void containerOffersTheSameFaultsAsTheServer() {
    assertThat(possibleFaults("toxiproxy:localhost/absent:test"))
        .isEqualTo(possibleFaults("http://" + api))
        .containsPattern("\n  latency ")
        .doesNotContainPattern("\n  unreliable ");
  }

  @ParameterizedTest
  @EnumSource
  void injectsFaultsThroughTheProxiesOfAnExistingCluster(Variant variant) throws IOException {
    startCluster(variant);

    CommandLineResult oneWay = run("inbound", "proxied.yaml");
    assertVerdict(variant, run("both", "proxied.yaml"));

    assertThat(oneWay.exitCode()).isEqualTo(ExitCode.UNAVAILABLE.code());
    assertThat(oneWay.err()).contains("disabling a proxy cuts both directions");
    assertThat(client.getProxies())
        .hasSize(6)
        .allMatch(Proxy::isEnabled)
        .flatMap(proxy -> proxy.toxics().getAll())
        .isEmpty();
  }

  private String possibleFaults(String links) {
    String list = CommandLineResult.in(folder, "run", "--list", "--links", links).out();
    return list.substring(0, list.indexOf("Faults that are impossible"));
  }

  private CommandLineResult run(String direction, String cluster) throws IOException {
    Files.writeString(folder.resolve("plan.yaml"), PLAN.formatted(direction));
    String line =
        "run --faults plan.yaml --seed 1 --workload register:keys=1,reads=80 --clients 9 --rate 40"
            + " --client-timeout 1s --time 4m --recovery 60s "
            + cluster;
    return CommandLineResult.in(folder, line.split(" ", -1));
  }

  private static void assertVerdict(Variant variant, CommandLineResult result) {
    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(variant.verdict.code());
    assertThat(result.out()).contains("isolate, 1 latency").containsPattern(variant.output);
  }

  /// Starts nodes with a proxy for each link, and describes them in `proxied.yaml`.
  private void startCluster(Variant variant) throws IOException {
    Map<String, Address> peerAddresses =
        Map.of("n1", freeAddress(), "n2", freeAddress(), "n3", freeAddress());
    StringBuilder file =
        new StringBuilder(
            "name: shopify\n"
                + "system: labrys-raft\n"
                + "allow-faults: shopify\n"
                + "allow-majority-loss: yes\n"
                + "nodes:\n");
    for (String node : NODES) {
      Address address = freeAddress();
      file.append("  %s:%n    client: %s%n    toxiproxy:%n".formatted(node, address));
      StringJoiner peers = new StringJoiner(",");
      for (String peer : NODES.stream().filter(other -> !other.equals(node)).toList()) {
        String listen = freeAddress().toString();
        client.createProxy(node + "-" + peer, listen, String.valueOf(peerAddresses.get(peer)));
        peers.add(peer + "=" + listen);
        file.append("      %s: http://%s/proxies/%1$s-%s%n".formatted(peer, api, node));
      }
      String line =
          "--cluster labrys-raft --members n1,n2,n3 --node %s --data %1$s ".formatted(node)
              + "--listen-peer %s --listen-client %s --peers %s %s"
                  .formatted(peerAddresses.get(node), address, peers, variant.options);
      start(AbandonedRun.java(NodeMain.class, line.split(" ", -1)));
      assertThat(Await.until(TIMEOUT, address::isOpen)).isTrue();
    }
    Files.writeString(folder.resolve("proxied.yaml"), file);
  }

  private void start(List<String> command) throws IOException {
    processes.add(
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start());
  }

  private static Address freeAddress() throws IOException {
    return new Address(LOOPBACK, FreePorts.take(1).getFirst());
  }
}
