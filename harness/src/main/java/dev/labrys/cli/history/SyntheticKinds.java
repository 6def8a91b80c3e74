package dev.labrys.cli.history;

import dev.labrys.synthetic.Adversary;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import java.util.stream.Collectors;

/// Lists the objects, corruptions and adversaries of `labrys gen`.
final class SyntheticKinds {
  private SyntheticKinds() {}

  static String list() {
    StringBuilder table = new StringBuilder();
    table.append("Models, with their values of --corrupt:\n");
    for (ObjectKind kind : ObjectKind.values()) {
      String corruptions =
          Corruption.of(kind).stream().map(Corruption::label).collect(Collectors.joining(", "));
      table.append("  %-16s %s%n".formatted(kind.label(), corruptions));
    }
    table.append("\nAdversaries, with their models and verdicts:\n");
    for (Adversary adversary : Adversary.values()) {
      table.append(
          "  %-26s %-18s %s%n"
              .formatted(
                  adversary.label(),
                  adversary.kind().label(),
                  adversary.isLinearizable() ? "valid" : "invalid"));
    }
    return table.toString();
  }
}
