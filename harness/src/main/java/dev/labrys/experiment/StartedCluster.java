package dev.labrys.experiment;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Client.Routing;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.LogTail;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeLog;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.container.Image;
import dev.labrys.cluster.container.ImageBuild;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import dev.labrys.cluster.running.ClusterFile;
import dev.labrys.cluster.running.Pods;
import dev.labrys.cluster.running.RunningCluster;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.LinkPlan;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.Seed;
import dev.labrys.record.Entry;
import dev.labrys.record.RunRecorder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// A real cluster that is ready for clients. If the run started it, this also owns its links.
public final class StartedCluster implements AutoCloseable {
  static final String KEY_PREFIX = "labrys/";

  private static final Duration CONTAINER_START_TIMEOUT = Duration.ofSeconds(60);

  /// The links of the cluster or, for an existing cluster, the lock on it.
  private final Closeable resources;

  private final Program program;
  private final Cluster cluster;

  /// Identifies the image of the nodes, if they run in one.
  private Optional<String> image = Optional.empty();

  private StartedCluster(Closeable resources, Program program, Cluster cluster) {
    this.resources = resources;
    this.program = program;
    this.cluster = cluster;
  }

  /// Starts the cluster and waits until every node is ready.
  ///
  /// @param registry the directory in which processes are registered for cleanup
  /// @throws IOException if a node is not ready in time or no container engine is available
  static StartedCluster open(Experiment experiment, RunFolder folder, Path registry)
      throws IOException {
    Set<Capability> needs = FaultPlan.needs(experiment);
    return open(experiment.cluster(), folder, registry, new Seed(experiment.seed()), needs);
  }

  /// Starts a cluster without a run. It supports only faults that need no preparation.
  public static StartedCluster open(Experiment.ClusterPlan plan, RunFolder folder, Path registry)
      throws IOException {
    return open(plan, folder, registry, new Seed(1), Set.of());
  }

  private static StartedCluster open(
      Experiment.ClusterPlan plan,
      RunFolder folder,
      Path registry,
      Seed seed,
      Set<Capability> needs)
      throws IOException {
    if (plan.running().isPresent()) {
      return connect(plan, plan.running().get(), folder);
    }
    RunLinks runLinks = RunLinks.open(plan.links(), plan.tested().framing(), seed);
    try {
      Program program = plan.program();
      ProcessOptions processes =
          ProcessOptions.of(folder.nodes(), plan.nodes(), registry)
              .in(network(plan.links()))
              .providing(NodeProvision.forAll(needs));
      try {
        return start(plan, processes.withLinks(runLinks.links()), program, runLinks);
      } catch (IOException | RuntimeException e) {
        BestEffort.closeAfter(e, closer(program));
        throw e;
      }
    } catch (IOException | RuntimeException e) {
      BestEffort.closeAfter(e, runLinks);
      throw e;
    }
  }

  /// Connects to an existing cluster. The run only uses keys with its own prefix.
  private static StartedCluster connect(
      Experiment.ClusterPlan plan, ClusterFile running, RunFolder folder) throws IOException {
    running.credentials().requireReadable();
    Program program = plan.program(KEY_PREFIX + folder.name() + "/");
    Pods pods = Pods.connect(running);
    try {
      return claim(plan, program, pods, RunningCluster.open(pods, program, folder.nodes()));
    } catch (IOException | RuntimeException e) {
      pods.close();
      throw e;
    }
  }

  private static StartedCluster claim(
      Experiment.ClusterPlan plan, Program program, Pods pods, Cluster cluster) throws IOException {
    Program lockProgram = plan.program(KEY_PREFIX);
    try {
      requireAccess(program, cluster);
      Closeable lock = ClusterLock.acquire(client(lockProgram, cluster, 0, Routing.LEADER));
      Closeable resources =
          () -> {
            try (pods;
                Closeable _ = closer(lockProgram)) {
              lock.close();
            }
          };
      return new StartedCluster(resources, program, cluster);
    } catch (IOException | RuntimeException e) {
      BestEffort.closeAfter(e, cluster::close);
      BestEffort.closeAfter(e, closer(lockProgram));
      throw e;
    }
  }

  private static void requireAccess(Program program, Cluster cluster) throws IOException {
    for (NodeId node : cluster.nodes()) {
      try {
        program.checkAccess(cluster.address(node, new Party.Clients()));
      } catch (IOException e) {
        throw new IOException("cannot use %s: %s".formatted(node, e.getMessage()), e);
      }
    }
  }

