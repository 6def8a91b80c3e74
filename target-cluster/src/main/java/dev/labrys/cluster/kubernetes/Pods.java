package dev.labrys.cluster.kubernetes;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.existing.ClusterFile.Consent;
import dev.labrys.cluster.existing.ExistingNode;
import dev.labrys.cluster.existing.ExistingNodes;
import dev.labrys.cluster.existing.PodSelection;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.cluster.watch.NodeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The pods of an existing cluster, selected by their labels, whatever their owner is.
///
/// The pods of a role become its nodes in the order of their names. A new pod takes the place of a
/// deleted one with the same name, or else of any deleted one of its role. Clients connect through
/// the API server.
public final class Pods implements ExistingNodes {
  private static final Duration WATCH_INTERVAL = Duration.ofMillis(500);

  private final ClusterFile file;
  private final PodSelection selection;
  private final KubernetesApi api;
  private final SortedMap<NodeId, PodNode> nodes = new TreeMap<>();
  private final Map<String, List<PodNode>> roles = new TreeMap<>();
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(2, Thread.ofPlatform().daemon().name("pods").factory());
  private volatile Optional<KernelLinks> links = Optional.empty();
  private volatile Optional<Cluster.HostListener> listener = Optional.empty();

  /// The pods for which the rules of the links were last applied.
  private List<String> linkedPods = List.of();

  private Pods(ClusterFile file) throws IOException {
    this.file = file;
    this.selection = file.kubernetes().orElseThrow();
    this.api = KubernetesApi.connect(selection.context(), Optional.of(selection.namespace()));
  }

  /// Returns `file` with the names of its nodes, for which this asks Kubernetes if they are pods.
  public static ClusterFile withNodes(ClusterFile file) throws IOException {
    if (file.kubernetes().isEmpty()) {
      return file;
    }
    try (Pods pods = new Pods(file)) {
      return file.withPods(List.copyOf(pods.select().keySet()));
    }
  }

  private SequencedMap<NodeId, Map.Entry<String, PodView>> select() throws IOException {
    SequencedMap<NodeId, Map.Entry<String, PodView>> selected = new LinkedHashMap<>();
    for (String role : selection.selectors().keySet()) {
      List<PodView> pods = select(role).stream().filter(pod -> !pod.isBeingDeleted()).toList();
      if (pods.isEmpty()) {
        throw new IOException(
            "no pod in the namespace %s has the labels %s"
                .formatted(selection.namespace(), selection.selectors().get(role)));
      }
      for (int index = 0; index < pods.size(); index++) {
        selected.put(new NodeId(role + (index + 1)), Map.entry(role, pods.get(index)));
      }
    }
    if (selected.values().stream().map(pod -> pod.getValue().uid()).distinct().count()
        < selected.size()) {
      throw new IOException("a pod matches the selectors of two roles");
    }
    return selected;
  }

  private List<PodView> select(String role) throws IOException {
    return api.select(Objects.requireNonNull(selection.selectors().get(role))).stream()
        .map(pod -> new PodView(pod, selection))
        .toList();
  }

