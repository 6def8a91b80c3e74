package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Capabilities;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Topology;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.plan.RandomFaults;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;

/// Formats the output of `labrys run --list`.
final class SystemListing {
  private SystemListing() {}

  static String text(ClusterPlan cluster, Drivers drivers) throws IOException {
    drivers.of(cluster).check();
    return String.join(
        "\n",
        workloads(SupportedWorkloads.of(cluster)),
        settings(cluster.tested()),
        faults(drivers.of(cluster).capabilities()),
        groups() + roles(cluster.topology()));
  }

  private static String workloads(SupportedWorkloads supported) {
    return supported.all().all().stream()
        .filter(each -> supported.contains(each.name()))
        .map(each -> row(each.name(), each.summary()))
        .collect(Collectors.joining("", "Workloads (--workload):\n", ""));
  }

  private static String settings(SystemUnderTest system) {
    StringBuilder text =
        new StringBuilder(
            "Settings of %s (--set), with their defaults:\n".formatted(system.name()));
    system
        .settings()
        .all()
        .forEach(setting ->
            text.append(setting.toString().indent(2)).append(setting.description().indent(6)));
    return text.toString();
  }

  private static String faults(Capabilities capabilities) {
    StringBuilder possible =
        new StringBuilder("Faults (--faults), with their [effects] and options:\n");
    StringBuilder impossible =
        new StringBuilder("Faults that are impossible with this system, deployment or machine:\n");
    for (FaultKind kind : FaultKind.values()) {
      String obstacles =
          kind.example().needs().stream()
              .flatMap(need -> capabilities.unsupportedReason(need).stream())
              .distinct()
              .collect(Collectors.joining("; "));
      if (obstacles.isEmpty()) {
        Set<FaultEffect> effects = kind.example().effects();
        possible.append(row(kind, kind.description() + (effects.isEmpty() ? "" : " " + effects)));
        possible.append(row("", "  " + String.join(", ", kind.optionTexts())));
      } else {
        impossible.append(row(kind, obstacles));
      }
    }
    return possible + "\n" + impossible;
  }

  private static String groups() {
    StringBuilder text = new StringBuilder("Fault groups:\n");
    RandomFaults.groups()
        .forEach((name, kinds) ->
            text.append(
                row(
                    name,
                    kinds.stream().map(FaultKind::toString).collect(Collectors.joining(", ")))));
    return text
        + """

        Every fault also accepts interval=1s..4s and duration=1s..5s. latency, unreliable and
        lose-packets accept links=n1>n2 instead of a target and a direction.
        """;
  }

  private static String roles(Topology topology) {
    return topology.roles().isEmpty()
        ? ""
        : topology.roles().stream()
            .map(role -> row(role.name(), String.join(", ", role.nodes())))
            .collect(Collectors.joining("", "\nRoles, as in target=one@ROLE:\n", ""));
  }

  private static String row(Object name, String text) {
    return "  %-14s %s%n".formatted(name, text);
  }
}
