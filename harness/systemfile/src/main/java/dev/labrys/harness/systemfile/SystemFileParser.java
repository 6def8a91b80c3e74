package dev.labrys.harness.systemfile;

import dev.labrys.checker.isolation.Level;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.RecordBinder;
import dev.labrys.cluster.config.RecordField;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.keyvalue.http.HttpMapping;
import dev.labrys.harness.systemfile.OperatorFields.Call;
import dev.labrys.harness.systemfile.OperatorFields.DeclaredCommand;
import dev.labrys.harness.systemfile.OperatorFields.DeclaredTask;
import dev.labrys.harness.systemfile.OperatorFields.Procedure;
import dev.labrys.harness.systemfile.OperatorFields.RoleName;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.harness.systemfile.settings.DeclaredSettings;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import dev.labrys.harness.systemfile.settings.Setting;
import dev.labrys.harness.systemfile.settings.SettingValues;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.simulator.api.SimulatedSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parses system files. The syntax of most fields depends on the settings and the roles, so these
/// are read first. The [HuntFields] come last, because other fields imply further settings.
final class SystemFileParser {
  private static final Pattern SETTING_NAME = Pattern.compile("[A-Za-z][\\w-]*");
  private static final int MAX_CLUSTER_SIZE = 9;

  private static final Set<String> KEYS =
      Stream.concat(
              TestSettings.FIELDS.stream(),
              RecordBinder.fieldsOf(SystemUnderTest.class).stream().map(RecordField::key))
          .collect(Collectors.toUnmodifiableSet());

  private final Path path;
  private final YamlFields fields;
  private final DeclaredSettings settings;
  private final Roles roles;

  private SystemFileParser(Path path, YamlFields fields, DeclaredSettings settings, Roles roles) {
    this.path = path;
    this.fields = fields;
    this.settings = settings;
    this.roles = roles;
  }

  /// Parses the text of the file at `path`.
  ///
  /// @param lab the tree for which the text was generated, if any
  /// @throws InvalidInputException naming the line that is wrong
  static SystemUnderTest parse(Path path, String text, Optional<LabTree> lab) {
    ComposeSpec.rejectComposeFile(path, text);
    try {
      YamlFields fields = YamlFields.of(Inheritance.apply(YamlReader.read(text)), KEYS);
      DeclaredSettings own = declaredSettings(fields).withAbsoluteDefaults(path.resolveSibling(""));
      Roles roles =
          Roles.parse(fields, role -> new SystemFileParser(path, role, own, Roles.NONE).bind());
      // What does not depend on the role is read from the first.
      YamlFields first = Roles.expand(fields).values().stream().findFirst().orElse(fields);
      SystemFile file = new SystemFileParser(path, first, own, roles).bind();
      return new SystemUnderTest(file, hunts(fields, file.allSettings()), lab);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in(path, e);
    }
  }

  private static DeclaredSettings declaredSettings(YamlFields fields) {
    List<Setting> all = new ArrayList<>();
    fields
        .map("settings", yaml -> yaml)
        .forEach((name, yaml) -> {
          if (!SETTING_NAME.matcher(name).matches()
              || Placeholder.isBuiltIn(name)
              || name.equals(HuntFields.DEPLOY)) {
            throw yaml.error("setting name '%s' is invalid or reserved".formatted(name));
          }
          all.add(Setting.parse(name, yaml));
        });
    DeclaredSettings settings = new DeclaredSettings(YamlFields.text(fields.required("name")), all);
    if (fields.has("program")
        || fields.has("image")
        || Roles.expand(fields).values().stream().anyMatch(role -> role.has("image"))) {
      settings = SelectedReleases.declare(settings);
    }
    return fields.has("coverage")
        ? settings.with(Setting.of(SimulatedSystem.COVERAGE_SETTING, "false"))
        : settings;
  }

