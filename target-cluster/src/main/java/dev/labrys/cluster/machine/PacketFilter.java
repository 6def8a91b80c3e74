package dev.labrys.cluster.machine;

import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.Script;
import dev.labrys.cluster.host.ShellWords;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An nftables table that drops packets, either on the bridge that connects all nodes or on the
/// host of one.
///
/// Each change replaces the whole table in one transaction. The lease of the host removes it if the
/// runner dies. Rules match only the addresses of nodes and of the runner's clients, so
/// administrators can always reach a host.
final class PacketFilter {
  /// The rate of loss on a link that is cut, in parts per million.
  static final int ALL = 1_000_000;

  private static final Script PACKETS = Script.of(PacketFilter.class, "packets.sh");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern COUNTER =
      Pattern.compile("counter packets [1-9]\\d* bytes \\d+ comment \"(\\S+)\"");

  private final HostLease lease;
  private final List<String> namespace;
  private final boolean isOnBridge;
  private final String table;

  /// The arguments of the last change; empty if there are no rules, or the change has failed.
  private List<String> applied = List.of();

  /// What happens to the packets of a link.
  ///
  /// @param match selects the packets, in the syntax of nftables
  /// @param lost the rate of loss in parts per million
  /// @param isDiverted whether a [DelayLine] delivers them instead of the bridge
  record Rule(DirectedLink link, String match, int lost, boolean isDiverted) {}

  private PacketFilter(HostLease lease, List<String> namespace, boolean isOnBridge) {
    this.lease = lease;
    this.namespace = namespace;
    this.isOnBridge = isOnBridge;
    this.table = (isOnBridge ? "bridge" : "inet") + " labrys_" + OwnerTag.next();
  }

  /// Returns a filter for all packets on a local bridge.
  static PacketFilter on(Bridge bridge, HostLease lease) {
    return new PacketFilter(
        lease,
        bridge.namespace().map(file -> List.of("nsenter", "--net=" + file, "--")).orElse(List.of()),
        true);
  }

  /// Returns a filter for the packets that a host receives.
  static PacketFilter on(HostLease lease) {
    return new PacketFilter(lease, List.of(), false);
  }

  /// Returns why packets can't be dropped on a host; empty if they can.
  static Optional<String> dropProblem(Host host) {
    return problem(host, "can_drop");
  }

  /// Returns why packets can't be delayed on a host; empty if they can.
  static Optional<String> delayProblem(Host host) {
    return problem(host, "can_delay");
  }

  private static Optional<String> problem(Host host, String probe) {
    try {
      host.run(host.asRoot(PACKETS.command(probe)));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("on %s, %s".formatted(host.name(), ExternalCommand.cause(e)));
    }
  }

  /// Returns the expression that matches an address, which may be IPv6.
  ///
  /// @param field `saddr` or `daddr`
  static String match(String field, String address) {
    return "%s %s %s".formatted(address.contains(":") ? "ip6" : "ip", field, address);
  }

  /// Replaces all rules.
  ///
  /// @param delays the delay of the packets that the host sends to each of its peers, always in the
  ///   same order; empty if none is delayed
  /// @return the links that carried packets under the previous rules, in the form `n1>n2`
  /// @throws IOException if that fails, or another program has removed the previous rules
  synchronized Set<String> replace(List<Rule> rules, SequencedMap<String, Optional<Shaping>> delays)
      throws IOException {
    boolean hadRules = !applied.isEmpty();
    List<String> arguments =
        rules.isEmpty() && delays.isEmpty() ? List.of() : arguments(rules, delays);
    boolean isUnchanged = hadRules && arguments.equals(applied);
    applied = List.of();
    String counters = "";
    if (arguments.isEmpty()) {
      try (Closeable _ = () -> lease.heal(new HostLease.Change(table), TIMEOUT)) {
        counters = hadRules ? lease.command(command("counters", List.of())).output() : "";
      }
    } else {
      String action = isUnchanged ? "counters" : hadRules ? "update" : "replace";
      counters =
          lease
              .injection(new HostLease.Change(table), command(action, arguments), removal())
              .output();
      applied = arguments;
    }
    return COUNTER
        .matcher(counters)
        .results()
        .map(counter -> counter.group(1))
        .collect(Collectors.toSet());
  }

  /// Returns the command that removes the rules. They have gone already if their namespace has.
  private List<String> removal() {
    List<String> removal = command("remove", List.of());
    return namespace.isEmpty()
        ? removal
        : List.of("/bin/sh", "-c", ShellWords.join(removal) + " || true");
  }

  private List<String> command(String action, List<String> arguments) {
    return lease
        .host()
        .asRoot(
            Stream.concat(namespace.stream(), PACKETS.command(action, table, arguments).stream())
                .toList());
  }

  private List<String> arguments(List<Rule> rules, SequencedMap<String, Optional<Shaping>> delays) {
    List<String> arguments = new ArrayList<>(List.of(chains(rules)));
    delays.forEach((peer, delay) -> {
      Shaping shaping = delay.orElse(Shaping.NONE);
      arguments.addAll(
          List.of(
              peer,
              shaping.delayNanos() / 1_000 + "us",
              shaping.jitterNanos() / 1_000 + "us",
              shaping.bytesPerSecond() * 8 + "bit"));
    });
    return arguments;
  }

  /// A bridge has three hooks: `forward` for packets between nodes, and `input` and `output` for
  /// those of its machine. A diverted packet is not forwarded: its copy is received, and later
  /// sent.
  private String chains(List<Rule> rules) {
    StringBuilder links = new StringBuilder();
    StringBuilder diverted = new StringBuilder();
    for (Rule rule : rules) {
      links.append("%s counter comment \"%s\"; ".formatted(rule.match(), rule.link()));
      if (rule.lost() == ALL) {
        links.append(rule.match()).append(" drop; ");
      } else if (rule.lost() > 0) {
        links.append(
            "%s numgen random mod %d < %d drop; ".formatted(rule.match(), ALL, rule.lost()));
      }
      if (rule.isDiverted()) {
        diverted.append(rule.match()).append(" %1$s; ");
      }
    }
    String chains = "chain links { %s}; ".formatted(links) + hook("input", "");
    return isOnBridge
        ? chains
            + hook("forward", diverted.toString().formatted("drop"))
            + hook("output", diverted.toString().formatted("accept"))
        : chains;
  }

  private static String hook(String name, String firstRules) {
    return "chain on_%s { type filter hook %1$s priority -10; policy accept; %sjump links; }; "
        .formatted(name, firstRules);
  }
}
