package dev.labrys.harness.api;

import dev.labrys.checker.Status;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeFault;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.explain.RunText;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.report.SummaryText;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import dev.labrys.harness.suite.results.PublishedResults;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.PublicApi;
import dev.labrys.history.Seed;
import dev.labrys.workload.Workload;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A test of a cluster: a system, a workload, a client and faults.
///
/// ```java
/// RaftTest.of("etcd").nodes(3).workload(new Tickets()).faults("partition,kill").run().assertValid();
/// ```
///
/// [#run] and [#hunt] have the same defaults and reports as the commands of those names. A saved
/// run names each object by its class, so that `labrys replay` and `labrys shrink` can create it
/// again. An object must therefore be a record of plain values, or belong to a static class without
/// fields.
///
/// A test is immutable: each method returns a changed copy, and a later choice replaces an earlier
/// one.
@PublicApi
public final class RaftTest {
  private static final ProgressMonitor LOG =
      new ProgressMonitor() {
        @Override
        public void log(String message) {
          System.err.println("labrys: " + message);
        }
      };

  private final Choices choices;

  /// The choices of a test. They are changed only before the test is created.
  private static final class Choices {
    /// The [fields][ClusterSelection#FIELDS] that have one value.
    final Map<String, String> cluster = new LinkedHashMap<>();

    final Map<String, String> systemSettings = new LinkedHashMap<>();
    final List<String> java = new ArrayList<>();
    final List<String> ownFaults = new ArrayList<>();
    final List<KnownFinding> known = new ArrayList<>();
    final Set<HuntRequest.Option> options = EnumSet.noneOf(HuntRequest.Option.class);
    TestSettings settings = TestSettings.NONE;
    List<String> scenarios = List.of();
    Optional<String> faults = Optional.empty();
    Optional<Long> seed = Optional.empty();
    Optional<Long> runs = Optional.empty();
    Path directory = Path.of(IndexRowUpdater.DEFAULT_DIRECTORY);
  }

  /// The changes that lead to [#choices], from which the choices of a copy are made.
  private final Consumer<Choices> changes;

  private RaftTest(Consumer<Choices> changes) {
    this.changes = changes;
    this.choices = new Choices();
    changes.accept(choices);
  }

  private RaftTest change(Consumer<Choices> change) {
    return new RaftTest(changes.andThen(change));
  }

  /// Returns the default test of a built-in system, a system file or a cluster file.
  public static RaftTest of(String system) {
    return new RaftTest(all -> all.cluster.put("system", system));
  }

  /// Selects one of Labrys's own workloads, such as `bank` or `register:keys=5`.
  public RaftTest workload(String name) {
    return with(TestSetting.WORKLOAD, name);
  }

  public RaftTest workload(Workload workload) {
    boolean isBuiltIn =
        Workloads.BUILT_IN.members().stream()
            .anyMatch(each -> each.getClass() == workload.getClass());
    return (isBuiltIn ? this : using(workload)).workload(workload.name());
  }

  /// Replaces the client of the system. The test then needs real nodes.
  public RaftTest client(ClientFactory client) {
    return using(client);
  }

  /// Replaces the default faults of a run, as `--faults` does. A hunt draws its own.
  public RaftTest faults(String kinds) {
    return change(all -> all.faults = Optional.of(kinds));
  }

  /// Adds a fault of your own to the others. The test then needs real nodes.
  public RaftTest fault(NodeFault fault) {
    return using(fault).change(all -> all.ownFaults.add("command:name=" + fault.name()));
  }

  private RaftTest using(Object object) {
    String reference = UserJavaCode.of(object).toString();
    return change(all -> all.java.add(reference));
  }

  public RaftTest nodes(int count) {
    return change(all -> all.cluster.put("nodes", Integer.toString(count)));
  }

  public RaftTest deploy(Deployment deployment) {
    return change(all -> all.cluster.put("deploy", deployment.toString()));
  }

  /// Starts the nodes on other machines, through SSH.
  public RaftTest hosts(String... names) {
    String list = String.join(",", names);
    return change(all -> all.cluster.put("hosts", list));
  }

  /// Selects the container image of the nodes, or a Dockerfile.
  public RaftTest image(String name) {
    return change(all -> all.cluster.put("image", name));
  }

  /// Selects how network faults are injected, as `--links` does.
  public RaftTest links(String kind) {
    return change(all -> all.cluster.put("links", kind));
  }

  /// Changes a setting of the system.
  public RaftTest set(String key, Object value) {
    String text = value.toString();
    return change(all -> all.systemSettings.put(key, text));
  }

  /// Changes a setting of the test, as in `with(TestSetting.RATE, 50.0)`.
  ///
  /// @throws IllegalArgumentException if the value is out of range
  public <T> RaftTest with(TestSetting<T> setting, T value) {
    return change(all -> all.settings = all.settings.with(setting, value));
  }

  /// Sets the duration of a run's load, or the time limit of a hunt.
  public RaftTest time(Duration time) {
    return with(TestSetting.TIME, time);
  }

  public RaftTest seed(long seed) {
    return change(all -> all.seed = Optional.of(seed));
  }

  /// Stops at the first violation.
  public RaftTest failFast() {
    return change(all -> all.options.add(HuntRequest.Option.FAIL_FAST));
  }

