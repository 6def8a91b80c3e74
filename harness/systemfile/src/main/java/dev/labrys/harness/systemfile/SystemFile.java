package dev.labrys.harness.systemfile;

import dev.labrys.checker.isolation.Level;
import dev.labrys.cluster.LogPatterns;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.Operations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.sql.SqlMapping;
import dev.labrys.harness.systemfile.artifacts.JavaCode;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Milestone;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.jvm.JavaCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses system files. [Field] describes their fields.
final class SystemFile {
  private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]*");

  private SystemFile() {}

  /// Parses the text of `file`.
  ///
  /// @param lab the tree for which the text was generated, if any
  /// @throws InvalidInputException naming the line that is wrong
  static SystemUnderTest parse(Path file, String text, Optional<LabTree> lab) {
    ComposeSpec.rejectComposeFile(file, text);
    try {
      return system(file, Field.readFile(Inheritance.apply(YamlReader.read(text))), lab);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in(file, e);
    }
  }

  private static SystemUnderTest system(Path file, YamlFields fields, Optional<LabTree> lab) {
    DeclaredSettings own = settings(fields).withAbsoluteDefaults(file.resolveSibling(""));
    Roles roles = Roles.parse(fields, role -> recipe(file, role, own, Roles.NONE));
    // What does not depend on the role is read from the first.
    NodeRecipe recipe =
        recipe(file, Roles.expand(fields).values().stream().findFirst().orElse(fields), own, roles);
    DeclaredSettings settings = withImplied(own, recipe);
    return new SystemUnderTest(
        recipe.name(),
        fields.optional(Field.DESCRIPTION.key(), YamlFields::text).orElse(""),
        settings,
        ElectionTimeout.parse(fields.required(Field.ELECTION_TIMEOUT.key()), settings),
        fields.optional(Field.LEVEL.key(), yaml -> level(yaml, settings)),
        TestSettings.parse(fields),
        fields
            .optional(Field.WORKLOAD.key(), YamlFields::text)
            .orElseGet(() -> defaultWorkload(recipe.operations())),
        YamlFields.text(fields.required(Field.FAULTS.key())),
        YamlFields.isTrue(fields.required(Field.PREFER_SIMULATION.key())),
        roles.all().isEmpty() && recipe.server().reportsStatus(),
        fields.optional(Field.FRAMING.key(), YamlFields::text),
        has(fields, Field.SQL)
            ? Set.of(Credentials.Kind.PASSWORD)
            : Set.copyOf(fields.items(Field.CREDENTIALS.key(), yaml -> credential(yaml, recipe))),
        new LogPatterns(
            fields.optional(Field.LOG_PATTERNS.key(), SystemFile::logPatterns).orElse(Map.of())),
        HuntFields.parse(fields, settings, recipe.simulatesServers()),
        fields.items(Field.WAIVED_INVARIANTS.key(), YamlFields::text),
        fields.items(Field.VERIFY.key(), yaml -> Control.parse(yaml, settings)),
        fields.items(Field.KNOWN.key(), yaml -> yaml),
        recipe,
        lab);
  }

  private static Template level(Yaml yaml, DeclaredSettings settings) {
    Template level = Template.parse(yaml, Set.copyOf(settings.names()));
    Level _ =
        YamlFields.parse(yaml, _ -> Level.parse(level.text(Template.values(settings.defaults()))));
    return level;
  }

  private static DeclaredSettings withImplied(DeclaredSettings own, NodeRecipe recipe) {
    DeclaredSettings all = recipe.isPatchable() ? own.with(Fixes.DECLARATION) : own;
    return recipe.simulatesServers()
        ? all.with(Setting.of(SimulatedSystem.FILE_SYSTEM_SETTING, "ext4", "ext4", "posix"))
        : all;
  }

  private static NodeRecipe recipe(
      Path file, YamlFields fields, DeclaredSettings settings, Roles roles) {
    Optional<Library> library =
        fields.optional(
            Field.LIBRARY.key(), yaml -> Library.parse(yaml, settings.defaults().values()));
    NodeRecipe.Addresses addresses =
        constant(NodeRecipe.Addresses.class, fields.required(Field.ADDRESSES.key()));
    TemplateParser plain =
        new TemplateParser(
            Set.copyOf(settings.names()),
            library.isPresent(),
            ServerFields.portNames(fields, addresses),
            fields.map(Field.ROLES.key(), yaml -> yaml).keySet());
    TemplateParser templates = has(fields, Field.PROGRAM) ? plain.with(Launcher.PROGRAM) : plain;
    NodeRecipe.DriverName driver = driver(fields, templates);
    ServerFields server = ServerFields.parse(fields, templates);
    Optional<SqlFields> sql =
        fields.optional(Field.SQL.key(), yaml -> sql(yaml, fields, templates));
    return new NodeRecipe(
        file,
        Inheritance.base(fields),
        settings.system(),
        driver,
        settings,
        OperatorFields.parse(fields, templates, settings),
        server,
        roles,
        operations(fields, server),
        preparation(fields, sql, plain, templates),
        library,
        fields.optional(Field.ADAPTER_FUNCTIONS.key(), AdapterFunctions::parse),
        templates.optional(fields, Field.START),
        templates.optional(fields, Field.SIMULATE),
        fields.optional(Field.CLIENT.key(), yaml -> client(yaml, fields, templates)).or(() -> sql),
        fields.optional(
            Field.JAVA.key(),
            yaml -> JavaCode.parse(YamlFields.text(yaml), file.resolveSibling(""))),
        addresses,
        templates.required(fields, Field.MEMBER_FORMAT),
        fields.map(Field.ENVIRONMENT.key(), yaml -> templates.parse(yaml, Field.ENVIRONMENT)),
        templates.optional(fields, Field.VERSION),
        fields.items(Field.CRASH_MESSAGES.key(), YamlFields::text),
        fields.items(Field.REPLACED_IN_SIMULATION.key(), YamlFields::text),
        fields.map(Field.SIMULATED_FILES.key(), YamlFields::text),
        fields.items(Field.REFUSED_CALLS.key(), YamlFields::text),
        fields.optional(Field.READY.key(), YamlFields::text),
        plain.optional(fields, Field.GATEWAY),
        fields.optional(Field.IMAGE.key(), YamlFields::text).orElse(""),
        fields.optional(Field.COMPOSE.key(), yaml -> ComposeFields.parse(yaml, file, fields)),
        Administration.parse(fields, templates),
        fields.optional(Field.FILES.key(), SystemFile::dataFiles).orElse(Map.of()));
  }

  private static Preparation preparation(
      YamlFields fields, Optional<SqlFields> sql, TemplateParser plain, TemplateParser templates) {
    return new Preparation(
        fields.map(Field.NEEDS.key(), YamlFields::text),
        fields.optional(Field.VENDOR_SDK.key(), yaml -> constant(VendoredSdk.class, yaml)),
        Stream.concat(
                templates.items(fields, Field.MAVEN).stream(),
                sql.flatMap(SqlFields::library).stream())
            .toList(),
        plain.optional(fields, Field.BUILD),
        fields.optional(Field.COVERAGE.key(), yaml -> CoverageTool.parse(yaml, templates)));
  }

  /// Returns the driver that the file names, after checking that its fields suit that driver.
  private static NodeRecipe.DriverName driver(YamlFields fields, TemplateParser templates) {
    Yaml name = fields.required(Field.DRIVER.key());
    NodeRecipe.DriverName driver = constant(NodeRecipe.DriverName.class, name);
    if (has(fields, Field.SIMULATE) && driver != NodeRecipe.DriverName.ADAPTER) {
      throw fields.required(Field.SIMULATE.key()).error("'simulate' requires 'driver: adapter'");
    }
    Field required =
        switch (driver) {
          case BINARY -> has(fields, Field.COMPOSE) ? Field.COMPOSE : Field.START;
          case JVM -> Field.START;
          case ADAPTER -> Field.SIMULATE;
          case BUILT_IN -> Field.CLIENT;
        };
    Yaml _ = fields.required(required.key());
    if (driver == NodeRecipe.DriverName.BUILT_IN && has(fields, Field.START)) {
      throw name.error("'driver: built-in' ignores 'start'; use 'driver: binary'");
    }
    if (driver == NodeRecipe.DriverName.JVM) {
      if (!JavaCommand.isJava(templates.required(fields, Field.START).words().getFirst())) {
        throw name.error(
            "'driver: jvm' requires a 'start' that runs 'java' directly; use 'driver: binary'");
      }
      for (Field field : List.of(Field.CLIENT, Field.SQL, Field.INIT)) {
        if (has(fields, field)) {
          throw fields
              .required(field.key())
              .error("'driver: jvm' does not support '%s'; use 'driver: binary'".formatted(field));
        }
      }
    }
    return driver;
  }

  private static Operations operations(YamlFields fields, ServerFields server) {
    List<String> listed = fields.items(Field.OPERATIONS.key(), YamlFields::text);
    List<String> implied = has(fields, Field.SQL) ? SqlMapping.MODELS : server.http().operations();
    return Operations.of(listed.isEmpty() ? implied : listed);
  }

  private static SqlFields sql(Yaml yaml, YamlFields fields, TemplateParser templates) {
    if (Stream.of(Field.CLIENT, Field.GATEWAY, Field.HTTP, Field.ADMIN, Field.SIMULATE)
        .anyMatch(field -> has(fields, field))) {
      throw yaml.error(
          "'sql' is the only client: omit 'client', 'gateway', 'http', 'admin' and 'simulate'");
    }
    if (has(fields, Field.CREDENTIALS)) {
      throw yaml.error(
          "'sql' always uses the password of a cluster file, and only its 'url' configures TLS:"
              + " omit 'credentials'");
    }
    if (!has(fields, Field.LEVEL)) {
      throw yaml.error("'sql' requires the 'level' that the database promises");
    }
    return SqlFields.parse(yaml, templates);
  }

  private static String defaultWorkload(Operations operations) {
    return operations.hasKeyValue()
        ? TestSetting.WORKLOAD.defaultValue().orElseThrow()
        : operations.models().getFirst();
  }

  private static boolean has(YamlFields fields, Field field) {
    return fields.fields().containsKey(field.key());
  }

  private static DeclaredSettings settings(YamlFields fields) {
    List<Setting> all = new ArrayList<>();
    fields
        .map(Field.SETTINGS.key(), yaml -> yaml)
        .forEach((name, yaml) -> {
          if (!NAME.matcher(name).matches()
              || Placeholder.isBuiltIn(name)
              || name.equals(HuntFields.DEPLOY)) {
            throw yaml.error("setting name '%s' is invalid or reserved".formatted(name));
          }
          all.add(Setting.parse(name, yaml));
        });
    DeclaredSettings settings =
        new DeclaredSettings(YamlFields.text(fields.required(Field.NAME.key())), all);
    if (has(fields, Field.PROGRAM)
        || has(fields, Field.IMAGE)
        || Roles.expand(fields).values().stream().anyMatch(role -> has(role, Field.IMAGE))) {
      settings = Releases.declare(settings);
    }
    return has(fields, Field.COVERAGE)
        ? settings.with(Setting.of(SimulatedSystem.COVERAGE_SETTING, "false"))
        : settings;
  }

  private static JavaClient client(Yaml yaml, YamlFields fields, TemplateParser templates) {
    if (has(fields, Field.GATEWAY) || has(fields, Field.ADMIN)) {
      throw yaml.error("'client' replaces the line protocol: omit 'gateway' and 'admin'");
    }
    JavaClient client = JavaClient.Named.parse(yaml, templates);
    if (!client.classPath().isEmpty() && !has(fields, Field.START) && !has(fields, Field.COMPOSE)) {
      throw yaml.error("a client with a 'classpath' requires 'start'");
    }
    return client;
  }

  private static Map<NodeFiles.Part, String> dataFiles(Yaml yaml) {
    Map<NodeFiles.Part, String> patterns = new EnumMap<>(NodeFiles.Part.class);
    Field.FILES
        .readNested(yaml)
        .fields()
        .forEach((part, pattern) ->
            patterns.put(
                NodeFiles.Part.valueOf(part.toUpperCase(Locale.ROOT)), YamlFields.text(pattern)));
    return patterns;
  }

  private static Map<Milestone, Pattern> logPatterns(Yaml yaml) {
    YamlFields fields = Field.LOG_PATTERNS.readNested(yaml);
    Map<Milestone, Pattern> patterns = new EnumMap<>(Milestone.class);
    for (Milestone milestone : Milestone.values()) {
      fields
          .optional(milestone.key(), text -> YamlFields.parse(text, Pattern::compile))
          .ifPresent(pattern -> patterns.put(milestone, pattern));
    }
    return patterns;
  }

  private static Credentials.Kind credential(Yaml yaml, NodeRecipe recipe) {
    if (recipe.gateway().isEmpty()
        && recipe.client().isEmpty()
        && !recipe.server().http().hasRequests()) {
      throw yaml.error("'credentials' requires 'http', a 'gateway' or a 'client'");
    }
    return constant(Credentials.Kind.class, yaml);
  }

  static <E extends Enum<E>> E constant(Class<E> type, Yaml yaml) {
    List<String> names = names(type);
    int index = names.indexOf(YamlFields.text(yaml));
    if (index < 0) {
      throw yaml.error("expected one of " + names);
    }
    return type.getEnumConstants()[index];
  }

  /// Returns the names of constants as files have them: `stale-read` for `STALE_READ`.
  static <E extends Enum<E>> List<String> names(Class<E> type) {
    return EnumSet.allOf(type).stream()
        .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .toList();
  }
}
