package dev.labrys.cluster.running;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.ShellWords;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The packets that a node drops and delays. Rules match only node addresses and the runner's
/// client traffic, so administrators can always reach the node.
///
/// @param lost the drop rate in parts per million, by source address
/// @param delays the packet delay, by destination address
/// @param clientBlock the rule that blocks the runner's clients; empty if they are not blocked
record PacketRules(
    SequencedMap<String, Integer> lost,
    SequencedMap<String, LinkState.Delayed> delays,
    Optional<ClientBlock> clientBlock) {

  /// Drops what the runner's clients send from `address` to `port`. Other clients are unaffected.
  record ClientBlock(String address, int port) {}

  private static final int ALL = 1_000_000;

  /// The nftables table and the qdisc handle that identify the rules of Labrys.
  private static final String TABLE = "inet labrys";

  private static final String HANDLE = "1abe:";

  /// Returns the rules of each node for these links.
  ///
  /// @param runner the runner's address as seen by each node
  /// @throws UnsupportedOperationException if a packet filter cannot produce a link state
  static Map<NodeId, PacketRules> of(
      SequencedMap<NodeId, ClusterFile.Host> nodes,
      Map<NodeId, String> runner,
      Map<DirectedLink, LinkState> links)
      throws IOException {
    Map<NodeId, String> addresses = new TreeMap<>();
    Map<NodeId, PacketRules> rules = new TreeMap<>();
    if (!links.isEmpty()) {
      for (Map.Entry<NodeId, ClusterFile.Host> node : nodes.entrySet()) {
        addresses.put(
            node.getKey(), InetAddress.getByName(node.getValue().peer()).getHostAddress());
      }
    }
    nodes.forEach((node, host) -> {
      Optional<ClientBlock> block =
          Optional.ofNullable(runner.get(node))
              .map(address -> new ClientBlock(address, host.client().port()));
      rules.put(node, of(node, block, addresses, links));
    });
    return rules;
  }

  private static PacketRules of(
      NodeId node,
      Optional<ClientBlock> candidate,
      Map<NodeId, String> addresses,
      Map<DirectedLink, LinkState> links) {
    SequencedMap<String, Integer> lost = new LinkedHashMap<>();
    SequencedMap<String, LinkState.Delayed> delays = new LinkedHashMap<>();
    Optional<ClientBlock> clientBlock = Optional.empty();
    Party self = new Party.Member(node);
    for (Map.Entry<DirectedLink, LinkState> entry : links.entrySet()) {
      DirectedLink link = entry.getKey();
      LinkState state = entry.getValue();
      boolean isInbound = link.to().equals(self);
      if (link.from() instanceof Party.Clients && isInbound) {
        if (state != LinkState.Blocked.HELD || candidate.isEmpty()) {
          throw new UnsupportedOperationException(
              "client links can only be cut, and only if the runner uses SSH");
        }
        clientBlock = candidate;
      } else if (link.from() instanceof Party.Member(NodeId other) && isInbound) {
        lost(state).ifPresent(count -> lost.put(addresses.get(other), count));
      } else if (link.from().equals(self) && link.to() instanceof Party.Member(NodeId other)) {
        delay(state).ifPresent(delay -> delays.put(addresses.get(other), delay));
      }
    }
    return new PacketRules(lost, delays, clientBlock);
  }

  private static Optional<Integer> lost(LinkState state) {
    return switch (state) {
      case LinkState.Blocked.HELD -> Optional.of(ALL);
      case LinkState.Lossy(int count, long _, long _) -> Optional.of(count);
      case LinkState.Delayed _ -> Optional.empty();
      case LinkState.Unreliable _ ->
          throw new UnsupportedOperationException(
              "a packet filter can only drop and delay packets; unsupported: " + state);
    };
  }

  private static Optional<LinkState.Delayed> delay(LinkState state) {
    return switch (state) {
      case LinkState.Delayed delay -> Optional.of(delay);
      case LinkState.Lossy(int _, long delay, long jitter) when delay > 0 ->
          Optional.of(new LinkState.Delayed(delay, jitter));
      case LinkState.Lossy _, LinkState.Blocked _, LinkState.Unreliable _ -> Optional.empty();
    };
  }

  boolean isEmpty() {
    return lost.isEmpty() && delays.isEmpty() && clientBlock.isEmpty();
  }

  /// Returns the script that replaces all rules with these.
  String script() {
    List<String> commands = new ArrayList<>();
    commands.add("set -e");
    commands.add(undo());
    if (!lost.isEmpty() || clientBlock.isPresent()) {
      commands.add("nft " + ShellWords.quote(filter()));
    }
    int band = 1;
    for (Map.Entry<String, LinkState.Delayed> entry : delays.entrySet()) {
      band++;
      commands.add(delay(entry.getKey(), entry.getValue(), band));
    }
    return String.join("\n", commands);
  }

  /// Returns a script that fails if a peer whose packets are all dropped still accepts a
  /// connection.
  String verification(int port) {
    StringBuilder script = new StringBuilder();
    lost.forEach((from, count) -> {
      if (count == ALL) {
        script.append(
            "timeout 3 nc -w 1 %1$s %2$d </dev/null >/dev/null 2>&1 && echo %1$s &\n"
                .formatted(from, port));
      }
    });
    return """

    reached=$(%s wait)
    [ -z "$reached" ] || { echo 'the cut had no effect: still connected to' $reached; exit 1; }\
    """
        .formatted(script);
  }

  private String filter() {
    StringBuilder rules = new StringBuilder();
    lost.forEach((from, count) ->
        rules.append(
            count == ALL
                ? "%s %s drop; ".formatted(source(from), from)
                : "%s %s numgen random mod %d < %d drop; "
                    .formatted(source(from), from, ALL, count)));
    clientBlock.ifPresent(block ->
        rules.append(
            "%s %s tcp dport %d drop; "
                .formatted(source(block.address()), block.address(), block.port())));
    return "table %s { chain inbound { type filter hook input priority -10; policy accept; %s}; }"
        .formatted(TABLE, rules);
  }

  private static String source(String address) {
    return (address.indexOf(':') < 0 ? "ip" : "ip6") + " saddr";
  }

  /// Returns the commands that delay packets to `peer` on the device through which they leave.
  private static String delay(String peer, LinkState.Delayed delay, int band) {
    boolean isV6 = peer.indexOf(':') >= 0;
    return """
    dev=$(ip -o route get %1$s | sed -n 's/.* dev \\([^ ]*\\).*/\\1/p')
    if ! tc qdisc show dev "$dev" | grep -q ' %2$s root'; then
      case $(tc qdisc show dev "$dev" root | cut -d' ' -f2) in
        noqueue | pfifo_fast | fq_codel | fq | mq | '') ;;
        *) echo "$dev has a custom qdisc, which would be replaced"; exit 1 ;;
      esac
      tc qdisc replace dev "$dev" root handle %2$s prio bands 16 \
    priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    fi
    tc qdisc add dev "$dev" parent %2$s%3$x netem delay %4$dus %5$dus
    tc filter add dev "$dev" parent %2$s protocol %6$s u32 match %7$s dst %1$s flowid %2$s%3$x\
    """
        .formatted(
            peer,
            HANDLE,
            band,
            TimeUnit.NANOSECONDS.toMicros(delay.delayNanos()),
            TimeUnit.NANOSECONDS.toMicros(delay.jitterNanos()),
            isV6 ? "ipv6" : "ip",
            isV6 ? "ip6" : "ip");
  }

  /// Returns the script that removes all rules.
  static String undo() {
    return """
    if nft list table %1$s >/dev/null 2>&1; then nft delete table %1$s; fi
    for dev in $(tc qdisc show 2>/dev/null | grep ' %2$s dev ' | sed 's/.* dev \\([^ ]*\\).*/\\1/'); do
      tc qdisc del dev "$dev" root
    done\
    """
        .formatted(TABLE, HANDLE);
  }
}
