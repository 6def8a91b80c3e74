package dev.labrys.nemesis.fault;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.Topology;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The nodes that a fault affects. Roles and random choices are resolved when the fault starts.
public sealed interface Target {

  /// Nodes that are determined when the fault starts.
  enum Role implements Target {
    ONE,
    MINORITY,
    MAJORITY,
    ALL,
    LEADER,
    FOLLOWERS,
    MINORITY_WITH_LEADER,
    MINORITY_WITHOUT_LEADER,
    MAJORITY_WITH_LEADER,
    /// The node that the step or situation of an enclosing condition concerns.
    ACTOR,
    /// The other node in that step or situation.
    PEER;

    @Override
    public String toString() {
      return FaultOption.word(this);
    }
  }

  /// Nodes within one role, group or family of groups: `leader@quorum`.
  record Scoped(Role role, String scope) implements Target {
    public Scoped {
      if (role == Role.ACTOR || role == Role.PEER || !Topology.isGroupName(scope)) {
        throw new InvalidInputException(
            "expected a target such as one@ROLE or leader@GROUP, not \"%s@%s\""
                .formatted(role, scope));
      }
    }

    @Override
    public String toString() {
      return role + "@" + scope;
    }
  }

  /// Nodes by name: `n1+n3`.
  record Named(SortedSet<NodeId> nodes) implements Target {
    public Named {
      if (nodes.isEmpty()) {
        throw new InvalidInputException("a target needs at least one node");
      }
      nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }

    @Override
    public String toString() {
      return nodes.stream().map(NodeId::toString).collect(Collectors.joining("+"));
    }
  }

  /// A weighted random choice of targets, such as `leader*3/n1+n2`.
  record Drawn(List<Choice> choices) implements Target {
    private static final int MAX_CHOICES = 100;

    public Drawn {
      choices = List.copyOf(choices);
      if (choices.size() < 2 || choices.size() > MAX_CHOICES) {
        throw new InvalidInputException(
            "expected 2 to %d targets to draw from, not %d".formatted(MAX_CHOICES, choices.size()));
      }
    }

    @Override
    public String toString() {
      return choices.stream().map(Choice::toString).collect(Collectors.joining("/"));
    }
  }

  /// A target, and the weight with which it is drawn.
  record Choice(int weight, Target target) {
    private static final int MAX_WEIGHT = 1_000;

    public Choice {
      if (weight < 1 || weight > MAX_WEIGHT || target instanceof Drawn) {
        throw new InvalidInputException(
            "a weight must be from 1 to %d and apply to a role or to nodes, but got %d"
                .formatted(MAX_WEIGHT, weight));
      }
    }

    @Override
    public String toString() {
      return weight == 1 ? target.toString() : target + "*" + weight;
    }

    private static Choice parse(String text) {
      int star = text.indexOf('*');
      if (star < 0) {
        return new Choice(1, Target.parse(text));
      }
      String weight = text.substring(star + 1);
      if (!weight.matches("\\d{1,4}")) {
        throw new InvalidInputException(
            "expected a weight as in leader*3/one, not \"%s\"".formatted(weight));
      }
      return new Choice(Integer.parseInt(weight), Target.parse(text.substring(0, star)));
    }
  }

  /// Returns the nodes that this target names explicitly, which is none for a role.
  default SortedSet<NodeId> named() {
    return this instanceof Named(SortedSet<NodeId> nodes) ? nodes : Collections.emptySortedSet();
  }

  /// Returns the roles and groups to which this target refers.
  default List<String> scopes() {
    return switch (this) {
      case Scoped(Role _, String scope) -> List.of(scope);
      case Drawn(List<Choice> choices) ->
          choices.stream().flatMap(choice -> choice.target().scopes().stream()).toList();
      case Role _, Named _ -> List.of();
    };
  }

  static Target of(Collection<NodeId> nodes) {
    return new Named(new TreeSet<>(nodes));
  }

  /// Returns the comma-separated names of all roles.
  static String roles() {
    return Fault.join(List.of(Role.values()));
  }

  /// Returns whether `name` is reserved for a role.
  static boolean isRole(String name) {
    return Arrays.stream(Role.values()).anyMatch(role -> role.toString().equals(name));
  }

  /// Parses a target. Role names take precedence over node names.
  ///
  /// @throws InvalidInputException if `text` is not a valid target
  static Target parse(String text) {
    if (text.indexOf('/') >= 0) {
      return new Drawn(Arrays.stream(text.split("/", -1)).map(Choice::parse).toList());
    }
    for (Role role : Role.values()) {
      if (role.toString().equals(text)) {
        return role;
      }
      if (text.startsWith(role + "@")) {
        return new Scoped(role, text.substring(text.indexOf('@') + 1));
      }
    }
    TreeSet<NodeId> nodes = new TreeSet<>();
    for (String name : text.split("\\+", -1)) {
      try {
        nodes.add(new NodeId(name));
      } catch (IllegalArgumentException e) {
        throw new InvalidInputException(
            "expected nodes such as n1+n3, or one of %s; not \"%s\"".formatted(roles(), text), e);
      }
    }
    return new Named(nodes);
  }
}
