package dev.labrys.harness.engine.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.process.RemoteHost;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The contents of `experiment.json`. Reading it does not require the system under test.
///
/// @param labrysExperiment the version of the format
/// @param failFast whether the run stops at the first violation
public record ExperimentFile(
    int labrysExperiment,
    String name,
    long seed,
    Cluster cluster,
    TestSettings load,
    Nemesis nemesis,
    boolean shrunk,
    boolean failFast,
    Versions versions) {
  private static final int VERSION = 8;

  /// The cluster of the run.
  ///
  /// @param system the name of a built-in system, or the [path][SourcePaths] of a system file
  /// @param systemName the name that the system reports
  /// @param clusterPath the path of the cluster file; empty unless the cluster was already running
  /// @param clusterFile the contents of that file
  /// @param java the Java code that was chosen besides that of the system file
  /// @param hosts the machines of the nodes; empty for the runner's
  /// @param pods the names of the nodes, if they were pods
  public record Cluster(
      String system,
      String systemName,
      Deployment deployment,
      int nodes,
      List<String> settings,
      String links,
      String image,
      String clusterPath,
      String clusterFile,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<UserJavaCode> java,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<String> hosts,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<String> pods) {
    private static Cluster of(ClusterPlan plan) {
      return new Cluster(
          plan.tested().reference(),
          plan.tested().name(),
          plan.deployment(),
          plan.nodes(),
          plan.settings().assignments(),
          plan.links().text(),
          plan.image(),
          plan.running().map(running -> running.file().toString()).orElse(""),
          plan.running().map(ClusterFile::text).orElse(""),
          plan.java(),
          plan.hostNames(),
          plan.running().filter(file -> file.kubernetes().isPresent()).stream()
              .flatMap(file -> file.nodes().stream())
              .map(NodeId::name)
              .toList());
    }

    /// Returns whether this describes `other`, apart from the cluster file. A saved one is never
    /// used to access a cluster.
    public boolean describes(ClusterPlan other) {
      return deployment == other.deployment() && plan(other.running()).equals(other);
    }

    private ClusterPlan plan() {
      return plan(
          clusterPath.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  ClusterFile.parse(Path.of(clusterPath), clusterFile)
                      .withPods(pods.stream().map(NodeId::new).toList())));
    }

    private ClusterPlan plan(Optional<ClusterFile> running) {
      return new ClusterPlan(
              system,
              deployment,
              nodes,
              Settings.parse(settings),
              LinkPlan.parse(links),
              image,
              running)
          .withJava(java)
          .withHosts(hosts.stream().map(RemoteHost.Name::parse).toList());
    }
  }

  /// The stored form of [Experiment.NemesisPlan].
  ///
  /// @param faults the text of the plan
  public record Nemesis(
      String faults,
      long recoveryNanos,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<Experiment.Demand> demands,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> maxOutageNanos) {
    static Nemesis of(Experiment.NemesisPlan nemesis) {
      return new Nemesis(
          nemesis.plan().text(),
          nemesis.recovery().toNanos(),
          nemesis.demands(),
          nemesis.maxOutage().map(Duration::toNanos));
    }

    Experiment.NemesisPlan plan() {
      return new Experiment.NemesisPlan(
          Plan.parse(faults),
          Duration.ofNanos(recoveryNanos),
          demands,
          maxOutageNanos.map(Duration::ofNanos));
    }
  }

  /// What was tested, and the software and machine that performed the run.
  ///
  /// @param system the version or image of the system under test; empty if it is unknown
  public record Versions(String system, String labrys, String java, String os, int processors) {
    public static String ofLabrys() {
      return Optional.ofNullable(Versions.class.getPackage().getImplementationVersion())
          .orElse("unreleased");
    }

    private static Versions current(String system) {
      return new Versions(
          system,
          ofLabrys(),
          Runtime.version().toString(),
          "%s %s %s"
              .formatted(
                  System.getProperty("os.name"),
                  System.getProperty("os.version"),
                  System.getProperty("os.arch")),
          Runtime.getRuntime().availableProcessors());
    }
  }

  /// Describes a run of `experiment` on this machine.
  public static ExperimentFile of(Experiment experiment, boolean failFast) {
    return new ExperimentFile(
        VERSION,
        experiment.name(),
        experiment.seed(),
        Cluster.of(experiment.cluster()),
        experiment.load().settings(),
        Nemesis.of(experiment.nemesis()),
        experiment.isShrunk(),
        failFast,
        Versions.current(""));
  }

  /// Returns a copy with the version of the system.
  public ExperimentFile withSystemVersion(String version) {
    return new ExperimentFile(
        labrysExperiment,
        name,
        seed,
        cluster,
        load,
        nemesis,
        shrunk,
        failFast,
        Versions.current(version));
  }

  /// Reads `file`.
  ///
  /// @throws MalformedRunException if it is malformed or has another format version
  public static ExperimentFile read(Path file) throws IOException {
    return JsonFiles.read(file, "labrys-experiment", VERSION, ExperimentFile.class)
        .withPaths(text -> SourcePaths.load(text, file));
  }

  public void write(Path file) throws IOException {
    JsonFiles.write(file, withPaths(text -> SourcePaths.store(text, file)));
  }

  private ExperimentFile withPaths(UnaryOperator<String> convert) {
    Cluster converted =
        new Cluster(
            convert.apply(cluster.system()),
            cluster.systemName(),
            cluster.deployment(),
            cluster.nodes(),
            cluster.settings().stream().map(convert).toList(),
            cluster.links(),
            convert.apply(cluster.image()),
            convert.apply(cluster.clusterPath()),
            cluster.clusterFile(),
            cluster.java().stream().map(code -> code.withPath(convert.apply(code.path()))).toList(),
            cluster.hosts(),
            cluster.pods());
    return new ExperimentFile(
        labrysExperiment, name, seed, converted, load, nemesis, shrunk, failFast, versions);
  }

  /// Returns the experiment.
  ///
  /// @param file the file that was read, for error messages
  /// @throws MalformedRunException if a value is invalid
  public Experiment experiment(Path file) throws MalformedRunException {
    return experiment(file, cluster::plan);
  }

  /// Returns the experiment with another cluster.
  public Experiment experiment(Path file, ClusterPlan other) throws MalformedRunException {
    return experiment(file, () -> other);
  }

  private Experiment experiment(Path file, Supplier<ClusterPlan> plan)
      throws MalformedRunException {
    try {
      return Experiment.builder(plan.get())
          .name(name)
          .seed(seed)
          .load(new Experiment.Load(load))
          .nemesis(nemesis.plan())
          .shrunk(shrunk)
          .build();
    } catch (IllegalArgumentException e) {
      throw new MalformedRunException(file + ": invalid experiment: " + e.getMessage(), e);
    }
  }
}
