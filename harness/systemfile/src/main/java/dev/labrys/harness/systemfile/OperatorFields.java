package dev.labrys.harness.systemfile;

import static dev.labrys.cluster.config.InvalidFieldException.require;

import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import dev.labrys.harness.systemfile.settings.SettingValues;
import dev.labrys.history.record.FaultEffect;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The fields of a system file that describe what operators do.
record OperatorFields(
    @Doc(
            "The time limit for starting a node, otherwise 30s (60s in containers), and for"
                + " gateways, steps and commands, otherwise 60s.")
        Optional<Duration> startTimeout,
    @Doc(
            "The names and texts of configuration files, which are written to `{templates}` before"
                + " each start. The placeholders of `start` are replaced, and other braces kept.")
        Map<String, String> templates,
    @Doc(
            "Steps that follow the start of all nodes and gateways. Each is repeated until it"
                + " succeeds. They don't follow a restart, except when `systems check` has deleted"
                + " all data; gateways keep running then.")
        List<DeclaredTask> setup,
    @Doc(
            "The name of the server's binary, for `{program}`. It adds the setting `version`: a"
                + " release number, a path, or `installed`, which is the default. Like `image`, it"
                + " adds `upgrade-to` and `downgrade-to`.")
        Optional<String> program,
    @Doc(
            "Installs the release `{version}` as `bin/PROGRAM` in its working directory, which is"
                + " then cached.")
        @Accepts(Scope.PATHS)
        Optional<Template> install,
    @Doc("The vendor's steps, as in `setup`. They may use `{target-version}`.")
        @Default(Default.EMPTY)
        Procedure upgrade,
    @Doc("Like `upgrade`.") @Default(Default.EMPTY) Procedure downgrade,
    @Doc(key = "commands", value = "The commands of the fault `command`, by name.")
        Map<String, DeclaredCommand> declaredCommands) {
  /// The placeholder of command lines for the ID of the server's process.
  static final String PID = "pid";

  static final String EACH = "each";
  static final String TARGET_VERSION = "target-version";

  /// A request of the line protocol, or else a command line.
  record Call(Template template, boolean isRequest) {
    static Call parse(Yaml yaml, boolean isRequest, TemplateParser templates) {
      return new Call(
          isRequest
              ? templates
                  .with("id", "number", "nodes", "all", "advertise")
                  .parseText(yaml, Scope.SETTINGS)
              : templates.with(PID).parse(yaml, Scope.START),
          isRequest);
    }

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

  /// The nodes on which a step is performed.
  enum Nodes {
    ONE,
    EACH
  }

  /// The name of a declared role.
  record RoleName(String text) {
    static RoleName parse(Yaml yaml, Set<String> roles) {
      if (!roles.contains(YamlFields.text(yaml))) {
        throw yaml.error("expected one of the roles " + roles);
      }
      return new RoleName(YamlFields.text(yaml));
    }
  }

  /// A step of a setup or of a procedure.
  record DeclaredTask(
      @Doc(
              "A request of the line protocol, which must be answered with `ok`. It may use"
                  + " settings, `{id}`, `{number}`, `{advertise}`, `{all}`, and `{nodes}`, which is"
                  + " the names of all nodes, separated by spaces.")
          Optional<Call> request,
      @Doc(
              "Instead, a command with the placeholders of `start`, and `{pid}` while the node"
                  + " runs. It runs where the node does, with its environment. It is skipped for a"
                  + " cluster file.")
          Optional<Call> run,
      @Doc("`one` node, which is another in each attempt, or `each` in turn.") @Default("one")
          Nodes on,
      @Doc("The role of those nodes, if not any.") Optional<RoleName> role) {
    Call call() {
      return request.or(() -> run).orElseThrow();
    }
  }

  record Procedure(
      @Doc("Before the first node is upgraded.") List<DeclaredTask> before,
      @Doc("Once all nodes are upgraded.") List<DeclaredTask> after) {}

  /// An entry of `commands`.
  record DeclaredCommand(
      @Doc("As in `setup`.") Optional<Call> request,
      @Doc("As in `setup`.") Optional<Call> run,
      @Doc(
              "The request or command that heals the fault. It is repeated until it succeeds, also"
                  + " after a restart.")
          Optional<Call> undo,
      @Doc(
              "Any of `may-crash`, `may-depose-leader`, `changes-membership`, `fails-writes`,"
                  + " `delays-writes`, `cuts-off-clients`, `corrupts-data` and"
                  + " `loses-durable-data`.")
          List<FaultEffect> effects,
      @Doc(
              "Text in the report of the crash that `may-crash` excuses. Without it, only a"
                  + " shutdown or a kill is excused.")
          Optional<String> crashMessage,
      @Doc("Values of `{each}`. Each makes a command named `NAME.VALUE`.") List<String> each,
      @Doc("The values of settings that the command needs.") @Default(Default.EMPTY)
          SettingValues when) {
    /// After these effects, the node may have to be restarted or repaired.
    private static final Set<FaultEffect> LASTING =
        Set.of(
            FaultEffect.MAY_CRASH,
            FaultEffect.FAILS_WRITES,
            FaultEffect.CORRUPTS_DATA,
            FaultEffect.LOSES_DURABLE_DATA);

    DeclaredCommand {
      require(
          Runbook.Declaration.EFFECTS.containsAll(effects),
          "effects",
          "expected one of " + Runbook.Declaration.EFFECTS);
      require(
          crashMessage.isEmpty() || effects.contains(FaultEffect.MAY_CRASH),
          "crash-message",
          "'crash-message' requires the effect 'may-crash'");
    }

    /// Returns one command for each value of `each`, or a single one if there are none.
    Stream<Command> expand(String name) {
      Set<FaultEffect> all = new HashSet<>(effects);
      if (undo.isEmpty() && Collections.disjoint(effects, LASTING)) {
        all.add(FaultEffect.INSTANTANEOUS);
      }
      Call call = request.or(() -> run).orElseThrow();
      if (each.isEmpty()) {
        return Stream.of(
            new Command(new Runbook.Declaration(name, all, crashMessage), call, undo, when));
      }
      return each.stream()
          .map(value ->
              new Command(
                  new Runbook.Declaration(
                      name + "." + value.replaceAll("[^\\w.-]", "-"),
                      all,
                      crashMessage.map(
                          text -> Template.fillText(text, Map.of(EACH, List.of(value))))),
                  call.with(EACH, value),
                  undo.map(healing -> healing.with(EACH, value)),
                  when));
    }
  }

  /// @param required the values of settings with which it is available
  record Command(
      Runbook.Declaration declared, Call call, Optional<Call> undo, SettingValues required) {}

  /// Returns the task that performs a call.
  @FunctionalInterface
  interface Caller {
    Runbook.Task task(Call call);
  }

  OperatorFields {
    require(program.stream().allMatch(YamlFields::isName), "program", YamlFields.EXPECTED_NAME);
    require(
        templates.keySet().stream().allMatch(YamlFields::isName),
        "templates",
        YamlFields.EXPECTED_NAME);
    require(
        install.isEmpty() || (program.isPresent() && install.get().has(SelectedReleases.VERSION)),
        "install",
        "'install' requires the field 'program', and must use {version}");
    for (String name : declaredCommands.keySet()) {
      require(
          name.matches("[\\w-]+") && !name.equals(Runbook.Declaration.ANY.name()),
          "commands",
          "command name '%s' is invalid or reserved".formatted(name));
    }
  }

  private Stream<Command> commands() {
    return declaredCommands.entrySet().stream()
        .flatMap(entry -> entry.getValue().expand(entry.getKey()));
  }

  /// Returns the commands that are available with these settings.
  Stream<Command> commandsWith(Settings settings) {
    return commands().filter(command -> command.required().include(settings));
  }

  /// Returns the configuration files and command lines, whose paths must exist for the nodes.
  Stream<Template> nodeTemplates() {
    Stream<Call> calls =
        Stream.concat(
            Stream.of(
                    setup, upgrade.before(), upgrade.after(), downgrade.before(), downgrade.after())
                .flatMap(List::stream)
                .map(DeclaredTask::call),
            commands()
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
        bind("setup", setup, launcher, caller),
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
        bind("setup", requests, launcher, caller),
        bindCommands(launcher, caller),
        Release.OLDER,
        Map.of());
  }

  private Runbook.Version version(Release release, Launcher launcher, Caller caller) {
    String field = release == Release.NEWER ? "upgrade" : "downgrade";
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
      String field, List<DeclaredTask> steps, Launcher launcher, Caller caller) {
    return steps.stream()
        .map(step ->
            new Runbook.Step(
                "the %s step '%s'"
                    .formatted(field, String.join(" ", step.call().template().words())),
                caller.task(step.call()),
                step.on() == Nodes.EACH,
                node ->
                    step.role()
                        .map(RoleName::text)
                        .map(launcher.file().roles().nameOf(node)::equals)
                        .orElse(true),
                false))
        .toList();
  }
}
