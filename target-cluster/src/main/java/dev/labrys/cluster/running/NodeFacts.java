package dev.labrys.cluster.running;

import dev.labrys.cluster.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Facts about a node, gathered through its shell without side effects.
///
/// @param problem why the node could not be inspected; empty on success
/// @param aheadSeconds how far the node's clock is ahead of the local clock
/// @param tools the tools that work on the node: `nft`, `netem`
/// @param caller the runner's address as seen by the node, if the shell is remote
record NodeFacts(
    Optional<String> problem, long aheadSeconds, Set<String> tools, Optional<String> caller) {
  private static final String AS_ROOT =
      """
      if nft list tables >/dev/null 2>&1; then echo tool nft; fi
      if unshare -n tc qdisc add dev lo root netem delay 1ms >/dev/null 2>&1; then
        echo tool netem
      fi\
      """;

  /// A helper container may not create namespaces, so it probes on a temporary device.
  private static final String IN_POD =
      """
      if nft list tables >/dev/null 2>&1 && command -v nc >/dev/null; then echo tool nft; fi
      if ip link add labrys type dummy >/dev/null 2>&1; then
        if tc qdisc add dev labrys root netem delay 1ms >/dev/null 2>&1; then echo tool netem; fi
        ip link delete labrys
      fi\
      """;

  /// Inspects a node. If it is a pod and faults are allowed, this adds its helper container.
  static NodeFacts of(Pods pods, NodeId node) {
    Optional<Pod> pod = pods.pod(node);
    if (pod.isEmpty()) {
      return of(pods.file(), node);
    }
    if (!pods.file().allowFaults()) {
      return unavailable("faults are not allowed");
    }
    if (pod.get().state().json().isTrue("spec", "hostNetwork")) {
      return unavailable("the pod uses the host's network, whose packets must not be filtered");
    }
    try {
      pod.get().shell();
      NodeFacts facts = of(pods.file(), node);
      // Forwarded connections come from the pod's own loopback address, as its probes may.
      Optional<String> caller =
          pod.get().state().set().context().isPresent()
              ? Optional.empty()
              : Optional.of(InetAddress.getLocalHost().getHostAddress());
      return new NodeFacts(facts.problem, facts.aheadSeconds, facts.tools, caller);
    } catch (IOException e) {
      return unavailable(Shell.reason(e));
    }
  }

  /// Inspects a node through its shell.
  static NodeFacts of(ClusterFile file, NodeId node) {
    ClusterFile.Host host = file.host(node);
    if (host.shell().isEmpty()) {
      return unavailable("'shell' is not configured");
    }
    Set<String> tools = new HashSet<>();
    OptionalLong time = OptionalLong.empty();
    Optional<String> caller = Optional.empty();
    try {
      String output =
          new Shell(host.shell())
              .run(
                  "echo time $(date +%%s); echo caller ${SSH_CONNECTION%%%% *}; %s; true"
                      .formatted(
                          file.kubernetes().isPresent()
                              ? IN_POD
                              : RunningNode.asRoot(file, AS_ROOT)));
      for (String line : output.lines().toList()) {
        String[] words = line.strip().split(" ", 2);
        switch (words[0]) {
          case "tool" -> tools.add(words[words.length - 1]);
          case "time" -> time = OptionalLong.of(Long.parseLong(words[words.length - 1]));
          case "caller" -> caller = words.length == 2 ? Optional.of(words[1]) : Optional.empty();
          default -> {}
        }
      }
    } catch (IOException e) {
      return unavailable(
          file.kubernetes().isPresent() ? Shell.reason(e) : String.valueOf(e.getMessage()));
    } catch (NumberFormatException e) {
      return unavailable(String.valueOf(e.getMessage()));
    }
    return time.isEmpty()
        ? unavailable("unexpected output from its shell")
        : new NodeFacts(
            Optional.empty(),
            time.getAsLong() - System.currentTimeMillis() / 1_000,
            Set.copyOf(tools),
            caller);
  }

  private static NodeFacts unavailable(String problem) {
    return new NodeFacts(Optional.of(problem), 0, Set.of(), Optional.empty());
  }

  String describeShell() {
    if (problem.isPresent()) {
      return "no shell: " + problem.get();
    }
    return Math.abs(aheadSeconds) < 2
        ? "shell"
        : "shell; its clock is %d s ahead".formatted(aheadSeconds);
  }

  /// Returns why the runner's clients cannot be cut off from this node; empty if they can.
  Optional<String> clientCutProblem(ClusterFile file) {
    return packetProblem(file, "nft")
        .or(() ->
            caller.isPresent()
                ? Optional.empty()
                : Optional.of(
                    file.kubernetes().isPresent()
                        ? "Labrys must run in a pod of the cluster, without 'context'"
                        : "the runner's address is unknown because the shell does not use SSH"));
  }

  /// Returns why packets between nodes cannot be dropped on this node; empty if they can.
  Optional<String> packetProblem(ClusterFile file, String tool) {
    if (problem.isPresent()) {
      return problem;
    }
    for (Map.Entry<NodeId, ClusterFile.Host> entry : file.nodes().entrySet()) {
      String peer = entry.getValue().peer();
      if (peer.isEmpty()) {
        return Optional.of("no 'peer' address is configured for " + entry.getKey());
      }
      if (caller.filter(address -> isSame(address, peer)).isPresent()) {
        return Optional.of(
            "the runner shares the address %s with %s, so a partition would cut its shell"
                .formatted(peer, entry.getKey()));
      }
    }
    if (file.kubernetes().isPresent() && !tools.contains(tool)) {
      return Optional.of(
          "the helper image %s needs %s"
              .formatted(
                  file.kubernetes().get().image(),
                  tool.equals("nft")
                      ? "nft and nc, and the kernel nftables"
                      : "ip and tc, and the kernel netem"));
    }
    return tools.contains(tool)
        ? Optional.empty()
        : Optional.of(
            tool.equals("nft")
                ? "nft does not work: it needs the package nftables, and root ('as-root: sudo -n')"
                : "netem does not work: it needs kernel support, tc (package iproute2) and root");
  }

  private static boolean isSame(String address, String host) {
    try {
      return InetAddress.getByName(host).getHostAddress().equals(address);
    } catch (IOException e) {
      return host.equals(address);
    }
  }
}
