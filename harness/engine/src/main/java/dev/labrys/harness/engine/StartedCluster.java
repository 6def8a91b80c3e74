package dev.labrys.harness.engine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Client.Routing;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.LogPatterns;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.existing.ExistingCluster;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.watch.LogTail;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// A real cluster that is ready for clients. If the run started it, this also owns its links.
public final class StartedCluster implements AutoCloseable {

  /// Closes the cluster, and what the run holds besides: its links, or the keys and the lock of an
  /// existing cluster.
  private final Closeable removal;

  private final Program program;
  private final Cluster cluster;

  /// Identifies the image of the nodes, if they run in one.
  private final Optional<String> image;

  private Optional<String> linkRemark = Optional.empty();

  StartedCluster(Closeable removal, Program program, Cluster cluster, Optional<String> image) {
    this.removal = removal;
    this.program = program;
    this.cluster = cluster;
    this.image = image;
  }

  /// Returns an action that releases the resources of a program, such as its gateways.
  public static Closeable closer(Program program) {
    return program instanceof Closeable closeable ? closeable : () -> {};
  }

  /// Starts nodes that use the given links.
  @FunctionalInterface
  interface Starter {
    Cluster start(Links links) throws IOException;
  }

  /// Opens the links of `plan`, and starts its nodes.
  static StartedCluster start(
      ClusterPlan plan, Seed seed, Program program, Optional<String> image, Starter nodes)
      throws IOException {
    return start(
        ProvisionedLinks.open(plan.links(), plan.tested().framing(), seed), program, image, nodes);
  }

  /// Starts nodes on open links, which the result owns.
  static StartedCluster start(
      ProvisionedLinks links, Program program, Optional<String> image, Starter nodes)
      throws IOException {
    try {
      Cluster cluster = nodes.start(links.links());
      try {
        setUp(program, cluster);
      } catch (IOException | RuntimeException e) {
        TryAll.closeAfter(e, cluster::close);
        throw e;
      }
      StartedCluster started =
          new StartedCluster(
              () -> {
                try (links) {
                  cluster.close();
                }
              },
              program,
              cluster,
              image);
      started.linkRemark = links.remark();
      return started;
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, closer(program));
      TryAll.closeAfter(e, links);
      throw e;
    }
  }

  /// Returns [ProvisionedLinks#remark].
  Optional<String> linkRemark() {
    return linkRemark;
  }

  /// Performs the setup steps of a system whose nodes are up.
  public static void setUp(Program program, Cluster cluster) throws IOException {
    setUp(program, cluster, program.runbook().setup());
  }

  static void setUp(Program program, Cluster cluster, List<Runbook.Step> steps) throws IOException {
    if (!steps.isEmpty()) {
      // Creating a client starts the gateways.
      try (Client _ = client(program, cluster, 0, Routing.LEADER)) {
        program.runbook().perform(steps, Runbook.nodesOf(cluster));
      }
    }
  }

  public Cluster cluster() {
    return cluster;
  }

  /// Returns whether this is an existing cluster, which outlives the run.
  boolean isExternal() {
    return cluster instanceof ExistingCluster;
  }

  /// Returns the version that the system reports and the identity of its image, if there are any.
  Optional<String> version() {
    Address first =
        cluster
            .as(Cluster.Addressable.class)
            .address(cluster.nodes().getFirst(), new Party.Clients());
    Optional<String> reported =
        program
            .find(Program.Diagnostics.class)
            .flatMap(diagnostics -> diagnostics.version(_ -> first))
            .map(String::strip);
    return Stream.concat(reported.stream(), image.map(name -> "image " + name).stream())
        .reduce((version, name) -> version + ", " + name);
  }

  /// Records the first crash message in each log that could not be followed during the run.
  void recordLoggedCrashes(RunRecorder recorder) throws IOException {
    for (NodeId node : cluster.nodes()) {
      if (isExternal()) {
        Optional<Path> file = cluster.as(Cluster.Logs.class).log(node);
        if (file.isPresent()) {
          cluster
              .as(Cluster.Monitored.class)
              .liveLog(node)
              .takeCrashLine()
              .ifPresent(line ->
                  recorder.record(
                      new Entry.CrashLogged(node.name(), LogTail.truncateLine(line), 0)));
        }
      }
    }
  }

  /// Records how often the log of each node shows each milestone.
  void recordMilestones(LogPatterns patterns, RunRecorder recorder) throws IOException {
    if (patterns.patterns().isEmpty()) {
      return;
    }
    for (NodeId node : cluster.nodes()) {
      Optional<Path> log = cluster.as(Cluster.Logs.class).log(node).filter(Files::exists);
      if (log.isPresent()) {
        patterns
            .count(log.get())
            .forEach((milestone, count) ->
                recorder.record(new Entry.MilestoneLogged(node.name(), milestone, count)));
      }
    }
  }

  public Program program() {
    return program;
  }

  /// Returns a remark for each node whose log was trimmed.
  List<String> trimmedLogs() {
    List<String> remarks = new ArrayList<>();
    for (NodeId node : cluster.nodes()) {
      long removed =
          cluster instanceof Cluster.Monitored local ? local.liveLog(node).removedBytes() : 0;
      if (removed > 0) {
        remarks.add(
            "the log of %s exceeded %d MiB: %d MiB were removed from its middle"
                .formatted(node, NodeLog.MAX_BYTES >> 20, removed >> 20));
      }
    }
    return remarks;
  }

  /// Returns a client that is assigned to a node round-robin by `number`.
  public Client client(int number, Routing routing) {
    return client(program, cluster, number, routing);
  }

  static Client client(Program program, Cluster cluster, int number, Routing routing) {
    List<NodeId> nodes = new ArrayList<>(cluster.nodes());
    Collections.rotate(nodes, -(number % nodes.size()));
    SequencedMap<NodeId, Address> addresses = new LinkedHashMap<>();
    nodes.forEach(node ->
        addresses.put(
            node, cluster.as(Cluster.Addressable.class).address(node, new Party.Clients())));
    return program.client(addresses, routing);
  }

  @Override
  public void close() throws IOException {
    try (Closeable _ = closer(program)) {
      removal.close();
    }
  }
}
