package dev.labrys.lab;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.experiment.ScriptedCluster;
import dev.labrys.history.Seed;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.store.RaftVariant;
import dev.labrys.record.node.Event;
import dev.labrys.sim.Randoms;
import dev.labrys.sim.SimNode;
import dev.labrys.sim.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// A Raft cluster controlled by a test.
///
/// Commands are proposed without a reply and may get lost; only the test proposes them again. A
/// server that is stopped loses all unsynced data.
final class RaftLab {
  /// The time within which the labs expect an election to be over.
  static final long ELECTION_MILLIS = 1_000;

  private static final int LEADER_CHECKS = 10;

  /// The timeout of a test, in simulated time.
  private static final long TIMEOUT_MILLIS = 120_000;

  private final ScriptedCluster cluster;
  private final Simulation simulation;
  private final Activity activity = new Activity();
  private final RandomGenerator random;
  private final TreeSet<Integer> connected;
  private final List<Agreement> underWay = new ArrayList<>();
  private Network network;
  private int commands;
  private int preferred;

  /// Creates a cluster without snapshots.
  RaftLab(LabRun run, Network network) {
    this(run, network, 0);
  }

  /// @param snapshotEntries the number of entries between snapshots
  RaftLab(LabRun run, Network network, int snapshotEntries) {
    int size = run.test().servers();
    RaftSetup setup =
        new RaftSetup(
            RaftOptions.parse(run.raftOptions(snapshotEntries)), RaftVariant.of(run.replicas()));
    this.network = network;
    cluster = new ScriptedCluster(setup, size, size, new Seed(run.seed()));
    simulation = cluster.simulation();
    simulation.observe(activity);
    // Slow disks widen the window in which a server that replies too early can lose data.
    simulation
        .nodes()
        .forEach(node -> node.disk().set(NodeConditions.Disk.HEALTHY, 2 * LabRun.MILLI));
    random = simulation.random("lab");
    connected = new TreeSet<>(cluster.nodes());
    updateLinks();
  }

  /// Changes the quality of the network.
  void network(Network changed) {
    network = changed;
    updateLinks();
    if (changed == Network.REORDERING) {
      simulation.after(10 * LabRun.MILLI, () -> network(network));
    }
  }

  private void updateLinks() {
    cluster.partition(List.of(connected), () -> Optional.of(network.draw(random)));
  }

  Activity activity() {
    return activity;
  }

  SimNode node(int server) {
    return cluster.node(server);
  }

  /// Returns a random number from 0 to `bound`, exclusive.
  int below(int bound) {
    return Randoms.index(random, bound);
  }

  /// Returns true with a probability of `permille` in a thousand.
  boolean permille(int permille) {
    return Randoms.permille(random, permille);
  }

  int size() {
    return cluster.nodes().size();
  }

  /// Returns the server `number`, counted from 0 and modulo the number of servers.
  int server(int number) {
    return cluster.nodes().get(number % size());
  }

  /// Returns the server `places` after `server`, wrapping around.
  int after(int server, int places) {
    return server(server - 1 + places);
  }

  /// Returns a random server.
  int anyServer() {
    return server(below(size()));
  }

  long nowMillis() {
    return simulation.nowNanos() / LabRun.MILLI;
  }

  void sleep(long millis) {
    simulation.run(millis * LabRun.MILLI);
    if (nowMillis() > TIMEOUT_MILLIS) {
      throw new LabFailure("the test timed out");
    }
  }

  // Faults.

  void disconnect(int server) {
    connected.remove(server);
    updateLinks();
  }

  void connect(int server) {
    connected.add(server);
    updateLinks();
  }

  /// Returns whether the server is connected to the others.
  boolean isConnected(int server) {
    return connected.contains(server);
  }

  boolean isUp(int server) {
    return node(server).isUp();
  }

  /// Stops a server by a power loss.
  void crash(int server) {
    disconnect(server);
    node(server).losePower();
  }

  /// Starts a stopped server and connects it.
  void revive(int server) {
    node(server).start();
    connect(server);
  }

  /// Restarts a server.
  void restart(int server) {
    crash(server);
    revive(server);
  }

  void restartAll() {
    cluster.nodes().forEach(this::crash);
    cluster.nodes().forEach(this::revive);
  }

  // Commands.

  /// Returns a new, unique command.
  String command() {
    return "x" + ++commands;
  }

