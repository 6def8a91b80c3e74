package dev.labrys.checker.model;

import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.PublicApi;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The built-in models. Each is an ordinary implementation of [Model].
@PublicApi
public final class Models {

  private static final Map<String, Entry> BY_NAME = new LinkedHashMap<>();

  private record Entry(Model<?> model, ModelDescription description) {}

  static {
    registers();
    collections();
    locks();
    transactions();
  }

  private Models() {}

  private static void registers() {
    add(
        new Register("register", /* hasCas= */ false),
        "a read/write register, initially nil",
        function("read", "", "value"),
        function("write", "value", ""));
    add(
        new Register("cas-register", /* hasCas= */ true),
        "a register with compare-and-set",
        function("read", "", "value"),
        function("write", "value", ""),
        function("cas", "[old new]", "false if it did not match"));
    add(
        new KeyValue(),
        "a key-value store; a missing key reads as nil",
        function("get", "", "value"),
        function("read", "", "value"),
        function("put", "value", ""),
        function("write", "value", ""),
        function("append", "string", ""),
        function("delete", "", ""),
        function("cas", "[old new]", "false if it did not match"));
    add(
        new StringKeyValueModel(),
        "Porcupine's key-value store; a missing key reads as the empty string",
        function("get", "", "string"),
        function("put", "string", ""),
        function("append", "string", ""));
    add(
        new Counter(),
        "a counter that starts at zero",
        function("add", "delta", ""),
        function("increment", "[delta]", ""),
        function("decrement", "[delta]", ""),
        function("read", "", "total"));
  }

  private static void collections() {
    add(
        new AppendList("append"),
        "an append-only list that is read in full",
        function("append", "value", ""),
        function("read", "", "[value …]"));
    add(
        new AppendList("kv-append"),
        "one append-only list per key",
        function("append", "value", ""),
        function("read", "", "[value …]"));
    add(
        new Log(),
        "an append-only log whose offsets start at 0",
        function("append", "record", "offset or [offset record]"),
        function("read", "offset", "record, or nil past the end"));
    add(
        new FifoQueue(),
        "a FIFO queue",
        function("enqueue", "value", ""),
        function("dequeue", "", "value, or nil if empty"));
    add(
        new UnorderedQueue(),
        "a queue that may return its elements in any order",
        function("enqueue", "value", ""),
        function("dequeue", "", "value, or nil if empty"));
    add(
        new SetModel(),
        "a set with membership tests and full reads",
        function("add", "value", "optionally, whether the set changed"),
        function("remove", "value", "optionally, whether the set changed"),
        function("contains", "value", "true or false"),
        function("read", "", "#{value …} or [value …]"));
  }

  private static void locks() {
    add(
        new Mutex(),
        "a lock with at most one holder, which any client may release",
        function("acquire", "", "false if it was held"),
        function("release", "", "false if it was free"));
    add(
        new FencedMutex(),
        "a lock that issues strictly increasing fencing tokens",
        function("acquire", "owner", "token"),
        function("release", "owner", ""));
  }

  private static void transactions() {
    add(
        new MultiRegister(),
        "registers with multi-key transactions",
        function("txn", "[[:r key nil] [:w key value] …]", "the steps, with the values read"),
        function("read", "", "{key value …}"),
        function("write", "{key value …}", ""));
    add(
        new ListAppend(),
        "append-only lists with multi-key transactions",
        function("txn", "[[:r key nil] [:append key value] …]", "the steps, with the values read"));
  }

  private static ModelDescription.Function function(String name, String input, String output) {
    return new ModelDescription.Function(name, input, output);
  }

  private static void add(Model<?> model, String summary, ModelDescription.Function... functions) {
    BY_NAME.put(
        model.name(),
        new Entry(model, new ModelDescription(model.name(), summary, List.of(functions))));
  }

  /// Returns a read/write register whose initial value is nil.
  public static Model<?> register() {
    return named("register");
  }

  /// Returns a register that also supports compare-and-set.
  public static Model<?> casRegister() {
    return named("cas-register");
  }

  /// Returns a key-value store with compare-and-set and delete. A missing key reads as nil.
  public static Model<?> kv() {
    return named("kv");
  }

  /// Returns Porcupine's key-value model. A missing key reads as the empty string.
  public static Model<?> kvString() {
    return named("kv-string");
  }

  /// Returns a counter that starts at zero.
  public static Model<?> counter() {
    return named("counter");
  }

  /// Returns a list that is appended to and read as a whole.
  public static Model<?> append() {
    return named("append");
  }

  /// Returns a map of one append-only list per key.
  public static Model<?> kvAppend() {
    return named("kv-append");
  }

  /// Returns an append-only log whose records are read by offset.
  public static Model<?> log() {
    return named("log");
  }

  /// Returns a first-in first-out queue.
  public static Model<?> queue() {
    return named("queue");
  }

  /// Returns a queue that may return its elements in any order.
  public static Model<?> unorderedQueue() {
    return named("unordered-queue");
  }

  /// Returns a set that supports membership tests and reads of all elements.
  public static Model<?> set() {
    return named("set");
  }

  /// Returns a lock with at most one holder, which any client may release.
  public static Model<?> mutex() {
    return named("mutex");
  }

  /// Returns a lock that issues strictly increasing fencing tokens.
  public static Model<?> fencedMutex() {
    return named("fenced-mutex");
  }

  /// Returns a map of registers with multi-key transactions.
  public static Model<?> multiRegister() {
    return named("multi-register");
  }

  /// Returns a map of append-only lists with multi-key transactions.
  public static Model<?> listAppend() {
    return named("list-append");
  }

  /// Returns a model with an independent instance of `model` for each key. No call may span two
  /// keys; otherwise a violation may be missed.
  public static Model<?> byKey(Model<?> model) {
    return model.isKeyed() ? model : new PerKeyModel<>(model);
  }

  /// Returns all models, the simple ones first.
  public static List<Model<?>> all() {
    List<Model<?>> all = new ArrayList<>();
    BY_NAME.values().forEach(entry -> all.add(entry.model()));
    return all;
  }

  /// Returns the descriptions of all models, in the order of [#all].
  public static List<ModelDescription> descriptions() {
    return BY_NAME.values().stream().map(Entry::description).toList();
  }

  /// Returns the model with the given name.
  ///
  /// @throws IllegalArgumentException if there is no such model; the message lists the valid names
  public static Model<?> named(String name) {
    Entry entry = BY_NAME.get(name);
    if (entry == null) {
      throw new IllegalArgumentException(
          NameSuggestions.unknownName("model", name, BY_NAME.keySet()));
    }
    return entry.model();
  }

  /// Returns the models that support every function of `history`, including its arguments and
  /// results.
  public static List<Model<?>> fitting(History history) {
    return all().stream().filter(model -> fits(model, history)).toList();
  }

  private static <S> boolean fits(Model<S> model, History history) {
    S initial = model.initial();
    try {
      for (Operation operation : history.operations()) {
        model.step(initial, Call.of(operation));
      }
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
