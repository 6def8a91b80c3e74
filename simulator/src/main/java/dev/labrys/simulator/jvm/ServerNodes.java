package dev.labrys.simulator.jvm;

import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.server.EventLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The nodes of one run, as servers of the line protocol. The host knows them only as processes.
public final class ServerNodes implements Nodes {
  private static final int POLL_TIMER = Boot.TIMER + 1;
  private static final long POLL_INTERVAL_NANOS = 100_000_000;
  private static final long STATUS_LIFETIME_NANOS = 3 * POLL_INTERVAL_NANOS;
  private static final long STATUS_TIMEOUT_NANOS = 10 * POLL_INTERVAL_NANOS;
  private static final int TAIL_LINES = 100;

  private final Nodes host;
  private final Program program;
  private final Map<Integer, Server> servers = new TreeMap<>();
  private final Set<Integer> powerless = new HashSet<>();

  /// Each node's clock at the start of the run. The host counts from there, so that all wall clocks
  /// agree.
  private final Map<Integer, Long> origins = new HashMap<>();

  /// The nodes for which a removal has been requested, and no later addition has succeeded.
  private final SortedSet<Integer> removed = new TreeSet<>();

  private List<Integer> latestVoters = List.of();

  /// The server that all nodes run.
  public interface Program {
    /// Describes the process to start.
    ///
    /// @param hasLostPower whether the node has lost power since its last start
    Boot boot(int node, List<Integer> members, boolean hasLostPower) throws IOException;

    /// Returns the texts in a log that mean a crash.
    List<String> crashMessages();
  }

  public ServerNodes(Nodes host, Program program) {
    this.host = host;
    this.program = program;
  }

  @Override
  public void step(int node, long nowNanos, Input input, Consumer<Output> outputs) {
    if (input instanceof Input.Start start) {
      servers.put(node, new Server(start));
    }
    Server server = Objects.requireNonNull(servers.get(node));
    server.nowNanos = nowNanos;
    server.outputs = outputs;
    server.hasFailedSync |= input instanceof Input.Synced(long id) && id == Input.Synced.FAILED;
    server.handle(input);
    while (!server.inputs.isEmpty()) {
      host.step(
          node,
          nowNanos - Objects.requireNonNull(origins.get(node)),
          server.inputs.remove(),
          server::translate);
    }
  }

  @Override
  public Optional<NodeStatus> status(int node, long nowNanos) {
    return Optional.ofNullable(servers.get(node))
        .filter(server -> nowNanos - server.statusNanos < STATUS_LIFETIME_NANOS)
        .flatMap(server -> server.status);
  }

  @Override
  public void breakAtNextStep(int node, Consumer<Debuggee> pause) {
    host.breakAtNextStep(node, pause);
  }

  @Override
  public void losePower(int node) {
    powerless.add(node);
  }

  /// Returns whether every node has answered a request since it started.
  public boolean areServing() {
    return servers.values().stream().allMatch(server -> server.hasAnswered);
  }

  /// Returns the features that the nodes have declared in their event files.
  public List<Feature> declaredFeatures() {
    return servers.values().stream().flatMap(server -> server.events.features().stream()).toList();
  }

  /// Returns the end of a node's log.
  public String tail(int node) {
    return String.join("\n", Objects.requireNonNull(servers.get(node)).tail);
  }

  @Override
  public void close() {
    host.close();
  }

  /// Returns the latest known leader, or 0. A hint saves clients from asking every node.
  private int leader() {
    return servers.values().stream()
        .filter(server -> server.status.filter(NodeStatus::isLeader).isPresent())
        .max(Comparator.comparingLong(server -> server.status.orElseThrow().term()))
        .map(server -> server.node)
        .orElse(0);
  }

  /// One process of a node.
  private final class Server {
    private final int node;
    private final List<Integer> members;
    private final Deque<Input> inputs = new ArrayDeque<>();
    private final Map<Long, Consumer<Output.Reply>> callers = new HashMap<>();
    private final Deque<String> tail = new ArrayDeque<>();
    private final List<String> refusals = new ArrayList<>();
    private final EventLines events = new EventLines();
    private Consumer<Output> outputs = _ -> {};
    private long nowNanos;
    private Optional<NodeStatus> status = Optional.empty();
    private long statusNanos;
    private long polls;
    private long pollNanos;
    private boolean hasAnswered;
    private boolean hasFailedSync;

    Server(Input.Start start) {
      this.node = start.node();
      this.members = start.members();
    }

    void handle(Input input) {
      Consumer<Output.Reply> client = reply -> outputs.accept(reply);
      switch (input) {
        case Input.Start start -> start(start);
        case Input.Timer(int id) when id == POLL_TIMER -> poll();
        case Input.Request(long id, byte[] line) ->
            call(id, new String(line, StandardCharsets.UTF_8), client);
        case Input.Transfer(long id, int target) -> call(id, "transfer n" + target, client);
        case Input.TakeSnapshot(long id) -> call(id, "snapshot", client);
        case Input.SetMembers change -> setMembers(change);
        case Input.Stop _ -> {
          status = Optional.empty();
          inputs.add(input);
        }
        default -> inputs.add(input);
      }
    }

