package dev.labrys.raft.sim;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.keyvalue.StoreCall;
import dev.labrys.cluster.keyvalue.store.Command;
import dev.labrys.cluster.keyvalue.store.Query;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.history.Outcome;
import dev.labrys.raft.store.Session;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.store.SessionResponse;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.SimulatedSystem.RequestKind;
import dev.labrys.simulator.api.SimulatedSystem.Response;
import dev.labrys.simulator.api.SimulatedSystem.Transport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A client with a session, so that it can retry commands safely.
public final class SessionClient implements AsyncClient {
  private final Transport transport;
  private @Nullable Session session;

  public SessionClient(Transport transport) {
    this.transport = transport;
  }

  @Override
  public void invoke(Action action, Consumer<Reply> then) {
    StoreCall call = StoreCall.of(action);
    Session open = session;
    if (call.step() instanceof Query query) {
      send(
          RequestKind.READ,
          new SessionCommand.Unprotected(query.toBytes()),
          response -> then.accept(reply(call, response)));
    } else if (open == null) {
      send(
          RequestKind.IDEMPOTENT_WRITE,
          new SessionCommand.Open(),
          response -> {
            if (response.reply().result() == Output.Result.OK
                && answer(response) instanceof SessionResponse.Opened opened) {
              session = new Session(opened);
              invoke(action, then);
            } else {
              then.accept(Reply.failed("could not open a session"));
            }
          });
    } else if (call.step() instanceof Command command) {
      SessionCommand.Request request = open.request(command.toBytes());
      send(
          RequestKind.IDEMPOTENT_WRITE,
          request,
          response -> {
            open.finished(request);
            then.accept(reply(call, response));
          });
    }
  }

  private void send(RequestKind kind, SessionCommand command, Consumer<Response> done) {
    transport.send(kind, ClientRequest.encode(kind == RequestKind.READ, command), done);
  }

  private Reply reply(StoreCall call, Response response) {
    Reply reply =
        switch (response.reply().result()) {
          case OK -> executed(call, answer(response));
          case FAIL, REDIRECT -> Reply.failed(response.reply().text());
          case UNKNOWN -> Reply.unknown(response.reply().text());
        };
    return reply.outcome() instanceof Outcome.Failed && response.wasRepeated()
        ? Reply.unknown(reply.remark())
        : reply;
  }

  private Reply executed(StoreCall call, SessionResponse answer) {
    if (answer instanceof SessionResponse.Executed(Bytes result)) {
      return call.reply(ClientRequest.storeAnswer(result));
    }
    session = null;
    return Reply.failed("the session was rejected");
  }

  private static SessionResponse answer(Response response) {
    return ClientRequest.sessionAnswer(Bytes.copyOf(response.reply().data()));
  }
}
