package dev.labrys.workload.revision;

import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// A transaction that performs its steps if its conditions hold. It has at most one step for each
/// key, and the step of a compared key returns that key's current state.
///
/// @param conditions the revision at which each compared key must have last changed
record Update(Operation operation, Map<String, Long> conditions, List<KeyAction> steps) {
  /// What a step does.
  enum Type {
    PUT,
    DELETE,
    GET
  }

  /// @param argument the value of a put, or the past revision of a get; otherwise nil
  record KeyAction(Type type, String name, Value argument) {}

  static Update parse(Operation operation) {
    Map<String, Long> conditions = new TreeMap<>();
    operation.input().field("if").asList().stream()
        .map(Value::asList)
        .forEach(pair -> conditions.put(pair.get(0).asText(), pair.get(1).asLong()));
    return new Update(
        operation,
        conditions,
        operation.input().field("then").asList().stream()
            .map(Value::asList)
            .map(step ->
                new KeyAction(
                    Type.valueOf(step.get(0).asText().toUpperCase(Locale.ROOT)),
                    step.get(1).asText(),
                    step.get(2)))
            .toList());
  }

  /// Returns whether the reply says that the steps were performed.
  boolean succeeded() {
    return operation.isOk() && operation.output().field("succeeded").asBoolean();
  }

  boolean isUnknown() {
    return operation.outcome() instanceof Outcome.Unknown;
  }

  /// Returns the steps that may have changed a key. Deleting a missing key changes nothing.
  List<KeyAction> writes() {
    if (!succeeded() && !isUnknown()) {
      return List.of();
    }
    return steps.stream()
        .filter(step ->
            switch (step.type()) {
              case PUT -> true;
              case DELETE -> isUnknown() || Version.in(operation, step.name()).exists();
              case GET -> false;
            })
        .toList();
  }

  /// Returns whether this update may have given a key a value, or deleted it if that is nil.
  boolean mayWrite(String name, Value value) {
    return writes().stream()
        .anyMatch(step -> step.name().equals(name) && step.argument().equals(value));
  }
}
