package dev.labrys.repro;

import dev.labrys.cluster.Deployment;
import dev.labrys.experiment.StartedCluster;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.store.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Runs the sleep stall scenario on several real clusters concurrently.
public final class StallSeries {
  private static final int NODES = 3;

  private final Deployment deployment;
  private final Path folder;
  private final Path registry;
  private final Consumer<StallOutcome> listener;
  private final AtomicInteger clusters = new AtomicInteger();

  /// @param deployment processes or containers
  /// @param folder the folder for the logs of each cluster
  /// @param registry the registry of running processes, used for cleanup
  /// @param listener receives each outcome, one at a time
  public StallSeries(
      Deployment deployment, Path folder, Path registry, Consumer<StallOutcome> listener) {
    this.deployment = deployment;
    this.folder = folder;
    this.registry = registry;
    this.listener = listener;
  }

  /// Runs each batch on its own cluster, one setting at a time. All settings of a batch must need
  /// the same Raft options.
  ///
  /// @return the outcomes, in the order of the batches
  /// @throws IOException if a cluster cannot be started or stopped
  /// @throws StallScriptException if a cluster does not reach a required state
  /// @throws UnsupportedOperationException if the faults are not supported on this machine
  /// @throws InterruptedException if this thread is interrupted; all clusters are stopped by then
  public List<StallOutcome> play(List<List<StallSetting>> batches)
      throws IOException, InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(
            batches.size(), Thread.ofPlatform().name("labrys-stall-", 1).factory())) {
      try {
        List<Future<List<StallOutcome>>> futures =
            batches.stream().map(batch -> threads.submit(() -> playBatch(batch))).toList();
        List<StallOutcome> all = new ArrayList<>();
        for (Future<List<StallOutcome>> future : futures) {
          all.addAll(future.get());
        }
        return all;
      } catch (ExecutionException e) {
        switch (e.getCause()) {
          case IOException io -> throw io;
          case RuntimeException unchecked -> throw unchecked;
          case null, default -> throw new IllegalStateException(e);
        }
      } finally {
        threads.shutdownNow();
      }
    }
  }

  private List<StallOutcome> playBatch(List<StallSetting> batch) throws IOException {
    RunFolder clusterFolder =
        new RunFolder(folder.resolve("cluster-" + clusters.incrementAndGet()));
    List<StallOutcome> outcomes = new ArrayList<>();
    try (StallCluster cluster = open(clusterFolder, batch.getFirst().cure())) {
      for (StallSetting setting : batch) {
        StallOutcome outcome = StallScript.play(cluster, setting);
        outcomes.add(outcome);
        notifyListener(outcome);
      }
    }
    clusterFolder.deleteNodeData();
    return outcomes;
  }

  /// Starts a cluster. Synchronized because the first call may have to build the shared container
  /// image.
  private synchronized StallCluster open(RunFolder clusterFolder, Mitigation cure)
      throws IOException {
    ClusterPlan plan = new ClusterPlan("labrys-raft", deployment, NODES, cure.options());
    return new RealStallCluster(StartedCluster.open(plan, clusterFolder, registry));
  }

  private synchronized void notifyListener(StallOutcome outcome) {
    listener.accept(outcome);
  }
}
