package dev.labrys.workload;

import static dev.labrys.workload.Workload.LINEARIZABLE;
import static dev.labrys.workload.Workload.LINEARIZABLE_BY_KEY;

import dev.labrys.cluster.Operations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.Setup;
import dev.labrys.workload.Workload.CheckerSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// The built-in workloads.
///
/// The defaults are tuned so that a run of several minutes is checked in seconds. Where unknown
/// outcomes make checking expensive, few clients share each key, and keys are replaced quickly.
public final class Workloads {

  /// The name of the default workload.
  public static final String DEFAULT = "mixed";

  private static final int VALUES = 5;
  private static final int DEFAULT_READS = 50;
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  /// The key plan for models that are checked in linear time.
  private static final KeyPlan SHARED = KeyPlan.of(3, KeyPlan.ALL, 200);

  /// The key plan for models that require a search.
  private static final KeyPlan SMALL = KeyPlan.of(2, 4, 50).withLifetime(NANOS_PER_SECOND);

  /// The key plan for models that require an expensive search.
  private static final KeyPlan TINY = KeyPlan.of(1, 4, 40).withLifetime(NANOS_PER_SECOND);

  private static final Map<String, Entry> BY_NAME = new LinkedHashMap<>();

  private record Entry(
      String name,
      String summary,
      List<CheckerSpec> checkers,
      Function<WorkloadOptions, Generator> load) {
    Stream<String> models() {
      return checkers.stream().map(CheckerSpec::model);
    }

    Workload with(WorkloadOptions options) {
      return new Workload(name, summary, checkers, load.apply(options));
    }
  }

  static {
    registers();
    objects();
    brokers();
    coordination();
    BY_NAME.put(DEFAULT, mixed(names()));
  }

  private Workloads() {}

  /// Returns the names of all workloads, with the default last.
  public static List<String> names() {
    return List.copyOf(BY_NAME.keySet());
  }

  /// Returns the names of the workloads that need only `operations`.
  ///
  /// @throws InvalidInputException if no workload uses one of their models
  public static List<String> names(Operations operations) {
    List<String> known = BY_NAME.values().stream().flatMap(Entry::models).distinct().toList();
    for (String model : operations.models()) {
      if (!known.contains(model)) {
        throw new InvalidInputException(
            "unknown entry '%s' under 'operations'; expected %s or one of: %s"
                .formatted(model, Operations.KEY_VALUE_NAME, String.join(", ", known)));
      }
    }
    // Only `mixed` has several models, and it omits those that are missing.
    return BY_NAME.values().stream()
        .filter(entry -> entry.models().anyMatch(operations::supports))
        .map(Entry::name)
        .toList();
  }

  /// Returns all workloads, with their default options.
  public static List<Workload> all() {
    return BY_NAME.values().stream().map(entry -> entry.with(WorkloadOptions.NONE)).toList();
  }

  /// Parses the name of a workload, optionally with options: `register:keys=5,ops-per-key=100`.
  ///
  /// @throws InvalidInputException if there is no such workload or option
  public static Workload named(String text) {
    return named(text, names());
  }

  /// Like [#named(String)], but `mixed` combines only the workloads in `available`.
  public static Workload named(String text, List<String> available) {
    int colon = text.indexOf(':');
    String name = colon < 0 ? text : text.substring(0, colon);
    WorkloadOptions options =
        colon < 0 ? WorkloadOptions.NONE : WorkloadOptions.parse(text.substring(colon + 1));
    return name.equals(DEFAULT) ? mixed(available).with(options) : named(name, options);
  }

  /// Returns the workload with the given name.
  ///
  /// @throws InvalidInputException if there is no such workload
  public static Workload named(String name, WorkloadOptions options) {
    Entry entry = BY_NAME.get(name);
    if (entry == null) {
      throw new InvalidInputException(
          "unknown workload '%s'; expected one of: %s"
              .formatted(name, String.join(", ", BY_NAME.keySet())));
    }
    return entry.with(options);
  }

  private static void registers() {
    add(
        "register",
        "reads and writes of unique values",
        new CheckerSpec("register", LINEARIZABLE),
        options ->
            Generator.keyed(
                options.applyTo(KeyPlan.of(5, KeyPlan.ALL, 1_000).withSkew(Skew.zipf(1))),
                Scripts.register(options.reads().orElse(DEFAULT_READS))));
    add(
        "cas-register",
        "reads, writes and compare-and-sets over a few values",
        new CheckerSpec("cas-register", LINEARIZABLE),
        options ->
            Generator.keyed(
                options.applyTo(SMALL), Scripts.casRegister(options.values().orElse(VALUES))));
    keyed(
        "kv",
        "puts, gets, appends and deletes by key",
        new CheckerSpec("kv", LINEARIZABLE),
        SMALL,
        Scripts.kv());
    keyed(
        "counter",
        "adds to counters and reads them",
        new CheckerSpec("counter", LINEARIZABLE),
        SMALL,
        Scripts.counter());
  }