  /// Proposes `command` to `server`, and returns its entry; empty if the server does not lead.
  Optional<Event.Entry> start(int server, String command) {
    return cluster.isLeader(server) ? cluster.propose(server, command) : Optional.empty();
  }

  /// Proposes a new command to a server that must be the leader.
  Event.Entry startAt(int leader) {
    return start(leader, command())
        .orElseThrow(() -> new LabFailure("n%d is not the leader".formatted(leader)));
  }

  /// Starts an agreement of `servers` servers on a new command, without waiting for it.
  Agreement agreeing(int servers, Agreement.Retry retry) {
    Agreement agreement = new Agreement(this, command(), servers, retry, preferred++);
    underWay.add(agreement);
    return agreement;
  }

  /// Waits for an agreement of `servers` servers on `command`, without a retry. Returns its index.
  long agreeAtOnce(String command, int servers) {
    Agreement agreement = new Agreement(this, command, servers, Agreement.Retry.NEVER, preferred++);
    underWay.add(agreement);
    await(agreement);
    return agreement.index();
  }

  /// Waits for an agreement of `servers` servers on a new command, without a retry. Returns its
  /// index.
  long agreeAtOnce(int servers) {
    return agreeAtOnce(command(), servers);
  }

  /// Waits for an agreement of `servers` servers on a new command, with retries. Returns its index.
  long agree(int servers) {
    Agreement agreement = agreeing(servers, Agreement.Retry.ALWAYS);
    await(agreement);
    return agreement.index();
  }

  /// Waits for `agreement` while the others progress.
  void await(Agreement agreement) {
    poll();
    while (underWay.contains(agreement)) {
      sleep(Agreement.POLL_MILLIS);
      poll();
    }
  }

  /// Waits for all agreements that were started.
  void awaitAll() {
    while (!underWay.isEmpty()) {
      await(underWay.getFirst());
    }
  }

  private void poll() {
    underWay.removeIf(Agreement::poll);
  }

  /// Returns whether at least `servers` servers have applied this entry.
  boolean isApplied(Event.Entry entry, int servers) {
    return activity.isApplied(entry) && activity.serversThatApplied(entry.index()) >= servers;
  }

  /// The labs' `wait`: waits until `servers` servers have applied the entry `index`.
  void awaitEntry(long index, int servers) {
    while (activity.serversThatApplied(index) < servers) {
      sleep(Agreement.POLL_MILLIS);
    }
  }

  // Queries.

  private long term(int server) {
    return cluster.status(server).term();
  }

  /// Returns the leader of the latest term among the connected servers, after waiting for some 5
  /// seconds at most.
  int leader() {
    for (int check = 0; check < LEADER_CHECKS; check++) {
      sleep(450 + below(100));
      NavigableMap<Long, Integer> leaders = leadersByTerm();
      if (!leaders.isEmpty()) {
        return leaders.lastEntry().getValue();
      }
    }
    throw new LabFailure("no leader was elected among " + connected);
  }

  private NavigableMap<Long, Integer> leadersByTerm() {
    NavigableMap<Long, Integer> leaders = new TreeMap<>();
    for (int server : connected) {
      if (cluster.isLeader(server)) {
        leaders.put(term(server), server);
      }
    }
    return leaders;
  }

  /// Requires that no connected server is a leader.
  void requireNoLeader() {
    if (!leadersByTerm().isEmpty()) {
      throw new LabFailure(
          "no majority is connected, but %s leads"
              .formatted(leadersByTerm().lastEntry().getValue()));
    }
  }

  /// Returns the term of all connected servers, which must be equal.
  long agreedTerm() {
    long term = 0;
    for (int server : connected) {
      if (term != 0 && term(server) != term) {
        throw new LabFailure(
            "servers disagree on the term: %s"
                .formatted(connected.stream().map(this::inTerm).toList()));
      }
      term = term(server);
    }
    return term;
  }

  private String inTerm(int server) {
    return "%s in %d".formatted(server, term(server));
  }

  /// Requires that no server has applied the entry `index`.
  void requireNotApplied(long index, String why) {
    if (activity.serversThatApplied(index) > 0) {
      throw new LabFailure(
          "entry %d was applied by %d servers %s"
              .formatted(index, activity.serversThatApplied(index), why));
    }
  }

  List<Integer> servers() {
    return cluster.nodes();
  }
}
