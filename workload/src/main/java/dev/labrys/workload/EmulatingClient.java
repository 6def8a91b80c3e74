package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.io.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Performs actions by their [Emulation]s, whose requests are operations on registers. Every
/// key/value client has those, so an emulation runs in every deployment.
///
/// An emulation is written as if its requests blocked. It runs until it makes a request that has
/// not been answered yet, and is then unwound. When the reply arrives, it runs again with all
/// replies so far. For example, a get followed by a compare-and-set takes three rounds.
///
/// @param emulations the emulation of each model; other actions are passed to `client`
public record EmulatingClient(AsyncClient client, Map<String, Emulation> emulations)
    implements AsyncClient {
  /// The model of the requests.
  public static final String MODEL = "cas-register";

  private static final int MAX_REQUESTS = 100;

  /// The length of JSON that still fits into a register once it is encoded.
  private static final int MAX_VALUE_BYTES = 3_000;

  @Override
  public void invoke(Action action, Consumer<Reply> callback) {
    start(action, client, callback);
  }

  @Override
  public void probe(Action action, Consumer<Reply> callback) {
    start(action, client::probe, callback);
  }

  private void start(Action action, AsyncClient sender, Consumer<Reply> callback) {
    Emulation emulation = emulations.get(action.model());
    if (emulation == null) {
      sender.invoke(action, callback);
    } else {
      new Execution(emulation, action, sender, callback).resume();
    }
  }

  /// Unwinds an emulation. It is an error, so that the emulation's own handlers let it pass.
  private static final class Suspension extends Error {
    private static final long serialVersionUID = 1L;

    Suspension() {
      super(null, null, false, false);
    }
  }

  /// One action, and the results of its requests so far.
  private static final class Execution implements Emulation.Store {
    private final Emulation emulation;
    private final Action action;
    private final AsyncClient sender;
    private final Consumer<Reply> callback;
    private final List<Value> results = new ArrayList<>();
    private int position;
    private @Nullable Action pending;
    private boolean hasWritten;
    private String node = "";

    Execution(Emulation emulation, Action action, AsyncClient sender, Consumer<Reply> callback) {
      this.emulation = emulation;
      this.action = action;
      this.sender = sender;
      this.callback = callback;
    }

    void resume() {
      position = 0;
      Reply reply;
      try {
        reply = Reply.of(Outcome.ok(Objects.requireNonNull(emulation.perform(action, this))));
      } catch (Suspension _) {
        Action request = Objects.requireNonNull(pending);
        sender.invoke(request, answer -> accept(request, answer));
        return;
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        reply =
            Reply.unknown(
                    "the test is at fault: the emulation of %s threw %s"
                        .formatted(action.model(), e))
                .asMalformed(Reply.Form.UNREADABLE);
      }
      callback.accept(reply.from(node));
    }

    private void accept(Action request, Reply reply) {
      node = reply.node();
      if (!(reply.outcome() instanceof Outcome.Ok(Value output))) {
        end(reply, request.isWrite() && reply.outcome() instanceof Outcome.Unknown);
        return;
      }
      Optional<Value> result = request.isWrite() ? Optional.of(output) : decode(output);
      if (result.isEmpty()) {
        String reason =
            "key %s has the value %s, which no client wrote"
                .formatted(request.key(), output.brief());
        end(Reply.failed(reason).asMalformed(Reply.Form.CORRUPT).from(node), false);
        return;
      }
      hasWritten |= request.isWrite() && !output.equals(Value.of(false));
      results.add(result.get());
      resume();
    }

    private void end(Reply cause, boolean mayWrite) {
      callback.accept(
          new Reply(
              hasWritten || mayWrite ? Outcome.unknown() : Outcome.failed(),
              cause.remark(),
              cause.form(),
              cause.node(),
              cause.reason()));
    }

    @Override
    public Value get(Value key) {
      return request("read", key, Value.nil());
    }

    @Override
    public void put(Value key, Value value) {
      request("write", key, encode(value));
    }

    @Override
    public boolean compareAndSet(Value key, Value expected, Value value) {
      return request(
              "cas",
              key,
              Value.sequence(expected.isNil() ? expected : encode(expected), encode(value)))
          .asBoolean();
    }

    private Value request(String function, Value key, Value input) {
      if (position < results.size()) {
        return results.get(position++);
      }
      if (position == MAX_REQUESTS) {
        throw new IllegalStateException(
            "more than %d requests for one action; return false instead of retrying"
                .formatted(MAX_REQUESTS));
      }
      pending = new Action(MODEL, function, Value.keyword(action.model() + "/" + key), input);
      throw new Suspension();
    }

    private static Value encode(Value value) {
      String json = ValueJson.of(value);
      if (value.isNil() || json.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_BYTES) {
        throw new IllegalArgumentException(
            "a stored value must not be nil, or exceed %d bytes of JSON: %s"
                .formatted(MAX_VALUE_BYTES, value.brief()));
      }
      return Value.of(json);
    }

    private static Optional<Value> decode(Value stored) {
      return stored instanceof Value.Text(String json)
          ? ValueJson.parse(json)
          : Optional.of(stored).filter(Value::isNil);
    }
  }
}