    private void start(Input.Start start) {
      try {
        Boot boot = program.boot(node, members, powerless.remove(node));
        Map<String, String> settings =
            boot.toSettings(origins.computeIfAbsent(node, _ -> nowNanos));
        inputs.add(new Input.Start(node, start.seed(), members, settings, start.files()));
        outputs.accept(new Output.SetTimer(POLL_TIMER, POLL_INTERVAL_NANOS));
      } catch (IOException e) {
        throw new AdapterException(String.valueOf(e.getMessage()));
      }
    }

    private void setMembers(Input.SetMembers change) {
      latestVoters = change.voters();
      Stream<Integer> additions = removed.stream().filter(latestVoters::contains);
      Stream<Integer> removals = members.stream().filter(member -> !latestVoters.contains(member));
      setMembers(change, Stream.concat(additions, removals).toList());
    }

    /// Adds or removes the given nodes, one at a time.
    private void setMembers(Input.SetMembers change, List<Integer> left) {
      if (left.isEmpty()) {
        outputs.accept(Output.Reply.ok(change.id(), ""));
        return;
      }
      int next = left.getFirst();
      boolean adds = change.voters().contains(next);
      removed.add(next);
      call(
          change.id(),
          (adds ? "add n" : "remove n") + next,
          reply -> {
            if (reply.result() != Output.Result.OK) {
              outputs.accept(reply);
            } else if (latestVoters.equals(change.voters())) {
              removed.removeIf(member -> adds && member == next);
              setMembers(change, left.subList(1, left.size()));
            }
          });
    }

    private void poll() {
      outputs.accept(new Output.SetTimer(POLL_TIMER, POLL_INTERVAL_NANOS));
      if (!callers.containsKey(polls) || nowNanos - pollNanos >= STATUS_TIMEOUT_NANOS) {
        callers.remove(polls);
        pollNanos = nowNanos;
        // The simulator's own IDs are positive.
        call(--polls, "status", this::polled);
      }
    }

    private void polled(Output.Reply reply) {
      Optional<Event.State> before = state();
      statusNanos = nowNanos;
      status =
          Optional.of(reply)
              .filter(_ -> reply.result() == Output.Result.OK)
              .map(_ ->
                  LineStatus.parse(reply.text())
                      .orElseThrow(() -> malformed(reply, LineStatus.SYNTAX)));
      if (!state().equals(before) && !events.features().contains(Feature.STATE)) {
        state().map(Output.Estimate::new).ifPresent(outputs);
      }
    }

    private Optional<Event.State> state() {
      return status.map(last ->
          new Event.State(
              last.term(),
              Event.State.UNKNOWN_VOTE,
              last.isLeader() ? Event.Role.LEADER : Event.Role.FOLLOWER,
              Event.State.UNKNOWN_COMMIT));
    }

    private void call(long id, String line, Consumer<Output.Reply> caller) {
      callers.put(id, caller);
      inputs.add(new Input.Request(id, line.getBytes(StandardCharsets.UTF_8)));
    }

    void translate(Output output) {
      switch (output) {
        case Output.Reply reply ->
            Optional.ofNullable(callers.remove(reply.id()))
                .ifPresent(caller ->
                    caller.accept(reply.result() == Output.Result.OK ? parse(reply) : reply));
        case Output.Append(String file, byte[] data) when file.equals(Boot.EVENTS) ->
            events.append(data, outputs);
        case Output.Append(String file, byte[] code) when file.equals(Boot.EXIT_CODE) ->
            exited(Byte.toUnsignedInt(code[0]));
        case Output.Append(String file, byte[] message) when file.equals(Boot.REFUSALS) ->
            refusals.add(new String(message, StandardCharsets.UTF_8));
        case Output.Print(String line) -> print(line);
        case Output.Crash(String reason) ->
            throw new AdapterException("the JVM that simulates the nodes has failed: " + reason);
        default -> outputs.accept(output);
      }
    }

    private Output.Reply parse(Output.Reply line) {
      hasAnswered = true;
      String[] words = line.text().split(" ", 2);
      String rest = words.length == 2 ? words[1] : "";
      return switch (words[0]) {
        case "ok" -> Output.Reply.ok(line.id(), rest);
        case "fail" ->
            rest.startsWith(LineConnection.NOT_LEADER)
                ? Output.Reply.redirect(line.id(), leader())
                : Output.Reply.fail(line.id(), rest);
        case "unknown" -> Output.Reply.unknown(line.id(), rest);
        default -> throw malformed(line, "ok|fail|unknown ...");
      };
    }

    private AdapterException malformed(Output.Reply reply, String syntax) {
      return new AdapterException(
          "n%d answered '%s', which does not match '%s'"
              .formatted(node, LineConnection.truncate(reply.text()), syntax));
    }

    private void print(String line) {
      if (tail.size() == TAIL_LINES) {
        tail.remove();
      }
      tail.add(line);
      outputs.accept(new Output.Print(line));
      if (program.crashMessages().stream().anyMatch(line::contains)) {
        outputs.accept(new Output.Crash(line));
      }
    }

    /// Reports an exit of the process. As on real processes, a clean exit is not a finding.
    private void exited(int code) {
      String cause = ExitCause.of(List.copyOf(tail));
      outputs.accept(
          (code == 0 && !hasFailedSync) || ExitCause.isGapInModel(cause, refusals)
              ? new Output.Abort("n%d exited with code %d: %s".formatted(node, code, cause))
              : new Output.Crash(cause + "\tthe process exited with code " + code));
    }
  }
}
