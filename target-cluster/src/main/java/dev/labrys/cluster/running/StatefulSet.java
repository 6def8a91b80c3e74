package dev.labrys.cluster.running;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.host.ShellWords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// The `kubernetes` section of a [ClusterFile].
///
/// @param context the kubeconfig context; empty to use the service account of the runner's pod
/// @param container the container that runs the system; empty for the pod's default container
/// @param port the client port; empty to take it from the container's ports
/// @param image the image of the helper containers, which inject the faults
/// @param useHostPid whether signals are sent from `hostPID` pods
public record StatefulSet(
    Optional<String> context,
    String namespace,
    String name,
    Optional<String> container,
    Optional<Integer> port,
    String image,
    boolean useHostPid) {
  private static final String DEFAULT_IMAGE = "nicolaka/netshoot:v0.13";
  private static final int MAX_PODS = 15;

  static StatefulSet parse(Yaml yaml) {
    YamlFields fields =
        YamlFields.of(
            yaml,
            Set.of(
                "context", "namespace", "statefulset", "container", "port", "image", "host-pid"));
    return new StatefulSet(
        fields.optional("context", YamlFields::text),
        YamlFields.name(fields.required("namespace")),
        YamlFields.name(fields.required("statefulset")),
        fields.optional("container", YamlFields::name),
        fields.optional("port", number -> YamlFields.integer(number, 1, 65_535)),
        fields.optional("image", YamlFields::text).orElse(DEFAULT_IMAGE),
        fields.optional("host-pid", YamlFields::isTrue).orElse(false));
  }

  /// Asks Kubernetes for the number of replicas.
  int replicas() throws IOException {
    // The current context is never used, because it may change and may be a production cluster.
    if (context.isEmpty() && System.getenv("KUBERNETES_SERVICE_HOST") == null) {
      throw new IOException(
          "'context' is required outside a pod: see 'kubectl config get-contexts'");
    }
    return replicas(KubernetesObject.parse(get("statefulset", List.of(name))));
  }

  int replicas(List<KubernetesObject> found) throws IOException {
    if (found.isEmpty()) {
      throw new IOException("the namespace %s has no StatefulSet %s".formatted(namespace, name));
    }
    KubernetesObject spec = found.getFirst().at("spec");
    int replicas = spec.at("replicas").number();
    if (replicas < 1 || replicas > MAX_PODS || spec.at("ordinals", "start").number() != 0) {
      throw new IOException(
          "%s must have between 1 and %d replicas, numbered from 0".formatted(name, MAX_PODS));
    }
    return replicas;
  }

  /// Returns the pods as nodes. Their addresses are placeholders until [Pods] connects to them.
  SequencedMap<NodeId, ClusterFile.Host> nodes(int replicas) {
    SequencedMap<NodeId, ClusterFile.Host> nodes = new LinkedHashMap<>();
    for (int ordinal = 0; ordinal < replicas; ordinal++) {
      String pod = name + "-" + ordinal;
      nodes.put(
          new NodeId(pod), new ClusterFile.Host(new Address(pod, 1), "", List.of(), Map.of()));
    }
    return nodes;
  }

  /// Returns the JSON of the named objects that exist.
  String get(String kind, List<String> names) throws IOException {
    return Shell.LOCAL.run(
        command("get", kind, "--ignore-not-found", "-o", "json") + " " + String.join(" ", names));
  }

  /// Returns whether the caller has a permission.
  boolean can(String verb, String resource, String subresource) {
    try {
      Shell.LOCAL.run(command("auth", "can-i", verb, resource, "--subresource=" + subresource));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /// Returns the words of a `kubectl` command in this context and namespace.
  List<String> kubectl(String... arguments) {
    List<String> words = new ArrayList<>(List.of("kubectl"));
    context.ifPresent(given -> words.add("--context=" + given));
    words.add("--namespace=" + namespace);
    words.addAll(List.of(arguments));
    return words;
  }

  /// Returns a `kubectl` command for a shell.
  String command(String... arguments) {
    return ShellWords.join(kubectl(arguments));
  }

  /// Starts a `kubectl` command that runs until its standard input is closed, which also happens if
  /// the runner is killed.
  Process spawn(ProcessBuilder.Redirect output, String... arguments) throws IOException {
    return ProcessGuard.builder(kubectl(arguments))
        .redirectOutput(output)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