  /// Connects to the pods.
  ///
  /// @param logs the folder for their logs
  public static Pods connect(ClusterFile file, Program program, Path logs) throws IOException {
    Pods pods = new Pods(file);
    try {
      SequencedMap<NodeId, Map.Entry<String, PodView>> selected = pods.select();
      if (!List.copyOf(selected.keySet()).equals(file.nodes())) {
        throw new IOException(
            "the number of pods has changed: expected the nodes %s, but found %s"
                .formatted(file.nodes(), selected.keySet()));
      }
      for (Map.Entry<NodeId, Map.Entry<String, PodView>> each : selected.entrySet()) {
        NodeLog log = new NodeLog(logs.resolve(each.getKey() + ".log"), program.crashMessages());
        PodNode node =
            new PodNode(pods.api, each.getKey(), each.getValue().getValue(), log, pods::helpersOf);
        pods.nodes.put(each.getKey(), node);
        pods.roles.computeIfAbsent(each.getValue().getKey(), _ -> new ArrayList<>()).add(node);
      }
      return pods;
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, pods);
      throw e;
    }
  }

  private HelperContainers helpersOf(PodView pod) {
    return new HelperContainers(
        api,
        file,
        pod,
        lease ->
            lease.watch(
                new Cluster.HostListener() {
                  @Override
                  public void stalled(String host, long startNanos, long nanos) {
                    listener.ifPresent(each -> each.stalled(host, startNanos, nanos));
                  }

                  // The lease of a pod ends when the pod is deleted, which is reported as an exit
                  // of its node.
                  @Override
                  public void lost(long sinceNanos, String reason) {
                    threads.execute(() -> {
                      if (!isDeleted(pod)) {
                        listener.ifPresent(each -> each.lost(sinceNanos, reason));
                      }
                    });
                  }
                }));
  }

  private boolean isDeleted(PodView pod) {
    if (nodes.values().stream()
        .noneMatch(node -> !node.isGone() && node.pod().uid().equals(pod.uid()))) {
      return true;
    }
    try {
      return api.find(pod.name())
          .map(found -> new PodView(found, selection))
          .filter(found -> found.uid().equals(pod.uid()) && !found.isBeingDeleted())
          .isEmpty();
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public ExistingNode get(NodeId node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  @Override
  public Links links() {
    try {
      TryAll.forEachInParallel(nodes.values(), PodNode::endpoint);
      links = Optional.of(KernelLinks.between(this::endpoints));
      return links.get();
    } catch (IOException e) {
      return KernelLinks.unavailable(String.valueOf(e.getMessage()));
    }
  }

  private List<KernelLinks.Endpoint> endpoints() {
    List<KernelLinks.Endpoint> endpoints = new ArrayList<>();
    try {
      for (PodNode node : nodes.values()) {
        node.endpoint().ifPresent(endpoints::add);
      }
      return endpoints;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void acquire() throws IOException {
    TryAll.forEachInParallel(
        nodes.values(),
        node -> TryAll.forEach(node.helpers().leases(), HostLease::acquireExclusively));
    repeat(this::refresh);
    repeat(this::restoreLinks);
  }

  private void repeat(Timeline.Work task) {
    Runnable attempt =
        () -> {
          try {
            task.perform();
          } catch (IOException | UncheckedIOException _) {
            // The API server may be briefly unavailable; the next attempt catches up.
          }
        };
    var _ =
        threads.scheduleWithFixedDelay(
            attempt, 0, WATCH_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void refresh() throws IOException {
    for (Map.Entry<String, List<PodNode>> role : roles.entrySet()) {
      List<PodView> unassigned = new ArrayList<>(select(role.getKey()));
      for (PodNode node : role.getValue()) {
        Optional<PodView> same =
            unassigned.stream().filter(pod -> pod.uid().equals(node.pod().uid())).findFirst();
        same.ifPresent(unassigned::remove);
        node.update(same);
      }
      unassigned.removeIf(PodView::isBeingDeleted);
      for (PodView pod : unassigned) {
        Optional<PodNode> vacant =
            role.getValue().stream()
                .filter(PodNode::isGone)
                .max(Comparator.comparing(node -> node.pod().name().equals(pod.name())));
        if (vacant.isPresent()) {
          vacant.get().update(Optional.of(pod));
        }
      }
    }
  }

  /// Applies the network faults again once a pod has been replaced, because the rules match
  /// addresses and end with their pod.
  private void restoreLinks() throws IOException {
    List<String> current =
        nodes.values().stream()
            .filter(node -> !node.isGone() && node.pod().runningId().isPresent())
            .map(node -> node.pod().uid())
            .toList();
    if (links.isPresent() && !current.equals(linkedPods)) {
      links.get().apply();
      linkedPods = current;
    }
  }

  @Override
  public void watchHosts(Cluster.HostListener other) {
    listener = Optional.of(other);
  }

  @Override
  public Duration maxRestartDelay() {
    return PodNode.RESTART_TIMEOUT;
  }

  @Override
  public List<Leftovers> leftovers() {
    return nodes.values().stream()
        .flatMap(node -> node.helpers().leases().stream())
        .map(HostLease::siblings)
        .toList();
  }

  @Override
  public List<String> missingPermissions() {
    record Need(String verb, String subresource, boolean isNeeded, String cost) {
      String describe() {
        return "missing permission '%s %s': %s"
            .formatted(verb, subresource.isEmpty() ? "pods" : "pods/" + subresource, cost);
      }
    }
    boolean hasFaults = file.allows(Consent.FAULTS);
    String pod = nodes.firstEntry().getValue().pod().name();
    return Stream.of(
            new Need("get", "portforward", true, "clients cannot connect"),
            new Need("get", "log", true, "no logs are collected, so crashes can go unnoticed"),
            new Need(
                "patch",
                "ephemeralcontainers",
                hasFaults,
                "no helper container can be added to inject faults"),
            new Need("get", "exec", hasFaults, "no kills, pauses or network faults"),
            new Need(
                "create",
                "",
                hasFaults && selection.useHostPid(),
                "no hostPID pod, so no kills or pauses"))
        .filter(need -> need.isNeeded() && !api.can(need.verb(), need.subresource(), pod))
        .map(Need::describe)
        .toList();
  }

  @Override
  public void release() throws IOException {
    threads.shutdownNow();
    TryAll.forEachInParallel(nodes.values(), node -> node.helpers().close());
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    try (api) {
      TryAll.forEachInParallel(nodes.values(), PodNode::close);
    }
  }
}
