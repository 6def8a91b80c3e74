package dev.labrys.harness.junit.cluster;

import dev.labrys.checker.Status;
import dev.labrys.harness.experiment.Drivers;
import dev.labrys.harness.experiment.ManualRun;
import dev.labrys.harness.experiment.Run;
import dev.labrys.harness.experiment.spec.ClusterSelection;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.experiment.store.RunFolder;
import dev.labrys.harness.junit.TestResults;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.systemfile.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;

/// Starts a cluster before each [RaftCluster] test, and checks its history afterward.
final class ClusterExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(ClusterExtension.class);
  private static final Duration MAX_TEST_DURATION = Duration.ofHours(1);
  private static final int DEFAULT_NODES = 3;

  /// The run that belongs to a test.
  private record ActiveRun(RunFolder folder, ManualRun run) {}

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    RaftCluster annotation =
        AnnotationSupport.findAnnotation(context.getElement(), RaftCluster.class)
            .or(() ->
                AnnotationSupport.findAnnotation(
                    context.getRequiredTestClass(),
                    RaftCluster.class,
                    context.getEnclosingTestClasses()))
            .orElseThrow();
    String test =
        context.getRequiredTestClass().getSimpleName()
            + "."
            + context.getRequiredTestMethod().getName();
    Experiment experiment = experiment(annotation, test);
    // JUnit closes them after the last test, so each system is built once.
    Drivers drivers =
        store(context.getRoot())
            .computeIfAbsent(Drivers.class, key -> new Drivers(), Drivers.class);
    Run.check(experiment, drivers);
    RunFolder folder = RunFolder.create(TestResults.folder(), test, Instant.now());
    store(context)
        .put(ActiveRun.class, new ActiveRun(folder, ManualRun.start(experiment, folder, drivers)));
  }

  static ClusterSelection selection(RaftCluster annotation) {
    return ClusterSelection.parse(
        Map.of(
            "system",
            annotation.system(),
            "deploy",
            annotation.deploy(),
            "nodes",
            annotation.nodes() == 0 ? "" : Integer.toString(annotation.nodes()),
            "links",
            annotation.links(),
            "image",
            annotation.image()),
        Map.of("set", List.of(annotation.set()), "java", List.of(annotation.java())),
        Path.of(""));
  }

  private static Experiment experiment(RaftCluster annotation, String test) throws IOException {
    return Experiment.builder(
            selection(annotation).plan(SystemUnderTest::defaultDeployment, DEFAULT_NODES))
        .name(test)
        .workload(annotation.workload())
        .clients(annotation.clients())
        .rate(annotation.rate())
        .time(MAX_TEST_DURATION)
        .faults(String.join(",", annotation.faults()))
        .build();
  }

  private static ExtensionContext.Store store(ExtensionContext context) {
    return context.getStore(NAMESPACE);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    ActiveRun activeRun = store(context).get(ActiveRun.class, ActiveRun.class);
    if (activeRun == null) {
      throw new IllegalStateException("the cluster is started for each test, not for the class");
    }
    return new TestCluster(activeRun.run());
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    ActiveRun activeRun = store(context).remove(ActiveRun.class, ActiveRun.class);
    if (activeRun != null) {
      requireValid(activeRun.run().end(), activeRun.folder());
    }
  }

  private static void requireValid(RunReport report, RunFolder folder) {
    Status status = report.conclusion().status();
    if (status == Status.VALID) {
      return;
    }
    String reason = report.conclusion().reasons().getFirst();
    String timeline =
        report.stories().stream()
            .findFirst()
            .map(story -> "%n%n%s".formatted(StoryText.of(story).stripTrailing()))
            .orElse("");
    throw new AssertionFailedError(
        "%s: %s%s%n%nReport: %s%nAgain:  %s"
            .formatted(
                status == Status.INVALID
                    ? report.run().system() + " violated a guarantee"
                    : "Inconclusive",
                reason,
                timeline,
                folder.report().toUri(),
                report.run().replay()));
  }
}
