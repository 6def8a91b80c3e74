package dev.labrys.cluster.kubernetes;

import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.Script;
import dev.labrys.cluster.host.TryAll;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.EphemeralContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The containers from which the faults of one pod are injected. They survive a kill of the
/// system's container, and so do their leases.
final class HelperContainers implements Closeable {
  private static final Script HELPER = Script.of(HelperContainers.class, "helper.sh");
  private static final String PREFIX = "labrys-";
  private static final Path LEASES = Path.of("/tmp");
  private static final Duration START_TIMEOUT = Duration.ofSeconds(50);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

  private final KubernetesApi api;
  private final ClusterFile file;
  private final PodView pod;
  private final String image;
  private final Consumer<HostLease> onNewLease;
  private volatile Optional<HostLease> network = Optional.empty();
  private volatile Optional<HostLease> hostPid = Optional.empty();

  HelperContainers(
      KubernetesApi api, ClusterFile file, PodView pod, Consumer<HostLease> onNewLease) {
    this.api = api;
    this.file = file;
    this.pod = pod;
    this.image = pod.selection().image();
    this.onNewLease = onNewLease;
  }

  /// Returns the lease of an ephemeral container in the pod, which is added if necessary.
  synchronized HostLease network() throws IOException {
    if (network.isEmpty()) {
      Pod current = require(pod.name());
      String name =
          runningHelper(current).orElse(PREFIX + current.getSpec().getEphemeralContainers().size());
      if (runningHelper(current).isEmpty()) {
        EphemeralContainer helper =
            new EphemeralContainerBuilder()
                .withName(name)
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .withCommand(HELPER.command())
                .withSecurityContext(asRoot("NET_ADMIN"))
                .build();
        Pod patch =
            new PodBuilder().withNewSpec().withEphemeralContainers(helper).endSpec().build();
        KubernetesApi.call(
            "add a helper container",
            () ->
                api.pod(pod.name())
                    .subresource("ephemeralcontainers")
                    .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        api.client().getKubernetesSerialization().asJson(patch)));
      }
      network = Optional.of(awaitStart(pod.name(), name));
    }
    return network.get();
  }

  /// Returns the name of a helper that has not exited. Ephemeral containers can be neither
  /// restarted nor removed.
  private Optional<String> runningHelper(Pod current) {
    return current.getSpec().getEphemeralContainers().stream()
        .filter(each -> each.getName().startsWith(PREFIX) && each.getImage().equals(image))
        .map(EphemeralContainer::getName)
        .filter(name ->
            status(current, name)
                .filter(status -> status.getState().getTerminated() != null)
                .isEmpty())
        .findFirst();
  }

  /// Returns the lease of a container from which the system's processes can be signaled.
  synchronized HostLease signals() throws IOException {
    if (pod.sharesProcesses()) {
      return network();
    }
    if (!pod.selection().useHostPid()) {
      throw new IOException(
          "this needs 'shareProcessNamespace: true' in the pod template, or 'host-pid: yes' under"
              + " 'kubernetes'");
    }
    if (hostPid.isEmpty()) {
      String name = PREFIX + pod.uid();
      Optional<Pod> existing = api.find(name);
      if (existing
          .filter(found -> found.getStatus().getPhase().matches("Running|Pending"))
          .isEmpty()) {
        KubernetesApi.call(
            "create a hostPID pod",
            () -> {
              existing.ifPresent(_ ->
                  api.pod(name).withTimeout(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS).delete());
              return api.client()
                  .pods()
                  .inNamespace(api.namespace())
                  .resource(hostPidPod(name))
                  .create();
            });
      }
      hostPid = Optional.of(awaitStart(name, "helper"));
    }
    return hostPid.get();
  }

  /// The owner reference makes Kubernetes delete the helper together with the pod.
  private Pod hostPidPod(String name) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .addNewOwnerReference()
        .withApiVersion("v1")
        .withKind("Pod")
        .withName(pod.name())
        .withUid(pod.uid())
        .endOwnerReference()
        .endMetadata()
        .withNewSpec()
        .withNodeName(pod.pod().getSpec().getNodeName())
        .withHostPID(true)
        .withRestartPolicy("Never")
        .withAutomountServiceAccountToken(false)
        .addNewToleration()
        .withOperator("Exists")
        .endToleration()
        .addNewContainer()
        .withName("helper")
        .withImage(image)
        .withImagePullPolicy("IfNotPresent")
        .withCommand(HELPER.command())
        .withSecurityContext(asRoot())
        .endContainer()
        .endSpec()
        .build();
  }

  private static SecurityContext asRoot(String... capabilities) {
    return new SecurityContextBuilder()
        .withRunAsUser(0L)
        .withRunAsNonRoot(false)
        .withNewCapabilities()
        .withAdd(capabilities)
        .endCapabilities()
        .build();
  }

  private Pod require(String name) throws IOException {
    return api.find(name).orElseThrow(() -> new IOException("the pod %s is gone".formatted(name)));
  }

  private static Optional<ContainerStatus> status(Pod pod, String container) {
    return Stream.concat(
            pod.getStatus().getContainerStatuses().stream(),
            pod.getStatus().getEphemeralContainerStatuses().stream())
        .filter(status -> status.getName().equals(container))
        .findFirst();
  }

  private HostLease awaitStart(String podName, String container) throws IOException {
    boolean hasStarted =
        Await.until(
            START_TIMEOUT,
            () -> {
              Optional<ContainerState> state =
                  status(require(podName), container).map(ContainerStatus::getState);
              Optional<String> reason =
                  state.map(ContainerState::getWaiting).map(ContainerStateWaiting::getReason);
              if (reason.filter(each -> !STARTING.contains(each)).isPresent()
                  || state.map(ContainerState::getTerminated).isPresent()) {
                throw new IOException(
                    "the helper image %s does not start (%s): set 'image' to one with sh and nft"
                        .formatted(image, reason.orElse("it has exited")));
              }
              // Each attempt is a request, so the interval of Await would be too short.
              return state.map(ContainerState::getRunning).isPresent()
                  || !Await.sleep(POLL_INTERVAL);
            });
    if (!hasStarted) {
      throw new IOException(
          "the helper image %s has not started within %d s"
              .formatted(image, START_TIMEOUT.toSeconds()));
    }
    HostLease lease =
        new HostLease(
            new PodHost(api, podName, container), LEASES, file.name(), file.healTimeout());
    onNewLease.accept(lease);
    return lease;
  }

  /// Returns the leases of the helpers that are known to run.
  List<HostLease> leases() {
    return Stream.concat(network.stream(), hostPid.stream()).toList();
  }

  @Override
  public void close() throws IOException {
    TryAll.forEach(leases(), HostLease::close);
  }
}
