package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JsonParser;

/// Collects the fields of one JSONL line, in any order, and builds the event. Fields that are not
/// defined for the event's type are kept in its extras.
final class JsonlFields {
  private static final int TYPE = 1;
  private static final int PROCESS = 1 << 1;
  private static final int FUNCTION = 1 << 2;
  private static final int KEY = 1 << 3;
  private static final int VALUE = 1 << 4;
  private static final int TIME = 1 << 5;
  private static final int ID = 1 << 6;
  private static final int FAULT = 1 << 7;
  private static final int TARGETS = 1 << 8;
  private static final int SOURCE = 1 << 9;
  private static final int LABEL = 1 << 10;
  private static final int EXTRAS = 1 << 11;

  private final JsonParser parser;
  private final JsonValues values;
  private final EventTimes times = new EventTimes();

  private int presentFields;
  private String type = "";
  private long process;
  private long time;
  private long id;
  private String function = "";
  private String fault = "";
  private String source = "";
  private String label = "";
  private Value key = Value.nil();
  private Value value = Value.nil();
  private Value targets = Value.nil();
  private final Map<Value, Value> extras = new LinkedHashMap<>();

  JsonlFields(String file, JsonParser parser) {

    this.parser = parser;
    values = new JsonValues(file);
  }

  long lastTime() {
    return times.last();
  }

  /// Reads the object that starts at the current token.
  Event event() {
    presentFields = 0;
    key = Value.nil();
    value = Value.nil();
    targets = Value.nil();
    extras.clear();
    for (String name; (name = parser.nextName()) != null; ) {
      parser.nextToken();
      read(name);
    }
    require(TYPE, "type");
    return switch (type) {
      case "invoke" -> invoked();
      case "ok" -> completed(VALUE, Outcome.ok(value));
      case "fail" -> completed(0, Outcome.failed());
      case "info" -> completed(0, Outcome.unknown());
      case "fault" -> faultStarted();
      case "heal" -> {
        require(ID, "id");
        yield new Event.FaultHealed(id, time(), extrasExcept(ID));
      }
      case "note" -> note();
      default ->
          throw malformed(
              "type \"" + type + "\" is not one of invoke, ok, fail, info, fault, heal, note");
    };
  }

  private void read(String name) {
    switch (name) {
      case "type" -> type = text(TYPE, name);
      case "process" -> process = number(PROCESS, name);
      case "f" -> function = text(FUNCTION, name);
      case "key" -> {
        markPresent(KEY, name);
        key = values.value(parser);
      }
      case "value" -> {
        markPresent(VALUE, name);
        value = values.value(parser);
      }
      case "time" -> time = number(TIME, name);
      case "id" -> id = number(ID, name);
      case "fault" -> fault = text(FAULT, name);
      case "targets" -> {
        markPresent(TARGETS, name);
        targets = values.value(parser);
      }
      case "source" -> source = text(SOURCE, name);
      case "label" -> label = text(LABEL, name);
      case "extras" -> {
        markPresent(EXTRAS, name);
        values.extras(parser).entries().forEach(this::extra);
      }
      default -> extra(Value.keyword(name), values.value(parser));
    }
  }

  private String text(int field, String name) {
    markPresent(field, name);
    return values.text(parser).text();
  }

  private long number(int field, String name) {
    markPresent(field, name);
    return values.number(parser);
  }

  private void markPresent(int field, String name) {
    if ((presentFields & field) != 0) {
      throw malformed("\"" + name + "\" occurs twice");
    }
    presentFields |= field;
  }

  private void extra(Value name, Value extra) {
    if (extras.put(name, extra) != null) {
      throw malformed(name + " occurs twice");
    }
  }

  private Event invoked() {
    require(FUNCTION, "f");
    return new Event.Invoked(
        process(), function, key, value, time(), extrasExcept(PROCESS | FUNCTION | KEY | VALUE));
  }

  private Event completed(int otherFields, Outcome outcome) {
    return new Event.Completed(process(), outcome, time(), extrasExcept(PROCESS | otherFields));
  }

  private Event faultStarted() {
    require(ID, "id");
    require(FAULT, "fault");
    return new Event.FaultStarted(id, fault, targets, time(), extrasExcept(ID | FAULT | TARGETS));
  }

  private Event note() {
    require(SOURCE, "source");
    require(LABEL, "label");
    return new Event.Note(source, label, value, time(), extrasExcept(SOURCE | LABEL | VALUE));
  }

  private void require(int field, String name) {
    if ((presentFields & field) == 0) {
      String line = (presentFields & TYPE) == 0 ? "the line" : "a line of type " + type;
      throw malformed(line + " has no \"" + name + "\"");
    }
  }

  private int process() {
    require(PROCESS, "process");
    if (process != (int) process) {
      throw malformed("expected a 32-bit process number, not " + process);
    }
    return (int) process;
  }

  private long time() {
    return (presentFields & TIME) == 0 ? times.untimed() : times.timed(time);
  }

  /// Returns the extras, plus every field that is neither in `known` nor common to all types.
  private Value.MapOf extrasExcept(int known) {
    int unexpected = presentFields & ~(known | TYPE | TIME | EXTRAS);
    if (unexpected != 0) {
      keep(unexpected, PROCESS, "process", Value.of(process));
      keep(unexpected, FUNCTION, "f", Value.of(function));
      keep(unexpected, KEY, "key", key);
      keep(unexpected, VALUE, "value", value);
      keep(unexpected, ID, "id", Value.of(id));
      keep(unexpected, FAULT, "fault", Value.of(fault));
      keep(unexpected, TARGETS, "targets", targets);
      keep(unexpected, SOURCE, "source", Value.of(source));
      keep(unexpected, LABEL, "label", Value.of(label));
    }
    return extras.isEmpty() ? Value.MapOf.empty() : new Value.MapOf(extras);
  }

  private void keep(int unexpected, int field, String name, Value content) {
    if ((unexpected & field) != 0 && !content.isNil()) {
      extra(Value.keyword(name), content);
    }
  }

  MalformedHistoryException malformed(String problem) {
    return values.malformed(parser, problem);
  }
}
