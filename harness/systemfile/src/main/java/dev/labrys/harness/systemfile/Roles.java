package dev.labrys.harness.systemfile;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.history.record.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The fields `roles` and `groups` of a system file.
///
/// @param all empty if all nodes are alike
record Roles(List<Role> all, List<Topology.Rule> rules) {
  static final Roles NONE = new Roles(List.of(), List.of());

  /// The fields that a role may have for itself.
  static final List<Field> OWN_FIELDS =
      List.of(
          Field.START,
          Field.INIT,
          Field.FIRST_NODE,
          Field.OTHER_NODES,
          Field.IMAGE,
          Field.PORTS,
          Field.ENVIRONMENT,
          Field.TEMPLATES,
          Field.READY,
          Field.MEMBER_FORMAT,
          Field.STATUS,
          Field.GROUP_STATUS,
          Field.LEADER);

  private static final int MAX_NODES = 15;

  /// A kind of node.
  ///
  /// @param recipe the system as it would be if all nodes had this role
  record Role(String name, List<NodeId> nodes, boolean servesClients, NodeRecipe recipe) {}

  /// Returns the fields of each role: those of the file, unless the role has its own. Each role
  /// gets the ports of all, because its nodes may dial any.
  static SequencedMap<String, YamlFields> expand(YamlFields file) {
    Map<String, YamlFields> own = file.map(Field.ROLES.key(), YamlFields::of);
    List<Yaml> ports =
        Stream.concat(Stream.of(file), own.values().stream())
            .flatMap(fields -> fields.items(Field.PORTS.key(), yaml -> yaml).stream())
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
      fields.putAll(Field.ROLES.readNested(role.mapping(), OWN_FIELDS).fields());
      for (Field merged : List.of(Field.ENVIRONMENT, Field.TEMPLATES)) {
        Map<String, Yaml> entries = new LinkedHashMap<>(file.map(merged.key(), yaml -> yaml));
        entries.putAll(role.map(merged.key(), yaml -> yaml));
        fields.put(merged.key(), new Yaml.Mapping(role.mapping().line(), entries));
      }
      fields.put(Field.PORTS.key(), new Yaml.Sequence(role.mapping().line(), ports));
      expanded.put(name, new YamlFields(role.mapping(), fields));
    });
    return expanded;
  }

  /// Parses the fields of a file, given a parser for those of each [expanded][#expand] role.
  static Roles parse(YamlFields file, Function<YamlFields, NodeRecipe> parser) {
    List<Role> all = new ArrayList<>();
    expand(file)
        .forEach((name, fields) ->
            all.add(
                new Role(
                    name,
                    nodes(name, fields.required(Field.ROLES_NODES.key())),
                    YamlFields.isTrue(fields.required(Field.ROLES_SERVES_CLIENTS.key())),
                    parser.apply(fields))));
    List<Topology.Rule> rules = new ArrayList<>();
    file.map(Field.GROUPS.key(), Field.GROUPS::readNested)
        .forEach((name, fields) -> rules.add(rule(name, fields)));
    Roles roles = new Roles(List.copyOf(all), List.copyOf(rules));
    if (!all.isEmpty()) {
      roles.check(file);
    }
    return roles;
  }

  private void check(YamlFields file) {
    Yaml yaml = file.required(Field.ROLES.key());
    if (all.stream().noneMatch(Role::servesClients)) {
      throw yaml.error("at least one role must serve clients");
    }
    if (nodes().size() > MAX_NODES || Set.copyOf(nodes()).size() < nodes().size()) {
      throw yaml.error("expected up to %d nodes, each in one role".formatted(MAX_NODES));
    }
    if (all.stream().map(role -> role.recipe().image().isEmpty()).distinct().count() > 1) {
      throw yaml.error("either all roles have an 'image', or none");
    }
    NodeRecipe any = all.getFirst().recipe();
    if (any.driver() != NodeRecipe.DriverName.BINARY) {
      throw yaml.error("a system with roles can't be simulated: omit 'driver'");
    }
    if (all.stream().anyMatch(role -> role.recipe().nodesUse("events"))) {
      throw yaml.error("the events of nodes must be those of one Raft group: omit {events}");
    }
    if (file.fields().containsKey(Field.CLUSTER_SIZES.key())) {
      throw yaml.error("the roles determine the number of nodes: omit 'cluster-sizes'");
    }
    Set<Administration.Request> requests = any.admin().requests();
    if (requests.contains(Administration.Request.MEMBERS)
        || requests.contains(Administration.Request.TRANSFER)) {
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

  private static Topology.Rule rule(String name, YamlFields fields) {
    Yaml quorum = fields.required(Field.GROUPS_QUORUM.key());
    return new Topology.Rule(
        name,
        switch (YamlFields.text(quorum)) {
          case "majority" -> Topology.Rule.MAJORITY;
          case "all" -> Topology.Rule.ALL;
          case String text when text.matches("\\d+") -> YamlFields.integer(quorum, 1, MAX_NODES);
          default -> throw quorum.error("expected 'majority', 'all' or a number");
        },
        YamlFields.isTrue(fields.required(Field.GROUPS_IN_SYNC.key())),
        fields.items(Field.GROUPS_DEPENDS_ON.key(), YamlFields::text));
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
  /// @param file the recipe of the whole system
  Topology topology(List<NodeId> nodes, NodeRecipe file) {
    return new Topology(
        all.stream()
            .map(role ->
                new Topology.Role(
                    role.name(),
                    select(role.name(), nodes).stream().map(NodeId::name).toList(),
                    role.servesClients(),
                    reportsGroups(role.recipe())))
            .filter(role -> !role.nodes().isEmpty())
            .toList(),
        rules,
        file.variants().stream().anyMatch(this::reportsGroups));
  }

  /// The status of a node with a role is that of a group with the role's name.
  private boolean reportsGroups(NodeRecipe recipe) {
    ServerFields server = recipe.server();
    return server.answersGroups()
        || server.logsGroups()
        || (server.reportsStatus() && !all.isEmpty());
  }
}
