package dev.labrys.cluster.existing;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.TextFiles;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.credentials.Credentials;
import java.io.IOException;
import java.net.URI;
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
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The YAML description of a running cluster. The fields are documented in
/// `docs/how-to/existing-cluster.md`.
///
/// @param text the contents of the file
/// @param system the name of the system, or the path of its system file
/// @param settings the settings of the system
/// @param credentials how clients connect and authenticate
/// @param consents what the owner of the cluster allows
/// @param skipsSetup whether the setup steps of the system have been performed already
/// @param nodes the names of the nodes; those of pods are known only once Kubernetes has been asked
/// @param endpoints how each node is reached, unless they are pods
/// @param kubernetes selects the pods that are the nodes, if any
/// @param data the data folder of a node, in which `{node}` stands for its name
/// @param commands the commands that run through a node's shell
/// @param local the commands that run on the runner's machine
/// @param asRoot the prefix for commands that need root, such as `sudo -n`; may be empty
/// @param healTimeout the time after which faults are undone if the runner is gone
/// @param maxClients the maximum number of clients in a run
/// @param maxRate the maximum number of operations per second
public record ClusterFile(
    Path file,
    String text,
    String name,
    String system,
    Settings settings,
    Credentials credentials,
    Set<Consent> consents,
    boolean skipsSetup,
    List<NodeId> nodes,
    Map<NodeId, Endpoint> endpoints,
    Optional<PodSelection> kubernetes,
    Optional<String> data,
    Map<NodeCommand, String> commands,
    Map<NodeCommand, String> local,
    String asRoot,
    Duration healTimeout,
    int maxClients,
    int maxRate) {
  private static final int DEFAULT_CLIENTS = 10;
  private static final int DEFAULT_RATE = 100;
  private static final int MAX_RATE = 1_000_000;
  private static final Pattern PROXY = Pattern.compile("http://[\\w.:\\[\\]-]+/proxies/[\\w.:%-]+");
  private static final Duration MIN_HEAL_TIMEOUT = Duration.ofSeconds(4);

  /// What a file must allow explicitly, each in a field of its own.
  public enum Consent {
    FAULTS,
    DATA_LOSS,
    SETUP,
    TRACING,
    MAJORITY_LOSS;

    public String field() {
      return "allow-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// The connection settings of a node.
  ///
  /// @param client the client address
  /// @param peer the address that other nodes use to reach it; empty if links cannot be cut
  /// @param shell the command prefix, to which a script is appended as one argument; empty if there
  ///   is no shell
  /// @param proxies the URLs of the Toxiproxy proxies through which other nodes reach it; may be
  ///   empty
  public record Endpoint(
      Address client, String peer, List<String> shell, Map<NodeId, String> proxies) {
    public Endpoint {
      shell = List.copyOf(shell);
      proxies = Collections.unmodifiableMap(new TreeMap<>(proxies));
    }
  }

  public ClusterFile {

    consents = Set.copyOf(consents);
    nodes = List.copyOf(nodes);
    endpoints = Map.copyOf(endpoints);
    commands = Collections.unmodifiableMap(commands);
    local = Collections.unmodifiableMap(local);
  }

  /// Reads a file.
  ///
  /// @throws InvalidInputException if it is invalid
  /// @throws IOException if it cannot be read
  public static ClusterFile read(Path file) throws IOException {
    return parse(file.toAbsolutePath().normalize(), TextFiles.read(file));
  }

  /// Returns whether a YAML file describes a running cluster, and not a system.
  public static boolean isClusterFile(Path file) throws IOException {
    String text = TextFiles.read(file);
    try {
      Map<String, Yaml> fields = YamlFields.of(YamlReader.read(text)).fields();
      return Stream.of("system", "nodes", "kubernetes").anyMatch(fields::containsKey);
    } catch (InvalidInputException e) {
      throw InvalidInputException.in(file, e);
    }
  }

  /// Parses the text of `file`.
  ///
  /// @throws InvalidInputException if it is invalid; the message includes the line number
  public static ClusterFile parse(Path file, String text) {
    try {
      return parseFields(file, text);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in(file, e);
    }
  }

  private static ClusterFile parseFields(Path file, String text) {
    YamlFields fields =
        YamlFields.of(
            CredentialFields.requireNoPassword(YamlReader.read(text)),
            Set.of(
                "name",
                "system",
                "set",
                "tls",
                "user",
                "password-file",
                "password-env",
                "allow-faults",
                "allow-majority-loss",
                "allow-data-loss",
                "allow-tracing",
                "allow-setup",
                "data",
                "nodes",
                "kubernetes",
                "commands",
                "local",
                "as-root",
                "heal-timeout",
                "max-clients",
                "max-rate"));
    String name = YamlFields.name(fields.required("name"));
    Map<NodeCommand, String> commands = commands(fields, "commands");
    Map<NodeCommand, String> local = commands(fields, "local");
    requireResumeCommand(fields.mapping(), commands, local);
    SequencedMap<NodeId, Endpoint> nodes = nodes(fields);
    return new ClusterFile(
        file,
        text,
        name,
        system(file, YamlFields.text(fields.required("system"))),
        new Settings(fields.map("set", YamlFields::text)),
        CredentialFields.parse(file, fields),
        consents(fields, name),
        fields.optional("allow-setup", ClusterFile::isNo).orElse(false),
        List.copyOf(nodes.keySet()),
        nodes,
        fields.optional("kubernetes", PodSelection::parse),
        fields.optional("data", ClusterFile::dataFolder),
        commands,
        local,
        fields.optional("as-root", YamlFields::text).orElse(""),
        fields.optional("heal-timeout", ClusterFile::healTimeout).orElse(Duration.ofMinutes(1)),
        fields
            .optional("max-clients", max -> YamlFields.integer(max, 1, 10_000))
            .orElse(DEFAULT_CLIENTS),
        fields
            .optional("max-rate", max -> YamlFields.integer(max, 1, MAX_RATE))
            .orElse(DEFAULT_RATE));
  }

  private static SequencedMap<NodeId, Endpoint> nodes(YamlFields fields) {
    SequencedMap<NodeId, Endpoint> nodes = new LinkedHashMap<>();
    if (fields.fields().containsKey("kubernetes")) {
      for (String field : List.of("nodes", "commands", "local", "as-root", "data")) {
        if (fields.fields().containsKey(field)) {
          throw fields
              .required(field)
              .error("'%s' cannot be combined with 'kubernetes'".formatted(field));
        }
      }
      return nodes;
    }
    YamlFields.of(fields.required("nodes"))
        .fields()
        .forEach((node, host) -> nodes.put(node(node, host), endpoint(host)));
    requireAllProxies(fields.required("nodes"), nodes);
    return nodes;
  }

  private static String system(Path file, String system) {
    return system.endsWith(".yaml") || system.endsWith(".yml")
        ? file.toAbsolutePath().resolveSibling(system).normalize().toString()
        : system;
  }

  private static NodeId node(String name, Yaml host) {
    try {
      return new NodeId(name);
    } catch (IllegalArgumentException e) {
      throw host.error(String.valueOf(e.getMessage()));
    }
  }

  private static Endpoint endpoint(Yaml yaml) {
    YamlFields fields = YamlFields.of(yaml, Set.of("client", "peer", "shell", "toxiproxy"));
    return new Endpoint(
        address(fields.required("client")),
        fields.optional("peer", YamlFields::text).orElse(""),
        fields.optional("shell", ClusterFile::arguments).orElse(List.of()),
        fields.optional("toxiproxy", ClusterFile::proxies).orElse(Map.of()));
  }

  private static Map<NodeId, String> proxies(Yaml yaml) {
    Map<NodeId, String> proxies = new TreeMap<>();
    YamlFields.of(yaml)
        .fields()
        .forEach((from, url) -> {
          String text = YamlFields.text(url);
          if (!PROXY.matcher(text).matches()) {
            throw url.error("expected the URL of a proxy: http://10.0.0.1:8474/proxies/NAME");
          }
          proxies.put(node(from, url), text);
        });
    return proxies;
  }

  /// Rejects a file that lists only some of the proxies, since partitions would be incomplete.
  private static void requireAllProxies(Yaml yaml, Map<NodeId, Endpoint> nodes) {
    if (nodes.values().stream().allMatch(host -> host.proxies().isEmpty())) {
      return;
    }
    nodes.forEach((node, host) -> {
      Set<NodeId> others = new TreeSet<>(nodes.keySet());
      others.remove(node);
      if (!host.proxies().keySet().equals(others)) {
        throw yaml.error(
            "expected 'toxiproxy' of %s to name a proxy for each of %s".formatted(node, others));
      }
    });
  }

  private static Address address(Yaml yaml) {
    String text = YamlFields.text(yaml).replaceFirst("^https?://(.*?)/?$", "$1");
    if (text.contains("@") || text.contains("/")) {
      throw yaml.error("expected host:port or https://host:port, without a user or a path");
    }
    int colon = text.lastIndexOf(':');
    try {
      return new Address(
          text.substring(0, Math.max(0, colon)).replaceFirst("^\\[(.*)]$", "$1"),
          Integer.parseInt(text.substring(colon + 1)));
    } catch (IllegalArgumentException e) {
      throw yaml.error("expected host:port, such as \"10.0.0.1:2379\"");
    }
  }

  private static List<String> arguments(Yaml yaml) {
    return yaml instanceof Yaml.Sequence(int _, List<Yaml> items)
        ? items.stream().map(YamlFields::text).toList()
        : List.of(YamlFields.text(yaml).strip().split("\\s+"));
  }

  private static Map<NodeCommand, String> commands(YamlFields fields, String field) {
    Map<NodeCommand, String> commands = new EnumMap<>(NodeCommand.class);
    Set<String> names =
        Stream.of(NodeCommand.values()).map(NodeCommand::toString).collect(Collectors.toSet());
    Optional<YamlFields> given = fields.optional(field, yaml -> YamlFields.of(yaml, names));
    for (NodeCommand command : NodeCommand.values()) {
      given
          .flatMap(each -> each.optional(command.toString(), YamlFields::text))
          .ifPresent(text -> commands.put(command, text));
    }
    return commands;
  }

  /// Rejects a file that has a `pause` command but no `resume` command.
  private static void requireResumeCommand(
      Yaml mapping, Map<NodeCommand, String> commands, Map<NodeCommand, String> local) {
    boolean canPause =
        commands.containsKey(NodeCommand.PAUSE) || local.containsKey(NodeCommand.PAUSE);
    boolean canResume =
        commands.containsKey(NodeCommand.RESUME) || local.containsKey(NodeCommand.RESUME);
    if (canPause && !canResume) {
      throw mapping.error("a 'pause' command requires a 'resume' command");
    }
  }

  /// A consent repeats the name of the cluster, so that it does not travel with a copy of the file.
  /// The loss of a majority only widens the consent to faults.
  private static Set<Consent> consents(YamlFields fields, String name) {
    Set<Consent> consents = EnumSet.noneOf(Consent.class);
    for (Consent consent : Consent.values()) {
      Yaml yaml = fields.fields().get(consent.field());
      if (yaml != null
          && (consent == Consent.MAJORITY_LOSS ? YamlFields.isTrue(yaml) : !isNo(yaml))) {
        if (consent != Consent.MAJORITY_LOSS && !YamlFields.text(yaml).equals(name)) {
          throw yaml.error(
              "expected the cluster name as confirmation: '%s: %s'"
                  .formatted(consent.field(), name));
        }
        consents.add(consent);
      }
    }
    return consents;
  }

  private static boolean isNo(Yaml yaml) {
    return Set.of("no", "false").contains(YamlFields.text(yaml));
  }

  private static String dataFolder(Yaml yaml) {
    Path folder = Path.of(YamlFields.text(yaml)).normalize();
    if (!folder.isAbsolute() || folder.getNameCount() < 2) {
      throw yaml.error(
          "expected the absolute path of a directory that only the node uses, such as"
              + " /var/lib/etcd");
    }
    return folder.toString();
  }

  public boolean allows(Consent consent) {
    return consents.contains(consent);
  }

  /// Returns what to add to this file for a consent; empty if it has been given.
  public Optional<String> missing(Consent consent) {
    return allows(consent)
        ? Optional.empty()
        : Optional.of(
            "this needs '%s: %s' in %s"
                .formatted(
                    consent.field(),
                    consent == Consent.MAJORITY_LOSS ? "yes" : name,
                    file.getFileName()));
  }

  private static Duration healTimeout(Yaml yaml) {
    Duration timeout = YamlFields.duration(yaml);
    if (timeout.compareTo(MIN_HEAL_TIMEOUT) < 0) {
      throw yaml.error("expected at least 4s, so that the runner can renew its timers in time");
    }
    return timeout;
  }

  /// Returns a copy with the names of the nodes that are pods.
  public ClusterFile withPods(List<NodeId> names) {
    return new ClusterFile(
        file,
        text,
        name,
        system,
        settings,
        credentials,
        consents,
        skipsSetup,
        kubernetes.isPresent() ? names : nodes,
        endpoints,
        kubernetes,
        data,
        commands,
        local,
        asRoot,
        healTimeout,
        maxClients,
        maxRate);
  }

  /// Returns whether network faults use proxies instead of packet filters.
  public boolean hasProxies() {
    return endpoints.values().stream().anyMatch(host -> !host.proxies().isEmpty());
  }

  /// Returns the URL of the proxy through which each node connects to another.
  public Map<DirectedLink, URI> proxies() {
    Map<DirectedLink, URI> all = new HashMap<>();
    endpoints.forEach((to, endpoint) ->
        endpoint
            .proxies()
            .forEach((from, url) -> all.put(DirectedLink.between(from, to), URI.create(url))));
    return all;
  }

  /// Returns whether a supervisor restarts killed nodes, because Labrys has no command for that.
  public boolean hasExternalRestarts() {
    return kubernetes.isPresent()
        || !(commands.containsKey(NodeCommand.START) || local.containsKey(NodeCommand.START));
  }
}
