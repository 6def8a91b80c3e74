package dev.labrys.harness.systemfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RolesTest {
  private static final String STORE =
      """
      name: store
      election-timeout: 1s
      environment: {ROLE: "{role}", LEVEL: info}
      roles:
        placer:
          nodes: 2
          serves-clients: false
          start: placer {cluster-size} {all}
          member-format: "{number}@{dial}"
        shard:
          nodes: [east, west]
          start: shard {id} {others} --placers={all-placer}
          environment: {LEVEL: debug}
          first-node: {arguments: --bootstrap}
      """;

  @AutoClose private final Workspace workspace = new Workspace();
  @TempDir private Path folder;

  @Test
  void eachRoleHasItsOwnCommand() throws IOException {
    SystemUnderTest system = system(STORE);

    assertThat(system.fixedNodes()).contains(nodes("placer1", "placer2", "east", "west"));
    assertThat(launch(system, "placer2").command())
        .containsExactly("placer", "2", "1@placer1:1", "2@placer2:1");
    assertThat(launch(system, "east").command())
        .containsExactly(
            "shard", "east", "west=west:1", "--placers=1@placer1:1,2@placer2:1", "--bootstrap");
    assertThat(launch(system, "west").environment())
        .isEqualTo(Map.of("ROLE", "shard", "LEVEL", "debug"));
    assertThat(system.deployments()).containsExactly(Deployment.PROCESSES, Deployment.CONTAINERS);
  }

  @Test
  void eachRoleHasItsOwnImage() throws IOException {
    SystemUnderTest system =
        system(
            STORE.replace("    nodes: 2", "    image: placer:1\n    nodes: 2")
                + "image: store:1\n");
    SystemSettings containers = SystemSettings.of(Deployment.CONTAINERS);

    assertThat(nodes("placer1", "east"))
        .map(node -> workspace.image(system, containers, node, Optional.empty()))
        .containsExactly(ImageRecipe.of("placer:1"), ImageRecipe.of("store:1"));
  }

  @Test
  void otherNodesGetTheRoleInTheirName() throws IOException {
    assertThat(system(STORE).topology(nodes("db-placer-0", "west", "shard9")).roles())
        .containsExactly(
            new Topology.Role("placer", List.of("db-placer-0"), false, false),
            new Topology.Role("shard", List.of("west", "shard9"), true, false));
    assertThatThrownBy(() -> system(STORE).topology(nodes("n1")))
        .hasMessageStartingWith("the node n1 has no role");
  }

  @Test
  void composeFileInheritsRolesWithoutTheirCommands() throws IOException {
    SystemUnderTest system =
        system(
            """
            extends: kafka
            compose: {file: compose.yaml, nodes: {controller-a: 9093, k1: 9092}}
            roles: {broker: {nodes: [k1]}}
            """);

    assertThat(system.topology(system.fixedNodes().orElseThrow()).roles())
        .containsExactly(
            new Topology.Role("controller", List.of("controller-a"), false, true),
            new Topology.Role("broker", List.of("k1"), true, true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes: 2 | nodes: [east] | each in one role
          nodes: 2 | rate: 2 | unknown field 'rate'
          {all-placer} | {all-router} | unknown placeholder {all-router}
          start: placer {cluster-size} {all} | ready: up | 'start'
          environment: {LEVEL: debug} | serves-clients: false | at least one role must serve clients
          environment: {LEVEL: debug} | image: a | either all roles have an 'image', or none
          """)
  void rejectsMistakes(String right, String wrong, String message) {
    assertThatThrownBy(() -> system(STORE.replace(right, wrong))).hasMessageContaining(message);
  }

  @Test
  void findsGroupsInTheLogsOfRealProcesses() throws IOException {
    Files.writeString(
        folder.resolve("node.sh"),
        """
        [ "$1" = shard1 ] && printf 'leads a in 3\\nleads b in 1\\nfollows b in 2\\nleads c in 1\\n'
        echo up
        exec sleep 600
        """);
    SystemUnderTest system =
        system(
            """
            name: store
            election-timeout: 1s
            start: sh {here}/node.sh {id}
            ready: up
            roles:
              router: {nodes: 1}
              shard:
                nodes: 2
                leader: {log: leads, until: follows, group: 's (\\w+) in', term: 'in (\\d+)'}
            """);
    Program program = workspace.program(system, SystemSettings.of(Deployment.PROCESSES));
    ClusterOptions options =
        ClusterOptions.of(folder.resolve("nodes"), system.fixedNodes().orElseThrow());
    NodeStatus silent = new NodeStatus(false, NodeStatus.NO_TERM, -1);

    try (Closeable _ = (Closeable) program;
        ProcessCluster cluster = ProcessCluster.start(ProcessOptions.of(options), program)) {
      assertThat(nodes("shard1", "shard2", "router1"))
          .map(node ->
              cluster
                  .groups(node, Program.STATUS_TIMEOUT)
                  .<Map<String, NodeStatus>>map(Map::copyOf))
          .containsExactly(
              Optional.of(
                  Map.of("a", new NodeStatus(true, 3, -1), "c", new NodeStatus(true, 1, -1))),
              Optional.of(Map.of("a", silent, "c", silent)),
              Optional.empty());
    }
  }

  @Test
  void parsesTheReplyToGroups() throws MalformedReplyException {
    assertThat(LineStatus.parseGroups("meta leader 2 9; s.1 follower"))
        .isEqualTo(
            Map.of("meta", new NodeStatus(true, 2, 9), "s.1", new NodeStatus(false, -1, -1)));
    assertThat(LineStatus.parseGroups("")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader 2", "a leader; a follower", "a leader;", "a candidate 2"})
  void rejectsAMalformedReplyToGroups(String reply) {
    assertThatThrownBy(() -> LineStatus.parseGroups(reply))
        .isInstanceOf(MalformedReplyException.class);
  }

  private SystemUnderTest system(String text) throws IOException {
    return Systems.named(Files.writeString(folder.resolve("store.yaml"), text).toString());
  }

  private static List<NodeId> nodes(String... names) {
    return Stream.of(names).map(NodeId::new).toList();
  }

  private Launch launch(SystemUnderTest system, String node) throws IOException {
    Program program = workspace.program(system, SystemSettings.of(Deployment.PROCESSES));
    try (Closeable _ = (Closeable) program) {
      return program.launch(new Setup(new NodeId(node), system.fixedNodes().orElseThrow()));
    }
  }

  private record Setup(NodeId node, List<NodeId> nodes) implements NodeSetup {
    @Override
    public List<NodeId> members() {
      return nodes;
    }

    @Override
    public Path data() {
      return Path.of("/data");
    }

    @Override
    public Address listen(String port) {
      return peer(node);
    }

    @Override
    public Address advertised(NodeId other, String port) {
      return peer(other);
    }

    @Override
    public Address peer(NodeId peer) {
      return new Address(peer.name(), 1);
    }
  }
}
