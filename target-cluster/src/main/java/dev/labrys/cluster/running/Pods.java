package dev.labrys.cluster.running;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Timeline;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The connection to the pods of a cluster; there are none unless it runs on Kubernetes.
///
/// Each pod has a stable client address: its DNS name inside the cluster, and a forwarded local
/// port outside.
public final class Pods implements Closeable {
  private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(20);
  private static final long FORWARD_INTERVAL_MILLIS = 250;
  private static final long WATCH_INTERVAL_MILLIS = 2_000;

  private final ClusterFile file;
  private final SequencedMap<NodeId, Pod> pods = new LinkedHashMap<>();
  private final Map<NodeId, Process> forwarders = new ConcurrentHashMap<>();
  private final Map<NodeId, Follower> followers = new ConcurrentHashMap<>();
  private final Set<DirectedLink> used = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(2, Thread.ofPlatform().daemon().name("pods").factory());

  /// The process that copies the log of one container.
  private record Follower(String containerId, Process process) {}

  private Pods(ClusterFile file) {
    this.file = file;
  }

  /// Makes the client addresses in [#file] reachable until this is closed.
  public static Pods connect(ClusterFile file) throws IOException {
    Pods pods = find(file);
    try {
      if (file.kubernetes().flatMap(StatefulSet::context).isPresent()) {
        pods.forwardAll();
      }
      return pods;
    } catch (IOException e) {
      pods.close();
      throw e;
    }
  }

  /// Finds the pods without connecting to them.
  static Pods find(ClusterFile file) throws IOException {
    Pods found = new Pods(file);
    if (file.kubernetes().isPresent()) {
      StatefulSet set = file.kubernetes().get();
      List<KubernetesObject> all = found.fetch();
      for (NodeId node : file.nodes().keySet()) {
        PodState state = PodState.find(set, node.name(), all);
        if (state.containerId().isEmpty()) {
          throw new IOException(
              "%s has no started container '%s': see %s"
                  .formatted(node, state.container(), set.command("describe", "pod", node.name())));
        }
        int port = state.clientPort();
        String service = state.json().text("spec", "subdomain");
        Address client =
            set.context().isPresent()
                ? new Address("127.0.0.1", FreePorts.take(1).getFirst())
                : new Address("%s.%s.%s.svc".formatted(node, service, set.namespace()), port);
        found.pods.put(node, new Pod(node.name(), state, client));
      }
    }
    return found;
  }

  private List<KubernetesObject> fetch() throws IOException {
    List<String> names = file.nodes().keySet().stream().map(NodeId::name).toList();
    return KubernetesObject.parse(file.kubernetes().orElseThrow().get("pods", names));
  }

  /// Updates the state of all pods.
  void refresh() throws IOException {
    if (!pods.isEmpty()) {
      long now = System.nanoTime();
      List<KubernetesObject> all = fetch();
      pods.values().forEach(pod -> pod.update(all, now));
    }
  }

  /// Returns the cluster file with the current addresses and shells of the pods.
  public ClusterFile file() {
    SequencedMap<NodeId, ClusterFile.Host> hosts = new LinkedHashMap<>(file.nodes());
    pods.forEach((node, pod) -> hosts.put(node, pod.host()));
    return file.withNodes(hosts);
  }

  Optional<Pod> pod(NodeId node) {
    return Optional.ofNullable(pods.get(node));
  }

  /// Returns why one of the pods cannot be killed or paused; empty if all can.
  Optional<String> signalProblem() {
    return pods.values().stream().flatMap(pod -> pod.signalProblem().stream()).findFirst();
  }

  /// Removes the links from pods that are being replaced, whose addresses may be reassigned.
  Map<DirectedLink, LinkState> withoutMissing(Map<DirectedLink, LinkState> links) {
    Map<DirectedLink, LinkState> present = new LinkedHashMap<>(links);
    pods.forEach((node, pod) -> {
      if (pod.state().ip().isEmpty()) {
        Party missing = new Party.Member(node);
        present.keySet().removeIf(link -> link.from().equals(missing) || link.to().equals(missing));
      }
    });
    return present;
  }

  /// Returns the links on which a TCP connection has been seen; empty if there is none.
  Optional<Set<DirectedLink>> usedLinks() {
    if (used.size() < pods.size() * (pods.size() - 1)) {
      pods.forEach((node, pod) -> {
        String connections = pod.connections();
        pods.forEach((peer, other) -> {
          if (!peer.equals(node) && connections.contains(" " + other.state().ip() + ":")) {
            used.add(DirectedLink.between(node, peer));
            used.add(DirectedLink.between(peer, node));
          }
        });
      });
    }
    return used.isEmpty() ? Optional.empty() : Optional.of(Set.copyOf(used));
  }

  /// Ends all waits for Kubernetes to restart a container, which it does without the runner.
  void stopWaiting() {
    pods.values().forEach(Pod::stopWaiting);
  }

  private void forwardAll() throws IOException {
    // kubectl exits when a forwarded connection fails, as it does after a kill or a replacement.
    repeat(FORWARD_INTERVAL_MILLIS, this::forward);
    Await.until(
        FORWARD_TIMEOUT,
        () ->
            pods.values().stream()
                .allMatch(pod -> !pod.state().isRunning() || pod.host().client().isOpen()));
  }

