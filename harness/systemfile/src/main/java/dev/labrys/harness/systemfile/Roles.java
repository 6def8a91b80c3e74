package dev.labrys.harness.systemfile;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.RecordBinder;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.history.record.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The field `roles` of a system file.
///
/// @param all empty if all nodes are alike
public record Roles(List<Role> all) {
  static final Roles NONE = new Roles(List.of());

  /// The fields that a role may have for itself.
  public static final List<String> OWN_FIELDS =
      List.of(
          "start",
          "init",
          "first-node",
          "other-nodes",
          "image",
          "ports",
          "environment",
          "templates",
          "ready",
          "member-format",
          "status",
          "group-status",
          "leader");

  private static final int MAX_NODES = 15;

  /// A kind of node.
  ///
  /// @param file the system as it would be if all nodes had this role
  record Role(String name, List<NodeId> nodes, boolean servesClients, SystemFile file) {}

  /// The fields of a role, besides its [#OWN_FIELDS].
  public record Entry(
      @Doc("The number of its nodes, or their names.") Yaml nodes,
      @Doc("Whether they get clients.") @Default("true") boolean servesClients) {}

  /// An entry of the field `groups`.
  record Group(
      @Doc("The healthy members: a number, or `all`.") @Default("majority") Quorum quorum,
      @Doc("Whether only a member that was in sync may lead.") boolean inSync,
      @Doc("The groups that must be available too.") List<String> dependsOn) {}

  /// @param members a number, or a constant of [Topology.Rule]
  record Quorum(int members) {
    static Quorum parse(Yaml yaml) {
      return new Quorum(
          switch (YamlFields.text(yaml)) {
            case "majority" -> Topology.Rule.MAJORITY;
            case "all" -> Topology.Rule.ALL;
            case String text when text.matches("\\d+") -> YamlFields.integer(yaml, 1, MAX_NODES);
            default -> throw yaml.error("expected 'majority', 'all' or a number");
          });
    }
  }

  /// Returns the fields of each role: those of the file, unless the role has its own. Each role
  /// gets the ports of all, because its nodes may dial any.
  static SequencedMap<String, YamlFields> expand(YamlFields file) {
    Map<String, YamlFields> own = file.map("roles", YamlFields::of);
    List<Yaml> ports =
        Stream.concat(Stream.of(file), own.values().stream())
            .flatMap(fields -> fields.items("ports", yaml -> yaml).stream())
            .collect(
                Collectors.toMap(
                    YamlFields::text, yaml -> yaml, (first, _) -> first, LinkedHashMap::new))
            .values()
            .stream()
            .toList();
    SequencedMap<String, YamlFields> expanded = new LinkedHashMap<>();
    own.forEach((name, role) -> {
      if (!name.matches("[a-z][a-z0-9-]{0,19}")) {
        throw role.mapping()
            .error(
                "expected a role name of up to 20 lower-case letters, digits or hyphens, not '%s'"
                    .formatted(name));
      }
      Map<String, Yaml> fields = new LinkedHashMap<>(file.fields());
      OWN_FIELDS.stream().filter(role::has).forEach(key -> fields.put(key, role.required(key)));
      for (String merged : List.of("environment", "templates")) {
        Map<String, Yaml> entries = new LinkedHashMap<>(file.map(merged, yaml -> yaml));
        entries.putAll(role.map(merged, yaml -> yaml));
        fields.put(merged, new Yaml.Mapping(role.mapping().line(), entries));
      }
      fields.put("ports", new Yaml.Sequence(role.mapping().line(), ports));
      expanded.put(name, YamlFields.of(new Yaml.Mapping(role.mapping().line(), fields)));
    });
    return expanded;
  }

  /// Parses the fields of a file, given a parser for those of each [expanded][#expand] role.
  static Roles parse(YamlFields file, Function<YamlFields, SystemFile> parser) {
    Map<String, Entry> entries =
        file.map("roles", yaml -> new RecordBinder().bind(Entry.class, yaml, OWN_FIELDS));
    List<Role> all = new ArrayList<>();
    expand(file)
        .forEach((name, fields) -> {
          Entry entry = Objects.requireNonNull(entries.get(name));
          all.add(
              new Role(
                  name, nodes(name, entry.nodes()), entry.servesClients(), parser.apply(fields)));
        });
    Roles roles = new Roles(List.copyOf(all));
    if (!all.isEmpty()) {
      roles.check(file);
    }
    return roles;
  }

