package dev.labrys.harness.cli;

import static java.util.stream.Collectors.joining;

import dev.labrys.checker.model.ModelDescription;
import dev.labrys.checker.model.Models;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.cluster.Tactic;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.plan.RandomFaults;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Generates the tables of faults, scenarios, invariants and the like in the documentation.
final class CatalogReferenceTest {
  private static final Path SYSTEMS = Path.of("../..", "systems");
  private static final Pattern SETTINGS = Pattern.compile("(?m)^(settings|vary):.*\\n( .*\\n)*");

  @Test
  void pageMatchesTheCode() throws IOException {
    GeneratedPage.check(
        "catalog.md",
        String.join(
            "\n",
            "# Catalog\n",
            faults(),
            scenarios(),
            situations(),
            invariants(),
            workloads(),
            models(),
            settings()));
  }

  private static String faults() {
    return """
    ## Faults

    See [Faults and plans](faults.md) for the syntax. Random faults draw from the values shown.

    %s
    In a list of random faults, a group stands for its members:

    %s\
    """
        .formatted(
            table(
                List.of("Fault", "Description", "Options", "Effects"),
                List.of(FaultKind.values()),
                kind ->
                    List.of(
                        code(kind),
                        kind.description(),
                        options(kind),
                        codes(kind.example().effects()))),
            table(
                List.of("Group", "Faults"),
                new TreeMap<>(RandomFaults.groups()).entrySet(),
                group -> List.of(code(group.getKey()), codes(group.getValue()))));
  }

  private static String options(FaultKind kind) {
    return kind.optionTexts().stream()
        .map(text -> code(text.replace("|", " | ")))
        .collect(joining("<br>"));
  }

  private static String scenarios() {
    return """
    ## Scenarios

    A hunt draws from the scenarios that apply to the system. Its summary says why others do not.

    %s
    The `adversary` fault has these tactics:

    %s\
    """
        .formatted(
            table(
                List.of("Scenario", "What happens"),
                Scenarios.ALL,
                each -> List.of(code(each), each.description())),
            table(
                List.of("Tactic", "The adversary"),
                List.of(Tactic.Kind.values()),
                tactic -> List.of(code(name(tactic)), tactic.action())));
  }

  private static String situations() {
    return "## Situations\n\n"
        + table(
            List.of("Situation", "Description", "Required features"),
            List.of(Situation.values()),
            each ->
                List.of(
                    code(each),
                    each.description(),
                    codes(each.features().stream().map(CatalogReferenceTest::name).toList())));
  }

  private static String invariants() {
    return "## Invariants\n\n"
        + table(
            List.of("Invariant", "Rule", "Required [events](simulator-protocol.md#events)"),
            List.of(Invariant.values()),
            each -> List.of(each.title(), each.rule(), String.join(", ", each.events())));
  }

  private static String workloads() {
    return "## Workloads\n\n"
        + table(
            List.of("Workload", "Model", "Operations"),
            Workloads.BUILT_IN.all(),
            each ->
                List.of(
                    code(each.name()),
                    each.hasSeveralModels() ? "several" : code(each.models().getFirst()),
                    each.summary()));
  }

  private static String models() {
    return "## Models\n\n"
        + table(
            List.of("Model", "Object", "Functions"),
            Models.descriptions(),
            model ->
                List.of(
                    code(model.name()),
                    model.summary(),
                    model.functions().stream()
                        .map(CatalogReferenceTest::signature)
                        .collect(joining("<br>"))));
  }

  private static String signature(ModelDescription.Function function) {
    String call = code("%s(%s)".formatted(function.name(), function.input()));
    return function.output().isEmpty() ? call : call + " → " + function.output();
  }

  /// Quotes the system files, because their comments explain the settings.
  private static String settings() throws IOException {
    StringBuilder text =
        new StringBuilder(
            """
            ## Settings

            These are the default settings of the [built-in systems](systems.md), and the values from which
            hunts draw. `labrys run --list` describes those of labrys-raft.
            """);
    for (SystemUnderTest system : Systems.all()) {
      Path file = SYSTEMS.resolve(system.name(), system.name() + ".yaml");
      if (!system.settings().all().isEmpty() && !system.name().equals(SystemUnderTest.DEFAULT)) {
        String fields =
            SETTINGS
                .matcher(Files.readString(file))
                .results()
                .map(MatchResult::group)
                .collect(joining());
        text.append("\n### %s\n\n```yaml\n%s```\n".formatted(system.name(), fields));
      }
    }
    return text.toString();
  }

  private static <T> String table(
      List<String> titles, Collection<T> items, Function<T, List<String>> cells) {
    return GeneratedPage.tableHead(titles.toArray(String[]::new)).stripLeading()
        + items.stream()
            .map(item -> GeneratedPage.row(cells.apply(item).toArray(String[]::new)))
            .collect(joining());
  }

  private static String codes(Collection<?> items) {
    return items.stream().map(CatalogReferenceTest::code).collect(joining(", "));
  }

  private static String code(Object text) {
    return "`" + text + "`";
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
