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
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A parsed system file. `docs/reference/system-file.md` documents the fields.
///
/// @param description a one-line description; may be empty
/// @param preparation the steps to perform before the first node starts
/// @param start the command that starts a node
/// @param simulate the command that hosts all nodes in the simulator
/// @param addresses how nodes address each other
/// @param memberFormat the template for each peer in `{others}` and `{all}`
/// @param environment environment variables of a node
/// @param version the command that prints the version
/// @param crashMessages log messages that indicate a crash
/// @param replaced what a Java program replaces when it is simulated
/// @param ready the text that a node prints when it is ready; if empty, it is ready once its client
///   port is open
/// @param electionTimeout the maximum election timeout, which may depend on settings
/// @param gateway the command that starts a line protocol gateway for a node
/// @param credentials the credentials that the gateway can use
/// @param settings the user settings with their defaults; an empty default makes a setting required
/// @param image the image for containers; empty if there is none
/// @param defaults the default workload and faults
/// @param framing how proxies split peer traffic into messages, if known
/// @param notTolerated the faults that the system is not designed to tolerate
/// @param hunts what hunts may draw
/// @param reportsStatus whether nodes support the `status` request
/// @param admin the capabilities that the admin requests of nodes provide
/// @param dataFiles a glob pattern for each part of the data that `corrupt` can corrupt
/// @param controls runs with known expected verdicts
/// @param known the descriptions of findings that have a report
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

  /// The default workload and faults. Empty values fall back to the global defaults.
  record Defaults(Optional<String> workload, Optional<String> faults) {}

  static final Set<String> FIELDS =
      Set.of(
          "name",
          "description",
          "needs",
          "library",
          "adapter-functions",
          "link-sdk",
          "known",
          "maven",
          "build",
          "start",
          "simulate",
          "coverage",
          "addresses",
          "member-format",
          "environment",
          "version",
          "crash-messages",
          "replaced-in-simulation",
          "ready",
          "election-timeout",
          "gateway",
          "credentials",
          "settings",
          "image",
          "workload",
          "faults",
          "framing",
          "does-not-tolerate",
          "vary",
          "tolerates",
          "cluster-sizes",
          "status",
          "admin",
          "files",
          "verify");

  /// Placeholders whose values are the same for all nodes.
  static final SortedSet<String> CLUSTER_PLACEHOLDERS =
      new TreeSet<>(
          Set.of(
              "here",
              "working-directory",
              "java-home",
              "classpath",
              "labrys-classpath",
              "labrys-sim-jar",
              "labrys-simulator",
              "build"));

  /// Placeholders that describe a cluster member.
  private static final Set<String> MEMBER_PLACEHOLDERS =
      Set.of("id", "number", "dial", "dial-host", "dial-port");

  private static final Set<String> NODE_PLACEHOLDERS =
      Set.of(
          "data",
          "events",
          "id",
          "number",
          "peer",
          "peer-host",
          "peer-port",
          "client",
          "client-host",
          "client-port",
          "others",
          "all");

  private static final Set<String> GATEWAY_PLACEHOLDERS =
      Set.of("listen", "listen-host", "listen-port", "node", "node-host", "node-port");

  /// Member placeholders that are available only with `addresses: common`.
  private static final Set<String> COMMON_ADDRESS_PLACEHOLDERS = Set.of("peer2-port");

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
    YamlFields fields = YamlFields.of(YamlReader.read(text), FIELDS);
    Map<String, String> settings = settings(fields);
    Optional<Library> library = fields.optional("library", yaml -> Library.parse(yaml, settings));
    Set<String> forMaven =
        union(settings.keySet(), library.isPresent() ? Set.of(Library.VERSION) : Set.of());
    Set<String> forCluster = union(CLUSTER_PLACEHOLDERS, forMaven);
    Addresses addresses =
        fields.optional("addresses", SystemFile::addresses).orElse(Addresses.PER_LINK);
    Set<String> forPorts = addresses == Addresses.COMMON ? COMMON_ADDRESS_PLACEHOLDERS : Set.of();
    Set<String> forNode = union(union(NODE_PLACEHOLDERS, forPorts), forCluster);
    return new SystemFile(
        file,
        YamlFields.text(fields.required("name")),
        fields.optional("description", YamlFields::text).orElse(""),
        new Preparation(
            fields.map("needs", YamlFields::text),
            fields.optional("link-sdk", YamlFields::isTrue).orElse(false),
            fields.items("maven", yaml -> Template.parse(yaml, forMaven)),
            fields.optional(
                "build", yaml -> Template.parse(yaml, union(forCluster, Set.of("cache")))),
            fields.optional("coverage", yaml -> CoverageTool.parse(yaml, forMaven, forCluster))),
        library,
        fields.optional("adapter-functions", AdapterFunctions::parse),
        start(fields, forNode),
        fields.optional("simulate", yaml -> Template.parse(yaml, forCluster)),
        addresses,
        fields
            .optional(
                "member-format", yaml -> Template.parse(yaml, union(MEMBER_PLACEHOLDERS, forPorts)))
            .orElse(new Template(List.of("{id}={dial}"))),
        fields.map("environment", yaml -> Template.parse(yaml, forNode)),
        fields.optional("version", yaml -> Template.parse(yaml, forCluster)),
        fields.items("crash-messages", YamlFields::text),
        fields.items("replaced-in-simulation", YamlFields::text),
        fields.optional("ready", YamlFields::text),
        electionTimeout(fields.required("election-timeout"), settings),
        fields.optional(
            "gateway", yaml -> Template.parse(yaml, union(GATEWAY_PLACEHOLDERS, forCluster))),
        Set.copyOf(fields.items("credentials", yaml -> credential(yaml, fields))),
        settings,
        fields.optional("image", YamlFields::text).orElse(""),
        new Defaults(
            fields.optional("workload", YamlFields::text),
            fields.optional("faults", YamlFields::text)),
        fields.optional("framing", YamlFields::text),
        Set.copyOf(fields.items("does-not-tolerate", SystemFile::hazard)),
        HuntFields.parse(fields, settings.keySet()),
        fields.optional("status", YamlFields::isTrue).orElse(false),
        Set.copyOf(fields.items("admin", SystemFile::admin)),
        fields.optional("files", SystemFile::dataFiles).orElse(Map.of()),
        fields.items("verify", SystemFile::control),
        fields.items("known", yaml -> yaml));
  }

  private static Map<String, String> settings(YamlFields fields) {
    Map<String, String> settings = new LinkedHashMap<>(fields.map("settings", SystemFile::setting));
    if (fields.fields().containsKey("coverage")) {
      settings.put(SimulatedSystem.COVERAGE_SETTING, "false");
    }
    Set<String> reserved =
        union(
            union(CLUSTER_PLACEHOLDERS, COMMON_ADDRESS_PLACEHOLDERS),
            union(NODE_PLACEHOLDERS, GATEWAY_PLACEHOLDERS));
    for (String name : settings.keySet()) {
      if (!NAME.matcher(name).matches() || reserved.contains(name) || name.equals("cache")) {
        throw fields
            .required("settings")
            .error("setting name '%s' is invalid or reserved".formatted(name));
      }
    }
    return settings;
  }

  /// Returns the `start` command, which is required unless there is a `simulate` command.
  private static Optional<Template> start(YamlFields fields, Set<String> placeholders) {
    return fields.optional("simulate", yaml -> yaml).isPresent()
        ? fields.optional("start", yaml -> Template.parse(yaml, placeholders))
        : Optional.of(Template.parse(fields.required("start"), placeholders));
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
    YamlFields.of(yaml, Set.of("log", "snapshot", "vote"))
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
    if (!fields.fields().containsKey("gateway")) {
      throw yaml.error("'credentials' requires a 'gateway'");
    }
    return constant(Credentials.Kind.class, yaml, YamlFields.text(yaml));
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
    YamlFields fields = YamlFields.of(yaml, Set.of("set", "workload", "faults", "expect"));
    Yaml expected = fields.required("expect");
    boolean isValid =
        switch (YamlFields.text(expected)) {
          case "valid" -> true;
          case "invalid" -> false;
          default -> throw expected.error("expected 'valid' or 'invalid'");
        };
    return new Control(
        fields.optional("set", YamlFields::text).stream().toList(),
        fields.optional("workload", YamlFields::text).orElse(""),
        fields.optional("faults", YamlFields::text).orElse(""),
        isValid);
  }

  static Set<String> union(Set<String> first, Set<String> second) {
    return Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet());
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
