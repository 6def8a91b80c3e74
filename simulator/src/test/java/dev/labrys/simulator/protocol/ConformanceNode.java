package dev.labrys.simulator.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.labrys.sdk.ProtocolServer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The conformance node of the Java client. `sdk/conformance/vectors.txt` specifies its behavior.
final class ConformanceNode implements Node {
  public static void main(String[] args) throws IOException {
    ProtocolServer.serve(ConformanceNode::new, Set.of(Feature.STATE, Feature.MEMBERS));
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> outputs) {
    switch (input) {
      case Input.Start start -> start(nowNanos, start, outputs);
      case Input.Stop() -> {}
      case Input.Message(int from, byte[] data) -> outputs.accept(new Output.Send(from, data));
      case Input.Timer(int id) -> outputs.accept(new Output.SetTimer(id, nowNanos));
      case Input.Synced(long id) -> outputs.accept(new Output.Sync(id));
      case Input.Request(long id, byte[] data) ->
          request(id, new String(data, UTF_8)).forEach(outputs);
      case Input.SetMembers(long id, List<Integer> voters, List<Integer> learners) -> {
        outputs.accept(new Event.Members(voters, learners));
        outputs.accept(Output.Reply.ok(id, ""));
      }
      case Input.Campaign(long id) -> outputs.accept(Output.Reply.fail(id, "campaign"));
      case Input.Closed(long connection, boolean isComplete) -> {
        outputs.accept(new Output.Via(connection));
        outputs.accept(new Output.Send(isComplete ? 3 : 2, new byte[0]));
        outputs.accept(new Output.Close(connection));
      }
      case Input.Transfer(long id, int target) -> outputs.accept(Output.Reply.redirect(id, target));
      case Input.TakeSnapshot(long id) -> outputs.accept(Output.Reply.ok(id, ""));
    }
  }

  private static void start(long nowNanos, Input.Start start, Consumer<Output> outputs) {
    outputs.accept(new Output.Print("node " + start.node() + " starts at " + nowNanos));
    outputs.accept(new Event.Members(start.members(), List.of()));
    if (start.node() == 2) {
      String text = requireNonNull(start.settings().get("text"));
      outputs.accept(new Output.Replace("text", text.getBytes(UTF_8)));
      outputs.accept(new Output.Replace("data", requireNonNull(start.files().get("data"))));
    }
  }

  private static Stream<Output> request(long id, String command) {
    return switch (command) {
      case "texts" -> Stream.concat(texts(id, ""), texts(id, "two\nlines"));
      case "outputs" -> outputs();
      case "crash" -> throw new IllegalStateException("on purpose");
      case "abort" -> Stream.of(new Output.Abort("on purpose"));
      case "events" -> events(id);
      case "annotations" ->
          Stream.of(
              new Output.Source("vote (raft:7)"),
              new Output.Fields("Term: 3"),
              new Output.Cause(2));
      case "estimate" -> Stream.of(new Output.Estimate(new Event.Truncate(4)));
      default -> Stream.of(new Output.Print(command), Output.Reply.ok(id, command));
    };
  }

  private static Stream<Output> texts(long id, String text) {
    return Stream.of(
        Output.Reply.ok(id, text),
        Output.Reply.fail(id, text),
        Output.Reply.unknown(id, text),
        new Output.Print(text));
  }

  private static Stream<Output> outputs() {
    byte[] data = "hi".getBytes(UTF_8);
    return Stream.of(
        new Output.Send(2, data, new Summary(Summary.Kind.VOTE_REQUEST, 3, 4, 2, false)),
        new Output.Send(2, new byte[0], new Summary(Summary.Kind.APPEND_REQUEST, 3, -1, 0, false)),
        new Output.Send(2, new byte[0], new Summary(Summary.Kind.APPEND_RESPONSE, 3, 4, 0, true)),
        new Output.SetTimer(1, 0),
        new Output.CancelTimer(1),
        new Output.Append("log", data),
        new Output.Delete("log"),
        new Output.Fsync(),
        new Output.Sync(1, "log"),
        new Output.Fsync("log"));
  }

  private static Stream<Output> events(long id) {
    return Stream.of(
        new Event.State(0, 0, Event.Role.FOLLOWER, 0),
        new Event.State(1, -1, Event.Role.PRECANDIDATE, -1),
        new Event.State(2, 1, Event.Role.CANDIDATE, 3),
        new Event.State(Long.MAX_VALUE, 1, Event.Role.LEADER, 3),
        new Event.Members(List.of(1, 2), List.of(3)),
        new Event.Entry(4, 2, -1),
        new Event.Config(4, new Event.Members(List.of(1, 2), List.of(3))),
        new Event.Config(4, new Event.Members(List.of(), List.of())),
        new Event.Truncate(4),
        new Event.Snapshot(3, 2),
        new Event.Durable(3, 2),
        new Event.Apply(4, Long.MIN_VALUE),
        new Event.Restore(3),
        new Event.Digest(4, -1),
        new Event.Read(id),
        new Event.Execute(5, 6, 4),
        new Event.Violation("My Own Rule", "two\nlines"));
  }
}
