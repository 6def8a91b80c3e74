package dev.labrys.cluster.existing;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The field `kubernetes` of a [ClusterFile].
///
/// @param context the kubeconfig context; empty to use the service account of the runner's pod
/// @param selectors the label selector of each role; a cluster without roles has one, for
///   [#NO_ROLE]
/// @param container the container that runs the system; empty for the pod's default container
/// @param port the client port; empty to take it from the container's ports
/// @param image the image of the helper containers, which inject the faults
/// @param useHostPid whether signals are sent from `hostPID` pods
public record PodSelection(
    Optional<String> context,
    String namespace,
    Map<String, String> selectors,
    Optional<String> container,
    Optional<Integer> port,
    String image,
    boolean useHostPid) {
  /// Nodes are named after their role and their number, which makes these `n1`, `n2` and so on.
  public static final String NO_ROLE = "n";

  private static final String DEFAULT_IMAGE = "nicolaka/netshoot:v0.13";

  static PodSelection parse(Yaml yaml) {
    YamlFields fields =
        YamlFields.of(
            yaml,
            Set.of("context", "namespace", "selector", "container", "port", "image", "host-pid"));
    Yaml selector = fields.required("selector");
    Map<String, String> selectors =
        selector instanceof Yaml.Mapping
            ? fields.map("selector", YamlFields::text)
            : Map.of(NO_ROLE, YamlFields.text(selector));
    // An empty selector would match every pod.
    if (selectors.isEmpty()
        || selectors.values().stream().anyMatch(String::isBlank)
        || !selectors.keySet().stream().allMatch(NodeId::isName)) {
      throw selector.error(
          "expected labels such as app=etcd, or those of each role, as in {broker: role=broker}");
    }
    return new PodSelection(
        fields.optional("context", YamlFields::text),
        YamlFields.name(fields.required("namespace")),
        Collections.unmodifiableMap(new TreeMap<>(selectors)),
        fields.optional("container", YamlFields::name),
        fields.optional("port", number -> YamlFields.integer(number, 1, 65_535)),
        fields.optional("image", YamlFields::text).orElse(DEFAULT_IMAGE),
        fields.optional("host-pid", YamlFields::isTrue).orElse(false));
  }
}
