package dev.labrys.checker.run.raft;

import dev.labrys.history.record.node.Envelope;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Feeds [RaftInvariantChecker] the events of a script, by default of three nodes.
///
/// Each line is one step, `NODE: EVENT; EVENT...`. A node that is down starts first. Before the
/// script, all nodes have started with empty disks.
final class EventScript {
  private final RaftInvariantChecker invariants;
  private final Set<Integer> running = new HashSet<>();
  private final List<Envelope> sent = new ArrayList<>();

  EventScript() {
    this(EnumSet.complementOf(EnumSet.of(Feature.FLEXIBLE, Feature.UNORDERED)));
  }

  EventScript(Set<Feature> features) {
    this(features, Waivers.NONE);
  }

  EventScript(Set<Feature> features, Waivers waivers) {
    this(features, waivers, 3, 3);
  }

  EventScript(Set<Feature> features, Waivers waivers, int voters, int size) {
    List<Integer> nodes = IntStream.rangeClosed(1, size).boxed().toList();
    invariants =
        new RaftInvariantChecker(
            features,
            nodes.subList(0, voters),
            nodes.stream().map(node -> "n" + node).toList(),
            waivers);
    nodes.forEach(node -> play(node + ": follower 0 0 0"));
  }

  Set<Invariant> checked() {
    return invariants.checked();
  }

  void play(String script) {
    script.lines().forEach(this::step);
  }

  private void step(String line) {
    int colon = line.indexOf(':');
    int node = Integer.parseInt(line.substring(0, colon));
    invariants.input(
        0,
        node,
        running.add(node)
            ? new Input.Start(node, 0, List.of(), Map.of(), new TreeMap<>())
            : new Input.Timer(0));
    for (String event : line.substring(colon + 2).split("; ", -1)) {
      List<String> words = List.of(event.split(" ", -1));
      perform(node, words.getFirst(), words.stream().skip(1).mapToInt(Integer::parseInt).toArray());
    }
    if (running.contains(node)) {
      invariants.stepped(0, node);
    }
  }

  private void perform(int node, String name, int[] args) {
    switch (name) {
      case "crash" -> {
        running.remove(node);
        invariants.crashed(0, node);
      }
      case "request" -> invariants.input(0, node, new Input.Request(args[0], new byte[0]));
      // CANDIDATE TERM LAST-INDEX LAST-TERM
      case "vote-requested" ->
          invariants.received(
              0,
              new Envelope(
                  0,
                  args[0],
                  send(
                      node,
                      new Summary(Summary.Kind.VOTE_REQUEST, args[1], args[2], args[3], false))));
      // LEADER TERM LAST-INDEX LAST-TERM
      case "snapshot-offered" ->
          invariants.received(
              0,
              new Envelope(
                  0,
                  args[0],
                  send(
                      node,
                      new Summary(
                          Summary.Kind.SNAPSHOT_REQUEST, args[1], args[2], args[3], false))));
      // SENDER, whose last message arrives
      case "receive" ->
          invariants.received(
              0,
              sent.reversed().stream()
                  .filter(each -> each.from() == args[0])
                  .findFirst()
                  .orElseThrow());
      default -> {
        Output output = output(name, args);
        if (output instanceof Output.Send message) {
          sent.add(new Envelope(sent.size() + 1L, node, message));
        }
        invariants.output(0, node, output);
      }
    }
  }

  private static Output output(String name, int[] args) {
    return switch (name) {
      // TERM VOTE COMMIT-INDEX
      case "follower", "candidate", "leader" ->
          new Event.State(
              args[0], args[1], Event.Role.valueOf(name.toUpperCase(Locale.ROOT)), args[2]);
      case "voters" -> new Event.Members(Arrays.stream(args).boxed().toList(), List.of());
      case "joint-voters" ->
          new Event.Members(Arrays.stream(args).boxed().toList(), List.of(1, 2, 3));
      // INDEX VOTER...
      case "config" ->
          new Event.Config(
              args[0], new Event.Members(Arrays.stream(args).skip(1).boxed().toList(), List.of()));
      case "entry" -> new Event.Entry(args[0], args[1], args[2]);
      case "truncate" -> new Event.Truncate(args[0]);
      case "snapshot" -> new Event.Snapshot(args[0], args[1]);
      case "durable" -> new Event.Durable(args[0], args[1]);
      case "apply" -> new Event.Apply(args[0], args[1]);
      case "restore" -> new Event.Restore(args[0]);
      case "digest" -> new Event.Digest(args[0], args[1]);
      case "read" -> new Event.Read(args[0], args.length > 1 ? args[1] : Event.Read.UNKNOWN_INDEX);
      case "execute" -> new Event.Execute(1, args[0], args[1]);
      // RECEIVER TERM [INDEX]
      case "grant" -> send(args[0], new Summary(Summary.Kind.VOTE_RESPONSE, args[1], 0, 0, true));
      case "request-vote" ->
          send(args[0], new Summary(Summary.Kind.VOTE_REQUEST, args[1], 0, 0, false));
      case "grant-prevote" ->
          send(args[0], new Summary(Summary.Kind.PREVOTE_RESPONSE, args[1], 0, 0, true));
      case "heartbeat" ->
          send(args[0], new Summary(Summary.Kind.APPEND_REQUEST, args[1], 0, 0, false));
      case "ack" ->
          send(args[0], new Summary(Summary.Kind.APPEND_RESPONSE, args[1], args[2], 0, true));
      // RECEIVER TERM LAST-INDEX LAST-TERM
      case "accept" ->
          send(args[0], new Summary(Summary.Kind.APPEND_RESPONSE, args[1], args[2], args[3], true));
      case "grant-to-log" ->
          send(args[0], new Summary(Summary.Kind.VOTE_RESPONSE, args[1], args[2], args[3], true));
      case "reject" ->
          send(args[0], new Summary(Summary.Kind.APPEND_RESPONSE, args[1], 0, 0, false));
      // RECEIVER TERM PREVIOUS-INDEX PREVIOUS-TERM
      case "append-request" ->
          send(args[0], new Summary(Summary.Kind.APPEND_REQUEST, args[1], args[2], args[3], false));
      // RECEIVER of a message without a summary
      case "send" -> send(args[0], Summary.NONE);
      default -> throw new IllegalArgumentException("unknown event " + name);
    };
  }

  private static Output.Send send(int to, Summary summary) {
    return new Output.Send(to, new byte[0], summary);
  }
}
