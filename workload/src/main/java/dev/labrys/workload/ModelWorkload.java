package dev.labrys.workload;

import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.model.Models;
import dev.labrys.checker.run.review.Check;
import dev.labrys.checker.run.review.LinearizableModelCheck;
import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A workload for one of the checker's own models.
///
/// The key plans are tuned so that a run of several minutes is checked in seconds. Where unknown
/// outcomes make checking expensive, few clients share each key, and keys are replaced quickly.
record ModelWorkload(
    String name,
    String summary,
    LinearizableModelCheck check,
    Function<WorkloadOptions, Generator> load)
    implements Workload {
  private static final int VALUES = 5;
  private static final int DEFAULT_READS = 50;
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  /// The key plan for models that are checked in linear time.
  private static final KeyPlan SHARED = KeyPlan.of(3, KeyPlan.ALL, 200);

  /// The key plan for models that require a search.
  private static final KeyPlan SMALL = KeyPlan.of(2, 4, 50).withLifetime(NANOS_PER_SECOND);

  /// The key plan for models that require an expensive search.
  private static final KeyPlan TINY = KeyPlan.of(1, 4, 40).withLifetime(NANOS_PER_SECOND);

  static final List<ModelWorkload> ALL =
      List.of(
          new ModelWorkload(
              "register",
              "reads and writes of unique values",
              linearizable("register"),
              options ->
                  Generator.keyed(
                      options.applyTo(KeyPlan.of(5, KeyPlan.ALL, 1_000).withSkew(KeySkew.zipf(1))),
                      SingleKeyScripts.register(options.reads().orElse(DEFAULT_READS)))),
          new ModelWorkload(
              "cas-register",
              "reads, writes and compare-and-sets over a few values",
              linearizable("cas-register"),
              options ->
                  Generator.keyed(
                      options.applyTo(SMALL),
                      SingleKeyScripts.casRegister(options.values().orElse(VALUES)))),
          new ModelWorkload(
              "kv",
              "puts, gets, appends and deletes by key",
              linearizable("kv"),
              keyed(SMALL, SingleKeyScripts.kv())),
          new ModelWorkload(
              "counter",
              "adds to counters and reads them",
              linearizable("counter"),
              keyed(SMALL, SingleKeyScripts.counter())),
          new ModelWorkload(
              "set",
              "adds to sets and reads whole sets",
              linearizable("set"),
              keyed(SHARED, SingleKeyScripts.set())),
          new ModelWorkload(
              "append",
              "appends to lists and reads whole lists",
              linearizable("kv-append"),
              keyed(SHARED, SingleKeyScripts.list("kv-append", 40))),
          new ModelWorkload(
              "single-shot",
              "appends to a list, one command at a time, each sent once",
              linearizable("append"),
              keyed(SHARED, SingleKeyScripts.list("append", 20)).andThen(load -> load.atMost(1))),
          new ModelWorkload(
              "log",
              "appends to logs and reads by offset",
              linearizable("log"),
              keyed(SMALL, SingleKeyScripts.log())),
          new ModelWorkload(
              "queue",
              "enqueues and dequeues values in FIFO order",
              linearizable("queue"),
              keyed(TINY, SingleKeyScripts.queue())),
          new ModelWorkload(
              "fencing",
              "acquires and releases locks with fencing tokens, which must increase",
              linearizable("fenced-mutex"),
              keyed(TINY, SingleKeyScripts.fencedLock())),
          new ModelWorkload(
              "list-append",
              "transactions that append to and read lists",
              new LinearizableModelCheck("linearizable-by-key", Models.named("list-append")),
              keyed(SHARED, new ListAppend())));

  private static LinearizableModelCheck linearizable(String model) {
    return new LinearizableModelCheck("linearizable", Models.named(model));
  }

  private static Function<WorkloadOptions, Generator> keyed(KeyPlan defaults, KeyedScript script) {
    return options -> Generator.keyed(options.applyTo(defaults), script);
  }

  @Override
  public String model() {
    return check.model().name();
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return load.apply(options);
  }

  /// Operations on a single object are linearizable if snapshots respect real time.
  @Override
  public Optional<Check> checkAt(Level level) {
    if (model().equals("list-append")) {
      return Level.TRANSACTIONAL.contains(level)
          ? Optional.of(Check.atLevel(level))
          : Optional.empty();
    }
    if (!level.permitsStaleReads()) {
      return Optional.of(check);
    }
    return model().equals("register") ? Optional.of(Check.atLevel(level)) : Optional.empty();
  }

  /// Drains a queue, and reads a log to its end.
  @Override
  public Optional<Action> nextFinalRead(Action read, Value output) {
    if (output.isNil()) {
      return Optional.empty();
    }
    return switch (model()) {
      case "queue" -> Optional.of(read);
      case "log" -> Optional.of(read("read", read.key(), Value.of(read.input().asLong() + 1)));
      default -> Optional.empty();
    };
  }
}
