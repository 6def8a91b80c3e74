package dev.labrys.harness.suite;

import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.ByteSize;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.TextFiles;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.PlanFile;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.suite.results.CampaignOrigin;
import dev.labrys.harness.suite.results.Part;
import dev.labrys.harness.systemfile.ControlExperiment;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Guarantee;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.liveness.GrayFailure;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A suite file: combinations of systems, workloads and faults. The fields are documented in
/// `docs/reference/suite-file.md`.
///
/// @param text the whole file
/// @param deployment the one that replaces that of the file
/// @param budget the time for all runs; empty to run each combination until it has a verdict
/// @param time the duration of the load in each run
/// @param maxBytes the disk quota for stored runs
public record Suite(
    Path file,
    String text,
    String name,
    Optional<Deployment> deployment,
    Optional<Duration> budget,
    Duration time,
    long maxBytes,
    List<MatrixCell> cells,
    List<KnownFinding> known) {
  private static final Duration DEFAULT_TIME = Duration.ofSeconds(30);
  private static final int DEFAULT_NODES = 3;
  private static final String MAX_OUTAGE = "max-outage";
  public static final String DEFAULT_DISK = "10GiB";

  public Suite {
    cells = List.copyOf(cells);
    known = List.copyOf(known);
  }

  /// An entry in a suite's list of systems.
  ///
  /// @param shape what else tells its cluster from those of other entries
  private record Target(
      ClusterPlan cluster,
      String name,
      String shape,
      CampaignGoal goal,
      TestSettings testSettings,
      YamlFields entry,
      Path directory) {
    /// Returns this target's entry if that has the field `name`, and otherwise `suite`.
    YamlFields sourceOf(String name, YamlFields suite) {
      return entry.fields().containsKey(name) ? entry : suite;
    }

    MatrixCell cell(
        String workload, String faults, List<MatrixCell.Mix> mixes, List<String> caveats) {
      return new MatrixCell(
          new Part.Label(name, shape, workload, faults),
          cluster,
          goal,
          mixes,
          caveats,
          testSettings,
          Set.of());
    }
  }

  /// Reads a file, replacing its field `deploy` if `deployment` is present.
  ///
  /// @throws InvalidInputException if the file is invalid; the message includes the line number
  /// @throws IOException if it can't be read
  public static Suite read(Path file, Optional<Deployment> deployment) throws IOException {
    return parse(file.toAbsolutePath().normalize(), TextFiles.read(file), deployment);
  }

  /// Parses the text of `file`.
  ///
  /// @throws InvalidInputException if the text is invalid; the message includes the line number
  public static Suite parse(Path file, String text) {
    return parse(file, text, Optional.empty());
  }

  private static Suite parse(Path file, String text, Optional<Deployment> deployment) {
    try {
      return parseFields(file, text, deployment);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in(file, e);
    }
  }

  private static Suite parseFields(Path file, String text, Optional<Deployment> override) {
    Set<String> names = new HashSet<>(TestSettings.FIELDS);
    names.addAll(Set.of("suite", "budget", "time", "disk", "deploy", "systems", "workloads"));
    names.addAll(
        Set.of("faults", "nodes", "canaries", MAX_OUTAGE, MatrixCell.Mix.AVAILABILITY, "known"));
    YamlFields fields = YamlFields.of(YamlReader.read(text), names);
    Optional<Deployment> deployment =
        override.or(
            () -> fields.optional("deploy", yaml -> YamlFields.parse(yaml, Deployment::parse)));
    List<Integer> nodes = fields.items("nodes", Suite::nodeCount);
    List<Target> targets = new ArrayList<>();
    for (int count : nodes.isEmpty() ? List.of(DEFAULT_NODES) : nodes) {
      targets.addAll(
          fields.items(
              "systems",
              yaml -> target(file, yaml, deployment, count, TestSettings.parse(fields))));
    }
    List<MatrixCell> cells = matrix(fields, targets);
    if (cells.stream().allMatch(cell -> cell.goal().kind() == CampaignGoal.Kind.CANARY)) {
      throw fields.mapping().error("there is nothing to run: specify 'systems' and 'faults'");
    }
    return new Suite(
        file,
        text,
        YamlFields.name(fields.required("suite")),
        override,
        fields.optional("budget", YamlFields::duration),
        fields.optional("time", YamlFields::duration).orElse(DEFAULT_TIME),
        fields.optional("disk", Suite::bytes).orElse(ByteSize.parse(DEFAULT_DISK)),
        cells,
        fields.items("known", KnownFinding::parse));
  }

  /// Returns the canaries, and all combinations of the targets with workloads and faults.
  private static List<MatrixCell> matrix(YamlFields fields, List<Target> targets) {
    Set<MatrixCell> cells = new LinkedHashSet<>();
    if (fields.optional("canaries", YamlFields::isTrue).orElse(true)) {
      Set<Part.Label> labeled = new HashSet<>();
      targets.stream()
          .filter(
              target -> !target.goal().expectsViolation() && target.cluster().running().isEmpty())
          .flatMap(target -> canaries(target).stream())
          .filter(canary -> labeled.add(canary.label()))
          .forEach(cells::add);
    }
    targets.forEach(target -> cells.addAll(combinations(fields, target, targets)));
    if (fields.optional(MatrixCell.Mix.AVAILABILITY, YamlFields::isTrue).orElse(true)) {
      cells.addAll(availability(cells));
    }
    Set<Part.Label> labels = new HashSet<>();
    for (MatrixCell cell : cells) {
      if (!labels.add(cell.label())) {
        throw fields
            .required("systems")
            .error("two systems have the same name: rename one of " + cell.label().system());
      }
    }
    return List.copyOf(cells);
  }

  /// Returns a cell for each cluster that has a minority to lose, unless it has a real hunt, which
  /// begins with such a run.
  private static List<MatrixCell> availability(Set<MatrixCell> cells) {
    Set<ClusterPlan> covered =
        cells.stream()
            .filter(cell ->
                cell.mixes().contains(MatrixCell.Mix.HUNT)
                    && !cell.cluster().deployment().has(Guarantee.VIRTUAL_TIME))
            .map(MatrixCell::cluster)
            .collect(Collectors.toCollection(HashSet::new));
    List<MatrixCell> added = new ArrayList<>();
    for (MatrixCell cell : cells) {
      if (cell.goal().expectsViolation()
          || cell.cluster().nodes() <= 2
          || !covered.add(cell.cluster())) {
        continue;
      }
      Set<FaultKind> allowed = allowedFaults(cell.cluster(), cells);
      if (cell.cluster().minorityLosses().stream().map(Fault::kind).anyMatch(allowed::contains)) {
        MatrixCell.Mix mix =
            new MatrixCell.Mix(
                cell.mixes().stream().anyMatch(MatrixCell.Mix::isHunt)
                    ? cell.cluster().tested().defaultWorkload()
                    : cell.mixes().getFirst().workload(),
                MatrixCell.Mix.AVAILABILITY);
        added.add(
            new MatrixCell(
                new Part.Label(
                    cell.label().system(), cell.label().cluster(), mix.workload(), mix.faults()),
                cell.cluster(),
                cell.goal(),
                List.of(mix),
                List.of(),
                cell.testSettings(),
                allowed));
      }
    }
    return added;
  }

  /// An existing cluster gets only the kinds of fault that the suite lists for it.
  private static Set<FaultKind> allowedFaults(ClusterPlan cluster, Set<MatrixCell> cells) {
    if (cluster.running().isEmpty()) {
      return Set.of(FaultKind.values());
    }
    return cells.stream()
        .filter(cell -> cell.cluster().equals(cluster))
        .flatMap(cell -> cell.mixes().stream())
        .filter(mix -> mix.failure().isEmpty() && !mix.isHunt())
        .flatMap(mix ->
            mix
                .file()
                .orElseGet(() -> Plan.select(mix.faults(), cluster.electionTimeout()))
                .faults()
                .stream())
        .map(Fault::kind)
        .collect(Collectors.toSet());
  }

  /// Returns the cells of one target, without the workloads that only other targets support.
  private static List<MatrixCell> combinations(YamlFields fields, Target target, List<Target> all) {
    YamlFields source = target.sourceOf("workloads", fields);
    List<String> listed = source.items("workloads", yaml -> workload(yaml, all));
    SupportedWorkloads supported = SupportedWorkloads.of(target.cluster());
    List<String> workloads =
        listed.isEmpty()
            ? List.of(target.cluster().defaultWorkload())
            : listed.stream().filter(supported::contains).toList();
    if (workloads.isEmpty()) {
      throw source
          .required("workloads")
          .error(
              "%s supports none of these; add one of: %s"
                  .formatted(target.name(), String.join(", ", supported.names())));
    }
    List<String> skipped = listed.stream().filter(name -> !workloads.contains(name)).toList();
    List<String> caveats =
        skipped.isEmpty()
            ? List.of()
            : List.of(
                "not run, because %s lacks their operations: %s"
                    .formatted(target.name(), String.join(", ", skipped)));
    Map<String, Duration> limits =
        target.sourceOf(MAX_OUTAGE, fields).optional(MAX_OUTAGE, Suite::limits).orElse(Map.of());
    Map<String, String> headings = new HashMap<>();
    for (Yaml entry : target.sourceOf("faults", fields).items("faults", yaml -> yaml)) {
      if (entry instanceof Yaml.Mapping(int _, Map<String, Yaml> named)) {
        named.forEach((name, faults) -> headings.put(YamlFields.text(faults), name));
      }
    }
    Set<MatrixCell.Mix> mixes = new LinkedHashSet<>();
    for (String workload : workloads) {
      target
          .sourceOf("faults", fields)
          .items("faults", yaml -> mixes(workload, unnamed(yaml), target, limits))
          .forEach(mixes::addAll);
    }
    if (mixes.isEmpty()) {
      throw target.entry().mapping().error("there is nothing to run: specify 'faults'");
    }
    return target.goal().expectsViolation()
        ? List.of(target.cell("any", "expected violation", List.copyOf(mixes), caveats))
        : mixes.stream()
            .map(mix ->
                target.cell(
                    mix.workload(),
                    headings.getOrDefault(mix.faults(), mix.faults()),
                    List.of(mix),
                    caveats))
            .toList();
  }

  /// Returns the faults of an entry, which is either `FAULTS` or `NAME: FAULTS`.
  private static Yaml unnamed(Yaml entry) {
    if (!(entry instanceof Yaml.Mapping(int _, Map<String, Yaml> named))) {
      return entry;
    }
    if (named.size() != 1) {
      throw entry.error("expected faults, or one name with its faults, as in 'crashes: kill,stop'");
    }
    return named.values().iterator().next();
  }

  private static int nodeCount(Yaml yaml) {
    return YamlFields.integer(yaml, 1, 15);
  }

  private static long bytes(Yaml yaml) {
    try {
      return ByteSize.parse(YamlFields.text(yaml));
    } catch (IllegalArgumentException e) {
      throw yaml.error("expected an amount such as 500MiB or 10GiB");
    }
  }

  private static Target target(
      Path file, Yaml yaml, Optional<Deployment> deployment, int nodes, TestSettings defaults) {
    Set<String> names = new HashSet<>(ClusterSelection.FIELDS);
    names.addAll(Set.of("expect", "workloads", "faults", MAX_OUTAGE));
    names.addAll(TestSettings.FIELDS);
    YamlFields fields =
        yaml instanceof Yaml.Scalar
            ? new YamlFields(yaml, Map.of("system", yaml))
            : YamlFields.of(yaml, names);
    ClusterSelection selection = ClusterSelection.parse(fields, file.resolveSibling(""));
    CampaignGoal goal = fields.optional("expect", Suite::goal).orElse(CampaignGoal.CORRECT);
    try {
      ClusterPlan cluster =
          selection.plan(system -> deployment.orElseGet(system::defaultDeployment), nodes);
      Settings _ = cluster.tested().resolve(cluster.withFirstAlternatives().settings());
      StringJoiner shape = new StringJoiner(", ").add(cluster.nodesText());
      if (!cluster.hosts().isEmpty()) {
        shape.add("on " + String.join(" ", cluster.hostNames()));
      }
      Stream.of("deploy", "links", "image")
          .forEach(name -> fields.optional(name, YamlFields::text).ifPresent(shape::add));
      return new Target(
          cluster,
          cluster.label(selection.settings()),
          shape.toString(),
          goal,
          TestSettings.parse(fields).or(defaults),
          fields,
          selection.directory());
    } catch (IllegalArgumentException e) {
      throw yaml.error(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw yaml.error("can't read " + e.getMessage());
    }
  }

  private static CampaignGoal goal(Yaml yaml) {
    if (yaml instanceof Yaml.Sequence(int _, List<Yaml> names)) {
      return new CampaignGoal(
          CampaignGoal.Kind.VIOLATION,
          names.stream().map(YamlFields::text).map(Symptom::new).toList());
    }
    return switch (YamlFields.text(yaml)) {
      case "valid" -> CampaignGoal.CORRECT;
      case "violation" -> new CampaignGoal(CampaignGoal.Kind.VIOLATION, List.of());
      default ->
          throw yaml.error("expected 'valid' or 'violation', or a list such as [stale-read]");
    };
  }

  private static String workload(Yaml yaml, List<Target> targets) {
    YamlFields.parse(
        yaml,
        text ->
            targets.stream()
                .map(target -> SupportedWorkloads.of(target.cluster()))
                .filter(supported -> supported.contains(text))
                .findFirst()
                .map(SupportedWorkloads::all)
                .orElse(Workloads.BUILT_IN)
                .named(text));
    String name = YamlFields.text(yaml);
    if (targets.stream()
        .noneMatch(target -> SupportedWorkloads.of(target.cluster()).contains(name))) {
      throw yaml.error(
          "none of the systems has the operations of the workload '%s'".formatted(name));
    }
    return name;
  }

  private static Map<String, Duration> limits(Yaml yaml) {
    Set<String> names =
        Stream.of(GrayFailure.values()).map(GrayFailure::toString).collect(Collectors.toSet());
    Map<String, Duration> limits = new HashMap<>();
    YamlFields.of(yaml, names)
        .fields()
        .forEach((name, value) ->
            limits.put(name, Duration.ofNanos(YamlFields.parse(value, Durations::parse))));
    return limits;
  }

  private static List<MatrixCell.Mix> mixes(
      String workload, Yaml yaml, Target target, Map<String, Duration> limits) {
    String name = YamlFields.text(yaml);
    List<GrayFailure> failures =
        name.equals(MatrixCell.Mix.GRAY_FAILURES)
            ? List.of(GrayFailure.values())
            : GrayFailure.named(name).stream().toList();
    return failures.isEmpty()
        ? List.of(mix(workload, yaml, target))
        : failures.stream()
            .map(GrayFailure::toString)
            .map(failure ->
                new MatrixCell.Mix(
                    workload, failure, Optional.empty(), Optional.ofNullable(limits.get(failure))))
            .toList();
  }

  private static MatrixCell.Mix mix(String workload, Yaml yaml, Target target) {
    String faults = YamlFields.text(yaml);
    Duration election = target.cluster().electionTimeout();
    MatrixCell.Mix hunt = new MatrixCell.Mix(MatrixCell.Mix.HUNT.workload(), faults);
    if (hunt.isHunt()) {
      YamlFields.parse(yaml, _ -> hunt.scenario());
      return hunt;
    }
    if (!Plan.isPath(faults)) {
      MatrixCell.Mix mix = new MatrixCell.Mix(workload, faults);
      YamlFields.parse(yaml, _ -> Plan.select(mix.selection(), election));
      return mix;
    }
    try {
      Plan plan = PlanFile.read(target.directory(), faults, election);
      InvalidInputException.require(!plan.equals(Plan.NONE), faults + " contains no faults");
      return new MatrixCell.Mix(workload, faults, Optional.of(plan));
    } catch (IOException e) {
      throw yaml.error("can't read the plan " + e.getMessage());
    } catch (InvalidInputException e) {
      throw yaml.error(String.valueOf(e.getMessage()));
    }
  }

  /// Returns combinations of the same system with settings that are known to be unsafe.
  private static List<MatrixCell> canaries(Target target) {
    List<MatrixCell> cells = new ArrayList<>();
    ClusterPlan base = target.cluster().withFirstAlternatives();
    for (ControlExperiment control : base.tested().controls()) {
      if (!control.isValid()) {
        // Systems that differ only in the settings of the control share a canary.
        ClusterPlan canary = base.overriding(control.settings());
        Target broken =
            new Target(
                canary,
                canary.label(canary.settings()),
                target.shape(),
                CampaignGoal.of(control),
                target.testSettings(),
                target.entry(),
                target.directory());
        String faults = control.faults().isEmpty() ? "" : " with " + control.faults();
        cells.add(
            broken.cell(
                control.workload() + faults,
                "canary",
                List.of(MatrixCell.Mix.of(control, canary)),
                List.of()));
      }
    }
    return cells;
  }

  /// Returns the combinations that one machine runs.
  ///
  /// @throws InvalidInputException if there is none
  public List<MatrixCell> cells(Shard shard) {
    if (shard.count() > cells.size()) {
      throw new InvalidInputException(
          "--shard: there are more shards than combinations (%d); 'labrys hunt --shard' splits the runs of one system"
              .formatted(cells.size()));
    }
    return IntStream.range(0, cells.size())
        .filter(index -> shard.contains(index + 1L))
        .mapToObj(cells::get)
        .toList();
  }

  CampaignOrigin origin() {
    List<String> arguments =
        deployment.map(kind -> List.of("--deploy", kind.toString())).orElse(List.of());
    // The canaries and the plans come from other files, so the text alone does not determine the
    // combinations.
    String definition =
        text.replace("\r\n", "\n")
            + cells.stream()
                .map(cell ->
                    "\n# "
                        + cell.label()
                        + cell.mixes().stream()
                            .flatMap(mix -> mix.file().stream())
                            .map(Plan::text)
                            .collect(Collectors.joining()))
                .collect(Collectors.joining());
    return CampaignOrigin.of(CampaignOrigin.Kind.SUITE, name, definition, arguments, known);
  }
}
