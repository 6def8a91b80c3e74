package dev.labrys.sdk.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CodecTest {
  private static final byte[] DATA = {0, -1, '\n', ' ', '='};
  private static final byte[] EMPTY = {};

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final LineWriter writer = new LineWriter(Channels.newChannel(bytes));

  private LineReader reader() throws IOException {
    writer.flush();
    return new LineReader(
        Channels.newChannel(new ByteArrayInputStream(bytes.toByteArray())), Integer.MAX_VALUE);
  }

  @Test
  void inputsSurviveARoundTrip() throws IOException {
    List<Input> inputs =
        List.of(
            new Input.Start(
                2,
                Long.MAX_VALUE,
                List.of(1, 2),
                new TreeMap<>(Map.of("path", "a b%20=\nc", "reads", "log")),
                new TreeMap<>(Map.of("log", new byte[200_000], "empty", EMPTY, "vote", DATA))),
            new Input.Stop(),
            new Input.Message(1, DATA),
            new Input.Message(1, EMPTY),
            new Input.Timer(-3),
            new Input.Synced(0),
            new Input.Request(10, "cas k - 1".getBytes(StandardCharsets.US_ASCII)),
            new Input.SetMembers(11, List.of()),
            new Input.SetMembers(12, List.of(1), List.of(2, 3)),
            new Input.Campaign(13),
            new Input.Closed(0, false),
            new Input.Closed(Long.MAX_VALUE, true),
            new Input.Transfer(99, 3),
            new Input.TakeSnapshot(100));
    assertHasEveryType(inputs, Input.class);
    inputs.forEach(input -> InputCodec.write(input, writer).endLine());

    List<Input> read = new ArrayList<>();
    for (LineReader reader = reader(); reader.nextLine(); reader.requireEnd()) {
      read.add(InputCodec.read(2, reader));
    }

    assertThat(read)
        .usingRecursiveComparison()
        .withStrictTypeChecking()
        .withEqualsForType(Arrays::equals, byte[].class)
        .isEqualTo(new ArrayList<>(inputs));
  }

  @Test
  void outputsSurviveARoundTrip() throws IOException {
    List<Output> outputs =
        List.of(
            new Output.Send(1, EMPTY),
            new Output.Via(Long.MAX_VALUE),
            new Output.Close(0),
            new Output.Send(2, DATA, new Summary(Summary.Kind.APPEND_RESPONSE, 3, 4, 5, true)),
            Output.Reply.ok(1, ""),
            Output.Reply.fail(2, "no such  key"),
            Output.Reply.redirect(3, 4),
            Output.Reply.unknown(5, "ü"),
            new Output.SetTimer(1, 1_000_000_000_000_000_000L),
            new Output.CancelTimer(1),
            new Output.Append("log", new byte[40_000]),
            new Output.Replace("vote", new byte[40_000]),
            new Output.Delete("log"),
            new Output.Sync(7),
            new Output.Fsync(),
            new Output.InjectedError(),
            new Output.Print("two words"),
            new Output.Probe("sole-voter"),
            new Output.Ran("step@raft.go:3 send@raft.go:9"),
            new Output.Source("vote (raft:7)"),
            new Output.Fields("Term: 3"),
            new Output.Cause(2),
            new Output.Estimate(new Event.Truncate(4)),
            new Output.Crash(""),
            new Output.Abort("invalid setting"),
            new Event.State(2, Event.State.UNKNOWN_VOTE, Event.Role.PRECANDIDATE, 9),
            new Event.Members(List.of(1, 12), List.of()),
            new Event.Entry(1, 2, -1),
            new Event.Config(1, new Event.Members(List.of(1, 2), List.of(3))),
            new Event.Truncate(3),
            new Event.Snapshot(4, 5),
            new Event.Durable(6, 7),
            new Event.Apply(8, Long.MIN_VALUE),
            new Event.Restore(9),
            new Event.Digest(10, Long.MAX_VALUE),
            new Event.Read(11),
            new Event.Read(11, 4),
            new Event.Execute(12, 13, 14),
            new Event.Violation("Lease Safety", "it expired"));
    assertHasEveryType(outputs, Output.class);
    outputs.forEach(output -> OutputCodec.write(output, writer).endLine());

    List<Output> read = new ArrayList<>();
    for (LineReader reader = reader(); reader.nextLine(); reader.requireEnd()) {
      read.add(OutputCodec.read(reader.word(), reader));
    }

    assertThat(read)
        .usingRecursiveComparison()
        .withStrictTypeChecking()
        .withEqualsForType(Arrays::equals, byte[].class)
        .isEqualTo(new ArrayList<>(outputs));
  }

  /// Java 17 has no exhaustive switch over types, so the compiler can't find a missing case.
  private static void assertHasEveryType(List<?> values, Class<?> type) {
    assertThat(values).hasAtLeastOneElementOfType(type);
    if (type.isSealed()) {
      for (Class<?> subtype : type.getPermittedSubclasses()) {
        assertHasEveryType(values, subtype);
      }
    }
  }
}
