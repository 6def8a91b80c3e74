package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Topology;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Link;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.liveness.AvailabilityPlan;
import dev.labrys.nemesis.plan.FaultFeasibility;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.RandomFaults;
import dev.labrys.nemesis.plan.TimedFault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// The plan of a run, fitted to its length and to the faults that its cluster supports.
///
/// @param omitted a message for each kind of fault that is left out
/// @param losesMinority whether it is meant to take a minority away for a recovery bound
record FaultPlan(Plan plan, List<String> omitted, boolean losesMinority) {

  /// The reason reported for a run that is too short for its plan.
  static final String PLAN_UNFINISHED = "the fault plan did not finish in time: increase --time";

  /// The reason reported for a run that the user stopped.
  static final String ENDED_EARLY = "the run was stopped early";

  /// Returns the plan of `experiment`.
  ///
  /// @throws UnsupportedOperationException if the cluster does not support a requested fault
  static FaultPlan of(Experiment experiment, Capabilities capabilities) {
    List<Plan.Step> steps =
        new ArrayList<>(minorityLoss(experiment, capabilities).stream().toList());
    long restNanos = experiment.quietNanos() - (steps.isEmpty() ? 0 : lossEndNanos(experiment));
    TimeRange wholeRun = new TimeRange(restNanos, restNanos);
    List<String> omitted = new ArrayList<>();
    Plan requested = experiment.nemesis().plan();
    Plan plan =
        requested.mapRandom(random -> {
          FaultFeasibility feasible = feasible(random, experiment, capabilities);
          feasible.unsupported().forEach(kind -> omitted.add("left out: " + kind));
          return new Plan.Task.Random(
              feasible.faults(), false, Optional.of(random.length().orElse(wholeRun)));
        });
    FaultFeasibility.requireNone(FaultFeasibility.unsupported(plan.faults(), capabilities));
    boolean losesMinority =
        plan.ending().isOpen()
            ? !steps.isEmpty()
            : experiment.nemesis().demands().contains(Experiment.Demand.MINORITY_LOSS);
    steps.addAll(plan.steps());
    return new FaultPlan(new Plan(steps, plan.ending()), List.copyOf(omitted), losesMinority);
  }

  /// Returns the step that makes a minority unavailable, if the run demands one. The step may use
  /// only a kind of fault that the plan already has, and at most two thirds of the plan's time.
  private static Optional<Plan.Step> minorityLoss(
      Experiment experiment, Capabilities capabilities) {
    Experiment.NemesisPlan nemesis = experiment.nemesis();
    if (!nemesis.demands().contains(Experiment.Demand.MINORITY_LOSS)
        || !nemesis.plan().ending().isOpen()
        || lossEndNanos(experiment) > experiment.quietNanos() / 3 * 2) {
      return Optional.empty();
    }
    return experiment
        .cluster()
        .availabilityPlan(
            nemesis.recovery(),
            loss ->
                loss.needs().stream().allMatch(capabilities::has)
                    && nemesis.plan().faults().stream()
                        .anyMatch(fault -> fault.kind() == loss.kind()))
        .minorityLoss();
  }

  private static long lossEndNanos(Experiment experiment) {
    AvailabilityPlan times =
        experiment.cluster().availabilityPlan(experiment.nemesis().recovery(), _ -> true);
    return times.startNanos() + times.windowNanos();
  }

  /// Returns the selections of `--faults`; none if the user has written a plan.
  List<RandomFaults> selections() {
    if (!plan.ending().isOpen()) {
      return List.of();
    }
    return plan.steps().stream()
        .flatMap(step ->
            step.task() instanceof Plan.Task.Random random
                ? random.faults().stream()
                : Stream.empty())
        .toList();
  }

  /// Returns a fault on the leader that the [#selections] could have drawn by chance, and that
  /// deposes it.
  Optional<Fault> deposing() {
    return selections().stream()
        .flatMap(selection -> selection.faults().stream())
        .filter(fault ->
            fault.has(FaultEffect.MAY_DEPOSE_LEADER) && !fault.has(FaultEffect.MAY_RESTART_PROCESS))
        .filter(fault -> !fault.sparesLeader())
        .filter(fault ->
            fault
                .find(FaultOption.TARGET)
                .filter(Set.of(Target.Role.LEADER, Target.Role.ONE, Target.Role.MINORITY)::contains)
                .isPresent())
        .findFirst()
        .map(fault -> fault.with(FaultOption.TARGET, Target.Role.LEADER));
  }

  private static FaultFeasibility feasible(
      Plan.Task.Random random, Experiment experiment, Capabilities capabilities) {
    ClusterPlan cluster = experiment.cluster();
    FaultFeasibility supported = FaultFeasibility.of(random.faults(), capabilities);
    FaultFeasibility feasible =
        cluster
            .majorityProtection()
            .map(consent ->
                supported.sparingMajority(
                    cluster.nodeNames(), "it would take the majority; " + consent))
            .orElse(supported);
    if (random.isAuto()) {
      return feasible.toleratedBy(cluster.tested().name(), cluster::tolerates);
    }
    List<RandomFaults> required =
        random.faults().stream().map(kind -> kind.withPossibleDefaults(capabilities)).toList();
    FaultFeasibility.requireNone(FaultFeasibility.of(required, capabilities).unsupported());
    FaultFeasibility.requireNone(
        feasible.unsupported().stream()
            .filter(kind ->
                random.faults().stream().anyMatch(asked -> asked.name().equals(kind.name())))
            .toList());
    return feasible;
  }