  private static void objects() {
    keyed(
        "set",
        "adds to sets and reads whole sets",
        new CheckerSpec("set", LINEARIZABLE),
        SHARED,
        Scripts.set());
    keyed(
        "append",
        "appends to lists and reads whole lists",
        new CheckerSpec("kv-append", LINEARIZABLE),
        SHARED,
        Scripts.list("kv-append", 40));
    add(
        "single-shot",
        "appends to a list, one command at a time, each sent once",
        new CheckerSpec("append", LINEARIZABLE),
        options -> Generator.keyed(options.applyTo(SHARED), Scripts.list("append", 20)).atMost(1));
    keyed(
        "log",
        "appends to logs and reads by offset",
        new CheckerSpec("log", LINEARIZABLE),
        SMALL,
        Scripts.log());
    keyed(
        "queue",
        "enqueues and dequeues values in FIFO order",
        new CheckerSpec("queue", LINEARIZABLE),
        TINY,
        Scripts.queue());
    keyed(
        "fencing",
        "acquires and releases locks with fencing tokens, which must increase",
        new CheckerSpec("fenced-mutex", LINEARIZABLE),
        TINY,
        Scripts.fencedLock());
    keyed(
        "list-append",
        "transactions that append to and read lists",
        new CheckerSpec("list-append", LINEARIZABLE_BY_KEY),
        SHARED,
        new ListAppend());
  }

  private static void brokers() {
    keyed(
        "stream",
        "publishes to logs, which each client consumes in order",
        new CheckerSpec("stream", Setup.ModelCheck.GUARANTEES),
        KeyPlan.of(1, KeyPlan.ALL, 300),
        Scripts.stream());
    keyed(
        "work-queue",
        "enqueues messages, which are delivered until they are acknowledged",
        new CheckerSpec("work-queue", Setup.ModelCheck.GUARANTEES),
        KeyPlan.of(1, KeyPlan.ALL, 20_000),
        Scripts.workQueue());
  }

  private static void coordination() {
    add(
        "revision",
        "conditional transactions, reads of past revisions, and compactions",
        new CheckerSpec(RevisionLoad.MODEL, Setup.ModelCheck.GUARANTEES),
        options -> RevisionLoad.of(RevisionLoad.MODEL, options));
    add(
        "watch",
        "long-lived, resumed and slow watches of keys that are changed and compacted",
        new CheckerSpec(WatchLoad.MODEL, Setup.ModelCheck.GUARANTEES),
        WatchLoad::of);
    add(
        "lease",
        "attaches keys to leases, which are renewed, revoked or left to expire",
        new CheckerSpec(LeaseLoad.MODEL, Setup.ModelCheck.GUARANTEES),
        _ -> new LeaseLoad(Map.of(), 0));
  }

  /// Returns the workload that combines several others, each with its own model.
  private static Entry mixed(List<String> available) {
    Map<String, Integer> parts = new LinkedHashMap<>();
    parts.put("register", 3);
    parts.put("cas-register", 2);
    parts.put("kv", 2);
    parts.put("list-append", 2);
    parts.put("set", 1);
    parts.put("counter", 1);
    parts.put("queue", 1);
    parts.put("fencing", 1);
    parts.put("log", 1);
    parts.keySet().retainAll(available);
    List<CheckerSpec> checkers =
        parts.keySet().stream().flatMap(name -> named(name).checkers().stream()).toList();
    return new Entry(
        DEFAULT,
        "several workloads at once, each on its own keys",
        checkers,
        options -> mix(parts, options));
  }

  private static Generator mix(Map<String, Integer> parts, WorkloadOptions options) {
    Stream<Generator.Weighted> weighted =
        parts.entrySet().stream()
            .map(part ->
                new Generator.Weighted(part.getValue(), named(part.getKey(), options).load()));
    return Generator.mix(weighted.toList());
  }

  private static void keyed(
      String name, String summary, CheckerSpec checker, KeyPlan defaults, KeyedScript script) {
    add(name, summary, checker, options -> Generator.keyed(options.applyTo(defaults), script));
  }

  private static void add(
      String name, String summary, CheckerSpec checker, Function<WorkloadOptions, Generator> load) {
    BY_NAME.put(name, new Entry(name, summary, List.of(checker), load));
  }
}
