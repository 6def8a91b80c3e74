package dev.labrys.history.record;

import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Interval;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The operations of a run, both complete and partitioned by model.
///
/// @param parts the history of each model, by model name; operations keep their indices
/// @param models the model of each operation, by operation index
/// @param routes the nodes that each operation was sent to, by operation index
/// @param accesses the access of each operation, by operation index
/// @param errors the error messages of unsuccessful operations, by operation index
/// @param malformed the replies that violated the client protocol, in order
public record RunHistory(
    History whole,
    Map<String, History> parts,
    List<String> models,
    List<Route> routes,
    List<Access> accesses,
    Map<Integer, String> errors,
    List<MalformedReply> malformed) {
  /// The number of operations that are worth keeping in memory at once. Those of a longer record
  /// stay in a temporary file, so checks must not collect them: see [ListView].
  public static final int MAX_ON_HEAP = Integer.getInteger("labrys.maxOperationsOnHeap", 250_000);

  /// The key of the invocation metadata field that names the model.
  public static final Value MODEL = Value.keyword("model");

  /// The key of the invocation metadata field that names the [Access], unless that is implied.
  public static final Value ACCESS = Value.keyword("access");

  /// The key of the metadata field that names the node that is contacted first, or that answered.
  public static final Value NODE = Value.keyword("node");

  /// The key of the completion metadata field that names a [FailureReason].
  public static final Value REASON = Value.keyword("reason");

  /// The key of the completion metadata field that gives the reason for a failed or unknown
  /// outcome.
  public static final Value ERROR = Value.keyword("error");

  /// The key of the completion metadata field that is `true` if the reply violated the client
  /// protocol.
  public static final Value MALFORMED = Value.keyword("malformed");

  /// The key of the completion metadata field that is `true` if a malformed reply suggests that
  /// others were matched to the wrong requests.
  public static final Value MISMATCHED = Value.keyword("mismatched");

  /// The key of the completion metadata field that is `true` if a malformed reply had a stored
  /// value that no client can have written.
  public static final Value CORRUPT = Value.keyword("corrupt");

  /// A reply that violated the client protocol.
  public record MalformedReply(
      long nanos, String reason, boolean isMismatched, boolean isCorrupt) {}

  /// The nodes of a [Request], and why it failed.
  public record Route(String assignedNode, String lastNode, FailureReason reason) {}

  /// Returns the node that received the operation with this index; empty if that is unknown.
  public String contactedNode(int index) {
    Route route = routes.get(index);
    return route.lastNode().isEmpty() ? route.assignedNode() : route.lastNode();
  }

  /// Returns whether an operation attempts to change the state.
  public boolean isWrite(Operation operation) {
    return accesses.get(operation.index()) == Access.WRITE;
  }

  /// Returns whether an operation certainly changed the state.
  public boolean changedState(Operation operation) {
    return operation.isOk()
        && isWrite(operation)
        && OperationEffects.isChange(operation.function(), operation.output());
  }

  /// Returns the operations in the order in which they ended.
  public List<Request> requests() {
    List<String> names = List.copyOf(parts.keySet());
    List<Operation> byModel =
        names.size() == 1
            ? whole.operations()
            : ListView.sortBy(whole.operations(), each -> names.indexOf(models.get(each.index())));
    return ListView.map(ListView.sortBy(byModel, Operation::returnTime), this::request);
  }

  private Request request(Operation operation) {
    Route route = routes.get(operation.index());
    return new Request(
        models.get(operation.index()),
        operation.function(),
        operation.key(),
        operation.input(),
        accesses.get(operation.index()),
        operation.outcome(),
        new Interval(operation.callTime(), operation.returnTime()),
        route.assignedNode(),
        route.lastNode(),
        route.reason(),
        errors.getOrDefault(operation.index(), ""));
  }

  /// Returns the operations of one model.
  public History of(String model) {
    return parts.getOrDefault(model, new History(List.of()));
  }

  /// Builds a [RunHistory] from events.
  static final class Builder {

    private final String defaultModel;
    private final HistoryBuilder builder;
    private final List<String> models = new ArrayList<>();
    private final List<Route> routes = new ArrayList<>();
    private final Map<Route, Route> distinctRoutes = new HashMap<>();
    private final List<Access> accesses = new ArrayList<>();

    /// The last operation of each process.
    private final Map<Integer, Integer> lastOperationByProcess = new HashMap<>();

    private final Map<Integer, String> errors = new HashMap<>();
    private final List<MalformedReply> malformed = new ArrayList<>();

    /// @param source the name of the file that the events come from, for messages
    /// @param maxOnHeap see [HistoryBuilder]
    Builder(Setup setup, String source, int maxOnHeap) {
      this.defaultModel = setup.checks().getFirst().model();
      this.builder = new HistoryBuilder(source, maxOnHeap);
    }

    void add(Event event, long line) {
      builder.add(event, line);
      if (event instanceof Event.Invoked invoked) {
        lastOperationByProcess.put(invoked.process(), models.size());
        models.add(text(invoked.extras(), MODEL).map(String::intern).orElse(defaultModel));
        accesses.add(
            text(invoked.extras(), ACCESS)
                .map(Access::valueOf)
                .orElseGet(() -> Access.implied(invoked.function(), invoked.input())));
        routes.add(route(text(invoked.extras(), NODE).orElse(""), "", FailureReason.UNSPECIFIED));
      } else if (event instanceof Event.Completed completed) {
        Map<Value, Value> extras = completed.extras().entries();
        int index = lastOperationByProcess.getOrDefault(completed.process(), -1);
        if (index >= 0) {
          routes.set(
              index,
              route(
                  routes.get(index).assignedNode(),
                  text(completed.extras(), NODE).orElse(""),
                  text(completed.extras(), REASON)
                      .map(FailureReason::valueOf)
                      .orElse(FailureReason.UNSPECIFIED)));
        }
        if (extras.get(ERROR) instanceof Value.Text(String reason)) {
          errors.put(index, reason.intern());
          if (extras.containsKey(MALFORMED)) {
            malformed.add(
                new MalformedReply(
                    completed.time(),
                    reason,
                    extras.containsKey(MISMATCHED),
                    extras.containsKey(CORRUPT)));
          }
        }
      }
    }

    private Route route(String assignedNode, String lastNode, FailureReason reason) {
      return distinctRoutes.computeIfAbsent(
          new Route(assignedNode, lastNode, reason), same -> same);
    }

    RunHistory build() {
      History whole = builder.build();
      Map<String, History> parts = new TreeMap<>();
      ListView.groupBy(whole.operations(), each -> models.get(each.index()))
          .forEach((model, operations) ->
              parts.put(model, new History(operations, whole.annotations())));
      return new RunHistory(whole, parts, models, routes, accesses, errors, malformed);
    }
  }

  private static Optional<String> text(Value.MapOf extras, Value extra) {
    return extras.entries().get(extra) instanceof Value.Text(String text)
        ? Optional.of(text)
        : Optional.empty();
  }
}
