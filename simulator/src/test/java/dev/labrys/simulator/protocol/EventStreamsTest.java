package dev.labrys.simulator.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.run.raft.RaftInvariantChecker;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EventStreamsTest {
  private static final String START = "\nlabrys 1 state log messages\nstate 0 0 follower 0\ndone\n";

  @TempDir private Path folder;
  private EventStreams streams;
  private final List<String> messages = new ArrayList<>();
  private long polls;

  @BeforeEach
  void follow() throws IOException {
    Observer tracer =
        new Observer() {
          @Override
          public void output(long nanos, int node, Output output) {
            if (output instanceof Output.Send) {
              messages.add("n%d sends".formatted(node));
            }
          }

          @Override
          public void received(long nanos, Envelope envelope) {
            messages.add("n%d receives #%d".formatted(envelope.message().to(), envelope.number()));
          }
        };
    streams =
        new EventStreams(
            List.of(file(1), file(2), file(3)),
            features -> List.of(tracer, new RaftInvariantChecker(features, List.of(1, 2, 3), 3)));
    write(1, START);
    write(2, START);
  }

  @AfterEach
  void close() throws IOException {
    streams.close();
  }

  private Path file(int node) {
    return folder.resolve("n%d.events".formatted(node));
  }

  private void write(int node, String text) throws IOException {
    Files.writeString(file(node), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /// Polls twice, which passes on even the messages whose sender has not reported them.
  private void poll() throws IOException {
    streams.poll(++polls);
    streams.poll(++polls);
  }

  @Test
  void ordersReceiptAfterSend() throws IOException {
    write(1, "receive 2 - vote-request 1 0 0 0\ndone\n");
    write(2, "state 1 2 candidate 0\nsend 1 - vote-request 1 0 0 0\ndone\n");

    poll();

    assertThat(messages).containsExactly("n2 sends", "n1 receives #1");
  }

  @Test
  void leaderNeedsOnlyTheVotesThatItHasReceived() throws IOException {
    write(1, "state 1 1 candidate 0\ndone\n");
    write(1, "receive 3 - vote-response 1 0 0 1\nstate 1 1 leader 0\ndone\n");
    poll();

    write(2, "state 2 2 leader 0\ndone\n");

    assertThatThrownBy(this::poll)
        .isInstanceOf(ViolationException.class)
        .hasMessageContaining("n2 became the leader of term 2 with the votes of [2]");
  }

  @Test
  void leaderMayBeDeposedInTheStepThatElectsIt() throws IOException {
    write(1, "state 1 1 candidate 0\ndone\n");
    write(1, "receive 3 - vote-response 1 0 0 1\nreceive 2 - vote-request 2 0 0 0\n");
    write(1, "state 2 0 follower 0\ndone\nsend 3 - append-request 1 0 0 0\ndone\n");
    poll();

    write(1, "send 3 - append-request 2 0 0 0\ndone\n");

    assertThatThrownBy(this::poll).hasMessageContaining("term 2 with the votes of [1]");
  }

  @Test
  void voteMustSurviveARestart() throws IOException {
    write(1, "state 1 2 follower 0\nsend 2 - vote-response 1 0 0 1\ndone\n" + START);

    assertThatThrownBy(this::poll).hasMessageContaining("voted for n2 in term 1, but restarted");
  }

  @Test
  void discardsStepInterruptedByCrash() throws IOException {
    write(1, "state 1 2 follower 0\nsend 2 - vote-response 1 0 0 1\nsta");
    poll();
    write(1, START);
    poll();

    assertThat(messages).isEmpty();
  }

  @Test
  void assemblesPartialLines() throws IOException {
    write(1, "send 2 - prevote-req");
    poll();
    write(1, "uest 1 0 0 0\ndone\n");
    poll();

    assertThat(messages).containsExactly("n1 sends");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "state one | state one",
        "send 9 - vote-request 1 0 0 0 | unknown node",
        "delete log | not an event"
      })
  void malformedStepIsAdapterError(String line, String message) throws IOException {
    write(2, line + "\ndone\n");

    assertThatThrownBy(this::poll)
        .isInstanceOf(AdapterException.class)
        .hasMessageContainingAll("the events of n2", message);
  }

  @Test
  void doesNotFollowSymbolicLink() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "password\ndone\n");
    Files.createSymbolicLink(file(3), secret);

    poll();

    assertThat(secret).hasContent("password\ndone\n");
  }

  @Test
  void reportsViolationBeforeMalformedStep() throws IOException {
    write(
        1, "state 1 2 follower 0\nsend 2 - vote-response 1 0 0 1\ndone\n" + START + "oops\ndone\n");

    assertThatThrownBy(this::poll).hasMessageContaining("voted for n2 in term 1, but restarted");
  }
}
