package dev.labrys.cli.run;

import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.nemesis.RandomFaults;
import dev.labrys.workload.Workloads;
import java.util.stream.Collectors;

/// Formats the output of `labrys run --list`.
final class RunList {
  private RunList() {}

  static String text() {
    StringBuilder text = new StringBuilder("Workloads:\n");
    Workloads.all()
        .forEach(
            workload -> text.append("  %-14s %s%n".formatted(workload.name(), workload.summary())));
    text.append("\nFaults:\n");
    for (FaultKind kind : FaultKind.values()) {
      text.append("  %-14s %s%n".formatted(kind, kind.description()));
      text.append("  %-14s   %s%n".formatted("", String.join(", ", kind.optionTexts())));
    }
    text.append("\nFault groups:\n");
    RandomFaults.groups()
        .forEach((name, kinds) ->
            text.append(
                "  %-14s %s%n"
                    .formatted(
                        name,
                        kinds.stream()
                            .map(FaultKind::toString)
                            .collect(Collectors.joining(", ")))));
    text.append(
        """

        Every fault also accepts interval=1s..4s and duration=1s..5s. latency, unreliable and
        lose-packets accept links=n1>n2 instead of a target and a direction.
        """);
    SystemUnderTest system = SystemUnderTest.named(SystemUnderTest.DEFAULT);
    text.append("\nSettings of %s (--set), with their defaults:\n".formatted(system.name()));
    system
        .settingDescriptions()
        .forEach((setting, description) ->
            text.append("  %s%n      %s%n".formatted(setting, description)));
    return text.toString();
  }
}
