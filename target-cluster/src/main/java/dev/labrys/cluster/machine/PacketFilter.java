package dev.labrys.cluster.machine;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.RunTag;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An nftables table that drops packets between given addresses on a bridge.
///
/// The table is owned by an `nft` process that runs until this object is closed or the JVM exits.
/// The kernel protects the table from other processes and removes it when its owner exits. The
/// process stays in its original network namespace even if that namespace is deleted or its name is
/// reused.
final class PacketFilter implements AutoCloseable {
  private static final Pattern COUNT = Pattern.compile("packets (\\d+)");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String ERROR = "Error:";

  /// A command that `nft` handles without calling into the kernel. Its output marks the end of the
  /// output of earlier commands.
  private static final String MARKER_COMMAND = "describe ip saddr";

  private static final String MARKER_OUTPUT = "payload expression";

  private final String table = "labrys_" + RunTag.next();

  /// The counter name of each pair for which a rule was ever added.
  private final Map<AddressPair, String> counters = new HashMap<>();

  private final Process nft;
  private final BufferedWriter stdin;
  private final BufferedReader stdout;

  private PacketFilter(Process nft) {
    this.nft = nft;
    this.stdin = nft.outputWriter();
    this.stdout = nft.inputReader();
  }

  /// Creates a filter that drops nothing yet.
  ///
  /// @param namespacePrefix the prefix for commands in the network namespace of the bridge; empty
  ///   for the runner's namespace
  static PacketFilter start(List<String> namespacePrefix) throws IOException {
    List<String> command = new ArrayList<>(namespacePrefix);
    // Use a new session so that Ctrl-C does not terminate it.
    command.addAll(List.of("setsid", "nft", "--interactive"));
    PacketFilter filter =
        new PacketFilter(ExternalCommand.builder(command).redirectErrorStream(true).start());
    try {
      filter.create();
      return filter;
    } catch (IOException e) {
      filter.close();
      throw e;
    }
  }

  /// Returns why packet filtering is unavailable; empty if a probe succeeded.
  static Optional<String> unavailableReason() {
    AddressPair probe = new AddressPair("192.0.2.1", "192.0.2.2");
    try (PacketFilter filter = start(List.of("unshare", "--net", "--"))) {
      filter.drop(List.of(probe), Map.of(probe, 1));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "dropping packets needs root on Linux 5.12 or newer, and the programs nft (nftables 0.9.9"
              + " or newer), setsid, unshare and nsenter (util-linux): "
              + e.getMessage());
    }
  }

  /// Creates the table with three hooks: `forward` for packets between nodes, and `input` and
  /// `output` for the host's packets. A delayed packet is not forwarded: its copy is received, and
  /// later sent.
  private void create() throws IOException {
    execute(
        """
        add table bridge %s { flags owner; \
        counter dropped { }; counter lost { }; \
        set cut { type ipv4_addr . ipv4_addr; }; \
        set delayed { type ipv4_addr . ipv4_addr; }; \
        chain lossy { }; chain counting { }; \
        chain dropping { jump counting; \
        ip saddr . ip daddr @cut counter name dropped drop; jump lossy; }; \
        chain forwarded { type filter hook forward priority 0; policy accept; \
        ip saddr . ip daddr @delayed drop; jump dropping; }; \
        chain sent { type filter hook output priority 0; policy accept; \
        ip saddr . ip daddr @delayed accept; jump dropping; }; \
        chain received { type filter hook input priority 0; policy accept; jump dropping; }; }\
        """
            .formatted(table));
  }

  /// Atomically replaces all rules: drops all packets between the `blocked` addresses, and the
  /// given number of packets per million between the `lossy` ones.
  void drop(List<AddressPair> blocked, Map<AddressPair, Integer> lossy) throws IOException {
    for (AddressPair pair : Stream.concat(blocked.stream(), lossy.keySet().stream()).toList()) {
      addCounter(pair);
    }
    StringBuilder commands = new StringBuilder();
    commands.append("flush set bridge %1$s cut; flush chain bridge %1$s lossy".formatted(table));
    for (AddressPair pair : blocked) {
      commands.append(
          "; add element bridge %s cut { %s . %s }".formatted(table, pair.from(), pair.to()));
    }
    lossy.forEach((pair, lost) ->
        commands.append(
            ("; add rule bridge %s lossy ip saddr %s ip daddr %s numgen random mod 1000000 <= %d"
                    + " counter name lost drop")
                .formatted(table, pair.from(), pair.to(), lost - 1)));
    execute(commands.toString());
  }

  /// Stops forwarding the packets of exactly these pairs, which a [DelayLine] delivers instead.
  void divert(Set<AddressPair> delayed) throws IOException {
    StringBuilder commands = new StringBuilder("flush set bridge %s delayed".formatted(table));
    for (AddressPair pair : delayed) {
      addCounter(pair);
      commands.append(
          "; add element bridge %s delayed { %s . %s }".formatted(table, pair.from(), pair.to()));
    }
    execute(commands.toString());
  }

  private void addCounter(AddressPair pair) throws IOException {
    if (!counters.containsKey(pair)) {
      String counter = "pair" + counters.size();
      execute(
          ("add counter bridge %1$s %2$s; add rule bridge %1$s counting ip saddr %3$s ip daddr %4$s"
                  + " counter name %2$s")
              .formatted(table, counter, pair.from(), pair.to()));
      counters.put(pair, counter);
    }
  }

  /// Returns the number of packets seen for `pair`, including dropped ones, since its first rule
  /// was added.
  long packets(AddressPair pair) throws IOException {
    String counter = counters.get(pair);
    return counter == null ? 0 : count(counter);
  }

  /// Returns the number of packets dropped on blocked links.
  long dropped() throws IOException {
    return count("dropped");
  }

  /// Returns the number of packets dropped by random loss.
  long lost() throws IOException {
    return count("lost");
  }

  private long count(String counter) throws IOException {
    String output = execute("list counter bridge %s %s".formatted(table, counter));
    Matcher count = COUNT.matcher(output);
    if (!count.find()) {
      throw new IOException("unexpected nft output for a counter: " + output);
    }
    return Long.parseLong(count.group(1));
  }

  /// Executes a line of commands atomically.
  ///
  /// @return the output
  private String execute(String commands) throws IOException {
    try {
      stdin.write(commands + "\n" + MARKER_COMMAND + "\n");
      stdin.flush();
    } catch (IOException e) {
      // The process has exited; its output, read below, gives the reason.
    }
    List<String> output = new ArrayList<>();
    String line = readLine();
    while (line != null && !line.contains(MARKER_OUTPUT)) {
      output.add(line.strip());
      line = readLine();
    }
    if (line == null) {
      throw new IOException("nft has exited: " + String.join("; ", output));
    }
    Optional<String> error =
        output.stream().filter(outputLine -> outputLine.contains(ERROR)).findFirst();
    if (error.isPresent()) {
      throw new IOException("nft: " + error.get());
    }
    return String.join(" ", output);
  }

  private @Nullable String readLine() throws IOException {
    if (!Await.untilUninterruptibly(TIMEOUT, () -> stdout.ready() || !nft.isAlive())) {
      close();
      throw new IOException("nft did not respond within " + Durations.format(TIMEOUT.toNanos()));
    }
    return stdout.readLine();
  }

  /// Removes the table.
  @Override
  public void close() {
    nft.destroyForcibly().onExit().join();
  }
}
