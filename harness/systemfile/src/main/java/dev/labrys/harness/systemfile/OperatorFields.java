package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.history.record.FaultEffect;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The fields of a system file that describe what operators do. [Field] describes the components.
record OperatorFields(
    Optional<String> program,
    Optional<Template> install,
    Map<String, String> templates,
    Optional<Duration> startTimeout,
    List<DeclaredTask> setup,
    List<Command> commands,
    Procedure upgrade,
    Procedure downgrade) {
  /// The placeholder of command lines for the ID of the server's process.
  static final String PID = "pid";

  private static final String EACH = "each";
  private static final String TARGET_VERSION = "target-version";

  /// A request of the line protocol, or else a command line.
  record Call(Template template, boolean isRequest) {
    /// Returns this call with one placeholder substituted.
    Call with(String placeholder, String value) {
      return new Call(
          new Template(
              template.words().stream()
                  .map(word -> word.replace("{" + placeholder + "}", value))
                  .toList()),
          isRequest);
    }
  }

  record DeclaredTask(Call call, boolean isOnEachNode, Optional<String> role) {}

  record Procedure(List<DeclaredTask> before, List<DeclaredTask> after) {}

  /// @param required for each of these settings, the values with which it is available
  record Command(
      Runbook.Declaration declared, Call call, Optional<Call> undo, List<VariedSetting> required) {}

  /// Returns the task that performs a call.
  @FunctionalInterface
  interface Caller {
    Runbook.Task task(Call call);
  }

  static OperatorFields parse(
      YamlFields file, TemplateParser templates, DeclaredSettings settings) {
    Optional<String> program = file.optional(Field.PROGRAM.key(), YamlFields::name);
    Optional<Template> install = templates.optional(file, Field.INSTALL);
    if (install.isPresent() && (program.isEmpty() || !install.get().has(Releases.VERSION))) {
      throw file.required(Field.INSTALL.key())
          .error("'install' requires the field 'program', and must use {version}");
    }
    Map<String, String> texts = new HashMap<>();
    file.map(Field.TEMPLATES.key(), yaml -> yaml)
        .forEach((name, yaml) ->
            texts.put(YamlFields.name(new Yaml.Scalar(yaml.line(), name)), YamlFields.text(yaml)));
    return new OperatorFields(
        program,
        install,
        Map.copyOf(texts),
        file.optional(Field.START_TIMEOUT.key(), YamlFields::duration),
        steps(file, Field.SETUP, templates),
        file.map(Field.COMMANDS.key(), Field.COMMANDS::readNested).entrySet().stream()
            .flatMap(entry -> parseCommands(entry.getKey(), entry.getValue(), templates, settings))
            .toList(),
        procedure(file, Field.UPGRADE, templates.with(TARGET_VERSION)),
        procedure(file, Field.DOWNGRADE, templates.with(TARGET_VERSION)));
  }

  private static Procedure procedure(YamlFields file, Field field, TemplateParser templates) {
    return file.optional(field.key(), Field.UPGRADE::readNested)
        .map(fields ->
            new Procedure(
                steps(fields, Field.UPGRADE_BEFORE, templates),
                steps(fields, Field.UPGRADE_AFTER, templates)))
        .orElse(new Procedure(List.of(), List.of()));
  }

  private static List<DeclaredTask> steps(
      YamlFields parent, Field field, TemplateParser templates) {
    return parent.items(
        field.key(),
        yaml -> {
          YamlFields step = Field.SETUP.readNested(yaml);
          Yaml on = step.required(Field.SETUP_ON.key());
          return new DeclaredTask(
              call(step, templates),
              switch (YamlFields.text(on)) {
                case "one" -> false;
                case "each" -> true;
                default -> throw on.error("expected 'one' or 'each'");
              },
              step.optional(
                  Field.SETUP_ROLE.key(),
                  role -> {
                    if (!templates.roles().contains(YamlFields.text(role))) {
                      throw role.error("expected one of the roles " + templates.roles());
                    }
                    return YamlFields.text(role);
                  }));
        });
  }

  private static Call call(YamlFields fields, TemplateParser templates) {
    boolean isRequest = fields.fields().containsKey(Field.SETUP_REQUEST.key());
    if (isRequest == fields.fields().containsKey(Field.SETUP_RUN.key())) {
      throw fields.mapping().error("expected either 'request' or 'run'");
    }
    return call(
        fields.required((isRequest ? Field.SETUP_REQUEST : Field.SETUP_RUN).key()),
        isRequest,
        templates);
  }

  private static Call call(Yaml yaml, boolean isRequest, TemplateParser templates) {
    // A request is one word, so that it keeps its quotes.
    return new Call(
        isRequest
            ? Template.parse(
                new Yaml.Sequence(yaml.line(), List.of(yaml)),
                templates
                    .with("id")
                    .with("number")
                    .with("nodes")
                    .with("all")
                    .with("advertise")
                    .settings())
            : templates.with(PID).parse(yaml, Field.START),
        isRequest);
  }

  private static Stream<Command> parseCommands(
      String name, YamlFields fields, TemplateParser plain, DeclaredSettings settings) {
    if (!name.matches("[\\w-]+") || name.equals(Runbook.Declaration.ANY.name())) {
      throw fields.mapping().error("command name '%s' is invalid or reserved".formatted(name));
    }
    List<String> values = fields.items(Field.COMMANDS_EACH.key(), YamlFields::text);
    TemplateParser templates = values.isEmpty() ? plain : plain.with(EACH);
    Call call = call(fields, templates);
    Optional<Call> undo =
        fields.optional(Field.COMMANDS_UNDO.key(), yaml -> call(yaml, call.isRequest(), templates));
    Set<FaultEffect> effects =
        new HashSet<>(fields.items(Field.COMMANDS_EFFECTS.key(), OperatorFields::effect));
    Optional<String> message =
        fields.optional(Field.COMMANDS_CRASH_MESSAGE.key(), YamlFields::text);
    if (message.isPresent() && !effects.contains(FaultEffect.MAY_CRASH)) {
      throw fields.mapping().error("'crash-message' requires the effect 'may-crash'");
    }
    // After these effects, the node may have to be restarted or repaired.
    Set<FaultEffect> lasting =
        Set.of(
            FaultEffect.MAY_CRASH,
            FaultEffect.FAILS_WRITES,
            FaultEffect.CORRUPTS_DATA,
            FaultEffect.LOSES_DURABLE_DATA);
    if (undo.isEmpty() && Collections.disjoint(effects, lasting)) {
      effects.add(FaultEffect.INSTANTANEOUS);
    }
    List<VariedSetting> required =
        fields
            .optional(Field.COMMANDS_WHEN.key(), yaml -> HuntFields.values(yaml, settings))
            .orElse(List.of());
    return values.isEmpty()
        ? Stream.of(
            new Command(new Runbook.Declaration(name, effects, message), call, undo, required))
        : values.stream()
            .map(value ->
                new Command(
                    new Runbook.Declaration(
                        name + "." + value.replaceAll("[^\\w.-]", "-"),
                        effects,
                        message.map(text -> Template.fillText(text, Map.of(EACH, List.of(value))))),
                    call.with(EACH, value),
                    undo.map(each -> each.with(EACH, value)),
                    required));
  }

  private static FaultEffect effect(Yaml yaml) {
    return Runbook.Declaration.EFFECTS.stream()
        .filter(effect -> effect.toString().equals(YamlFields.text(yaml)))
        .findFirst()
        .orElseThrow(() -> yaml.error("expected one of " + Runbook.Declaration.EFFECTS));
  }

  /// Returns the commands that are available with these settings.
  Stream<Command> commandsWith(Settings settings) {
    return commands.stream()
        .filter(command ->
            command.required().stream()
                .allMatch(each -> each.values().contains(settings.text(each.name()))));
  }

  /// Returns the configuration files and command lines, whose paths must exist for the nodes.
  Stream<Template> nodeTemplates() {
    Stream<Call> calls =
        Stream.concat(
            Stream.of(
                    setup, upgrade.before(), upgrade.after(), downgrade.before(), downgrade.after())
                .flatMap(List::stream)
                .map(DeclaredTask::call),
            commands.stream()
                .flatMap(
                    command -> Stream.concat(Stream.of(command.call()), command.undo().stream())));
    return Stream.concat(
        Stream.of(new Template(List.copyOf(templates.values()))),
        calls.filter(call -> !call.isRequest()).map(Call::template));
  }

  /// Returns the runbook of nodes that Labrys starts.
  Runbook runbook(Launcher launcher, Caller caller) {
    Map<Release, Runbook.Version> versions = new EnumMap<>(Release.class);
    if (launcher.releases().target().isPresent()) {
      versions.put(Release.NEWER, version(Release.NEWER, launcher, caller));
      versions.put(Release.OLDER, version(Release.OLDER, launcher, caller));
    }
    return new Runbook(
        startTimeout,
        bind(Field.SETUP, setup, launcher, caller),
        bindCommands(launcher, caller),
        launcher.releases().initial(),
        versions);
  }

  private List<Runbook.Command> bindCommands(Launcher launcher, Caller caller) {
    return commandsWith(launcher.settings())
        .map(command ->
            new Runbook.Command(
                command.declared(), caller.task(command.call()), command.undo().map(caller::task)))
        .toList();
  }

  /// Returns the runbook of an existing cluster. The command lines of a setup form a cluster, so
  /// only its requests apply.
  Runbook forExistingCluster(Launcher launcher, Caller caller) {
    List<DeclaredTask> requests = setup.stream().filter(step -> step.call().isRequest()).toList();
    return new Runbook(
        startTimeout,
        bind(Field.SETUP, requests, launcher, caller),
        bindCommands(launcher, caller),
        Release.OLDER,
        Map.of());
  }

  private Runbook.Version version(Release release, Launcher launcher, Caller caller) {
    Field field = release == Release.NEWER ? Field.UPGRADE : Field.DOWNGRADE;
    Procedure procedure = release == Release.NEWER ? upgrade : downgrade;
    Caller withTarget =
        call ->
            node -> caller.task(call.with(TARGET_VERSION, launcher.number(release))).perform(node);
    return new Runbook.Version(
        launcher.name(release),
        bind(field, procedure.before(), launcher, withTarget),
        bind(field, procedure.after(), launcher, withTarget));
  }

  private static List<Runbook.Step> bind(
      Field field, List<DeclaredTask> steps, Launcher launcher, Caller caller) {
    return steps.stream()
        .map(step ->
            new Runbook.Step(
                "the %s step '%s'"
                    .formatted(field, String.join(" ", step.call().template().words())),
                caller.task(step.call()),
                step.isOnEachNode(),
                node -> step.role().map(launcher.file().roles().nameOf(node)::equals).orElse(true),
                false))
        .toList();
  }
}
