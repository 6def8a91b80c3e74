package dev.labrys.cluster.container;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.testcontainers.DockerClientFactory;

/// The names and labels of one cluster's resources on an engine.
///
/// @param id a short, unique id
record Run(String id, Runner runner) {

  /// The label with the ID of the run.
  static final String LABEL = "dev.labrys.run";

  private static final String NODE = "dev.labrys.node";

  /// The prefixed ID must fit the 15-character limit for interface names.
  private static final int ID_LENGTH = 10;

  private static final AtomicLong COUNT = new AtomicLong();

  /// Creates a run with a new ID.
  static Run begin() {
    Runner runner = Runner.self();
    String unique = "%s/%d/%d".formatted(runner, COUNT.incrementAndGet(), System.nanoTime());
    return new Run(new Fingerprint().add(unique).text().substring(0, ID_LENGTH), runner);
  }

  /// Returns the name of a resource.
  String name(String suffix) {
    return "labrys-%s-%s".formatted(id, suffix);
  }

  /// Returns the labels of all resources. They include those of Testcontainers, so that Ryuk, if
  /// enabled, removes them as well.
  Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>(runner.labels());
    labels.put(LABEL, id);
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