  /// Limits a hunt to a number of runs. With a seed, a simulated hunt is then repeatable.
  public RaftTest runs(long count) {
    return change(all -> all.runs = Optional.of(count));
  }

  /// Limits a hunt to some scenarios.
  public RaftTest scenarios(String... names) {
    List<String> list = List.of(names);
    return change(all -> all.scenarios = list);
  }

  /// Lets a hunt count a known finding without failing, as `--ignore` does.
  public RaftTest ignore(String finding) {
    return change(all -> all.known.add(KnownFinding.parse(YamlReader.read(finding))));
  }

  /// Sets the directory below which results are saved, instead of `runs`.
  public RaftTest savingTo(Path directory) {
    return change(all -> all.directory = directory);
  }

  /// Performs one run.
  ///
  /// @throws IllegalStateException if the test can't be performed; the message says why
  public Result run() {
    Optional<String> faults =
        choices.faults.map(kinds ->
            Stream.concat(Stream.of(kinds), choices.ownFaults.stream())
                .collect(Collectors.joining(",")));
    return execute(drivers -> {
      Run run =
          new RunRequest(cluster(), choices.settings, faults, seedOrRandom(), choices.directory)
              .prepare(drivers, LOG)
              .endingAtViolation(choices.options.contains(HuntRequest.Option.FAIL_FAST));
      ReportedRun reported = ReportedRun.perform(run, (_, _) -> {});
      Path folder = run.folder().path();
      return new Result(
          reported.result().conclusion().status(),
          folder,
          RunText.of(reported.report(), run.experiment(), folder, TerminalLayout.Style.PLAIN)
              .toString());
    });
  }

  /// Searches for violations with many randomized runs, and shrinks those found in simulation.
  ///
  /// @throws IllegalStateException if the test can't be performed; the message says why
  public Result hunt() {
    if (choices.faults.isPresent()) {
      throw new IllegalStateException(
          "a hunt draws its own faults; restrict them with scenarios(…)");
    }
    for (String name : sharedSettings().texts().keySet()) {
      if (!TestSettings.FIELDS.contains(name)) {
        throw new IllegalStateException("the setting '%s' applies only to run()".formatted(name));
      }
    }
    return execute(drivers -> {
      HuntRequest request = huntRequest();
      PublishedResults published =
          request.perform(request.prepare(drivers, LOG), drivers, LOG, Deadline.none());
      SummaryText text = new SummaryText(published.summary(UnaryOperator.identity()));
      String story =
          text.summary().failures().stream()
              .findFirst()
              .map(first -> StoryText.of(first.story()) + "\n")
              .orElse("");
      return new Result(
          published.results().status(),
          published.folder().path(),
          story
              + text.terminal(
                  published.describePage(UnaryOperator.identity()), TerminalLayout.Style.PLAIN));
    });
  }

  /// Returns the settings for each run of a hunt. The workload and the time apply to it as a whole.
  private TestSettings sharedSettings() {
    return choices.settings.without(TestSetting.WORKLOAD).without(TestSetting.TIME);
  }

  private HuntRequest huntRequest() {
    List<String> workloads = choices.settings.find(TestSetting.WORKLOAD).stream().toList();
    List<String> arguments = new ArrayList<>();
    choices.cluster.forEach((name, value) ->
        arguments.addAll(name.equals("system") ? List.of(value) : List.of("--" + name, value)));
    assignments().forEach(value -> arguments.addAll(List.of("--set", value)));
    choices.java.forEach(value -> arguments.addAll(List.of("--java", value)));
    choices.scenarios.forEach(value -> arguments.addAll(List.of("--scenario", value)));
    choices.known.forEach(value -> arguments.addAll(List.of("--ignore", value.toString())));
    choices
        .settings
        .without(TestSetting.TIME)
        .texts()
        .forEach((name, value) -> arguments.addAll(List.of("--" + name, value)));
    return new HuntRequest(
        cluster(),
        sharedSettings(),
        new HuntBudget(
            choices.settings.find(TestSetting.TIME),
            choices.runs,
            1,
            seedOrRandom(),
            Optional.empty()),
        choices.scenarios,
        workloads,
        choices.known,
        choices.options,
        Optional.empty(),
        choices.directory,
        arguments);
  }

  private ClusterSelection cluster() {
    return ClusterSelection.parse(
        choices.cluster, Map.of("set", assignments(), "java", choices.java), Path.of(""));
  }

  private List<String> assignments() {
    return choices.systemSettings.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .toList();
  }

  private long seedOrRandom() {
    return choices.seed.orElseGet(() -> Seed.random().number());
  }

  private interface Execution {
    Result perform(Drivers drivers) throws IOException;
  }

  private static Result execute(Execution execution) {
    try (Drivers drivers = new Drivers()) {
      return execution.perform(drivers);
    } catch (IOException | InvalidInputException | UnsupportedOperationException e) {
      throw new IllegalStateException("the test has no verdict: " + e.getMessage(), e);
    }
  }

  /// The verdict of a run or a hunt.
  ///
  /// @param folder the directory with its `results.json` and its report
  /// @param output the story of its first violation, if any, and its summary
  public record Result(Status status, Path folder, String output) {
    /// Throws an [AssertionError] with the output, unless the verdict is valid.
    public void assertValid() {
      if (status != Status.VALID) {
        throw new AssertionError("the test is %s:%n%s".formatted(status.word(), output));
      }
    }
  }
}
