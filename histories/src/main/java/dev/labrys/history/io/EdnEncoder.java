package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Writes events as Jepsen operation maps, one per line.
///
/// As in Jepsen, a completion repeats the function, and also the argument if there is no result.
/// Faults are written as nemesis operations, with an extra entry that identifies them to the
/// parser.
final class EdnEncoder implements EventEncoder {
  private static final Set<String> RESERVED =
      Set.of(
          "process",
          "type",
          "f",
          "key",
          "value",
          "time",
          "index",
          "labrys/fault",
          "labrys/healed",
          "labrys/extras");

  /// Selects which entries an operation map has.
  enum Style {
    /// The entries that Jepsen writes.
    JEPSEN,

    /// The entries of Porcupine's key-value logs: no time, no index, always a key.
    KEY_VALUE
  }

  private final Style style;
  private final OpenCalls calls = new OpenCalls();
  private long index;

  EdnEncoder(Style style) {
    this.style = style;
  }

  @Override
  public void event(Utf8Buffer out, Event event) {
    out.ascii('{');
    if (style == Style.JEPSEN) {
      out.ascii(":index ").number(index++).ascii(", ");
    }
    switch (event) {
      case Event.Invoked invoked -> invoked(out, invoked);
      case Event.Completed completed -> completed(out, completed);
      case Event.FaultStarted started -> {
        requireFaultSupport();
        out.ascii(":process :nemesis, :type :info, :labrys/fault ").number(started.id());
        function(out, started.fault());
        field(out, ", :value ", started.targets());
        end(out, started, started.extras().entries());
      }
      case Event.FaultHealed healed -> {
        requireFaultSupport();
        out.ascii(":process :nemesis, :type :info, :f :heal, :labrys/healed ").number(healed.id());
        end(out, healed, healed.extras().entries());
      }
      case Event.Note note -> note(out, note);
    }
  }

  private void requireFaultSupport() {
    if (style == Style.KEY_VALUE) {
      throw new IllegalArgumentException("the kv format cannot represent faults; use jsonl or edn");
    }
  }

  private void invoked(Utf8Buffer out, Event.Invoked invoked) {
    calls.open(invoked);
    writePrefix(out, invoked.process(), ":invoke", invoked);
    field(out, ", :value ", invoked.input());
    end(out, invoked, invoked.extras().entries());
  }

  private void completed(Utf8Buffer out, Event.Completed completed) {
    Event.Invoked call = calls.close(completed.process());

    Map<Value, Value> extras = completed.extras().entries();
    switch (completed.outcome()) {
      case Outcome.Ok ok -> {
        writePrefix(out, completed.process(), ":ok", call);
        field(out, ", :value ", ok.output());
        end(out, completed, extras);
      }
      case Outcome.Failed failed -> writeWithoutResult(out, ":fail", completed, call, extras);
      case Outcome.Unknown unknown -> writeWithoutResult(out, ":info", completed, call, extras);
    }
  }

  private void writeWithoutResult(
      Utf8Buffer out,
      String type,
      Event.Completed completed,
      Event.Invoked call,
      Map<Value, Value> extras) {
    writePrefix(out, completed.process(), type, call);
    Value detail = extras.getOrDefault(JepsenEvents.VALUE, Value.nil());
    if (detail.isNil() || detail.equals(call.input())) {
      field(out, ", :value ", call.input());
      end(out, completed, extras);
    } else {
      field(out, ", :value ", detail);
      end(out, completed, without(extras, JepsenEvents.VALUE));
    }
  }

  private void writePrefix(Utf8Buffer out, int process, String type, Event.Invoked call) {
    out.ascii(":process ").number(process).ascii(", :type ").ascii(type);
    function(out, call.function());
    if (style == Style.KEY_VALUE || !call.key().isNil()) {
      field(out, ", :key ", call.key());
    }
  }

  private void note(Utf8Buffer out, Event.Note note) {
    name(out.ascii(":process "), note.source());
    Map<Value, Value> extras = note.extras().entries();
    if (extras.get(JepsenEvents.TYPE) instanceof Value.Keyword type) {
      name(out.ascii(", :type "), type.name());
      extras = without(extras, JepsenEvents.TYPE);
    }
    if (!note.label().isEmpty()) {
      function(out, note.label());
    }
    field(out, ", :value ", note.value());
    end(out, note, extras);
  }

  private static Map<Value, Value> without(Map<Value, Value> extras, Value key) {
    Map<Value, Value> rest = new LinkedHashMap<>(extras);
    rest.remove(key);
    return rest;
  }

  private static void function(Utf8Buffer out, String function) {
    name(out.ascii(", :f "), function);
  }

  private static void name(Utf8Buffer out, String name) {
    if (EdnTags.isKeyword(name)) {
      out.ascii(':').ascii(name);
    } else {
      out.quoted(name);
    }
  }

  private static void field(Utf8Buffer out, String prefix, Value value) {
    EdnValueWriter.value(out.ascii(prefix), value);
  }

  private void end(Utf8Buffer out, Event event, Map<Value, Value> extras) {
    if (style == Style.JEPSEN) {
      out.ascii(", :time ").number(event.time());
    }
    Map<Value, Value> reservedExtras = new LinkedHashMap<>();
    for (Map.Entry<Value, Value> extra : extras.entrySet()) {
      if (extra.getKey() instanceof Value.Keyword name && RESERVED.contains(name.name())) {
        reservedExtras.put(extra.getKey(), extra.getValue());
      } else {
        EdnValueWriter.value(out.ascii(", "), extra.getKey());
        EdnValueWriter.value(out.ascii(' '), extra.getValue());
      }
    }
    if (!reservedExtras.isEmpty()) {
      field(out, ", :labrys/extras ", new Value.MapOf(reservedExtras));
    }
    out.ascii("}\n");
  }
}
