package dev.labrys.workload.revision;

import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.stream.Stream;

/// The state of a key since one revision.
///
/// @param value nil if the key does not exist
/// @param revision the revision of the change; 0 for a missing key whose deletion is unknown
record Version(String name, Value value, long revision) {
  /// Parses an entry or an event.
  static Version parse(Value entry) {
    return new Version(
        entry.field("name").asText(), entry.field("value"), entry.field("revision").asLong());
  }

  /// Returns the entries in the reply to a read or an update.
  static Stream<Version> allIn(Operation operation) {
    return operation.output().field("entries").asList().stream().map(Version::parse);
  }

  /// Returns the state of a key in the reply to a read or an update.
  static Version in(Operation operation, String name) {
    return allIn(operation)
        .filter(entry -> entry.name.equals(name))
        .findFirst()
        .orElse(absent(name));
  }

  static Version absent(String name) {
    return new Version(name, Value.nil(), 0);
  }

  boolean exists() {
    return !value.isNil();
  }

  @Override
  public String toString() {
    if (exists()) {
      return "%s=%s of revision %d".formatted(name, value, revision);
    }
    return revision == 0
        ? "no key " + name
        : "the deletion of %s in revision %d".formatted(name, revision);
  }
}
