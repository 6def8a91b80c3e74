package dev.labrys.system.file;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Control;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.sim.jvm.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A parsed system file. [Field] describes the components.
record SystemFile(
    Path file,
    String name,
    String description,
    Preparation preparation,
    Optional<Library> library,
    Optional<AdapterFunctions> adapterFunctions,
    Optional<Template> start,
    Optional<Template> simulate,
    Addresses addresses,
    Template memberFormat,
    Map<String, Template> environment,
    Optional<Template> version,
    List<String> crashMessages,
    List<String> replaced,
    Optional<String> ready,
    Template electionTimeout,
    Optional<Template> gateway,
    Set<Credentials.Kind> credentials,
    Map<String, String> settings,
    String image,
    Defaults defaults,
    Optional<String> framing,
    Set<Hazard> notTolerated,
    HuntFields hunts,
    boolean reportsStatus,
    Set<Capability> admin,
    Map<NodeFiles.Part, String> dataFiles,
    List<Control> controls,
    List<Yaml> known) {

  /// How nodes address each other.
  enum Addresses {
    /// Each node can use a different address for the same peer, so every link can have its own
    /// proxy.
    PER_LINK,
    /// All nodes must use the same host name and port for a peer.
    COMMON,
    /// All nodes must use the same IP address and port for a peer.
    IP
  }

  /// The default workload, faults and deployment.
  record Defaults(String workload, String faults, boolean prefersSimulation) {}

  private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]*");

  SystemFile {
    environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
    settings = new LinkedHashMap<>(settings);
    if (simulatesServers(start, simulate, gateway)) {
      settings.putIfAbsent(SimulatedServers.FILE_SYSTEM.name(), "ext4");
    }
    settings = Collections.unmodifiableMap(settings);
    crashMessages = List.copyOf(crashMessages);
    notTolerated = Set.copyOf(notTolerated);
    controls = List.copyOf(controls);
  }

  /// Parses the text of `file`.
  ///
  /// @throws InvalidInputException with the line number if the file is invalid
  static SystemFile parse(Path file, String text) {
    YamlFields fields = Field.readFile(YamlReader.read(text));
    Map<String, String> settings = settings(fields);
    Optional<Library> library =
        fields.optional(Field.LIBRARY.key(), yaml -> Library.parse(yaml, settings));
    Addresses addresses = addresses(fields.required(Field.ADDRESSES.key()));
    TemplateParser templates =
        new TemplateParser(settings.keySet(), library.isPresent(), addresses);
    return new SystemFile(
        file,
        YamlFields.text(fields.required(Field.NAME.key())),
        fields.optional(Field.DESCRIPTION.key(), YamlFields::text).orElse(""),
        new Preparation(
            fields.map(Field.NEEDS.key(), YamlFields::text),
            fields.optional(Field.LINK_SDK.key(), SystemFile::sdkLinks),
            templates.items(fields, Field.MAVEN),
            templates.optional(fields, Field.BUILD),
            fields.optional(Field.COVERAGE.key(), yaml -> CoverageTool.parse(yaml, templates))),
        library,
        fields.optional(Field.ADAPTER_FUNCTIONS.key(), AdapterFunctions::parse),
        start(fields, templates),
        templates.optional(fields, Field.SIMULATE),
        addresses,
        templates.required(fields, Field.MEMBER_FORMAT),
        fields.map(Field.ENVIRONMENT.key(), yaml -> templates.parse(yaml, Field.ENVIRONMENT)),
        templates.optional(fields, Field.VERSION),
        fields.items(Field.CRASH_MESSAGES.key(), YamlFields::text),
        fields.items(Field.REPLACED_IN_SIMULATION.key(), YamlFields::text),
        fields.optional(Field.READY.key(), YamlFields::text),
        electionTimeout(fields.required(Field.ELECTION_TIMEOUT.key()), settings),
        templates.optional(fields, Field.GATEWAY),
        Set.copyOf(fields.items(Field.CREDENTIALS.key(), yaml -> credential(yaml, fields))),
        settings,
        fields.optional(Field.IMAGE.key(), YamlFields::text).orElse(""),
        new Defaults(
            YamlFields.text(fields.required(Field.WORKLOAD.key())),
            YamlFields.text(fields.required(Field.FAULTS.key())),
            YamlFields.isTrue(fields.required(Field.PREFER_SIMULATION.key()))),
        fields.optional(Field.FRAMING.key(), YamlFields::text),
        Set.copyOf(fields.items(Field.DOES_NOT_TOLERATE.key(), SystemFile::hazard)),
        HuntFields.parse(fields, settings.keySet()),
        YamlFields.isTrue(fields.required(Field.STATUS.key())),
        Set.copyOf(fields.items(Field.ADMIN.key(), SystemFile::admin)),
        fields.optional(Field.FILES.key(), SystemFile::dataFiles).orElse(Map.of()),
        fields.items(Field.VERIFY.key(), SystemFile::control),
        fields.items(Field.KNOWN.key(), yaml -> yaml));
  }

  private static Map<String, String> settings(YamlFields fields) {
    Map<String, String> settings =
        new LinkedHashMap<>(fields.map(Field.SETTINGS.key(), SystemFile::setting));
    if (fields.fields().containsKey(Field.COVERAGE.key())) {
      settings.put(SimulatedSystem.COVERAGE_SETTING, "false");
    }
    List<String> reserved = Stream.of(Placeholder.values()).flatMap(Placeholder::names).toList();
    for (String name : settings.keySet()) {
      if (!NAME.matcher(name).matches() || reserved.contains(name)) {
        throw fields
            .required(Field.SETTINGS.key())
            .error("setting name '%s' is invalid or reserved".formatted(name));
      }
    }
    return settings;
  }

  /// Returns the `start` command, which is required unless there is a `simulate` command.
  private static Optional<Template> start(YamlFields fields, TemplateParser templates) {
    return fields.fields().containsKey(Field.SIMULATE.key())
        ? templates.optional(fields, Field.START)
        : Optional.of(templates.required(fields, Field.START));
  }

  private static Template electionTimeout(Yaml yaml, Map<String, String> settings) {
    Template template = Template.parse(yaml, settings.keySet());
    Duration _ = YamlFields.duration(new Yaml.Scalar(yaml.line(), template.text(words(settings))));
    return template;
  }

  /// Returns the election timeout with the user's settings.
  Duration electionTimeout(List<String> given) {
    return Duration.ofNanos(Durations.parse(electionTimeout.text(words(settingsWith(given)))));
  }

  /// Returns the defaults of the settings, overridden by `given` without validation.
  Map<String, String> settingsWith(List<String> given) {
    Map<String, String> values = new HashMap<>(settings);
    values.putAll(SystemSettings.parse(given));
    return values;
  }

  private static Map<String, List<String>> words(Map<String, String> settings) {
    Map<String, List<String>> words = new HashMap<>();
    settings.forEach((name, value) -> words.put(name, List.of(value)));
    return words;
  }

  private static Capability admin(Yaml yaml) {
    return switch (YamlFields.text(yaml)) {
      case "members" -> Capability.CHANGE_MEMBERS;
      case "transfer" -> Capability.TRANSFER_LEADERSHIP;
      case "snapshot" -> Capability.TAKE_SNAPSHOTS;
      default -> throw yaml.error("expected 'members', 'transfer' or 'snapshot'");
    };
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

  private static Addresses addresses(Yaml yaml) {
    return switch (YamlFields.text(yaml)) {
      case "per-link" -> Addresses.PER_LINK;
      case "common" -> Addresses.COMMON;
      case "ip" -> Addresses.IP;
      default -> throw yaml.error("expected 'per-link', 'common' or 'ip'");
    };
  }

  private static Credentials.Kind credential(Yaml yaml, YamlFields fields) {
    if (!fields.fields().containsKey(Field.GATEWAY.key())) {
      throw yaml.error("'credentials' requires a 'gateway'");
    }
    return constant(Credentials.Kind.class, yaml, YamlFields.text(yaml));
  }

  private static SdkLinks.Kind sdkLinks(Yaml yaml) {
    return constant(SdkLinks.Kind.class, yaml, YamlFields.text(yaml));
  }

  private static Hazard hazard(Yaml yaml) {
    return constant(Hazard.class, yaml, YamlFields.text(yaml));
  }

  /// Returns the constant with the given text, which occurs in `yaml`.
  static <E extends Enum<E>> E constant(Class<E> type, Yaml yaml, String text) {
    return EnumSet.allOf(type).stream()
        .filter(constant -> constant.toString().equals(text))
        .findFirst()
        .orElseThrow(() -> yaml.error("expected one of " + EnumSet.allOf(type)));
  }

  private static Control control(Yaml yaml) {
    YamlFields fields = Field.VERIFY.readNested(yaml);
    Yaml expected = fields.required(Field.VERIFY_EXPECT.key());
    boolean isValid =
        switch (YamlFields.text(expected)) {
          case "valid" -> true;
          case "invalid" -> false;
          default -> throw expected.error("expected 'valid' or 'invalid'");
        };
    return new Control(
        fields.optional(Field.VERIFY_SET.key(), YamlFields::text).stream().toList(),
        YamlFields.text(fields.required(Field.VERIFY_WORKLOAD.key())),
        fields.optional(Field.VERIFY_FAULTS.key(), YamlFields::text).orElse(""),
        isValid);
  }

  private static String setting(Yaml yaml) {
    return yaml.equals(new Yaml.Scalar(yaml.line(), "")) ? "" : YamlFields.text(yaml);
  }

  /// Returns the values of all settings, with defaults applied.
  ///
  /// @param given the user's settings, as `KEY=VALUE`
  /// @throws InvalidInputException if a setting is unknown, or a required one is missing
  Map<String, List<String>> values(List<String> given) {
    Map<String, List<String>> values = words(settings);
    for (String assignment : given) {
      int equals = assignment.indexOf('=');
      String key = equals < 0 ? assignment : assignment.substring(0, equals);
      if (!settings.containsKey(key)) {
        throw new InvalidInputException(
            "%s has no setting '%s'; %s"
                .formatted(
                    name,
                    key,
                    settings.isEmpty()
                        ? "it takes no settings"
                        : "expected one of " + String.join(", ", settings.keySet())));
      }
      if (equals < 0) {
        throw new InvalidInputException(
            "the setting '%s' needs a value: pass --set %s=...".formatted(key, key));
      }
      values.put(key, List.of(assignment.substring(equals + 1)));
    }
    values.forEach((key, value) -> {
      if (value.getFirst().isEmpty()) {
        throw new InvalidInputException(
            "%s requires the setting '%s': pass --set %s=...".formatted(name, key, key));
      }
    });
    return values;
  }

  /// Returns the values of the settings and of the cluster-wide placeholders. The first call builds
  /// the system.
  Map<String, List<String>> prepare(Map<String, List<String>> values) throws IOException {
    Map<String, List<String>> used = new HashMap<>(values);
    used.keySet()
        .removeIf(name ->
            !preparation.uses(name)
                && !name.equals(Library.SETTING)
                && !name.equals(SimulatedSystem.COVERAGE_SETTING));
    Map<String, List<String>> all = new HashMap<>(Builds.get(this, used));
    String here = Objects.requireNonNull(all.get("here")).getFirst();
    values.forEach(
        (name, value) -> all.put(name, List.of(value.getFirst().replace("{here}", here))));
    return all;
  }

  /// Returns whether the simulator runs the `start` command, as it can for a Java program.
  boolean simulatesServers() {
    return simulatesServers(start, simulate, gateway);
  }

  private static boolean simulatesServers(
      Optional<Template> start, Optional<Template> simulate, Optional<Template> gateway) {
    return simulate.isEmpty()
        && gateway.isEmpty()
        && start.filter(command -> JavaCommand.isJava(command.words().getFirst())).isPresent();
  }
}
