package dev.labrys.cluster.container;

import dev.labrys.cluster.host.ProcessIdentity;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.testcontainers.DockerClientFactory;

/// The names and labels of one cluster's resources on an engine.
///
/// An engine may serve several machines, each with several PID namespaces. Only a process in the
/// same namespace can determine whether a runner has exited.
///
/// @param id a short, unique id
/// @param runner the process that created the resources and is responsible for removing them
record Run(String id, ProcessIdentity runner) {

  /// The label with the ID of the run.
  static final String LABEL = "dev.labrys.run";

  static final String PLACE = "dev.labrys.runner.place";
  static final String PID = "dev.labrys.runner.pid";
  static final String STARTED = "dev.labrys.runner.started";
  private static final String NODE = "dev.labrys.node";

  /// The prefixed ID must fit the 15-character limit for interface names.
  private static final int ID_LENGTH = 10;

  private static final AtomicLong COUNT = new AtomicLong();

  /// Creates a run with a new ID.
  static Run begin() {
    ProcessIdentity runner = ProcessIdentity.self();
    String unique = "%s/%d/%d".formatted(runner, COUNT.incrementAndGet(), System.nanoTime());
    return new Run(new Fingerprint().add(unique).text().substring(0, ID_LENGTH), runner);
  }

  /// Returns the runner recorded in `labels`, if Labrys set them.
  static Optional<ProcessIdentity> runner(Map<String, String> labels) {
    String place = labels.get(PLACE);
    String pid = labels.getOrDefault(PID, "");
    String started = labels.get(STARTED);
    return place == null || started == null || !pid.matches("\\d{1,18}")
        ? Optional.empty()
        : Optional.of(new ProcessIdentity(place, Long.parseLong(pid), started));
  }

  /// Returns the name of a resource.
  String name(String suffix) {
    return "labrys-%s-%s".formatted(id, suffix);
  }

  /// Returns the labels of all resources. They include those of Testcontainers, so that Ryuk, if
  /// enabled, removes them as well.
  Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    labels.put(PLACE, runner.place());
    labels.put(PID, Long.toString(runner.pid()));
    labels.put(STARTED, runner.started());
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
