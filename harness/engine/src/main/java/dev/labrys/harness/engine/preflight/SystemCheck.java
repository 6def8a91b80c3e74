package dev.labrys.harness.engine.preflight;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.host.Await;
import dev.labrys.harness.engine.BypassControl;
import dev.labrys.harness.engine.RealDriver;
import dev.labrys.harness.engine.StartedCluster;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.record.NodeStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Checks that a system is ready to be tested: its nodes persist their data, and its clients report
/// outcomes correctly.
///
/// Each request writes to a unique key, so the final value of that key shows whether the request
/// took effect.
public final class SystemCheck {
  private static final String MODEL = "cas-register";
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int MAX_ELECTION_TIMEOUTS = 10;
  private static final int MAX_EXAMPLES = 3;

  private final StartedCluster started;
  private final Cluster cluster;
  private final long electionTimeoutNanos;
  private final boolean toleratesKills;
  private final boolean mapsHttp;

  /// At least that of runs, so that the check sees every reply that they can see.
  private final Duration timeout;

  private final Consumer<Observation> listener;
  private final AtomicLong keys = new AtomicLong();
  private final List<Request> requests = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean isStopped;

  /// The reads of a key that was written before all faults.
  private final List<Request> rereads = Collections.synchronizedList(new ArrayList<>());

  /// A result of the check.
  ///
  /// @param text the message, which suggests a fix if the check failed
  public record Observation(Grade grade, String text) {
    public Observation(boolean passed, String text) {
      this(passed ? Grade.PASSED : Grade.FAILED, text);
    }

    public boolean passed() {
      return grade != Grade.FAILED;
    }
  }

  /// The outcome of one check.
  public enum Grade {
    PASSED,
    /// The system can be tested, but not in this respect.
    WARNING,
    FAILED
  }

  /// A request that writes a key's number as its value, and the reply.
  private record Request(String function, long key, NodeId node, Reply reply) {}

  private SystemCheck(StartedCluster started, ClusterPlan plan, Consumer<Observation> listener) {
    this.started = started;
    this.cluster = started.cluster();
    this.electionTimeoutNanos = plan.electionTimeout().toNanos();
    this.toleratesKills = !plan.notTolerated().contains(Hazard.KILL);
    this.timeout =
        Collections.max(
            List.of(TIMEOUT, plan.testSettings().find(TestSetting.CLIENT_TIMEOUT).orElse(TIMEOUT)));
    this.mapsHttp = plan.tested().mapsHttp();
    this.listener = listener;
  }

  /// Starts a cluster and runs the checks.
  ///
  /// @param folder a folder for the logs of the nodes
  /// @param progress receives a description of each long step before it starts
  /// @param listener receives each result as soon as it is available
  /// @throws IOException if a node fails to start; the message includes the end of its log
  public static void perform(
      ClusterPlan plan,
      RunFolder folder,
      RealDriver driver,
      Consumer<String> progress,
      Consumer<Observation> listener)
      throws IOException {
    progress.accept("starting " + plan.nodesText());
    try (StartedCluster started = driver.start(folder, new Seed(1), Set.of())) {
      listener.accept(new Observation(true, "the nodes start"));
      if (plan.operations().supports(MODEL)) {
        new SystemCheck(started, plan, listener).perform(progress);
      }
      if (started.cluster().topology().reportsGroups()) {
        listener.accept(GroupCheck.perform(started, plan));
      }
      progress.accept("deleting the files of all nodes");
      listener.accept(new WipeCheck(started, plan).perform());
    }
  }

  private void perform(Consumer<String> progress) throws IOException {
    if (!acceptsWrites("after the nodes have started")) {
      return;
    }
    long writtenKey = keys.get();
    if (!readsBack(writtenKey)) {
      return;
    }
    checkCas();
    if (cluster.topology().isSingleGroup() || !leaders().isEmpty()) {
      reportStatus();
    }
    if (cluster.capabilities().has(Capability.CUT_LINKS) && cluster.nodes().size() > 1) {
      checkPartition();
    }
    if (!toleratesKills || survivesRestart()) {
      progress.accept("injecting faults while clients write");
      injectFaults(writtenKey);
      if (acceptsWrites("after all faults were healed")) {
        progress.accept("reading the data back");
        verifyOutcomes();
        started.program().find(Program.Diagnostics.class).stream()
            .flatMap(program -> program.unusedFailureRules().stream())
            .forEach(rule ->
                warn(
                    "no response has matched the rule '%s' under 'http', so it is untested: keep it only if such a request can never take effect"
                        .formatted(rule)));
      }
    }
  }