  private void forward() throws IOException {
    for (Map.Entry<NodeId, Pod> entry : pods.entrySet()) {
      Process old = forwarders.get(entry.getKey());
      PodState state = entry.getValue().state();
      if ((old == null || !old.isAlive()) && state.isRunning()) {
        String ports = entry.getValue().host().client().port() + ":" + entry.getValue().port();
        String pod = entry.getKey().name();
        forwarders.put(
            entry.getKey(),
            state.set().spawn(Redirect.DISCARD, "port-forward", "--address=127.0.0.1", pod, ports));
      }
    }
  }

  /// Polls the pods and appends their logs to files in `logs`.
  ///
  /// @param onReplaced called when a pod has a new address
  void watch(Path logs, Consumer<NodeId> onReplaced) {
    if (pods.isEmpty()) {
      return;
    }
    Instant start = Instant.now();
    boolean canReadLogs = file.kubernetes().orElseThrow().can("get", firstPod(), "log");
    Map<NodeId, String> sandboxes = new ConcurrentHashMap<>();
    pods.forEach((node, pod) -> sandboxes.put(node, pod.state().sandbox()));
    repeat(
        WATCH_INTERVAL_MILLIS,
        () -> {
          refresh();
          for (Map.Entry<NodeId, Pod> entry : pods.entrySet()) {
            NodeId node = entry.getKey();
            PodState state = entry.getValue().state();
            if (state.isRunning()
                && !state.sandbox().equals(sandboxes.put(node, state.sandbox()))) {
              Optional.ofNullable(forwarders.get(node)).ifPresent(Process::destroy);
              onReplaced.accept(node);
            }
            if (canReadLogs && !state.containerId().isEmpty()) {
              follow(node, state, logs.resolve(node + ".log"), start);
            }
          }
        });
  }

  /// Follows the log of each container from its start, since Kubernetes keeps only the last two.
  private void follow(NodeId node, PodState state, Path log, Instant start) throws IOException {
    Follower old = followers.get(node);
    boolean isFull = log.toFile().length() > ExternalCommand.MAX_OUTPUT_BYTES;
    boolean isNew = old == null || !old.containerId().equals(state.containerId());
    if (old != null && (isNew || isFull)) {
      old.process().destroy();
    }
    if (!isFull && (isNew || (old != null && !old.process().isAlive() && state.isRunning()))) {
      // A stream that broke continues after the last line that was received.
      Instant since = isNew ? start : Instant.ofEpochMilli(log.toFile().lastModified());
      Process process =
          state
              .set()
              .spawn(
                  Redirect.appendTo(log.toFile()),
                  "logs",
                  "--follow",
                  node.name(),
                  "-c",
                  state.container(),
                  "--since-time=" + since);
      followers.put(node, new Follower(state.containerId(), process));
    }
  }

  private void repeat(long intervalMillis, Timeline.Work task) {
    Runnable attempt =
        () -> {
          try {
            task.perform();
          } catch (IOException e) {
            // The API server may be briefly unavailable; the next attempt catches up.
          }
        };
    var _ = threads.scheduleWithFixedDelay(attempt, 0, intervalMillis, TimeUnit.MILLISECONDS);
  }

  private String firstPod() {
    return "pods/" + file.nodes().firstEntry().getKey();
  }

  /// Returns a line for each permission that is missing, with its consequence.
  public static List<String> missingPermissions(ClusterFile file) {
    record Need(String verb, String subresource, boolean isNeeded, String cost) {
      String describe() {
        String resource = subresource.isEmpty() ? "pods" : "pods/" + subresource;
        return "missing permission '%s %s': %s".formatted(verb, resource, cost);
      }
    }
    if (file.kubernetes().isEmpty()) {
      return List.of();
    }
    StatefulSet set = file.kubernetes().get();
    boolean isOutside = set.context().isPresent();
    boolean faults = file.allowFaults();
    boolean hostPid = faults && set.useHostPid();
    return Stream.of(
            new Need("get", "", true, "no test can run"),
            new Need(
                "create",
                "portforward",
                isOutside,
                "clients cannot connect from outside the cluster"),
            new Need("get", "log", true, "no logs are collected, so crashes can go unnoticed"),
            new Need(
                "patch",
                "ephemeralcontainers",
                faults,
                "no helper container can be added to inject faults"),
            new Need("create", "exec", faults, "no kills, pauses or network faults"),
            new Need("create", "", hostPid, "no hostPID pod, so no kills or pauses"),
            new Need("delete", "", hostPid, "a hostPID pod that has exited cannot be replaced"))
        .filter(Need::isNeeded)
        .filter(need -> !set.can(need.verb(), "pods/" + set.name() + "-0", need.subresource()))
        .map(Need::describe)
        .toList();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    Await.untilUninterruptibly(FORWARD_TIMEOUT, threads::isTerminated);
    forwarders.values().forEach(Process::destroy);
    followers.values().forEach(follower -> follower.process().destroy());
  }
}
