package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Reply;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class EmulatingClientTest {
  private static final Reply OK = Reply.of(Outcome.ok(Value.nil()));
  private static final Value A = Value.of("a");
  private static final Value B = Value.of("b");

  /// Writes one key, reads another, and writes that.
  private static final Emulation THREE_STEPS =
      (_, store) -> {
        store.put(A, Value.of(1));
        Value old = store.get(B);
        store.put(B, Value.of(2));
        return old;
      };

  private final List<String> requests = new ArrayList<>();

  @Test
  void sendsEachRequestOnce() {
    Reply reply = perform(THREE_STEPS, OK, Reply.of(Outcome.ok(Value.of("[7]"))), OK);

    assertThat(requests).containsExactly("write", "read", "write");
    assertThat(reply.outcome()).isEqualTo(Outcome.ok(Value.sequence(Value.of(7))));
  }

  @Test
  void failsOnlyIfNothingCanHaveBeenWritten() {
    Emulation read = (_, store) -> store.get(A);

    assertThat(perform(THREE_STEPS, Reply.failed("no")).outcome()).isEqualTo(Outcome.failed());
    assertThat(perform(read, Reply.unknown("late")).outcome()).isEqualTo(Outcome.failed());
    assertThat(perform(THREE_STEPS, Reply.unknown("late")).outcome()).isEqualTo(Outcome.unknown());
    assertThat(perform(THREE_STEPS, OK, Reply.failed("no")).outcome()).isEqualTo(Outcome.unknown());
  }

  @Test
  void reportsAValueThatNoClientWrote() {
    assertThat(perform(THREE_STEPS, OK, Reply.of(Outcome.ok(Value.of("{")))).form())
        .isEqualTo(Reply.Form.CORRUPT);
  }

  @Test
  void blamesAnEmulationThatNeverEnds() {
    Emulation polling =
        (_, store) -> {
          while (store.get(A).isNil()) {
            store.put(B, Value.of(1));
          }
          return Value.nil();
        };

    Reply reply = perform(polling, Collections.nCopies(100, OK).toArray(Reply[]::new));

    assertThat(reply.form()).isNotEqualTo(Reply.Form.VALID);
    assertThat(reply.remark()).contains("the test is at fault", "more than 100 requests");
  }

  private Reply perform(Emulation emulation, Reply... replies) {
    Iterator<Reply> next = List.of(replies).iterator();
    CompletableFuture<Reply> result = new CompletableFuture<>();
    new EmulatingClient(
            (request, callback) -> {
              requests.add(request.function());
              callback.accept(next.next());
            },
            Map.of("own", emulation))
        .invoke(new Action("own", "do", Value.nil(), Value.nil()), result::complete);
    return result.resultNow();
  }
}
