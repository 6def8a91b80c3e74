package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.Status;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.Seed;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Systems that are described in a file, with their nodes in containers.
@Tag("night-clusters")
@Timeout(300)
@ResourceLock("container engine")
final class SystemFileInContainersTest {

  /// Like a vendor's image: an entry point that is not on the `PATH`, a user, a health check, and
  /// no shell.
  private static final String DOCKERFILE =
      """
      FROM scratch
      COPY root/ /
      ENV PATH=/nowhere
      USER 1001
      HEALTHCHECK --interval=10ms CMD ["/bin/etcd", "--version"]
      ENTRYPOINT ["/bin/etcd"]
      """;

  private static final String VENDOR_SYSTEM =
      """
      name: vendor
      image: ./image
      start:
        - --name={id}
        - --data-dir={data}/etcd
        - --listen-client-urls=http://{client}
        - --advertise-client-urls=http://{client}
        - --listen-peer-urls=http://0.0.0.0:{peer-port}
        - --initial-advertise-peer-urls=http://{peer}
        - --initial-cluster={all}
        - --election-timeout=500
      member-format: "{id}=http://{dial}"
      addresses: common
      gateway: python3 {here}/gateway.py {listen-port} {node}
      election-timeout: 1s
      """;

  private static final String LOCAL_SYSTEM =
      """
      name: local
      start: python3 {here}/node.py {client-host} {client-port}
      election-timeout: 1s
      """;

  private static final String GATEWAY =
      """
      import base64, http.client, json, socketserver, sys

      def call(path, **body):
          node = http.client.HTTPConnection(sys.argv[2], timeout=2)
          node.request("POST", "/v3/" + path, json.dumps(body))
          reply = node.getresponse()
          if reply.status != 200:
              raise OSError(reply.status)
          return json.load(reply)

      def serve(verb, *words):
          if verb == "status":
              # The status API has the term of the last applied entry, which lags behind the role.
              node = http.client.HTTPConnection(sys.argv[2], timeout=2)
              node.request("GET", "/debug/vars")
              raft = json.load(node.getresponse()).get("raft.status") or {}
              leads = raft.get("raftState") == "StateLeader"
              return "ok %s %d" % ("leader" if leads else "follower", raft.get("term", 0))
          key, *values = [base64.b64encode(word.encode()).decode() for word in words]
          if verb == "get":
              found = call("kv/range", key=key).get("kvs")
              return "ok " + (base64.b64decode(found[0]["value"]).decode() if found else "-")
          put = {"key": key, "value": values[-1]}
          if verb == "put":
              call("kv/put", **put)
              return "ok"
          old = {"target": "VERSION", "version": 0} if words[1] == "-" else {"target": "VALUE", "value": values[0]}
          reply = call("kv/txn", compare=[{"key": key, **old}], success=[{"request_put": put}])
          return "ok true" if reply.get("succeeded") else "ok false"

      class Handler(socketserver.StreamRequestHandler):
          def handle(self):
              for line in self.rfile:
                  try:
                      reply = serve(*line.decode().split())
                  except (OSError, http.client.HTTPException):
                      reply = "unknown no reply"
                  self.wfile.write(reply.encode() + b"\\n")

      socketserver.ThreadingTCPServer.request_queue_size = 64
      socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
      """;

  @TempDir private Path folder;

  private RunResult runVendorImage(RunFolder run, String faults) throws IOException {
    Path image = Files.createDirectory(folder.resolve("image"));
    Files.writeString(image.resolve("Dockerfile"), DOCKERFILE);
    copyProgram("etcd", image);
    Files.writeString(folder.resolve("gateway.py"), GATEWAY);
    Experiment experiment =
        new Experiment(
            "register",
            1,
            plan(VENDOR_SYSTEM, 3),
            new Experiment.Load(
                "register",
                6,
                60,
                Duration.ofMinutes(2),
                Duration.ofMillis(500),
                Client.Routing.OWN_NODE),
            new Experiment.NemesisPlan(Plan.parse(faults), Duration.ofSeconds(20)));
    return Run.of(experiment, run, Samples.DRIVERS).perform();
  }