  private static HuntFields hunts(YamlFields fields, DeclaredSettings settings) {
    return new RecordBinder()
        .giving(DeclaredSettings.class, settings)
        .parsing(SettingValues.class, yaml -> SettingValues.parse(yaml, settings))
        .parsing(Settings.class, settings::parseValues)
        .parsing(Integer.class, yaml -> YamlFields.integer(yaml, 1, MAX_CLUSTER_SIZE))
        .parsing(ControlExperiment.Expectation.class, ControlExperiment.Expectation::parse)
        .parsingField(
            HuntFields.Rule.class,
            (yaml, field) -> HuntFields.Rule.parse(field.innermostClass(), yaml, settings))
        .bind(HuntFields.class, fields.mapping(), KEYS);
  }

  private SystemFile bind() {
    TemplateParser templates =
        new TemplateParser(
            Set.copyOf(settings.names()),
            fields.has("library"),
            fields.has("program"),
            fields.items("ports", YamlFields::text),
            fields.map("roles", yaml -> yaml).keySet());
    SystemFile file = binder(templates).bind(SystemFile.class, fields.mapping(), KEYS);
    if (file.level().isPresent()) {
      String level = file.level().get().text(Template.values(settings.defaults()));
      Level _ = YamlFields.parse(fields.required("level"), _ -> Level.parse(level));
    }
    return file;
  }

  private RecordBinder binder(TemplateParser templates) {
    return new RecordBinder()
        .giving(Path.class, path)
        .giving(DeclaredSettings.class, settings)
        .giving(TestSettings.class, TestSettings.parse(fields))
        .giving(Roles.class, roles)
        .parsingField(Template.class, templates::parse)
        .parsing(SystemFile.Base.class, yaml -> new SystemFile.Base(Inheritance.base(yaml)))
        .parsing(ElectionTimeout.class, yaml -> ElectionTimeout.parse(yaml, settings))
        .parsing(Roles.Quorum.class, Roles.Quorum::parse)
        .parsing(
            UserJavaCode.class,
            yaml -> UserJavaCode.parse(YamlFields.text(yaml), path.resolveSibling("")))
        .parsing(SimulationFields.AdapterFunctions.class, SimulationFields.AdapterFunctions::parse)
        .parsing(ComposeSpec.class, yaml -> ComposeSpec.parse(yaml, path))
        .parsing(LeaderFields.Url.class, LeaderFields.Url::parse)
        .parsing(LeaderFields.Regex.class, yaml -> LeaderFields.Regex.parse(yaml, templates))
        .parsing(HttpMapping.class, yaml -> HttpMapping.parse(yaml, templates.settings()))
        .parsing(
            ClientFields.Arguments.class, yaml -> ClientFields.Arguments.parse(yaml, templates))
        .parsing(SettingValues.class, yaml -> SettingValues.parse(yaml, settings))
        .parsing(RoleName.class, yaml -> RoleName.parse(yaml, templates.roles()))
        .parsing(DeclaredTask.class, yaml -> bindCalls(DeclaredTask.class, yaml, templates))
        .parsing(
            DeclaredCommand.class,
            yaml ->
                bindCalls(
                    DeclaredCommand.class,
                    yaml,
                    YamlFields.of(yaml).has("each")
                        ? templates.with(OperatorFields.EACH)
                        : templates))
        .parsing(
            Procedure.class,
            yaml ->
                binder(templates.with(OperatorFields.TARGET_VERSION)).bind(Procedure.class, yaml));
  }

  /// Binds an entry whose calls are either all requests or all command lines.
  private <R> R bindCalls(Class<R> type, Yaml entry, TemplateParser templates) {
    boolean isRequest = YamlFields.of(entry).has("request");
    if (isRequest == YamlFields.of(entry).has("run")) {
      throw entry.error("expected either 'request' or 'run'");
    }
    return binder(templates)
        .parsing(Call.class, yaml -> Call.parse(yaml, isRequest, templates))
        .bind(type, entry);
  }
}