  /// Removes the faults and keys that earlier runs left in an existing cluster.
  ///
  /// @param isForced whether to proceed even if a run may be active
  /// @return a description of each item that was cleaned up
  public static List<String> clean(Experiment.ClusterPlan plan, boolean isForced)
      throws IOException {
    try (Pods pods = Pods.connect(plan.running().orElseThrow())) {

      Program program = plan.program(KEY_PREFIX);
      SequencedMap<NodeId, Address> nodes = new LinkedHashMap<>();
      pods.file().nodes().forEach((name, host) -> nodes.put(name, host.client()));
      ClusterLock.releaseStale(program.client(nodes, Routing.LEADER), isForced);
      List<String> cleaned = new ArrayList<>(RunningCluster.clean(pods));
      cleaned.add(
          removeKeys(program, nodes.values())
              ? "all keys under " + KEY_PREFIX
              : "the claim of a run; its keys under %s were not removed".formatted(KEY_PREFIX));
      return cleaned;
    }
  }

  /// Removes the program's keys, trying each node until one succeeds.
  private static boolean removeKeys(Program program, Collection<Address> nodes) throws IOException {
    IOException lastFailure = new IOException("the cluster has no nodes");
    for (Address node : nodes) {
      try {
        return program.removeKeys(_ -> node);
      } catch (IOException e) {
        lastFailure = e;
      }
    }
    throw lastFailure;
  }

  /// Returns the network mode. Kernel packet filtering needs a separate address for each node.
  private static ProcessOptions.Network network(LinkPlan links) {
    return links instanceof LinkPlan.Kernel
        ? ProcessOptions.Network.NAMESPACES
        : ProcessOptions.Network.LOOPBACK;
  }

  /// Returns an action that releases the resources of a program, such as its gateways.
  static Closeable closer(Program program) {
    return program instanceof Closeable closeable ? closeable : () -> {};
  }

  private static StartedCluster start(
      Experiment.ClusterPlan plan, ProcessOptions processes, Program program, RunLinks links)
      throws IOException {
    return switch (plan.deployment()) {
      case PROCESSES ->
          new StartedCluster(links, program, ProcessCluster.start(processes, program));
      case CONTAINERS -> {
        Engine engine = Engine.find();
        ImageBuild images = new ImageBuild(engine);
        ImageRecipe recipe = plan.tested().image(plan.systemSettings());
        Image image = images.ensure(recipe);
        Optional<String> identity = images.identify(recipe, image);
        ClusterOptions options = processes.cluster().withStartTimeout(CONTAINER_START_TIMEOUT);
        StartedCluster started =
            new StartedCluster(
                links, program, ContainerCluster.start(engine, image, options, program));
        started.image = identity;
        yield started;
      }
      case SIMULATION, RUNNING ->
          throw new IllegalArgumentException(
              "cannot start nodes for deployment " + plan.deployment());
    };
  }

  public Cluster cluster() {
    return cluster;
  }

  /// Returns whether this is an existing cluster, which outlives the run.
  boolean isExternal() {
    return cluster instanceof RunningCluster;
  }

  /// Returns the version that the system reports and the identity of its image, if there are any.
  Optional<String> version() {
    NodeId first = cluster.nodes().getFirst();
    Optional<String> reported =
        program.version(_ -> cluster.address(first, new Party.Clients())).map(String::strip);
    return Stream.concat(reported.stream(), image.map(name -> "image " + name).stream())
        .reduce((version, name) -> version + ", " + name);
  }

  /// Records the first crash message in each log that could not be followed during the run.
  void recordLoggedCrashes(RunRecorder recorder) throws IOException {
    for (NodeId node : cluster.nodes()) {
      if (!program.crashMessages().isEmpty() && cluster.liveLog(node).isEmpty()) {
        Optional<Path> file = cluster.log(node);
        if (file.isPresent()) {
          new NodeLog(file.get(), program.crashMessages())
              .takeCrashLine()
              .ifPresent(line ->
                  recorder.record(
                      new Entry.CrashLogged(node.name(), LogTail.truncateLine(line), 0)));
        }
      }
    }
  }

  Program program() {
    return program;
  }

  /// Returns a remark for each node whose log was trimmed.
  List<String> trimmedLogs() {
    List<String> remarks = new ArrayList<>();
    for (NodeId node : cluster.nodes()) {
      long removed = cluster.liveLog(node).map(NodeLog::removedBytes).orElse(0L);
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

  private static Client client(Program program, Cluster cluster, int number, Routing routing) {
    List<NodeId> nodes = new ArrayList<>(cluster.nodes());
    Collections.rotate(nodes, -(number % nodes.size()));
    SequencedMap<NodeId, Address> addresses = new LinkedHashMap<>();
    nodes.forEach(node -> addresses.put(node, cluster.address(node, new Party.Clients())));
    return program.client(addresses, routing);
  }

  @Override
  public void close() throws IOException {
    try (Closeable _ = resources;
        Closeable _ = closer(program);
        Closeable _ = this::removeKeys) {
      cluster.close();
    }
  }

  /// Removes the run's keys from an existing cluster.
  private void removeKeys() throws IOException {
    if (cluster instanceof RunningCluster) {
      removeKeys(
          program,
          cluster.nodes().stream()
              .map(node -> cluster.address(node, new Party.Clients()))
              .toList());
    }
  }
}
