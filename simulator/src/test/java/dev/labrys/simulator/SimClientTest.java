package dev.labrys.simulator;

import static dev.labrys.simulator.ScriptedSystem.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SimClientTest {
  private static final Action READ = new Action("register", "read", Value.of("x"), Value.nil());
  private static final Action WRITE = new Action("register", "write", Value.of("x"), Value.of(1));

  private final ScriptedSystem system = new ScriptedSystem(1);
  private final SimClient client =
      new SimClient(system.simulation, system, SupportedOperations.KEY_VALUE, 1, false, 5 * SECOND);

  /// Makes n1 respond with `first`, and the other nodes succeed.
  private void respond(LongFunction<List<Output>> first) {
    system.onInput((node, input) -> {
      if (!(input instanceof Input.Request request)) {
        return List.of();
      }
      return node == 1 ? first.apply(request.id()) : List.of(Output.Reply.ok(request.id(), "-"));
    });
  }

  private Outcome invoke(SimClient invoker, Action action) {
    List<Outcome> outcomes = new ArrayList<>();
    invoker.invoke(action, reply -> outcomes.add(reply.outcome()));
    system.run(6 * SECOND);
    assertThat(outcomes).hasSize(1);
    return outcomes.getFirst();
  }

  private List<Integer> nodesTried() {
    return system.received(Input.Request.class).stream()
        .map(ScriptedSystem.Received::node)
        .toList();
  }

  @Test
  void followsRedirectAndRemembersLeader() {
    respond(id -> List.of(Output.Reply.redirect(id, 3)));

    assertThat(invoke(client, WRITE)).isInstanceOf(Outcome.Ok.class);
    assertThat(invoke(client, READ)).isInstanceOf(Outcome.Ok.class);
    assertThat(nodesTried()).containsExactly(1, 3, 3);
  }

  @Test
  void retriesRejectedWriteOnNextNode() {
    respond(id -> List.of(Output.Reply.fail(id, "busy")));

    assertThat(invoke(client, WRITE)).isInstanceOf(Outcome.Ok.class);
    assertThat(nodesTried()).containsExactly(1, 2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neverResendsWriteAfterUnknownOutcome(boolean isReplyLost) {
    respond(id -> isReplyLost ? List.of() : List.of(Output.Reply.unknown(id, "deposed")));

    assertThat(invoke(client, WRITE)).isInstanceOf(Outcome.Unknown.class);
    assertThat(nodesTried()).containsExactly(1);
  }

  @Test
  void retriesReadAfterTimeout() {
    respond(_ -> List.of());

    assertThat(invoke(client, READ)).isInstanceOf(Outcome.Ok.class);
    assertThat(nodesTried()).containsExactly(1, 2);
  }

  @Test
  void failsWriteIfEveryAttemptIsRejected() {
    system.onInput((_, input) -> List.of(Output.Reply.fail(((Input.Request) input).id(), "busy")));

    assertThat(invoke(client, WRITE)).isInstanceOf(Outcome.Failed.class);
    assertThat(nodesTried()).contains(1, 2, 3);
  }

  @Test
  void sendsOwnOperationAsOneRequest() {
    SimClient own =
        new SimClient(
            system.simulation,
            system,
            SupportedOperations.of(List.of("seats")),
            1,
            false,
            5 * SECOND);
    respond(id -> List.of(Output.Reply.ok(id, "[7, true]")));

    assertThat(invoke(own, new Action("seats", "book", Value.of(3), Value.of(7))))
        .isEqualTo(Outcome.ok(Value.sequence(Value.of(7), Value.of(true))));
    assertThat(system.received(Input.Request.class))
        .map(each -> new String(((Input.Request) each.input()).data(), StandardCharsets.UTF_8))
        .containsExactly("seats.book seats/3 7");
  }

  @Test
  void escapesRedirectLoop() {
    system.onInput((node, input) -> {
      long id = ((Input.Request) input).id();
      return List.of(node == 3 ? Output.Reply.ok(id, "") : Output.Reply.redirect(id, 3 - node));
    });

    assertThat(invoke(client, WRITE)).isInstanceOf(Outcome.Ok.class);
  }

  @Test
  void pinnedClientStartsEveryReadAtItsOwnNode() {
    SimClient pinned =
        new SimClient(
            system.simulation, system, SupportedOperations.KEY_VALUE, 1, true, 5 * SECOND);
    respond(id -> List.of(Output.Reply.redirect(id, 3)));

    invoke(pinned, WRITE);
    invoke(pinned, READ);
    invoke(pinned, WRITE);

    assertThat(nodesTried()).containsExactly(1, 3, 1, 3, 3);
  }
}
