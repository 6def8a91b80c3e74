package dev.labrys.raft.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.store.Command;
import dev.labrys.cluster.keyvalue.store.Datum;
import dev.labrys.cluster.keyvalue.store.Store;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.history.Seed;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Pins the encoding. Changing it makes existing logs and snapshots unreadable.
final class SessionCodecTest {
  private static final int RUNS = 5_000;

  private static Bytes bytes(String hex) {
    return Bytes.copyOf(HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  private static Stream<Arguments> everySessionCommand() {
    return Stream.of(
        Arguments.of(new SessionCommand.Open(), "10"),
        Arguments.of(new SessionCommand.Close(300), "11 ac02"),
        Arguments.of(new SessionCommand.Request(300, 5, 3, Bytes.of("a")), "12 ac02 05 02 61"),
        Arguments.of(new SessionCommand.Unprotected(Bytes.of("a")), "13 61"));
  }

  @ParameterizedTest
  @MethodSource("everySessionCommand")
  void sessionCommandFormatIsStable(SessionCommand command, String hex) throws WireFormatException {
    assertThat(command.toBytes()).isEqualTo(bytes(hex));
    assertThat(SessionCommand.of(bytes(hex))).isEqualTo(command);
  }

  private static Stream<Arguments> everySessionAnswer() {
    return Stream.of(
        Arguments.of(new SessionResponse.Opened(300), "18 ac02"),
        Arguments.of(new SessionResponse.Closed(), "19"),
        Arguments.of(new SessionResponse.Executed(Bytes.of("a")), "1a 61"),
        Arguments.of(new SessionResponse.Refused(SessionResponse.Reason.MALFORMED), "1c"),
        Arguments.of(new SessionResponse.Refused(SessionResponse.Reason.EXPIRED), "1d"),
        Arguments.of(new SessionResponse.Refused(SessionResponse.Reason.ANSWERED), "1e"),
        Arguments.of(new SessionResponse.Refused(SessionResponse.Reason.TOO_MANY), "1f"));
  }

  @ParameterizedTest
  @MethodSource("everySessionAnswer")
  void sessionAnswerFormatIsStable(SessionResponse answer, String hex) throws WireFormatException {
    assertThat(answer.toBytes()).isEqualTo(bytes(hex));
    assertThat(SessionResponse.of(bytes(hex))).isEqualTo(answer);
  }

  @Test
  void snapshotFormatIsStable() {
    Store store = new Store();
    Sessions sessions = new Sessions(store);
    sessions.apply(1, new SessionCommand.Open().toBytes());
    List<Command> commands =
        List.of(
            new Command.Put("x", Datum.of("a")),
            new Command.Add("x", 1),
            new Command.Acquire("x", "y"),
            new Command.AppendItem("x", Datum.of(2)),
            new Command.Insert("x", Datum.of(3)),
            new Command.Enqueue("x", Datum.of(4)));
    for (int number = 1; number <= commands.size(); number++) {
      Bytes command = commands.get(number - 1).toBytes();
      sessions.apply(1 + number, new SessionCommand.Request(1, number, number, command).toBytes());
    }

    String inside =
        "01 01 0178 02 0161 01 0178 02 01 0178 0179 01 01"
            + " 01 0178 01 01 04 01 0178 01 01 06 01 0178 01 01 08";
    assertThat(store.snapshot()).isEqualTo(bytes(inside));
    assertThat(sessions.snapshot()).isEqualTo(bytes("01 01 01 06 01 03 1a 01 01" + inside));
  }

  @Test
  void anyInputGetsAResponse() throws WireFormatException {
    RandomGenerator random = new Seed(3).stream("damage");
    Sessions sessions = new Sessions(new Store());
    sessions.apply(1, new SessionCommand.Open().toBytes());

    for (int run = 2; run < RUNS; run++) {
      Bytes step = new Command.Put("x", Datum.of(run)).toBytes();
      Bytes request = new SessionCommand.Request(1, run, run, step).toBytes();
      SessionResponse.of(sessions.apply(run, damaged(random, request)));
      SessionResponse.of(sessions.query(damaged(random, request)));
    }
  }

  private static Bytes damaged(RandomGenerator random, Bytes whole) {
    byte[] damaged = whole.toArray();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
    }
    return Bytes.copyOf(damaged);
  }
}