  private void check(YamlFields file) {
    Yaml yaml = file.required("roles");
    if (all.stream().noneMatch(Role::servesClients)) {
      throw yaml.error("at least one role must serve clients");
    }
    if (nodes().size() > MAX_NODES || Set.copyOf(nodes()).size() < nodes().size()) {
      throw yaml.error("expected up to %d nodes, each in one role".formatted(MAX_NODES));
    }
    if (all.stream().map(role -> role.file().server().image().isEmpty()).distinct().count() > 1) {
      throw yaml.error("either all roles have an 'image', or none");
    }
    SystemFile any = all.getFirst().file();
    if (any.driver() != SystemFile.DriverName.BINARY) {
      throw yaml.error("a system with roles can't be simulated: omit 'driver'");
    }
    if (all.stream().anyMatch(role -> role.file().nodesUse("events"))) {
      throw yaml.error("the events of nodes must be those of one Raft group: omit {events}");
    }
    if (file.has("cluster-sizes")) {
      throw yaml.error("the roles determine the number of nodes: omit 'cluster-sizes'");
    }
    List<ClientFields.AdminRequest> requests = any.clients().admin();
    if (requests.contains(ClientFields.AdminRequest.MEMBERS)
        || requests.contains(ClientFields.AdminRequest.TRANSFER)) {
      throw yaml.error(
          "'members' and 'transfer' under 'admin' need one leader for all nodes: with roles,"
              + " declare them under 'commands'");
    }
  }

  private static List<NodeId> nodes(String role, Yaml yaml) {
    return yaml instanceof Yaml.Sequence(int _, List<Yaml> names) && !names.isEmpty()
        ? names.stream().map(name -> YamlFields.parse(name, NodeId::new)).toList()
        : IntStream.rangeClosed(1, YamlFields.integer(yaml, 1, MAX_NODES))
            .mapToObj(number -> new NodeId(role + number))
            .toList();
  }

  /// Returns the nodes that Labrys starts; empty if there are no roles.
  List<NodeId> nodes() {
    return all.stream().flatMap(role -> role.nodes().stream()).toList();
  }

  /// Returns the role that lists `node`, or else the one whose name is part of its name; empty if
  /// there are no roles.
  ///
  /// @throws InvalidInputException if no role fits
  Optional<Role> of(NodeId node) {
    Optional<Role> found =
        all.stream()
            .filter(role -> role.nodes().contains(node))
            .findFirst()
            .or(() ->
                all.stream()
                    .filter(role -> node.name().contains(role.name()))
                    .max(Comparator.comparingInt(role -> role.name().length())));
    if (found.isEmpty() && !all.isEmpty()) {
      throw new InvalidInputException(
          "the node %s has no role: make one of %s part of its name, or list it under the 'nodes' of that role"
              .formatted(node, all.stream().map(Role::name).toList()));
    }
    return found;
  }

  /// Returns the name of a node's role; empty if there are no roles.
  String nameOf(NodeId node) {
    return of(node).map(Role::name).orElse("");
  }

  /// Returns those of `nodes` that have a role.
  List<NodeId> select(String role, List<NodeId> nodes) {
    return nodes.stream().filter(node -> nameOf(node).equals(role)).toList();
  }

  /// Returns the topology of a cluster with these nodes, which need not have all roles.
  ///
  /// @param file the file of the whole system
  Topology topology(List<NodeId> nodes, SystemFile file) {
    return new Topology(
        all.stream()
            .map(role ->
                new Topology.Role(
                    role.name(),
                    select(role.name(), nodes).stream().map(NodeId::name).toList(),
                    role.servesClients(),
                    reportsGroups(role.file())))
            .filter(role -> !role.nodes().isEmpty())
            .toList(),
        file.groups().entrySet().stream()
            .map(entry ->
                new Topology.Rule(
                    entry.getKey(),
                    entry.getValue().quorum().members(),
                    entry.getValue().inSync(),
                    entry.getValue().dependsOn()))
            .toList(),
        file.variants().stream().anyMatch(this::reportsGroups));
  }

  /// The status of a node with a role is that of a group with the role's name.
  private boolean reportsGroups(SystemFile file) {
    ServerFields server = file.server();
    return server.answersGroups()
        || server.logsGroups()
        || (server.reportsStatus() && !all.isEmpty());
  }
}
