package dev.labrys.cluster.machine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Direct links between nodes, whose packets the kernel drops on the bridge that connects them.
/// This acts like an unplugged cable and works for any program. A [DelayLine] adds latency.
///
/// Each node needs its own IP address on a local bridge. A connection whose packets are dropped
/// survives, and its data arrives after the cut, when TCP retransmits. TCP needs acknowledgements,
/// so both directions of a link are always cut together.
public final class KernelLinks implements Links {
  private static final String ONE_WAY_REASON =
      "dropping packets in one direction stalls TCP in both: use proxies, or cut both directions";

  private static final String UNSUPPORTED_STATE_REASON =
      "kernel links can only drop and delay packets: use proxies";

  private final Optional<String> unsupportedReason;
  private final Map<Party, String> hosts = new HashMap<>();

  /// The links whose packets are counted because a fault was applied to them.
  private final Set<DirectedLink> countedLinks = new HashSet<>();

  private final Set<DirectedLink> used = new HashSet<>();
  private Optional<PacketFilter> filter = Optional.empty();
  private Optional<Bridge> bridge = Optional.empty();

  /// The delay line, which is not started until the first delay, because it reads all traffic.
  private Optional<DelayLine> delayLine = Optional.empty();

  private KernelLinks(Optional<String> unsupportedReason) {
    this.unsupportedReason = unsupportedReason;
  }

  /// Creates the links of a new run.
  ///
  /// @throws IOException if packet filtering is unavailable
  public static KernelLinks begin() throws IOException {
    Optional<String> problem = PacketFilter.unavailableReason();
    if (problem.isPresent()) {
      throw new IOException(problem.get());
    }
    return new KernelLinks(Optional.empty());
  }

  /// Probes the capabilities of kernel links on this machine.
  public static Capabilities probe() {
    return new KernelLinks(PacketFilter.unavailableReason()).add(Capabilities.none());
  }

  @Override
  public Optional<String> unsupportedReason() {
    return unsupportedReason;
  }

  @Override
  public Capabilities add(Capabilities others) {
    return others
        .probed(Capability.CUT_LINKS, unsupportedReason)
        .probed(Capability.CUT_CLIENTS, unsupportedReason)
        .without(Capability.CUT_ONE_WAY, unsupportedReason.orElse(ONE_WAY_REASON))
        .probed(Capability.DELAY_LINKS, unsupportedReason)
        .without(
            Capability.DROP_MESSAGES,
            unsupportedReason.orElse("TCP retransmits dropped packets: use proxies"))
        .probed(Capability.DROP_PACKETS, unsupportedReason);
  }

  /// Sets the bridge that connects the nodes.
  ///
  /// @throws IOException if a bridge has already been set, or the packet filter cannot be installed
  @Override
  public synchronized void onBridge(Bridge device) throws IOException {
    if (filter.isPresent()) {
      throw new IOException("these links belong to another cluster");
    }
    BridgeSocket.prepare();
    bridge = Optional.of(device);
    filter =
        Optional.of(
            PacketFilter.start(
                device
                    .namespace()
                    .map(file -> List.of("nsenter", "--net=" + file, "--"))
                    .orElse(List.of())));
  }

  /// Returns `upstream` because connections are direct.
  @Override
  public synchronized Address between(
      Party from, NodeId to, Address upstream, String host, int port) throws IOException {
    if (filter.isEmpty()) {
      throw new IOException(
          "kernel links require each node to have its own address on a local bridge");
    }
    if (from instanceof Party.Member) {
      hosts.put(new Party.Member(to), upstream.host());
      hosts.put(new Party.Clients(), host);
    }
    return upstream;
  }

  @Override
  public synchronized void set(Map<DirectedLink, LinkState> states) throws IOException {
    List<AddressPair> blockedPairs = new ArrayList<>();
    Map<AddressPair, Integer> lossy = new LinkedHashMap<>();
    Map<AddressPair, LinkState.Delayed> delays = new LinkedHashMap<>();
    for (Map.Entry<DirectedLink, LinkState> entry : states.entrySet()) {
      DirectedLink link = entry.getKey();
      switch (entry.getValue()) {
        case LinkState.Blocked.HELD -> {
          if (states.get(new DirectedLink(link.to(), link.from())) != LinkState.Blocked.HELD) {
            throw new UnsupportedOperationException(ONE_WAY_REASON);
          }
          blockedPairs.add(pair(link));
        }
        case LinkState.Lossy(int lost, long delay, long jitter) -> {
          lossy.put(pair(link), lost);
          if (delay > 0) {
            delays.put(pair(link), new LinkState.Delayed(delay, jitter));
          }
        }
        case LinkState.Delayed delay -> delays.put(pair(link), delay);
        case LinkState.Unreliable _ ->
            throw new UnsupportedOperationException(UNSUPPORTED_STATE_REASON);
      }
    }
    if (filter.isPresent()) {
      filter.get().drop(blockedPairs, lossy);
      delay(filter.get(), delays);
      countedLinks.addAll(states.keySet());
    } else if (!states.isEmpty()) {
      throw new IOException("there is no bridge");
    }
  }

  private void delay(PacketFilter packets, Map<AddressPair, LinkState.Delayed> delays)
      throws IOException {
    if (delayLine.isEmpty() && !delays.isEmpty()) {
      // Packets differ between runs anyway, so the seed of the run would reproduce nothing.
      delayLine = Optional.of(DelayLine.start(bridge.orElseThrow(), new Seed(0).stream("jitter")));
    }
    if (delayLine.isPresent()) {
      // Between these steps, a packet may be lost or delivered twice, as IP allows.
      packets.divert(delays.keySet());
      delayLine.get().set(delays);
    }
  }

  /// Returns the links that have carried packets since their first fault.
  @Override
  public synchronized Optional<Set<DirectedLink>> used() throws IOException {
    if (filter.isEmpty()) {
      return Optional.empty();
    }
    for (DirectedLink link : countedLinks) {
      if (!used.contains(link) && filter.get().packets(pair(link)) > 0) {
        used.add(link);
      }
    }
    return Optional.of(Set.copyOf(used));
  }

  private AddressPair pair(DirectedLink link) throws IOException {
    return new AddressPair(host(link.from()), host(link.to()));
  }

  private String host(Party party) throws IOException {
    String host = hosts.get(party);
    if (host == null) {
      throw new IOException("the address of %s is unknown".formatted(party));
    }
    return host;
  }

  /// Returns the number of packets dropped by cuts so far.
  public synchronized long dropped() throws IOException {
    return filter.isPresent() ? filter.get().dropped() : 0;
  }

  /// Returns the number of packets dropped by random loss so far.
  public synchronized long lost() throws IOException {
    return filter.isPresent() ? filter.get().lost() : 0;
  }

  @Override
  public synchronized void close() {
    delayLine.ifPresent(DelayLine::close);
    filter.ifPresent(PacketFilter::close);
    filter = Optional.empty();
  }
}
