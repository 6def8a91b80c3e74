package dev.labrys.checker.run.coverage;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Groups;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Which groups of a run have changed their leader.
public final class FailoverCoverage {
  public static final String CHECKER = "failovers";

  /// The most groups that are listed by name.
  private static final int MAX_NAMES = 6;

  private final RunEvents events;
  private final SortedMap<String, Long> terms;

  FailoverCoverage(RunEvents events) {
    this.events = events;
    this.terms = Coverage.termsWithLeader(events);
  }

  /// Returns whether the run has yet to test a failover that its faults are meant to cause.
  public static boolean isMissing(RunEvents events) {
    return events.setup().faultSource() == Setup.FaultSource.NEMESIS
        && new FailoverCoverage(events).haveLeadersStayed();
  }

  /// Returns whether leaders are known, and none has changed.
  boolean haveLeadersStayed() {
    return Collections.max(terms.values()) == 1;
  }

  /// Returns whether claims to lead are too many to be believed. Without terms, no invariant shows
  /// that.
  boolean hasRivalClaims() {
    Map<String, Set<String>> claimants = new HashMap<>();
    Map<String, Long> balances = new HashMap<>();
    for (Timed<Entry.Polled> poll : events.all(Entry.Polled.class)) {
      claimants.values().forEach(nodes -> nodes.remove(poll.entry().node()));
      events
          .groups()
          .split(poll.nanos(), poll.entry())
          .forEach((group, own) -> {
            if (own.status().filter(status -> status.isLeader() && !status.hasTerm()).isPresent()) {
              claimants.computeIfAbsent(group, _ -> new HashSet<>()).add(own.node());
            }
          });
      claimants.values().removeIf(Set::isEmpty);
      if (!claimants.isEmpty()
          && events.faults().stream()
              .noneMatch(fault -> fault.overlaps(poll.nanos(), poll.nanos()))) {
        claimants.forEach(
            (group, nodes) -> balances.merge(group, nodes.size() > 1 ? 1L : -1L, Long::sum));
      }
    }
    return balances.values().stream().anyMatch(balance -> balance > 0);
  }

  /// Returns a clause such as `3 terms had a leader`.
  String describe() {
    long count = terms.values().stream().mapToLong(Long::longValue).sum();
    return count == 0
        ? "the leaders are not known"
        : CheckResult.count(count, "term") + " had a leader";
  }

  /// Says which groups and roles saw a failover, if the nodes report groups. If those are not the
  /// ones that the system file declares, a group is missing, or was judged by the wrong rule.
  public static List<CheckResult> check(RunRecord record) {
    Groups groups = record.events().groups();
    List<String> problems = groups.topology().mismatches(groups.all());
    if (!problems.isEmpty()) {
      return List.of(
          CheckResult.StatusOnly.anomaly(
              CHECKER,
              "groups differ from their declaration",
              "%s; check 'groups' in the system file against %s"
                  .formatted(
                      problems.getFirst(),
                      groups.all().stream().map(Topology.Group::family).distinct().toList())));
    }
    FailoverCoverage failovers = new FailoverCoverage(record.events());
    List<CheckResult> results = new ArrayList<>();
    if (!failovers.terms.containsKey(Groups.MAIN)) {
      results.add(new CheckResult.StatusOnly(CHECKER, Status.VALID, failovers.describeGroups()));
    }
    List<String> deleted =
        groups.vanishedAt(Long.MAX_VALUE).stream()
            .filter(name -> !groups.topology().declares(name))
            .toList();
    if (!deleted.isEmpty()) {
      results.add(
          CheckResult.StatusOnly.unchecked(
              "groups",
              "%s vanished, and counted as deleted, among them %s; list those that must remain under 'groups' in the system file"
                  .formatted(CheckResult.count(deleted.size(), "group"), deleted.getFirst())));
    }
    return results;
  }

  /// Returns a text such as `in quorum (role controller); none seen in the 6 partition groups`.
  private String describeGroups() {
    List<Topology.Group> groups =
        events.groups().all().stream().filter(group -> terms.containsKey(group.name())).toList();
    Map<String, List<Topology.Group>> families =
        groups.stream()
            .collect(
                Collectors.groupingBy(Topology.Group::family, TreeMap::new, Collectors.toList()));
    if (families.size() > MAX_NAMES) {
      families = Map.of("", groups);
    }
    List<String> changed = new ArrayList<>();
    List<String> others = new ArrayList<>();
    families.forEach((family, all) -> {
      long count = all.stream().filter(group -> terms.getOrDefault(group.name(), 0L) > 1).count();
      (count == 0 ? others : changed).add(name(family, count, all) + roles(all));
    });
    StringJoiner text = new StringJoiner("; ");
    if (!changed.isEmpty()) {
      text.add("in " + String.join(" and in ", changed));
    }
    if (!others.isEmpty()) {
      text.add("none seen in " + String.join(" or in ", others));
    }
    return text.toString();
  }

  private static String name(String family, long changed, List<Topology.Group> all) {
    if (all.size() == 1) {
      return all.getFirst().name();
    }
    String groups = "%d %s".formatted(all.size(), (family + " groups").strip());
    if (changed == 0) {
      return "the " + groups;
    }
    return changed == all.size() ? "all " + groups : changed + " of " + groups;
  }

  private String roles(List<Topology.Group> groups) {
    List<String> roles =
        groups.stream()
            .flatMap(group -> group.members().stream())
            .flatMap(node -> events.groups().topology().roleOf(node).stream())
            .map(Topology.Role::name)
            .distinct()
            .toList();
    return roles.isEmpty() || roles.equals(List.of(groups.getFirst().name()))
        ? ""
        : " (%s %s)".formatted(roles.size() == 1 ? "role" : "roles", String.join(", ", roles));
  }
}