  /// Checks that the nodes replicate through the links that faults cut.
  private void checkPartition() throws IOException {
    Map<DirectedLink, LinkState> cut = BypassControl.isolating(cluster.nodes(), cluster);
    cluster.network(cut);
    boolean isAcknowledged = false;
    for (NodeId node : cluster.nodes()) {
      try (Client client = started.client(cluster.nodes().indexOf(node), Client.Routing.OWN_NODE)) {
        isAcknowledged |= send(client, node, "write").outcome() instanceof Outcome.Ok;
      }
    }
    if (isAcknowledged) {
      // Some links count traffic only from their first fault on, so wait for a heartbeat.
      pause(electionTimeoutNanos);
    }
    cluster.network(Map.of());
    if (isAcknowledged
        && cluster
            .usedLinks()
            .filter(used -> Collections.disjoint(used, cut.keySet()))
            .isPresent()) {
      // A new system need not replicate yet, and its runs don't count these faults.
      warn(
          "the nodes send nothing through their links, so network faults have no effect: dial"
              + " {others}");
      return;
    }
    report(
        !isAcknowledged,
        isAcknowledged
            ? "a write succeeded while all links between the nodes were cut: either their traffic"
                + " bypasses the proxies (try 'addresses: ip'), or 'ok' is sent before a majority"
                + " has the write"
            : "no write succeeds while all links between the nodes are cut");
  }

  private boolean survivesRestart() throws IOException {
    for (NodeId node : cluster.nodes()) {
      cluster.act(NodeAction.KILL, node);
    }
    WipeCheck.startAll(cluster);
    return acceptsWrites("after all nodes were killed and restarted");
  }

  private static void pause(long nanos) throws InterruptedIOException {
    if (!Await.sleep(Duration.ofNanos(nanos))) {
      throw new InterruptedIOException("interrupted");
    }
  }

  private void report(boolean passed, String text) {
    listener.accept(new Observation(passed, text));
  }

  private void warn(String text) {
    listener.accept(new Observation(Grade.WARNING, text));
  }

  /// Retries a write until it succeeds, for up to ten election timeouts.
  private boolean acceptsWrites(String when) throws IOException {
    long deadline =
        System.nanoTime() + MAX_ELECTION_TIMEOUTS * electionTimeoutNanos + TIMEOUT.toNanos();
    try (Client client = started.client(0, Client.Routing.LEADER)) {
      Reply reply;
      do {
        reply = send(client, cluster.nodes().getFirst(), "write");
        if (reply.outcome() instanceof Outcome.Ok) {
          report(true, "clients can write " + when);
          return true;
        }
        pause(PAUSE_NANOS);
      } while (System.nanoTime() < deadline);
      report(
          false,
          "no write succeeded within ten election timeouts %s; the last reply: %s%s"
              .formatted(
                  when,
                  reply.remark(),
                  mapsHttp ? ". If the server is up, check the mapping under 'http'" : ""));
      return false;
    }
  }

  private Reply send(Client client, NodeId node, String function) {
    long key = keys.incrementAndGet();
    Value value = Value.of(key);
    Value input = function.equals("cas") ? Value.sequence(Value.nil(), value) : value;
    Reply reply = client.invoke(new Action(MODEL, function, value, input), timeout);
    requests.add(new Request(function, key, node, reply));
    return reply;
  }

  /// Checks reads without concurrent clients.
  private boolean readsBack(long writtenKey) throws IOException {
    try (Client client = started.client(0, Client.Routing.LEADER)) {
      for (long key : List.of(writtenKey, keys.incrementAndGet())) {
        Value expected = key == writtenKey ? Value.of(key) : Value.nil();
        Reply reply = read(client, key);
        if (!reply.outcome().equals(Outcome.ok(expected))) {
          reportMeaning(
              "a read of a key that was %s written returned %s instead of %s"
                  .formatted(key == writtenKey ? "just" : "never", describe(reply), expected));
          return false;
        }
      }
    }
    report(true, "a read returns what was written, and nothing for a new key");
    return true;
  }