  /// Returns the capabilities that the faults of `experiment` need.
  static Set<Capability> needs(Experiment experiment) {
    Set<Capability> needs = EnumSet.noneOf(Capability.class);
    experiment.nemesis().plan().faults().forEach(fault -> needs.addAll(fault.needs()));
    return needs;
  }

  /// Returns how long the load continues after all faults are healed.
  static long quietNanos(Experiment experiment) {
    long defaultNanos = experiment.load().time().toNanos() - experiment.quietNanos();
    return Math.max(defaultNanos, experiment.nemesis().plan().ending().quietNanos());
  }

  /// Returns how far the faults may extend the run, because none is cut short.
  static long overrunNanos(Experiment experiment) {
    AtomicLong nanos =
        new AtomicLong(Math.max(0, experiment.planNanos() - experiment.quietNanos()));
    Plan _ =
        experiment
            .nemesis()
            .plan()
            .mapRandom(random -> {
              // Each kind may be injected again, if it has had no effect.
              random
                  .faults()
                  .forEach(kind ->
                      nanos.addAndGet(
                          (FaultCoverageExtender.MAX_INJECTIONS + 1) * kind.duration().maxNanos()));
              return random;
            });
    // A cluster that must keep its majority gets time to recover from each fault.
    return nanos.get()
        + experiment.nemesis().recovery().toNanos()
        + (experiment.cluster().running().isPresent()
            ? 10 * experiment.load().time().toNanos()
            : 0);
  }

  private static void requireWithinRun(Experiment experiment) {
    for (TimedFault fault : experiment.nemesis().plan().timedFaults()) {
      if (fault.startNanos() >= experiment.quietNanos()) {
        throw new InvalidInputException(
            "all faults are healed after %s of %s, and \"%s\" begins later: increase --time to %ds"
                .formatted(
                    Durations.format(experiment.quietNanos()),
                    Durations.format(experiment.load().time().toNanos()),
                    fault,
                    experiment.timeForPlan().toSeconds()));
      }
    }
  }

  /// Rejects faults that target unknown nodes, and node names that clash with a role such as
  /// `leader`.
  private static void requireNodes(Experiment experiment) {
    SortedSet<NodeId> nodes = new TreeSet<>(experiment.cluster().nodeNames());
    for (NodeId node : nodes) {
      if (Target.isRole(node.name()) || Link.isPlaceholder(node)) {
        throw new InvalidInputException(
            "a node can't be named %s, which is a target of faults: rename it".formatted(node));
      }
    }
    for (Fault fault : experiment.nemesis().plan().faults()) {
      if (!nodes.containsAll(fault.nodes())) {
        throw new InvalidInputException(
            "%s: the cluster has only the nodes %s; other targets are %s%s"
                .formatted(
                    fault,
                    nodes,
                    Target.roles(),
                    experiment.cluster().topology().isSingleGroup()
                        ? ""
                        : ", each also with @ROLE or @GROUP"));
      }
      fault
          .find(FaultOption.TARGET)
          .ifPresent(target -> requireScopes(target, experiment.cluster().topology()));
    }
  }

  /// The names of groups are not known before the nodes report them.
  private static void requireScopes(Target target, Topology topology) {
    List<String> roles = topology.roles().stream().map(Topology.Role::name).toList();
    InvalidInputException.require(
        topology.reportsGroups() || roles.containsAll(target.scopes()),
        "target=%s: this cluster reports no groups, and has %s"
            .formatted(target, roles.isEmpty() ? "no roles" : "the roles " + roles));
  }

  private static void requireCommands(Plan plan, ClusterPlan cluster) {
    plan.faults().stream()
        .flatMap(fault -> fault.find(FaultOption.NAME).stream())
        .forEach(name -> {
          if (cluster.commands().stream().noneMatch(name::selects)) {
            throw new InvalidInputException(
                "%s has no command '%s' with these settings; it has %s"
                    .formatted(cluster.tested().name(), name, cluster.commands()));
          }
          boolean damagesData =
              cluster.commands().stream()
                  .anyMatch(command -> name.selects(command) && command.damage().isPresent());
          Optional<String> consent =
              cluster.running().flatMap(file -> file.missing(ClusterFile.Consent.DATA_LOSS));
          if (damagesData && consent.isPresent()) {
            throw new UnsupportedOperationException(
                "the command '%s' destroys data: %s".formatted(name, consent.get()));
          }
        });
  }

  /// Checks that the faults can be injected, before anything is started.
  ///
  /// @return a message for each kind of fault that is skipped
  /// @throws InvalidInputException if the faults do not fit the cluster or the length of the run
  /// @throws UnsupportedOperationException if a requested fault is not possible here
  /// @throws IOException if no container engine is available
  static List<String> check(Experiment experiment, Driver driver) throws IOException {
    requireNodes(experiment);
    requireWithinRun(experiment);
    if (needs(experiment).isEmpty()) {
      return List.of();
    }
    FaultPlan fitted = of(experiment, driver.capabilities());
    requireCommands(fitted.plan(), experiment.cluster());
    if (fitted.plan().faults().isEmpty()) {
      throw new UnsupportedOperationException(
          "none of these faults is possible here: %s; --faults none runs without any"
              .formatted(String.join("; ", fitted.omitted())));
    }
    return fitted.omitted();
  }
}
