package dev.labrys.workload;

import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.Action;
import dev.labrys.history.PublicApi;
import dev.labrys.history.Value;
import dev.labrys.history.record.Access;
import java.util.Optional;

/// What clients do, and how their history is checked. This is all that a new workload needs:
///
/// ```java
/// public class Tickets implements Workload {
///   public String name() { return "tickets"; }
///
///   public Generator generator(WorkloadOptions options) {
///     return Generator.repeat((context, random) -> write("take", Value.nil(), Value.nil()));
///   }
///
///   public Check check() { return review -> { ... }; }
/// }
/// ```
///
/// An action reaches the system in one of three ways. A server that lists the workload under
/// `operations` gets it as one request. A Java client gets the [Action] itself. On any other
/// key/value store, in any deployment, the workload's [#emulation] performs it.
///
/// One instance serves many runs at once, so it must have no mutable state. The workloads that come
/// with Labrys are found through [java.util.ServiceLoader], and use only this API.
@PublicApi
public interface Workload {
  /// Returns the name by which options, files and requests refer to this workload, such as `bank`.
  String name();

  /// Returns a one-line description, without a trailing period.
  default String summary() {
    return "defined by " + getClass().getSimpleName();
  }

  /// Returns the endless actions of the clients, with their [final reads][Generator#finalReads].
  Generator generator(WorkloadOptions options);

  Check check();

  /// Returns the check for a system that promises only `level`; empty if this workload needs more.
  /// By default, it needs strict serializability.
  default Optional<Check> checkAt(Level level) {
    return level == Level.STRICT_SERIALIZABLE ? Optional.of(check()) : Optional.empty();
  }

  /// Returns how to perform the actions on a store that has only get, put and compare-and-set.
  default Optional<Emulation> emulation() {
    return Optional.empty();
  }

  /// Returns the final read that follows one that has returned `output`. This reads an object that
  /// no single request returns completely.
  default Optional<Action> nextFinalRead(Action read, Value output) {
    return Optional.empty();
  }

  /// Returns whether an action affects the data of other users. It is then never sent to an
  /// existing cluster.
  default boolean affectsOthers(Action action) {
    return false;
  }

  /// Returns the [model][Action#model] of the actions.
  default String model() {
    return name();
  }

  /// Returns an action that [reads][Access#READ] the object `key`.
  default Action read(String function, Value key, Value input) {
    return new Action(model(), function, key, input, Access.READ);
  }

  /// Returns an action that [changes][Access#WRITE] the object `key`.
  default Action write(String function, Value key, Value input) {
    return new Action(model(), function, key, input, Access.WRITE);
  }

  /// Returns an action that [needs no replication][Access#LOCAL].
  default Action local(String function, Value key, Value input) {
    return new Action(model(), function, key, input, Access.LOCAL);
  }
}
