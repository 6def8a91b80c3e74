package dev.labrys.cluster.kubernetes;

import dev.labrys.cluster.existing.PodSelection;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// A pod as Kubernetes last reported it, and the container in it that runs the system.
record PodView(Pod pod, PodSelection selection) {
  String name() {
    return pod.getMetadata().getName();
  }

  String uid() {
    return pod.getMetadata().getUid();
  }

  Optional<String> ip() {
    return Optional.ofNullable(pod.getStatus().getPodIP());
  }

  boolean isBeingDeleted() {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  String container() {
    return selection
        .container()
        .or(() ->
            Optional.ofNullable(
                pod.getMetadata().getAnnotations().get("kubectl.kubernetes.io/default-container")))
        .orElseGet(() -> pod.getSpec().getContainers().getFirst().getName());
  }

  Optional<ContainerStatus> status() {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(each -> each.getName().equals(container()))
        .findFirst();
  }

  /// Returns the runtime's ID of the container while it runs. It changes with each restart.
  Optional<String> runningId() {
    return status()
        .filter(status -> status.getState().getRunning() != null && !isBeingDeleted())
        .map(status -> status.getContainerID().replaceFirst(".*://", "").replaceAll("\\W", ""));
  }

  /// Returns whether other containers of the pod can signal the system. They cannot if it is PID 1
  /// of the namespace that they join: the kernel silently ignores the signal.
  boolean sharesProcesses() {
    return Boolean.TRUE.equals(pod.getSpec().getShareProcessNamespace())
        || Boolean.TRUE.equals(pod.getSpec().getHostPID());
  }

  /// Returns why deleting this pod would do more than restart the node; empty if it would not.
  Optional<String> deletionProblem() {
    if (pod.getMetadata().getOwnerReferences().stream()
        .map(OwnerReference::getController)
        .noneMatch(Boolean.TRUE::equals)) {
      return Optional.of("the pod %s has no controller that would replace it".formatted(name()));
    }
    return pod.getSpec().getVolumes().stream()
            .anyMatch(
                volume -> volume.getPersistentVolumeClaim() != null || volume.getHostPath() != null)
        ? Optional.empty()
        : Optional.of(
            "the pod %s has no persistent volume, so it would lose its data".formatted(name()));
  }

  /// Returns the configured port, the one named `client`, or the only one.
  int clientPort() throws IOException {
    List<ContainerPort> ports =
        pod.getSpec().getContainers().stream()
            .filter(each -> each.getName().equals(container()))
            .map(Container::getPorts)
            .flatMap(List::stream)
            .toList();
    return selection
        .port()
        .or(() ->
            ports.stream()
                .filter(port -> ports.size() == 1 || "client".equals(port.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst())
        .orElseThrow(() ->
            new IOException(
                "the container %s of %s has no port named 'client': add 'port' to 'kubernetes'"
                    .formatted(container(), name())));
  }
}
