package dev.labrys.harness.cli;

import static dev.labrys.harness.cli.GeneratedPage.row;
import static dev.labrys.harness.cli.GeneratedPage.tableHead;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.systemfile.Field;
import dev.labrys.harness.systemfile.FieldType;
import dev.labrys.harness.systemfile.Placeholder;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.history.record.Tolerance;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Generates the reference of system files from the tables that their parser uses.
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
    for (Field field : Field.values()) {
      if (!heading(field).isEmpty()) {
        page.append("\n## %s\n".formatted(heading(field).strip()));
        page.append(tableHead("Field", "Type", "Default", "Description"));
      }
      page.append(describe(field));
      if (field == Field.ELECTION_TIMEOUT) {
        for (TestSetting<?> setting : TestSetting.SHARED) {
          String form = setting.type().javaType() == Duration.class ? "duration" : "number";
          page.append(row(code(setting.name()), form, "none", setting.description()));
        }
      }
    }
    page.append("\n## Conditions\n").append(tableHead("Under `tolerates`", "The system promises"));
    for (Tolerance tolerance : Tolerance.values()) {
      page.append(row(code(tolerance), tolerance.description()));
    }

    GeneratedPage.check("system-file.md", page + placeholders());
  }

  /// Suite files have such entries too, so they have a parser of their own.
  @Test
  void describesEveryFieldOfAKnownFinding() {
    assertThat(Field.KNOWN.nested()).map(Field::key).hasSameElementsAs(KnownFinding.FIELDS);
  }

  /// Returns the heading of the section that begins with a field, or an empty string.
  private static String heading(Field field) {
    return switch (field) {
      case NAME -> "Every system";
      case NEEDS -> "Building";
      case SIMULATE -> "Libraries in the simulator";
      case START -> "Servers";
      case PROGRAM ->
          "Versions and commands\n\nSee [Test what operators do](../how-to/operators.md).";
      case IMAGE ->
          """
          Servers in containers

          Without an image, `--deploy containers` uses the programs of the host. The host's paths
          behind the placeholders of `start` and `environment` are mounted read-only.
          """;
      case PREFER_SIMULATION ->
          """
          Java servers in the simulator

          With `driver: jvm`, `--deploy simulation`
          [simulates the server](../how-to/java-servers.md). Such a system also has the setting
          `file-system`, which decides what a power loss may lose: `ext4` by default, or `posix`.
          """;
      case VARY -> "Hunts";
      case VERIFY -> "Runs with known verdicts";
      default -> "";
    };
  }

  private static String describe(Field field) {
    FieldType type = field.type();
    String absent =
        type.defaultValue()
            .map(SystemFileReferenceTest::code)
            .orElse(type.isRequired() ? "required" : "none");
    String form = type.form().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String choices =
        type.choices().isEmpty() ? "" : ": `" + String.join("`, `", type.choices()) + "`";
    return row(code(field), form + choices, absent, field.description());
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
          group.fields().stream()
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
