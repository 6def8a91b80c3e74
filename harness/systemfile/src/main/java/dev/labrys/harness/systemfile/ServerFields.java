package dev.labrys.harness.systemfile;

import static dev.labrys.cluster.config.InvalidFieldException.require;

import dev.labrys.cluster.LogPatterns;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import dev.labrys.history.record.ServerMilestone;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The fields of a system file about how a server is started and observed.
record ServerFields(
    @Doc(
            "Starts one node, which serves [the line protocol](line-protocol.md) on `{client}`. It"
                + " runs in `{data}`, or in the working directory of its image, and must recover"
                + " from `{data}` after a kill. Required by the drivers `binary` and `jvm`.")
        @Accepts(Scope.START)
        Optional<Template> start,
    @Doc("The text for each node in `{others}` and `{all}`.")
        @Default("{id}={dial}")
        @Accepts(Scope.MEMBER)
        Template memberFormat,
    @Doc(
            "`per-link`: each node dials a peer at a different address, that of the link's proxy."
                + " `common`: all use the same host name, as libraries that replicate addresses"
                + " need; listen on exactly `{peer}`. It requires Linux, and for processes root or"
                + " user namespaces. `ip`: all use the same IP address, which implies `--links"
                + " kernel`. `http-proxy`: all use the same address, speak plain HTTP, and honor"
                + " `HTTP_PROXY`.")
        @Default("per-link")
        Addresses addresses,
    @Doc(
            "The names of further ports for peers, each behind the proxies. `[election]` adds the"
                + " placeholder `{election-port}` to `start` and `member-format`; its host is that"
                + " of `{peer}`. It requires `addresses: common` or `ip`.")
        List<String> ports,
    @Doc(
            "`peer` if clients and peers share one port. `{client}` is then `{peer}`, and each"
                + " still has its own proxy.")
        @Default("own")
        ClientPort clientPort,
    @Doc(
            "Prepares `{data}` before each start at which it is empty, with the placeholders and"
                + " the environment of `start`. Meanwhile the directory has the file"
                + " `.labrys-init`. An image needs `sh`, `ls`, `find`, `rm` and `sync`.")
        @Accepts(Scope.START)
        Optional<Template> init,
    @Doc("What differs for `n1`, unless it has rejoined without its data.") @Default(Default.EMPTY)
        Start firstNode,
    @Doc("Like `first-node`.") @Default(Default.EMPTY) Start otherNodes,
    @Doc(
            "Text that a node prints when it is ready. Without it, a node is ready when"
                + " `{client}` accepts connections.")
        Optional<String> ready,
    @Doc(
            key = "status",
            value =
                "Whether nodes answer the request [`status`](line-protocol.md#status). Without it"
                    + " or `leader`, faults can't aim at the leader.")
        boolean answersStatus,
    @Doc(key = "group-status", value = "Whether nodes answer [`groups`](line-protocol.md#groups).")
        boolean answersGroups,
    @Doc(
            "[Finds the leader](line-protocol.md#leaders-without-status) of a server without"
                + " `status`, by one of `url`, `run` and `log`. Patterns are regular expressions.")
        Optional<LeaderFields> leader,
    @Doc("Prints the version for reports on its first line.") @Accepts(Scope.PATHS)
        Optional<Template> version,
    @Doc(
            "Log messages that indicate a crash even if the process keeps running: `[\"panic:\","
                + " FATAL]`. Exits are always detected.")
        List<String> crashMessages,
    @Doc(
            "Regular expressions for lines of a node's output. Hunts count them, and say if none"
                + " appeared.")
        @Default(Default.EMPTY)
        Milestones logPatterns,
    @Doc(
            "How messages between nodes are [delimited](faults.md#links), such as `lines` or"
                + " `length:4:big`. It enables the fault `unreliable`.")
        Optional<String> framing,
    @Doc("Glob patterns within `{data}`, for the fault `corrupt`.") @Default(Default.EMPTY)
        DataFiles files,
    @Doc(
            "An image, which may contain `{version}`, or the path of a Dockerfile, starting with"
                + " `.` or `/`. It makes containers the default. If `start` begins with an option,"
                + " it is passed to the entry point. `build` and `gateway` still run on the host;"
                + " `needs` and `version` are ignored.")
        @Default(Default.EMPTY)
        String image,
    @Doc("[A Compose file](../how-to/compose.md) and its nodes, instead of `start`.")
        Optional<ComposeSpec> compose) {
  private static final int MAX_PORTS = 16;

  /// How nodes address each other.
  enum Addresses {
    /// Each node can use a different address for the same peer, so every link can have its own
    /// proxy.
    PER_LINK,
    /// All nodes must use the same host name and port for a peer.
    COMMON,
    /// All nodes must use the same IP address and port for a peer.
    IP,
    /// All nodes must use the same address for a peer, and reach it through an HTTP proxy.
    HTTP_PROXY
  }

  /// The port on which a node serves clients.
  enum ClientPort {
    OWN,
    PEER
  }

  /// What differs between the first node and the others.
  record Start(
      @Doc("Replaces `init`.") @Accepts(Scope.START) Optional<Template> init,
      @Doc("Follow those of `start`, at every start.") @Accepts(Scope.START)
          Optional<Template> arguments) {}

  /// The lines of a node's output that show milestones.
  record Milestones(
      @Doc("The node has installed another node's snapshot.") Optional<Pattern> snapshotTransfer,
      @Doc("It has compacted its log.") Optional<Pattern> compaction) {
    LogPatterns patterns() {
      Map<ServerMilestone, Pattern> patterns = new EnumMap<>(ServerMilestone.class);
      snapshotTransfer.ifPresent(
          pattern -> patterns.put(ServerMilestone.SNAPSHOT_TRANSFER, pattern));
      compaction.ifPresent(pattern -> patterns.put(ServerMilestone.COMPACTION, pattern));
      return new LogPatterns(patterns);
    }
  }

  /// The glob patterns of a node's files.
  record DataFiles(
      @Doc("The log, such as `wal/*`.") @Default(Default.EMPTY) String log,
      @Doc("The snapshots.") @Default(Default.EMPTY) String snapshot,
      @Doc("The term and the vote.") @Default(Default.EMPTY) String vote) {
    String of(NodeFiles.Part part) {
      return switch (part) {
        case LOG -> log;
        case SNAPSHOT -> snapshot;
        case VOTE -> vote;
      };
    }

    boolean isEmpty() {
      return log.isEmpty() && snapshot.isEmpty() && vote.isEmpty();
    }
  }

  ServerFields {
    for (String name : ports) {
      require(
          name.matches("[a-z][a-z0-9-]*") && !Placeholder.isBuiltIn(name + "-port"),
          "ports",
          "port name '%s' is invalid or reserved".formatted(name));
    }
    require(
        ports.isEmpty() || addresses == Addresses.COMMON || addresses == Addresses.IP,
        "ports",
        "'ports' requires 'addresses: common', or else 'ip'");
    require(
        ports.size() <= MAX_PORTS && Set.copyOf(ports).size() == ports.size(),
        "ports",
        "expected up to %d different names".formatted(MAX_PORTS));
    require(
        Stream.of(init, firstNode.init(), otherNodes.init()).allMatch(Optional::isEmpty)
            || start.filter(command -> !command.words().getFirst().startsWith("-")).isPresent(),
        "start",
        "with 'init', 'start' must begin with its program");
  }

  /// Returns the whole command of a node.
  ///
  /// @param isFirst whether it is the first node of its role
  List<String> command(boolean isFirst, Function<Template, List<String>> fill, String data) {
    Start own = isFirst ? firstNode : otherNodes;
    List<String> command = new ArrayList<>();
    own.init()
        .or(() -> init)
        .map(fill)
        .map(ShellWords::join)
        .ifPresent(line -> command.addAll(List.of("/bin/sh", "-c", initScript(line), data)));
    command.addAll(fill.apply(start.orElseThrow()));
    own.arguments().map(fill).ifPresent(command::addAll);
    return command;
  }

  boolean clientsUsePeerPort() {
    return clientPort == ClientPort.PEER;
  }

  /// Returns a script that runs `init` unless the data directory has data, and then becomes the
  /// server. A marker shows that `init` was interrupted, so that the server is never blamed for a
  /// half-made directory.
  private static String initScript(String init) {
    return """
    if [ -e "$0/.labrys-init" ] || [ -z "$(ls -A "$0")" ]; then
      echo "labrys: running 'init'"
      : >"$0/.labrys-init" && sync -f "$0" &&
        find "$0" -mindepth 1 ! -name .labrys-init -delete && %s &&
        sync -f "$0" && rm "$0/.labrys-init" && sync -f "$0" ||
        { echo "labrys: 'init' has failed with code $?" >&2; exit 1; }
      echo "labrys: running 'start'"
    fi
    exec "$@"\
    """
        .formatted(init);
  }

  /// Returns whether a node has a single status, as opposed to one for each group.
  boolean reportsStatus() {
    return answersStatus || (leader.isPresent() && !logsGroups());
  }

  boolean logsGroups() {
    return leader.flatMap(LeaderFields::group).isPresent();
  }

  /// Returns the programs that run before the server.
  Stream<Template> commands() {
    return Stream.of(firstNode, otherNodes).flatMap(own -> own.init().or(() -> init).stream());
  }

  /// Returns all templates that are filled in for a node.
  Stream<Template> nodeTemplates() {
    return Stream.concat(
        commands(),
        Stream.of(
                start,
                firstNode.arguments(),
                otherNodes.arguments(),
                leader.flatMap(LeaderFields::run))
            .flatMap(Optional::stream));
  }
}