  /// Reports a reply that does not mean what it must.
  private void reportMeaning(String text) {
    report(false, mapsHttp ? "the mapping under 'http' does not fit the server: " + text : text);
  }

  /// Checks compare-and-set without concurrent clients.
  private void checkCas() {
    try (Client client = started.client(0, Client.Routing.LEADER)) {
      Value key = Value.of(keys.incrementAndGet());
      List<Value> expected = List.of(Value.of(true), Value.of(false), Value.of(true));
      List<Value> inputs =
          List.of(
              Value.sequence(Value.nil(), Value.of(1)),
              Value.sequence(Value.nil(), Value.of(2)),
              Value.sequence(Value.of(1), Value.of(3)));
      for (int i = 0; i < inputs.size(); i++) {
        Reply reply =
            client.invoke(
                new Action(MODEL, "cas", key, inputs.get(i)),
                TIMEOUT.plusNanos(MAX_ELECTION_TIMEOUTS * electionTimeoutNanos));
        if (reply.outcome() instanceof Outcome.Ok(Value output) && output.equals(expected.get(i))) {
          continue;
        }
        reportMeaning(
            "cas %s returned %s instead of %s: all workloads except 'register' need an atomic cas"
                .formatted(inputs.get(i), describe(reply), expected.get(i)));
        return;
      }
      report(true, "cas changes a key only if it has the expected value");
    }
  }

  private static String describe(Reply reply) {
    return switch (reply.outcome()) {
      case Outcome.Ok(Value output) -> output.toString();
      case Outcome.Failed _ -> "a failure (%s)".formatted(reply.remark());
      case Outcome.Unknown _ -> "an unknown outcome (%s)".formatted(reply.remark());
    };
  }

  private void reportStatus() throws IOException {
    List<NodeId> leaders = leaders();
    for (int i = 0; i < MAX_ELECTION_TIMEOUTS && leaders.size() > 1; i++) {
      pause(electionTimeoutNanos);
      leaders = leaders();
    }
    if (leaders.isEmpty()) {
      warn(
          "no node reports being the leader, so faults cannot target the leader: answer 'status',"
              + " or check the field 'leader'");
    } else if (leaders.size() == 1) {
      report(true, "only %s reports being the leader".formatted(leaders.getFirst()));
    } else {
      report(
          false,
          "%s all report being the leader: check the field 'leader', or the reply to 'status'"
              .formatted(leaders));
    }
  }

  private List<NodeId> leaders() {
    return cluster.nodes().stream()
        .filter(node -> cluster.status(node).filter(NodeStatus::isLeader).isPresent())
        .toList();
  }

  private Optional<NodeId> leader() {
    return leaders().stream().findFirst();
  }

