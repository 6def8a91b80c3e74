package dev.labrys.workload.revision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.workload.Workloads;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Writes the record of a run on a multi-version store. Operations are sequential.
///
/// A step is `a=1`, `-a` for a deletion, or `a@5` for a read of a past revision. An entry is
/// `a=1@5`. An event is an entry or `-a@5`, optionally followed by `<` and the previous entry.
public final class StoreScript {
  public final RunScript run;
  private final String model;
  private int process;
  private int watch;

  public StoreScript(String model) {
    this.model = model;
    run = RunScript.checkedBy(Workloads.BUILT_IN.named(model).checks());
  }

  StoreScript update(String steps, long revision, String entries) {
    return update(steps, reply(revision, true, entries));
  }

  StoreScript update(String steps, Outcome outcome) {
    return call("update", request(steps), outcome);
  }

  /// Records an update that requires the key `a` to have the revision `expected`.
  StoreScript updateIf(long expected, String steps, Outcome outcome) {
    return call(
        "update", request(steps, Value.sequence(Value.of("a"), Value.of(expected))), outcome);
  }

  StoreScript read(long revision, String entries) {
    return call("read", Value.nil(), reply(revision, true, entries));
  }

  StoreScript readAt(long past, long revision, String entries) {
    return call("read", Value.of(past), reply(revision, true, entries));
  }

  StoreScript finalRead(long revision, String entries) {
    run.phase(Entry.Phase.FINAL_READS);
    return read(revision, entries);
  }

  StoreScript compact(long revision) {
    return call("compact", Value.of(revision), Outcome.ok(Value.nil()));
  }

  StoreScript open(long from) {
    return open(Value.of(from), Value.nil(), 1);
  }

  StoreScript open(Value from, Value name, long revision) {
    watch++;
    return call(
        "open",
        Value.object("id", Value.of(watch), "from", from, "name", name),
        Outcome.ok(Value.of(revision)));
  }

  StoreScript events(String events) {
    return response("events", list(events, StoreScript::entry));
  }

  StoreScript progress(long revision) {
    return response("progress", Value.of(revision));
  }

  StoreScript response(String field, Value value) {
    return poll(Outcome.ok(Value.sequence(Value.object(field, value))));
  }

  StoreScript poll(Outcome outcome) {
    return call("poll", Value.object("id", Value.of(watch)), outcome);
  }

  public StoreScript call(String function, Value input, Outcome outcome) {
    return end(begin(function, input), outcome);
  }

  public int begin(String function, Value input) {
    process++;
    run.clients().invoke(process, function, Value.of(0), input);
    return process;
  }

  public StoreScript end(int pending, Outcome outcome) {
    run.after(0.1).clients().complete(pending, outcome, Value.MapOf.empty());
    return this;
  }

  public CheckResult result() {
    return run.result(model);
  }

  /// Returns the name of each violation of the run, with the guarantee of watches that it breaks.
  public List<String> findings() {
    assertThat(run.results("replies")).isEmpty();
    return run.results(model).stream()
        .flatMap(result -> result.rule().stream())
        .map(rule -> {
          Matcher guarantee = Pattern.compile("Watches are (\\w+)").matcher(rule.statement());
          return rule.name() + (guarantee.find() ? ": " + guarantee.group(1) + " watch" : "");
        })
        .toList();
  }

  static Value request(String steps, Value... conditions) {
    return Value.object("if", Value.sequence(conditions), "then", list(steps, StoreScript::step));
  }

  static Outcome reply(long revision, boolean succeeded, String entries) {
    return Outcome.ok(
        Value.object(
            "revision",
            Value.of(revision),
            "succeeded",
            Value.of(succeeded),
            "entries",
            list(entries, StoreScript::entry)));
  }

  public static Value list(String words, Function<String, Value> parser) {
    return new Value.Sequence(
        Stream.of(words.split(" ", -1)).filter(word -> !word.isEmpty()).map(parser).toList());
  }

  private static Value step(String text) {
    return text.startsWith("-")
        ? Value.sequence(Value.of("delete"), Value.of(text.substring(1)), Value.nil())
        : Value.sequence(
            Value.of(text.contains("=") ? "put" : "get"),
            Value.of(text.substring(0, 1)),
            Value.of(Long.parseLong(text.substring(2))));
  }

  private static Value entry(String text) {
    String[] parts = text.split("[@<]", 3);
    List<Value> step = step(parts[0]).asList();
    return Value.object(
        "name",
        step.get(1),
        "value",
        step.get(2),
        "revision",
        Value.of(Long.parseLong(parts[1])),
        "previous",
        parts.length > 2 ? entry(parts[2]) : Value.nil());
  }
}
