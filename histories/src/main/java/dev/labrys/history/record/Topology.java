package dev.labrys.history.record;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The roles of a cluster's nodes, and what its groups need to be available.
///
/// A *group* elects its own leader, as a shard does. Groups are not declared: the members of one
/// are the nodes that report it. A group named `a.b` is of the *family* `a`.
///
/// @param roles empty if all nodes are alike
/// @param reportsGroups whether nodes are asked for their groups
public record Topology(List<Role> roles, List<Rule> rules, boolean reportsGroups) {
  /// The topology of a cluster that is a single group.
  public static final Topology NONE = new Topology(List.of(), List.of(), false);

  /// A kind of node.
  public record Role(
      String name, List<String> nodes, boolean servesClients, boolean reportsGroups) {}

  /// What a group, or each group of a family, needs to be available.
  ///
  /// @param quorum the number of healthy members, or [#MAJORITY] or [#ALL]
  /// @param needsInSync whether a member that has recently had a fault may be unable to take over
  /// @param dependencies the groups or families that must be available too
  public record Rule(String name, int quorum, boolean needsInSync, List<String> dependencies) {
    public static final int MAJORITY = 0;
    public static final int ALL = Integer.MAX_VALUE;
  }

  /// A group, with its members.
  public record Group(String name, SortedSet<String> members, Rule rule) {
    /// Returns the number of members that must be healthy.
    public int quorum() {
      return rule.quorum() == Rule.MAJORITY
          ? members.size() / 2 + 1
          : Math.min(members.size(), rule.quorum());
    }

    /// Returns the number of members that it can do without.
    public int spare() {
      return members.size() - quorum();
    }

    public String family() {
      return familyOf(name);
    }

    /// Returns whether `reference` is the name of this group or of its family.
    public boolean isNamed(String reference) {
      return name.equals(reference) || family().equals(reference);
    }
  }

  public Topology {
    roles = List.copyOf(roles);
    rules = List.copyOf(rules);
  }

  /// Returns whether `text` can be the name of a group. Names appear in the targets of faults.
  public static boolean isGroupName(String text) {
    return text.matches("[\\w.-]{1,100}");
  }

  public static String familyOf(String group) {
    return group.split("\\.", 2)[0];
  }

  public boolean isSingleGroup() {
    return roles.isEmpty() && !reportsGroups;
  }

  public Optional<Role> roleOf(String node) {
    return roles.stream().filter(role -> role.nodes().contains(node)).findFirst();
  }

  public boolean servesClients(String node) {
    return roleOf(node).map(Role::servesClients).orElse(true);
  }

  /// Returns whether `node` is expected to report its groups.
  public boolean reportsGroups(String node) {
    return roleOf(node).map(Role::reportsGroups).orElse(reportsGroups);
  }

  /// Returns the reported groups by name. The nodes of a role that reports none form a further
  /// group, which has the name of the role.
  ///
  /// @param reported the members of each group
  public List<Group> groups(Map<String, ? extends Collection<String>> reported) {
    List<Group> groups = new ArrayList<>();
    new TreeMap<>(reported).forEach((name, members) -> groups.add(group(name, members)));
    for (Role role : roles) {
      if (groups.stream().allMatch(group -> Collections.disjoint(group.members(), role.nodes()))) {
        groups.add(group(role.name(), role.nodes()));
      }
    }
    return groups;
  }

  /// Returns a group with the rule for its name, or else for its family.
  public Group group(String name, Collection<String> members) {
    return new Group(
        name,
        Collections.unmodifiableSortedSet(new TreeSet<>(members)),
        ruleNamed(name)
            .or(() -> ruleNamed(familyOf(name)))
            .orElse(new Rule(name, Rule.MAJORITY, false, List.of())));
  }

  /// Returns a sentence for each rule that does not fit the `groups` of a run.
  public List<String> mismatches(List<Group> groups) {
    List<String> problems = new ArrayList<>();
    for (Rule rule : rules) {
      Stream.concat(Stream.of(rule.name()), rule.dependencies().stream())
          .filter(name -> groups.stream().noneMatch(group -> group.isNamed(name)))
          .forEach(name -> problems.add("no node has reported a group named " + name));
    }
    for (Group group : groups) {
      if (group.rule().quorum() != Rule.ALL && group.rule().quorum() > group.members().size()) {
        problems.add(
            "%s has a quorum of %d, but only the members %s"
                .formatted(group.name(), group.rule().quorum(), group.members()));
      }
    }
    return problems;
  }

  /// Returns whether the system file names this very group, and not only its family.
  public boolean declares(String group) {
    return ruleNamed(group).isPresent();
  }

  private Optional<Rule> ruleNamed(String name) {
    return rules.stream().filter(rule -> rule.name().equals(name)).findFirst();
  }
}
