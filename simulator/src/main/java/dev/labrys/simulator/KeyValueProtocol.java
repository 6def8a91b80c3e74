package dev.labrys.simulator;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.keyvalue.KeyValueStep;
import dev.labrys.cluster.keyvalue.NativeModelRequest;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Access;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.SimulatedSystem.RequestKind;
import dev.labrys.simulator.api.SimulatedSystem.Transport;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Sends an action of one of the system's own models as a single request, and builds any other from
/// `get`, `put` and `cas`.
record KeyValueProtocol(Transport transport, SupportedOperations operations)
    implements AsyncClient {
  private static final String ABSENT = "-";

  @Override
  public void invoke(Action action, Consumer<Reply> then) {
    if (operations.models().contains(action.model())) {
      NativeModelRequest request = new NativeModelRequest(action, "");
      send(
          action.access() == Access.READ ? RequestKind.READ : RequestKind.WRITE,
          request.text(),
          reply -> new KeyValueStep.Done(Reply.of(Outcome.ok(result(request, reply)))),
          then);
    } else {
      perform(KeyValueStep.first(action, ""), then);
    }
  }

  private static Value result(NativeModelRequest request, String reply) {
    return request
        .result(reply)
        .orElseThrow(() ->
            new AdapterException(
                "a node replied 'ok %.80s' to %s, which is not JSON"
                    .formatted(reply, request.name())));
  }

  private void perform(KeyValueStep step, Consumer<Reply> then) {
    switch (step) {
      case KeyValueStep.Done(Reply reply) -> then.accept(reply);
      case KeyValueStep.Get get ->
          send(
              RequestKind.READ,
              "get " + get.key(),
              value -> get.next().apply(Optional.of(value).filter(text -> !text.equals(ABSENT))),
              then);
      case KeyValueStep.Put put ->
          send(RequestKind.WRITE, "put " + put.key() + " " + put.value(), _ -> put.next(), then);
      case KeyValueStep.Cas cas ->
          send(
              RequestKind.WRITE,
              String.join(" ", "cas", cas.key(), cas.expected().orElse(ABSENT), cas.value()),
              result -> cas.next().apply(isSwapped(result)),
              then);
    }
  }

  private void send(
      RequestKind kind, String request, Function<String, KeyValueStep> next, Consumer<Reply> then) {
    transport.send(
        kind,
        request.getBytes(StandardCharsets.UTF_8),
        response -> {
          Output.Reply reply = response.reply();
          switch (reply.result()) {
            case OK -> perform(next.apply(reply.text()), then);
            case FAIL, REDIRECT -> then.accept(Reply.failed(reply.text()));
            case UNKNOWN -> then.accept(Reply.unknown(reply.text()));
          }
        });
  }

  private static boolean isSwapped(String result) {
    return switch (result) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new AdapterException(
              "a node replied 'ok %.80s' to a cas; expected 'ok true' or 'ok false'"
                  .formatted(result));
    };
  }
}
