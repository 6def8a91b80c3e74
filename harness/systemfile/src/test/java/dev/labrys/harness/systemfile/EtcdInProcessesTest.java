package dev.labrys.harness.systemfile;

import static dev.labrys.harness.systemfile.Servers.action;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.nemesis.proxy.EmbeddedProxies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests three etcd processes, with proxies between them.
@Tag("night-systems")
@Timeout(600)
final class EtcdInProcessesTest {

  @AutoClose private final Workspace workspace = new Workspace();
  @TempDir private Path folder;
  private EmbeddedProxies links;
  private DescribedProgram etcd;
  private ProcessCluster cluster;
  private Servers servers;

  @BeforeEach
  void start() throws IOException {
    etcd = Servers.program(workspace, Deployment.PROCESSES);
    Seed seed = new Seed(1);
    links = new EmbeddedProxies(Optional.empty(), seed, _ -> true);
    cluster =
        ProcessCluster.start(ProcessOptions.of(folder.resolve("run"), 3).withLinks(links), etcd);
    servers = new Servers(etcd, cluster);
  }

  @AfterEach
  void end() throws IOException {
    if (links != null) {
      try (EmbeddedProxies _ = links;
          DescribedProgram _ = etcd) {
        if (cluster != null) {
          cluster.close();
        }
      }
    }
  }

  @Test
  void isolatedLeaderIsReplacedAndRejoins() throws IOException {
    NodeId old = servers.leader(cluster.nodes());
    servers.write(old, 1);

    cluster.network(servers.cutOff(old));
    List<NodeId> rest = servers.without(old);
    servers.write(rest.getFirst(), 2);
    servers.leader(rest);
    Reply cutOff = servers.ask(old, action("register", "write", Value.of(3)));
    assertThat(cutOff.outcome()).isNotInstanceOf(Outcome.Ok.class);
    cluster.network(Map.of());

    assertThat(servers.read(old)).isIn(Value.of(2), Value.of(3));
  }

  @Test
  void acknowledgedWritesSurviveKillingAllNodes() throws IOException {
    NodeId first = cluster.nodes().getFirst();
    servers.write(first, 1);

    for (NodeId node : cluster.nodes()) {
      cluster.act(NodeAction.KILL, node);
    }
    Reply refused = servers.ask(first, action("register", "write", Value.of(2)));
    for (NodeId node : cluster.nodes()) {
      cluster.act(NodeAction.START, node);
    }

    assertThat(refused.outcome()).isNotInstanceOf(Outcome.Ok.class);
    assertThat(servers.read(first)).isIn(Value.of(1), Value.of(2));
  }

  @Test
  void transfersLeadership() throws IOException {
    NodeId next = servers.without(servers.leader(cluster.nodes())).getFirst();

    cluster.transfer(next);

    assertThat(servers.leader(List.of(next))).isEqualTo(next);
  }

  @Test
  void objectsConformToTheirModels() {
    NodeId node = servers.leader(cluster.nodes());

    assertThat(servers.answer(node, action("cas-register", "read", Value.nil())))
        .isEqualTo(Value.nil());
    Value swap = Value.sequence(Value.of(1), Value.of(2));
    assertThat(servers.ask(node, action("cas-register", "cas", swap)).outcome())
        .isEqualTo(Outcome.ok(Value.of(false)));
    servers.answer(node, action("cas-register", "write", Value.of(1)));
    assertThat(servers.answer(node, action("cas-register", "cas", swap))).isEqualTo(Value.of(true));
    assertThat(servers.answer(node, action("cas-register", "read", Value.nil())))
        .isEqualTo(Value.of(2));

    servers.answer(node, action("append", "append", Value.of("first")));
    servers.answer(node, action("append", "append", Value.of(2)));
    assertThat(servers.answer(node, action("append", "read", Value.nil())))
        .isEqualTo(Value.sequence(Value.of("first"), Value.of(2)));

    servers.answer(node, action("counter", "add", Value.of(5)));
    assertThat(
            servers.answer(
                servers.without(node).getFirst(), action("counter", "read", Value.nil())))
        .isEqualTo(Value.of(5));
  }
}
