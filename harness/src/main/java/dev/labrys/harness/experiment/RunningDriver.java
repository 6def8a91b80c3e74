package dev.labrys.harness.experiment;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client.Routing;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.running.ClusterFile;
import dev.labrys.cluster.running.Pods;
import dev.labrys.cluster.running.RunningCluster;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.harness.experiment.store.RunFolder;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Uses a cluster that Labrys did not start. Each run locks it, and uses only keys with its own
/// prefix.
public record RunningDriver(ClusterPlan plan, ClusterFile file, Workspace workspace)
    implements RealDriver {
  static final String KEY_PREFIX = "labrys/";

  @Override
  public void check() {
    Program _ = program(KEY_PREFIX);
  }

  @Override
  public Capabilities capabilities() throws IOException {
    return RunningCluster.probe(file, program(KEY_PREFIX));
  }

  @Override
  public Optional<String> version() {
    return Optional.empty();
  }

  @Override
  public int parallelRuns(int processors) {
    return 1;
  }

  @Override
  public StartedCluster start(RunFolder folder, Seed seed, Set<Capability> needs)
      throws IOException {
    file.credentials().requireReadable();
    Program program = program(KEY_PREFIX + folder.name() + "/");
    Pods pods = Pods.connect(file);
    try {
      return claim(program, pods, RunningCluster.open(pods, program, folder.nodes()));
    } catch (IOException | RuntimeException e) {
      BestEffort.closeAfter(e, StartedCluster.closer(program));
      pods.close();
      throw e;
    }
  }

  private StartedCluster claim(Program program, Pods pods, Cluster cluster) throws IOException {
    Program lockProgram = program(KEY_PREFIX);
    try {
      requireAccess(program, cluster);
      StartedCluster.setUp(program, cluster);
      Closeable lock =
          isLockable()
              ? ClusterLock.acquire(StartedCluster.client(lockProgram, cluster, 0, Routing.LEADER))
              : () -> {};
      Closeable resources =
          () -> {
            try (pods;
                Closeable _ = StartedCluster.closer(lockProgram);
                lock) {
              removeKeys(program, addresses(pods));
            }
          };
      return new StartedCluster(resources, program, cluster, Optional.empty());
    } catch (IOException | RuntimeException e) {
      BestEffort.closeAfter(e, cluster::close);
      BestEffort.closeAfter(e, StartedCluster.closer(lockProgram));
      throw e;
    }
  }

  /// Returns whether the system has keys, one of which holds the [ClusterLock].
  boolean isLockable() {
    return plan.operations().hasKeyValue();
  }

  private static void requireAccess(Program program, Cluster cluster) throws IOException {
    for (NodeId node : cluster.nodes()) {
      try {
        if (program instanceof Program.KeyPrefix keys) {
          keys.checkAccess(
              node, cluster.as(Cluster.Addressable.class).address(node, new Party.Clients()));
        }
      } catch (IOException e) {
        throw new IOException("cannot use %s: %s".formatted(node, e.getMessage()), e);
      }
    }
  }

  /// Removes the faults and keys that earlier runs left in an existing cluster.
  ///
  /// @param isForced whether to proceed even if a run may be active
  /// @return a description of each item that was cleaned up
  public List<String> clean(boolean isForced) throws IOException {
    Program program = program(KEY_PREFIX);
    try (Pods pods = Pods.connect(file);
        Closeable _ = StartedCluster.closer(program)) {
      SequencedMap<NodeId, Address> nodes = addresses(pods);
      if (isLockable()) {
        ClusterLock.releaseStale(program.client(nodes, Routing.LEADER), isForced);
      }
      List<String> cleaned = new ArrayList<>(RunningCluster.clean(pods));
      cleaned.add(
          removeKeys(program, nodes)
              ? "all keys under " + KEY_PREFIX
              : "the claim of a run; its keys under %s were not removed".formatted(KEY_PREFIX));
      return cleaned;
    }
  }

  private static SequencedMap<NodeId, Address> addresses(Pods pods) {
    SequencedMap<NodeId, Address> nodes = new LinkedHashMap<>();
    pods.file().nodes().forEach((name, host) -> nodes.put(name, host.client()));
    return nodes;
  }

  /// Removes the program's keys, trying each node until one succeeds.
  private static boolean removeKeys(Program program, Map<NodeId, Address> nodes)
      throws IOException {
    IOException lastFailure = new IOException("the cluster has no nodes");
    for (Map.Entry<NodeId, Address> node : nodes.entrySet()) {
      try {
        return program instanceof Program.KeyPrefix keys
            && keys.removeKeys(node.getKey(), node.getValue());
      } catch (IOException e) {
        lastFailure = e;
      }
    }
    throw lastFailure;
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
