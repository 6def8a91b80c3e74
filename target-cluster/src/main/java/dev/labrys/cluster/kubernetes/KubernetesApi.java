package dev.labrys.cluster.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.Closeable;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The API of Kubernetes, for one namespace.
record KubernetesApi(KubernetesClient client, String namespace) implements Closeable {
  /// Connects through a context of the kubeconfig, or as the service account of the runner's pod.
  /// The current context is never used, because it may change and may be a production cluster.
  ///
  /// @param namespace empty for that of the runner's pod
  static KubernetesApi connect(Optional<String> context, Optional<String> namespace)
      throws IOException {
    if (context.isEmpty() && System.getenv("KUBERNETES_SERVICE_HOST") == null) {
      throw new IOException(
          "outside a pod, Labrys needs a 'context': see 'kubectl config get-contexts'");
    }
    Config config = call("read the kubeconfig", () -> Config.autoConfigure(context.orElse(null)));
    if (context.isPresent()
        && (config.getCurrentContext() == null
            || !context.get().equals(config.getCurrentContext().getName()))) {
      throw new IOException(
          "the kubeconfig has no context '%s': see 'kubectl config get-contexts'"
              .formatted(context.get()));
    }
    // Each connection of a client is a request.
    config.setMaxConcurrentRequests(1_000);
    config.setMaxConcurrentRequestsPerHost(1_000);
    config.setRequestRetryBackoffLimit(3);
    return new KubernetesApi(
        new KubernetesClientBuilder().withConfig(config).build(),
        namespace.orElseGet(config::getNamespace));
  }

  /// Sends a request.
  ///
  /// @param task describes it for the message "can't ..."
  static <T extends @Nullable Object> T call(String task, Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      String cause =
          e.getStatus() == null
              ? String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage())
              : e.getStatus().getMessage();
      throw new IOException("can't %s: %s".formatted(task, cause), e);
    }
  }

  PodResource pod(String name) {
    return client.pods().inNamespace(namespace).withName(name);
  }

  Optional<Pod> find(String name) throws IOException {
    return Optional.ofNullable(call("get the pod " + name, () -> pod(name).get()));
  }

  /// Returns the pods with these labels that have not finished, in the order of their names.
  List<Pod> select(String selector) throws IOException {
    return call(
            "list the pods with " + selector,
            () -> client.pods().inNamespace(namespace).withLabelSelector(selector).list())
        .getItems()
        .stream()
        .filter(pod ->
            !Set.of("Succeeded", "Failed").contains(String.valueOf(pod.getStatus().getPhase())))
        .sorted(
            Comparator.comparing(
                pod -> pod.getMetadata().getName(),
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())))
        .toList();
  }

  /// Returns whether the caller has a permission on pods, or that can't be found out.
  boolean can(String verb, String subresource, String pod) {
    try {
      return call(
              "check a permission",
              () ->
                  client
                      .authorization()
                      .v1()
                      .selfSubjectAccessReview()
                      .create(
                          new SelfSubjectAccessReviewBuilder()
                              .withNewSpec()
                              .withNewResourceAttributes()
                              .withNamespace(namespace)
                              .withVerb(verb)
                              .withResource("pods")
                              .withSubresource(subresource)
                              .withName(pod)
                              .endResourceAttributes()
                              .endSpec()
                              .build()))
          .getStatus()
          .getAllowed();
    } catch (IOException _) {
      return true;
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
