package dev.labrys.harness.cli;

import static dev.labrys.harness.cli.GeneratedPage.row;
import static dev.labrys.harness.cli.GeneratedPage.tableHead;

import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.config.RecordField;
import dev.labrys.harness.systemfile.Placeholder;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.history.record.Tolerance;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Generates the reference of system files from the records that they bind to.
final class SystemFileReferenceTest {
  private static final String INTRODUCTION =
      """
      # System files

      A system file tells Labrys how to build and start your code. `labrys systems new` writes one.
      Labrys executes its commands, so use only files that you trust. Editors can use the
      [JSON Schema](../system.schema.json).

      A library in the simulator needs `simulate`:

      ```yaml
      name: myraft
      build: go build -C {here} -o {build}/adapter .
      driver: adapter
      simulate: "{build}/adapter"
      election-timeout: 300ms
      status: true
      settings: {pre-vote: true, skip-sync: false}
      vary: {pre-vote: [true, false]}
      tolerates:
        - idle-periods
        - membership-changes: {pre-vote: true}
      verify:
        - {expect: valid}
        - {set: {skip-sync: true}, faults: power-loss, expect: [log-durability, vote-durability, monotone-term, lost-write]}
      ```

      A server needs `start`. A file may have both.

      ```yaml
      name: mystore
      start: mystore --id={id} --data={data} --raft={peer} --http={client} --join={others}
      gateway: python3 {here}/gateway.py {listen-port} {node}
      election-timeout: 2s
      ```

      A *command* is a list of arguments, or a string that is split at spaces outside quotes. There is
      no shell: for wildcards or `&&`, write `[sh, -c, '...']`. Quote a value that begins with a
      [placeholder](#placeholders). Below, `a.b` is the field `b` within `a`. An unknown field is an error.
      """;

  @Test
  void pageIsCurrent() throws IOException {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    Set<Class<?>> described = new HashSet<>();
    for (RecordField field : SystemFileFields.TOP_LEVEL) {
      if (!heading(field).isEmpty()) {
        page.append("\n## %s\n".formatted(heading(field).strip()));
        page.append(tableHead("Field", "Type", "Default", "Description"));
      }
      page.append(describe("", field, described));
      if (field.key().equals("election-timeout")) {
        for (TestSetting<?> setting : TestSetting.SHARED) {
          String form = setting.type().javaType() == Duration.class ? "duration" : "number";
          page.append(row(code(setting.name()), form, "that of the option", setting.description()));
        }
      }
    }
    page.append("\n## Conditions\n").append(tableHead("Under `tolerates`", "The system promises"));
    for (Tolerance tolerance : Tolerance.values()) {
      page.append(row(code(tolerance), tolerance.description()));
    }

    GeneratedPage.check("system-file.md", page + placeholders());
  }

  /// Returns the heading of the section that begins with a field, or an empty string.
  private static String heading(RecordField field) {
    return switch (field.key()) {
      case "name" -> "Every system";
      case "needs" -> "Building";
      case "start" ->
          """
          Servers

          Without an `image`, `--deploy containers` uses the programs of the host. The host's paths behind the placeholders of
          `start` and `environment` are mounted read-only.
          """;
      case "http" -> "Clients";
      case "start-timeout" ->
          "Setup, versions and commands\n\nSee [Test what operators do](../how-to/operators.md).";
      case "simulate" ->
          """
          Simulation

          A library needs `simulate`. With `driver: binary` or `jvm`, `--deploy simulation` simulates the server that `start`
          runs. Such a system also has the setting `file-system`, which decides what a power loss may lose: `ext4` by
          default, or `posix`.
          """;
      case "vary" -> "Hunts";
      case "verify" ->
          "Runs with known verdicts\n\nA run can expect `%s`, or an adapter's own invariant."
              .formatted(
                  String.join("`, `", Symptom.builtIn().stream().map(Symptom::name).toList()));
      default -> "";
    };
  }

  /// Returns the row of a field, and those of its nested fields unless they are `described`
  /// already.
  private static String describe(String prefix, RecordField field, Set<Class<?>> described) {
    SystemFileFields.Form form = SystemFileFields.form(field);
    String absent =
        field
            .defaultValue()
            .filter(text -> !text.isEmpty())
            .map(SystemFileReferenceTest::code)
            .orElse(form == SystemFileFields.Form.BOOLEAN ? "`false`" : "none");
    List<String> choices = SystemFileFields.choices(field);
    StringBuilder rows =
        new StringBuilder(
            row(
                code(prefix + field.key()),
                form.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                    + (choices.isEmpty() ? "" : ": `" + String.join("`, `", choices) + "`"),
                field.isRequired() ? "required" : absent,
                field.description()));
    List<RecordField> nested = SystemFileFields.nested(field);
    if (!nested.isEmpty() && described.add(nested.getFirst().component().getDeclaringRecord())) {
      nested.forEach(each -> rows.append(describe(prefix + field.key() + ".", each, described)));
    }
    return rows.toString();
  }

  /// Returns the full names of a field and its nested fields, if they accept a group of
  /// placeholders.
  private static Stream<String> accepting(
      Placeholder.Group group, String prefix, RecordField field) {
    Accepts placeholders = field.component().getAnnotation(Accepts.class);
    return placeholders != null && placeholders.value().accepts(group)
        ? Stream.of(prefix + field.key())
        : SystemFileFields.nested(field).stream()
            .flatMap(each -> accepting(group, prefix + field.key() + ".", each));
  }

  private static String placeholders() {
    StringBuilder text =
        new StringBuilder(
            """

            ## Placeholders

            Each setting is a placeholder in `election-timeout`, and in all of the fields below except
            `member-format`. An address has the form `HOST:PORT`.
            """);
    for (Placeholder.Group group : Placeholder.Group.values()) {
      text.append(
          SystemFileFields.TOP_LEVEL.stream()
              .flatMap(field -> accepting(group, "", field))
              .map(SystemFileReferenceTest::code)
              .collect(Collectors.joining(", ", "\nIn ", ":\n")));
      text.append(tableHead("Placeholder", "Value"));
      for (Placeholder each : group.placeholders().toList()) {
        text.append(
            row(
                each.names().collect(Collectors.joining("}`, `{", "`{", "}`")),
                each.description()));
      }
    }
    return text.toString();
  }

  private static String code(Object text) {
    return "`" + text + "`";
  }
}
