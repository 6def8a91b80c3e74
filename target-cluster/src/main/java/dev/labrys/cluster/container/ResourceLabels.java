package dev.labrys.cluster.container;

import dev.labrys.cluster.host.OwnerTag;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.testcontainers.DockerClientFactory;

/// The names and labels of one cluster's resources on an engine.
///
/// An engine may serve several machines, each with several PID namespaces. Only a process in the
/// same namespace can determine whether a runner has exited.
record ResourceLabels(OwnerTag owner) {

  /// The label with the ID of the run.
  static final String LABEL = "dev.labrys.run";

  static final String OWNER = "dev.labrys.owner";
  private static final String NODE = "dev.labrys.node";

  /// Creates a run with a new ID.
  static ResourceLabels begin() {
    return new ResourceLabels(OwnerTag.next());
  }

  /// Returns the ID of the run.
  String id() {
    return owner.shortId();
  }

  /// Returns the tag in `labels`, if Labrys set them.
  static Optional<OwnerTag> ownerIn(Map<String, String> labels) {
    return OwnerTag.parse(labels.getOrDefault(OWNER, ""));
  }

  /// Returns the name of a resource.
  String name(String suffix) {
    return "labrys-%s-%s".formatted(id(), suffix);
  }

  /// Returns the labels of all resources. They include those of Testcontainers, so that Ryuk, if
  /// enabled, removes them as well.
  Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    labels.put(OWNER, owner.text());
    labels.put(LABEL, id());
    labels.putAll(DockerClientFactory.DEFAULT_LABELS);
    labels.put(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL, DockerClientFactory.SESSION_ID);
    return labels;
  }

  /// Returns the labels of a node's resource.
  Map<String, String> labels(String node) {
    Map<String, String> labels = new TreeMap<>(labels());
    labels.put(NODE, node);
    return labels;
  }
}