  /// Isolates, pauses and kills nodes, preferably the leader, while a client sends requests to each
  /// node.
  private void injectFaults(long writtenKey) throws IOException {
    ExecutorService clients =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("client").factory());
    List<NodeId> nodes = cluster.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      int number = i;
      clients.execute(() -> sendRequests(number, nodes.get(number), writtenKey));
    }
    try {
      for (NodeId fallback : nodes) {
        injectFaults(
            Capability.CUT_LINKS,
            fallback,
            node -> cluster.network(BypassControl.isolating(List.of(node), cluster)),
            _ -> cluster.network(Map.of()));
        injectFaults(
            Capability.PAUSE,
            fallback,
            node -> cluster.act(NodeAction.PAUSE, node),
            node -> cluster.act(NodeAction.RESUME, node));
      }
      if (toleratesKills) {
        NodeId killed = leader().orElse(nodes.getFirst());
        cluster.act(NodeAction.KILL, killed);
        cluster.act(NodeAction.START, killed);
        pause(2 * electionTimeoutNanos);
      }
    } finally {
      isStopped = true;
      clients.close();
    }
  }

  private void sendRequests(int number, NodeId node, long writtenKey) {
    try (Client client = started.client(number, Client.Routing.OWN_NODE)) {
      for (int i = 0; !isStopped; i++) {
        send(client, node, i % 2 == 0 ? "write" : "cas");
        rereads.add(
            new Request("read", writtenKey, node, client.invoke(read(writtenKey), timeout)));
        Await.sleep(Duration.ofNanos(PAUSE_NANOS));
      }
    }
  }

  /// An action on a node.
  @FunctionalInterface
  private interface Fault {
    void accept(NodeId node) throws IOException;
  }

  private void injectFaults(Capability required, NodeId fallback, Fault fault, Fault heal)
      throws IOException {
    if (cluster.capabilities().unsupportedReason(required).isPresent()) {
      return;
    }
    NodeId node = leader().orElse(fallback);
    fault.accept(node);
    pause(2 * electionTimeoutNanos + timeout.minus(TIMEOUT).toNanos());
    heal.accept(node);
    pause(electionTimeoutNanos);
  }

  private static Action read(long key) {
    return new Action(MODEL, "read", Value.of(key), Value.nil());
  }

  /// Retries a read until it succeeds, for up to ten election timeouts.
  private Reply read(Client client, long key) throws IOException {
    Reply reply = client.invoke(read(key), TIMEOUT);
    for (int i = 0; i < MAX_ELECTION_TIMEOUTS && !(reply.outcome() instanceof Outcome.Ok); i++) {
      pause(electionTimeoutNanos);
      reply = client.invoke(read(key), TIMEOUT);
    }
    return reply;
  }

  /// Reads all keys and compares them with the replies. Stops without a conclusion if a read fails.
  private void verifyOutcomes() throws IOException {
    Map<Long, Value> finalValues = new HashMap<>();
    try (Client client = started.client(0, Client.Routing.LEADER)) {
      for (Request request : requests) {
        Reply reply = read(client, request.key());
        if (!(reply.outcome() instanceof Outcome.Ok(Value output))) {
          report(
              false,
              "clients can write again, but not read within ten election timeouts; the last reply: "
                  + describe(reply));
          return;
        }
        finalValues.put(request.key(), output);
      }
    }
    Predicate<Request> tookEffect =
        request -> !finalValues.getOrDefault(request.key(), Value.nil()).isNil();
    Value casFalse = Value.of(false);
    report(
        requests,
        request -> request.reply().outcome() instanceof Outcome.Failed,
        tookEffect,
        "requests that were answered 'fail' had no effect",
        "were answered 'fail' but took effect: answer 'unknown' unless the command is certain"
            + " never to be committed");
    report(
        rereads,
        request -> request.reply().outcome() instanceof Outcome.Ok,
        request -> !request.reply().outcome().equals(Outcome.ok(Value.of(request.key()))),
        "no read during the faults missed an old value",
        "did not return a value that was written before all faults: an error is answered with"
            + " 'ok', or reads are not linearizable");
    report(
        requests,
        request -> request.function().equals("cas"),
        tookEffect.and(request -> request.reply().outcome().equals(Outcome.ok(casFalse))),
        "no cas was applied twice",
        "were answered 'false' although no other request changed the key, and took effect: the"
            + " request was sent twice, so disable retries");
    report(
        requests,
        request ->
            request.reply().outcome() instanceof Outcome.Ok(Value output)
                && !output.equals(casFalse),
        tookEffect.negate(),
        "no acknowledged write was lost",
        "were acknowledged but lost: the system loses data, or 'ok' is sent before the command is"
            + " committed and synced");
  }

  /// @param applies selects the requests to which this check applies
  private void report(
      List<Request> sent,
      Predicate<Request> applies,
      Predicate<Request> fails,
      String passMessage,
      String failMessage) {
    List<Request> applicable = sent.stream().filter(applies).toList();
    if (applicable.isEmpty()) {
      warn("no reply of this kind occurred, so this is untested: " + passMessage);
      return;
    }
    List<Request> failing = applicable.stream().filter(fails).toList();
    String examples =
        failing.stream()
            .limit(MAX_EXAMPLES)
            .map(request ->
                "%s of key %d through %s, reply: %s"
                    .formatted(
                        request.function(),
                        request.key(),
                        request.node(),
                        describe(request.reply())))
            .collect(Collectors.joining("; "));
    if (failing.isEmpty()) {
      report(true, "%s (%,d requests)".formatted(passMessage, applicable.size()));
    } else {
      reportMeaning(
          "%,d of %,d requests %s. For example: %s"
              .formatted(failing.size(), applicable.size(), failMessage, examples));
    }
  }
}