  @Test
  void imageWithoutShellGetsFaultsOfClocksAndDisks() throws IOException {
    RunFolder run = RunFolder.create(folder, "register", Instant.now());

    RunResult result =
        runVendorImage(
            run,
            """
            plan:
              - when: operations=20
                # The entries of clients would replace the heartbeats.
                fault: cut-clients:target=all
                during:
                  - fault: stall-timers:target=leader
                    during: [{when: election, within: 30s, wait: 500ms}]
              - {when: operations=20, fault: "clock-jump:target=n1", for: 2s}
              - {when: operations=20, fault: "clock-drift:target=n2", for: 2s}
              - {when: operations=20, fault: "clock-strobe:target=n3", for: 2s}
              - {when: operations=20, fault: "disk-slow:target=n1", for: 2s}
              - {when: operations=20, fault: "disk-stall:target=n2", for: 2s}
              - {when: operations=20, fault: "disk-error:target=n3", for: 2s}
            end: {quiet: until-recovered}
            """);

    assertThat(result.conclusion().status()).as("%s", result.conclusion()).isEqualTo(Status.VALID);
    assertThat(result.record().events().faults())
        .extracting(RecordedFault::outcome)
        .hasSize(8)
        .containsOnly(RecordedFault.Outcome.HEALED);
    assertThat(result.record().events().leaderships().stream().map(NodePeriod::term).distinct())
        .hasSizeGreaterThan(1);
  }

  @Test
  void vendorImageIsTestedThroughAGatewayOutsideOfIt() throws IOException {
    RunFolder run = RunFolder.create(folder, "register", Instant.now());

    RunResult result =
        runVendorImage(
            run,
            """
            plan:
              - when: operations=30
                fault: isolate:target=leader,direction=both
                during: [{when: election, within: 30s, wait: 500ms}]
              - {when: operations=30, fault: "pause:target=all", for: 100ms}
              - {when: operations=30, fault: "kill:target=n2", for: 300ms}
            end: {quiet: until-recovered}
            """);

    assertThat(result.conclusion().status()).as("%s", result.conclusion()).isEqualTo(Status.VALID);
    assertThat(result.record().events().faults())
        .extracting(RecordedFault::outcome)
        .hasSize(3)
        .containsOnly(RecordedFault.Outcome.HEALED);
    assertThat(result.record().events().leaderships().stream().map(NodePeriod::term).distinct())
        .hasSizeGreaterThan(1);
    assertThat(ExperimentFile.read(run.experiment()).versions().system())
        .matches("image localhost/labrys-built:\\w+ sha256:\\w{64}");
  }

  @Test
  void nodeKeepsItsDataAndConfigurationInAnotherImage() throws IOException {
    for (String name : List.of("old", "new")) {
      Files.writeString(
          Files.createDirectory(folder.resolve(name)).resolve("Dockerfile"),
          "FROM scratch\nCOPY root/ /\nUSER 1001\nENV RELEASE=%s\n".formatted(name));
      copyProgram("bash", folder.resolve(name));
    }
    String system =
        """
        name: shell
        image: ./old
        start: bash {templates}/node.sh
        templates:
          node.sh: |
            echo {id} ${RELEASE} >>{data}/starts
            echo $(<{data}/starts) READY
            coproc read; wait
        ready: READY
        setup: [{run: [bash, -c, 'echo setup >>{data}/starts']}]
        commands: {broken: {run: [bash, -c, 'echo $RELEASE; exit 3']}}
        election-timeout: 1s
        """;
    ClusterPlan plan =
        plan(system, 1).overriding(Settings.of("upgrade-to=" + folder.resolve("new")));
    RunFolder run = RunFolder.create(folder, "images", Instant.now());
    NodeId node = NodeId.numbered(1);

    try (StartedCluster started =
        ((RealDriver) Samples.DRIVERS.of(plan)).start(run, new Seed(1), Set.of())) {
      Cluster cluster = started.cluster();
      cluster.select(node, Release.NEWER);
      cluster.act(NodeAction.KILL, node);
      cluster.act(NodeAction.START, node);

      assertThat(cluster.as(Cluster.Logs.class).log(node).orElseThrow())
          .content()
          .contains("n1 old setup n1 new READY");
      assertThatThrownBy(
              () -> cluster.runbook().commands().getFirst().task().perform(cluster.access(node)))
          .hasMessage("the command exited with code 3: new");
    }
  }

