package dev.labrys.harness.systemfile;

import static dev.labrys.harness.systemfile.Servers.action;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.ContainerLeftovers;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.container.Image;
import dev.labrys.cluster.container.ImageBuild;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.record.NodeState;
import dev.labrys.nemesis.proxy.EmbeddedProxies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests three containers of etcd, with proxies between them.
@Tag("night-systems")
@Timeout(600)
final class EtcdInContainersTest {
  @AutoClose private final Workspace workspace = new Workspace();
  @TempDir private Path folder;

  @Test
  void killedOrIsolatedLeaderIsReplacedAndRejoins() throws IOException {
    ImageRecipe recipe =
        workspace.image(
            Systems.named("etcd"),
            SystemSettings.of(Deployment.CONTAINERS),
            NodeId.numbered(1),
            Optional.empty());
    Engine engine = Engine.find();
    Image image = new ImageBuild(engine).ensure(recipe);
    String run;
    try (EmbeddedProxies links = new EmbeddedProxies(Optional.empty(), new Seed(1), _ -> true);
        DescribedProgram etcd = Servers.program(workspace, Deployment.CONTAINERS);
        ContainerCluster cluster =
            ContainerCluster.start(
                engine, image, ClusterOptions.of(folder, 3).withLinks(links), etcd)) {
      run = cluster.run();
      assertThat(new ContainerLeftovers(engine).find(RunsToClean.ALL)).anyMatch(isOf(run));
      replaceKilledLeader(new Servers(etcd, cluster));
      replaceMuteLeader(new Servers(etcd, cluster));
      replaceIsolatedLeader(new Servers(etcd, cluster));
      replaceMember(new Servers(etcd, cluster));
    }

    assertThat(new ContainerLeftovers(engine).find(RunsToClean.ALL)).noneMatch(isOf(run));
  }

  private static Predicate<String> isOf(String run) {
    return name -> name.contains(run);
  }

  private static void replaceKilledLeader(Servers servers) throws IOException {
    NodeId old = servers.leader(servers.cluster().nodes());
    servers.write(old, 1);

    servers.cluster().act(NodeAction.KILL, old);
    List<NodeId> rest = servers.without(old);
    servers.write(rest.getFirst(), 2);

    servers.leader(rest);
    servers.cluster().act(NodeAction.START, old);
    assertThat(servers.read(old)).isEqualTo(Value.of(2));
  }

  /// The leader receives messages, but cannot send any.
  private static void replaceMuteLeader(Servers servers) throws IOException {
    NodeId old = servers.leader(servers.cluster().nodes());
    Map<DirectedLink, LinkState> cut = new HashMap<>();
    servers
        .without(old)
        .forEach(other -> cut.put(DirectedLink.between(old, other), LinkState.Blocked.HELD));

    servers.cluster().network(cut);
    NodeId next = servers.leader(servers.without(old));
    servers.cluster().network(Map.of());

    servers.write(next, 3);
    assertThat(servers.read(old)).isIn(Value.of(2), Value.of(3));
  }

  private static void replaceIsolatedLeader(Servers servers) throws IOException {
    NodeId old = servers.leader(servers.cluster().nodes());

    servers.cluster().network(servers.cutOff(old));
    List<NodeId> rest = servers.without(old);
    servers.write(rest.getFirst(), 4);

    servers.leader(rest);
    assertThat(servers.ask(old, action("register", "write", Value.of(5))).outcome())
        .isNotInstanceOf(Outcome.Ok.class);
    servers.cluster().network(Map.of());
    assertThat(servers.read(old)).isIn(Value.of(4), Value.of(5));
  }

  private static void replaceMember(Servers servers) {
    NodeId node = servers.without(servers.leader(servers.cluster().nodes())).getFirst();

    servers.changeMembers(servers.without(node));
    assertThat(servers.cluster().state(node)).isEqualTo(NodeState.STOPPED);
    servers.write(servers.without(node).getFirst(), 6);
    servers.changeMembers(servers.cluster().nodes());

    assertThat(servers.read(node)).isIn(Value.of(5), Value.of(6));
  }
}
