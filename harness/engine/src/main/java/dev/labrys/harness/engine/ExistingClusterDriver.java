package dev.labrys.harness.engine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client.Routing;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.existing.ExistingCluster;
import dev.labrys.cluster.existing.ExistingNodes;
import dev.labrys.cluster.existing.ShellNodes;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.kubernetes.Pods;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.links.ExistingProxies;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Uses a cluster that Labrys did not start. Each run locks it, and uses only keys with its own
/// prefix.
public record ExistingClusterDriver(ClusterPlan plan, ClusterFile file, Workspace workspace)
    implements RealDriver {
  public static final String KEY_PREFIX = "labrys/";

  @Override
  public void check() {
    List<Runbook.Step> _ = setup(program(KEY_PREFIX));
  }

  @Override
  public Capabilities capabilities() throws IOException {
    Path logs = new TemporaryFolders().create("probe");
    try (Closeable _ = TemporaryFolders.deleteLater(logs);
        ExistingCluster cluster = connect(program(KEY_PREFIX), logs)) {
      return cluster.capabilities();
    }
  }

  @Override
  public Optional<String> version() {
    return Optional.empty();
  }

  @Override
  public int parallelRuns(int processors) {
    return 1;
  }

  /// Connects to the cluster, and probes it without changing it.
  ///
  /// @param logs the folder for the logs of the nodes
  public ExistingCluster connect(Program program, Path logs) throws IOException {
    ExistingNodes nodes =
        file.kubernetes().isPresent()
            ? Pods.connect(file, program, logs)
            : ShellNodes.connect(
                file, program, logs, lease -> new ExistingProxies(file.proxies(), lease));
    try {
      return new ExistingCluster(file, nodes, program, logs);
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, nodes);
      throw e;
    }
  }

  /// Nothing is written before the run has the lock, and the lock is released last.
  @Override
  public StartedCluster start(RunFolder folder, Seed seed, Set<Capability> needs)
      throws IOException {
    file.credentials().requireReadable();
    Program program = program(KEY_PREFIX + folder.name() + "/");
    Program lockProgram = program(KEY_PREFIX);
    Deque<Closeable> steps = new ArrayDeque<>(List.of(StartedCluster.closer(lockProgram)));
    Closeable removal = () -> TryAll.forEach(steps, Closeable::close);
    try {
      ExistingCluster cluster = connect(program, Files.createDirectories(folder.nodes()));
      steps.push(cluster::close);
      requireAccess(program, cluster);
      if (isLockable()) {
        steps.push(
            ClusterLock.acquire(StartedCluster.client(lockProgram, cluster, 0, Routing.LEADER)));
      }
      steps.push(() -> removeKeys(program, cluster));
      steps.push(cluster::release);
      cluster.acquire();
      StartedCluster.setUp(program, cluster, setup(program));
      return new StartedCluster(removal, program, cluster, Optional.empty());
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, removal);
      TryAll.closeAfter(e, StartedCluster.closer(program));
      throw e;
    }
  }

  /// Returns the setup steps to perform.
  ///
  /// @throws InvalidInputException if the system has steps of its own, about which the file says
  ///   nothing
  private List<Runbook.Step> setup(Program program) {
    List<Runbook.Step> steps = program.runbook().setup();
    if (file.allows(ClusterFile.Consent.SETUP)) {
      return steps;
    }
    Optional<Runbook.Step> foreign = steps.stream().filter(step -> !step.isOwn()).findFirst();
    if (foreign.isPresent() && !file.skipsSetup()) {
      throw new InvalidInputException(
          "%s may change data outside %s: add 'allow-setup: %s' to %s, or 'allow-setup: no' if the cluster is set up already"
              .formatted(foreign.get().name(), KEY_PREFIX, file.name(), file.file().getFileName()));
    }
    return steps.stream().filter(Runbook.Step::isOwn).toList();
  }

  /// Returns whether the system has keys, one of which holds the [ClusterLock].
  boolean isLockable() {
    return plan.operations().hasKeyValue();
  }

  private void requireAccess(Program program, ExistingCluster cluster) throws IOException {
    for (NodeId node : cluster.nodes()) {
      Address client = cluster.address(node, new Party.Clients());
      if (!client.isOpen()) {
        throw new IOException(
            "%s of %s does not accept connections at %s: start it, or correct %s"
                .formatted(node, file.name(), client, file.file()));
      }
      try {
        if (program instanceof Program.KeyPrefix keys) {
          keys.checkAccess(node, client);
        }
      } catch (IOException e) {
        throw new IOException("cannot use %s: %s".formatted(node, e.getMessage()), e);
      }
    }
  }

  /// Removes the faults and keys that earlier runs left in an existing cluster.
  ///
  /// @param isForced whether to proceed even if a run may be active
  /// @param cleaned receives a description of each item that was cleaned up
  public void clean(boolean isForced, Consumer<String> cleaned) throws IOException {
    Program program = program(KEY_PREFIX);
    Path logs = new TemporaryFolders().create("clean");
    try (Closeable _ = TemporaryFolders.deleteLater(logs);
        ExistingCluster cluster = connect(program, logs);
        Closeable _ = StartedCluster.closer(program)) {
      // The faults come first, because they may keep the cluster from answering.
      TryAll.forEach(
          cluster.connection().leftovers(),
          leases -> leases.remove(isForced ? RunsToClean.ALL : RunsToClean.ORPHANS, cleaned));
      if (isLockable()) {
        ClusterLock.releaseStale(
            StartedCluster.client(program, cluster, 0, Routing.LEADER), isForced);
      }
      cleaned.accept(
          removeKeys(program, cluster)
              ? "all keys under " + KEY_PREFIX
              : "the claim of a run; its keys under %s were not removed".formatted(KEY_PREFIX));
    }
  }

  /// Removes the program's keys through every node that answers, because a node that was cut off
  /// may still pass on a write.
  private static boolean removeKeys(Program program, ExistingCluster cluster) throws IOException {
    if (!(program instanceof Program.KeyPrefix keys)) {
      return false;
    }
    boolean isRemoved = false;
    List<IOException> failures = new ArrayList<>();
    for (NodeId node : cluster.nodes()) {
      try {
        isRemoved |= keys.removeKeys(node, cluster.address(node, new Party.Clients()));
      } catch (IOException e) {
        failures.add(e);
      }
    }
    if (failures.size() == cluster.nodes().size()) {
      throw failures.getLast();
    }
    return isRemoved;
  }

  /// Returns the program whose clients prefix their keys with `keyPrefix`.
  public Program program(String keyPrefix) {
    for (Credentials.Kind kind : file.credentials().kinds()) {
      if (!plan.tested().supportedCredentials().contains(kind)) {
        throw new InvalidInputException(
            "the clients of %s do not support '%s', which the cluster file requires"
                .formatted(plan.tested().name(), kind));
      }
    }
    return workspace.program(
        plan.tested(), plan.systemSettings().forClients(keyPrefix, file.credentials()));
  }
}