  @Test
  void runsHostProgramsWithoutImage() throws IOException {
    Files.writeString(
        folder.resolve("node.py"),
        """
        import os, socket, sys, time
        time.sleep(0.3)
        with open("starts", "a") as starts:
            print(socket.gethostname(), os.access(__file__, os.W_OK), sorted(os.listdir(sys.path[0])), file=starts)
        server = socket.create_server((sys.argv[1], int(sys.argv[2])))
        time.sleep(300)
        """);
    RunFolder run = RunFolder.create(folder.resolve("runs"), "local", Instant.now());

    try (StartedCluster started = driver(plan(LOCAL_SYSTEM, 1)).start(run, new Seed(1), Set.of())) {
      ContainerCluster cluster = (ContainerCluster) started.cluster();
      NodeId node = cluster.nodes().getFirst();
      cluster.act(NodeAction.STOP, node);
      cluster.act(NodeAction.START, node);

      Optional<Path> data = cluster.data(node);
      Assumptions.assumeTrue(data.isPresent(), "this user can't read the engine's volumes");
      assertThat(data.orElseThrow().resolve("starts"))
          .as("the data survives, the script is read-only, runs are hidden, and a start waits")
          .hasContent("n1 False ['node.py', 'system.yaml']\n".repeat(2));
    }
  }

  @Test
  void powerLossDiscardsExactlyTheUnsyncedWrites() throws IOException {
    Files.writeString(
        folder.resolve("node.py"),
        """
        import os, socket, sys, time
        with open("log", "a", buffering=1) as log:
            print("synced", file=log)
            os.fsync(log.fileno())
            print("unsynced", file=log)
        server = socket.create_server((sys.argv[1], int(sys.argv[2])))
        time.sleep(300)
        """);
    ClusterPlan plan = plan(LOCAL_SYSTEM, 1);
    Assumptions.assumeTrue(
        Samples.DRIVERS.of(plan).capabilities().has(Capability.LOSE_UNSYNCED_WRITES));
    Experiment experiment =
        Experiment.builder(plan)
            .nemesis(
                new Experiment.NemesisPlan(
                    Plan.parse("1s..2s power-loss:target=n1"), Duration.ofSeconds(5)))
            .build();
    RunFolder run = RunFolder.create(folder.resolve("runs"), "local", Instant.now());

    try (StartedCluster started =
        driver(plan).start(run, new Seed(1), FaultPlan.needs(experiment))) {
      ContainerCluster cluster = (ContainerCluster) started.cluster();
      NodeId node = cluster.nodes().getFirst();
      cluster.act(NodeAction.CUT_POWER, node);
      cluster.act(NodeAction.START, node);

      assertThat(cluster.data(node).orElseThrow().resolve("log"))
          .hasContent("synced\nsynced\nunsynced\n");
    }
  }

  private ClusterPlan plan(String system, int nodes) throws IOException {
    Path file = Files.writeString(folder.resolve("system.yaml"), system);
    return new ClusterPlan(file.toString(), Deployment.CONTAINERS, nodes, Settings.NONE);
  }

  /// Copies an installed program and its libraries to the directory `root` of an image.
  private static void copyProgram(String name, Path image) throws IOException {
    String script =
        """
        mkdir -p root/bin && cp "$(command -v "$0")" root/bin &&
        ldd "root/bin/$0" | grep -o '/lib[^ ]*' | xargs -r cp --parents -L -t root
        """;
    Process copy = new ProcessBuilder("sh", "-c", script, name).directory(image.toFile()).start();
    assertThat(copy.onExit().join().exitValue()).isZero();
  }

  private static RealDriver driver(ClusterPlan plan) {
    return (RealDriver) Samples.DRIVERS.of(plan);
  }
}
