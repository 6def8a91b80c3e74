package dev.labrys.simulator.server;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeConditions.Stall;
import dev.labrys.cluster.NodeConditions.Timers;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Tactic;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.membership.MemberRejoins;
import dev.labrys.cluster.time.Ticker;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.UnexpectedExit;
import dev.labrys.history.record.node.Situation;
import dev.labrys.simulator.CrashPoints;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimNode;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.linux.SimProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Simulated machines that are operated like real ones. Methods that wait do so in virtual time, on
/// the [#fibers].
public final class ServerCluster
    implements MemberRejoins.Members,
        Cluster.Addressable,
        Cluster.Supervised,
        Cluster.Storage,
        Cluster.AbortableStart {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int QUOTED_LINES = 5;

  private final Simulation simulation;
  private final SimCluster hardware;
  private final ServerSystem system;
  private final ServerNodes machines;
  private final Fibers fibers;
  private final Program program;
  private final Capabilities capabilities;
  private final MemberRejoins rejoins;
  private final List<Member> members;
  private BiConsumer<NodeId, Release> onReleaseChange = (_, _) -> {};
  private Consumer<NodeId> onRoleChange = _ -> {};
  private Set<NodeId> requestedMembers = Set.of();

  public ServerCluster(Simulation simulation, SimCluster hardware, ServerSystem system)
      throws IOException {
    this.simulation = simulation;
    this.hardware = hardware;
    this.system = system;
    this.capabilities = system.capabilities();
    this.machines = (ServerNodes) simulation.processes().orElseThrow();
    this.fibers = new Fibers(simulation);
    this.program = system.program(new SimDialer(simulation, machines, fibers));
    this.rejoins = new MemberRejoins(program);
    this.members = simulation.nodes().stream().map(Member::new).toList();
    machines.launchWith(node -> members.get(node - 1).launch());
  }

  public Fibers fibers() {
    return fibers;
  }

  public Program program() {
    return program;
  }

  /// Starts all nodes, and sets the cluster up. As on real machines, the run begins when there is a
  /// leader.
  public void start() throws IOException {
    simulation.prepare(() -> {
      simulation.start();
      for (Member member : members) {
        member.awaitReady();
      }
      setUp();
      long deadline = fibers.nanos() + runbook().timeout().toNanos();
      while (system.reportsStatus() && leader().isEmpty() && fibers.nanos() < deadline) {
        fibers.sleep(pollInterval());
      }
    });
  }

  /// Returns whether faults wait until a node that starts is ready, as on real machines. They don't
  /// if the simulator sees the steps of the nodes, so that they can hit any of those.
  public boolean awaitsStarts() {
    return !capabilities.has(Capability.OBSERVE_STEPS);
  }

  /// Starts all nodes at time 0, so that faults can hit their first start.
  public void startCold() {
    simulation.start();
    setUpInBackground();
  }

  /// Retries the setup of the cluster in the background. If it never succeeds, clients see an
  /// outage.
  private void setUpInBackground() {
    fibers.perform("setup", 0, this::setUp, failure -> failure.ifPresent(_ -> setUpInBackground()));
  }

  private void setUp() throws IOException {
    runbook().perform(runbook().setup(), List.copyOf(members));
  }

  private Member member(NodeId id) {
    return members.get(nodes().indexOf(id));
  }

  @Override
  public void act(NodeAction action, NodeId id) throws IOException {
    Member member = member(id);
    if (action == NodeAction.START && (member.node.isUp() || rejoins.isAbsent(id))) {
      return;
    }
    if (action == NodeAction.START && member.isJoining) {
      // A simulated start takes no time, so it could overtake the news of its own addition.
      member.isJoining = false;
      fibers.sleep(system.electionTimeout().dividedBy(2));
    }
    if (action == NodeAction.STOP && member.node.isUp()) {
      member.terminate();
    }
    member.isRetrying = false;
    hardware.act(action, id);
    if (action != NodeAction.RESUME && !member.node.isUp()) {
      member.halting = new CompletableFuture<>();
    }
    // A server may hang or exit on a faulty disk, and is started again when that is healed.
    if (action == NodeAction.START
        && awaitsStarts()
        && member.conditions.disk() == NodeConditions.Disk.HEALTHY
        && member.conditions.syncDelayNanos() == 0) {
      member.awaitReady();
      member.applyStall();
    }
  }

  @Override
  public void expectHalt(NodeId id) {
    member(id).halting.complete(true);
  }

  @Override
  public void setConditions(NodeId id, NodeConditions conditions) throws IOException {
    conditions.require(capabilities);
    // If the driver can stall threads, the timers of the kernel and of the gateway keep running.
    Timers timers =
        capabilities.has(Capability.STALL_THREADS)
            ? Timers.drifting(conditions.timers().driftMillionths())
            : conditions.timers();
    hardware.setConditions(id, conditions.with(WallClock.ACCURATE).with(timers));
    member(id).conditions = conditions;
    member(id).applyStall();
  }

  @Override
  public boolean members(SortedSet<NodeId> wanted, SortedSet<NodeId> learners) throws IOException {
    if (!wanted.equals(requestedMembers)) {
      requestedMembers = Set.copyOf(wanted);
      hardware.crashPoints().begin(CrashPoints.Activity.MEMBERSHIP_CHANGE);
    }
    return rejoins.change(this, wanted, learners);
  }

  @Override
  public Constraints constraints() {
    return Constraints.polledEvery(pollInterval());
  }

  /// Returns how often to poll the nodes. A status costs a server as much as several requests, but
  /// faults that are aimed at a step, such as a node's first as leader, need a recent one.
  private Duration pollInterval() {
    if (capabilities.has(Capability.OBSERVE_STEPS)) {
      return MIN_POLL_INTERVAL;
    }
    return Duration.ofNanos(
        Math.clamp(
            system.electionTimeout().toNanos() / 2,
            MIN_POLL_INTERVAL.toNanos(),
            MAX_POLL_INTERVAL.toNanos()));
  }

  @Override
  public void transfer(NodeId id) throws IOException {
    capabilities.require(Capability.TRANSFER_LEADERSHIP);
    if (capabilities.has(Capability.OBSERVE_STEPS)) {
      leader().ifPresent(leader -> hardware.reportHandover(leader, id));
    }
    program.transfer(List.copyOf(members), id);
  }

  @Override
  public void takeSnapshot(NodeId id) throws IOException {
    capabilities.require(Capability.TAKE_SNAPSHOTS);
    hardware.crashPoints().begin(CrashPoints.Activity.SNAPSHOT);
    program.takeSnapshot(id, member(id)::address);
  }

  @Override
  public Optional<NodeStatus> status(NodeId id) {
    return status(id, Program.STATUS_TIMEOUT);
  }

  @Override
  public Optional<NodeStatus> status(NodeId id, Duration timeout) {
    return state(id) == NodeState.RUNNING ? member(id).status.get(timeout) : Optional.empty();
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits(NodeId id) {
    return Stream.generate(member(id).exits::poll).takeWhile(Objects::nonNull).toList();
  }

  @Override
  public Optional<String> takeCrashLine(NodeId id) {
    return Optional.ofNullable(member(id).crashLines.poll());
  }

  @Override
  public void expectShutdown(NodeId id) {
    member(id).isStopping = true;
  }

  @Override
  public void emptyData(NodeId id) {
    member(id).node.disk().restore(Map.of());
    member(id).isJoining = true;
  }

  @Override
  public boolean completesRemovals() {
    return MemberRejoins.areNeeded(program);
  }

  @Override
  public Runbook runbook() {
    return program.runbook();
  }

  @Override
  public Runbook.Access access(NodeId id) {
    return member(id);
  }

  @Override
  public void select(NodeId id, Release release) {
    member(id).selected = release;
  }

  @Override
  public void onReleaseChange(BiConsumer<NodeId, Release> listener) {
    onReleaseChange = listener;
  }

  @Override
  public Address address(NodeId id, Party viewer) {
    return SimDialer.address(member(id).node.number());
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public List<NodeId> nodes() {
    return hardware.nodes();
  }

  @Override
  public NodeState state(NodeId id) {
    return hardware.state(id);
  }

  @Override
  public void network(Map<DirectedLink, LinkState> links) {
    hardware.network(links);
  }

  @Override
  public Optional<Set<DirectedLink>> usedLinks() {
    return hardware.usedLinks();
  }

  @Override
  public void setTactics(List<Tactic> tactics) {
    hardware.setTactics(tactics);
  }

  @Override
  public void afterNext(Optional<Situation> situation, BiConsumer<NodeId, NodeId> listener) {
    hardware.afterNext(situation, listener);
  }

  @Override
  public void campaign(NodeId id) {
    capabilities.require(Capability.START_ELECTIONS);
  }

  @Override
  public void onRoleChange(Consumer<NodeId> listener) {
    onRoleChange = listener;
  }

  @Override
  public boolean owesReplies() {
    return false;
  }

  @Override
  public void onTriggeredCrash(Consumer<NodeId> listener) {
    hardware.onTriggeredCrash(listener);
  }

  @Override
  public void onDamage(BiConsumer<NodeId, FaultEffect> listener) {
    hardware.onDamage(listener);
  }

  @Override
  public void onRepair(Consumer<NodeId> listener) {
    hardware.onRepair(listener);
  }

  @Override
  public boolean mayHaveDisabledItself(NodeId id) {
    return hardware.mayHaveDisabledItself(id);
  }

  @Override
  public void close() {
    fibers.close();
  }

  /// One node through all its restarts.
  private final class Member implements Runbook.Access {
    private final SimNode node;
    private final Queue<UnexpectedExit> exits = new ArrayDeque<>();
    private final Queue<String> crashLines = new ArrayDeque<>();
    private Release selected = runbook().initial();
    private Release release = selected;
    private Stall stall = Stall.NONE;
    private NodeConditions conditions = NodeConditions.DEFAULT;

    /// A future that is complete from the announcement of a halt until the node is down.
    private CompletableFuture<Boolean> halting = new CompletableFuture<>();

    private boolean isStopping;
    private boolean isJoining;
    private boolean isRetrying;
    private boolean hasLoggedCrash;
    private StatusCache status = newStatusCache();

    Member(SimNode node) {
      this.node = node;
    }

    Server.Setup launch() {
      if (release != selected) {
        release = selected;
        onReleaseChange.accept(id(), release);
      }
      stall = Stall.NONE;
      isStopping = rejoins.isAbsent(id());
      hasLoggedCrash = false;
      status = newStatusCache();
      long life = node.incarnation();
      // The outputs before these events may trigger a crash, and then they never happen.
      Consumer<Runnable> afterStep =
          task ->
              simulation.after(
                  0,
                  () -> {
                    if (node.incarnation() == life) {
                      task.run();
                    }
                  });
      return new Server.Setup(
          program.launch(placement()),
          program.as(Program.Portable.class).gateway(placement(), Server.GATEWAY),
          line -> {
            if (program.crashMessages().stream().anyMatch(line::contains)) {
              afterStep.accept(() -> logCrash(line));
            }
          },
          code -> afterStep.accept(() -> exit(code)),
          () -> conditions.clock());
    }

    private Placement placement() {
      return new Placement(id(), nodes(), program, release);
    }

    private Server server() {
      return machines.server(node.number());
    }

    private String tail(int lines) {
      return String.join("\n", server().tail(lines));
    }

    private StatusCache newStatusCache() {
      return new StatusCache(fibers, pollInterval().dividedBy(2), this::ask, this::changeRole);
    }

    private Optional<NodeStatus> ask(Duration timeout) {
      Server asked = server();
      Optional<NodeStatus> status = program.status(this, timeout);
      return asked.stopped.isDone() ? Optional.empty() : status;
    }

    private void changeRole(NodeStatus reported) {
      Server server = server();
      if (capabilities.has(Capability.OBSERVE_STEPS)) {
        node.enqueue(server.task(() -> server.estimate(reported)));
      }
      onRoleChange.accept(id());
    }

    private void logCrash(String line) {
      if (!hasLoggedCrash && !node.hasDiskError()) {
        hasLoggedCrash = true;
        String output = tail(Integer.MAX_VALUE);
        crashLines.add(
            output.contains(line)
                ? NodeLog.firstMessage(output.substring(output.lastIndexOf(line)))
                : line);
      }
    }

    /// Handles an exit of the server. It is not recorded as unexpected after a disk error, because
    /// a server may exit after a failed sync.
    private void exit(int code) {
      String output = tail(Integer.MAX_VALUE);
      UnexpectedExit exit =
          new UnexpectedExit(
              OptionalInt.of(code), false, output, node.incarnation() + 1, isStopping);
      if (!node.hasDiskError() && !(isStopping && exit.hasShutdownCode())) {
        exits.add(exit);
      }
      boolean isUnexpected = !isStopping && !node.hasDiskError();
      // Nobody else repeats a start that was not awaited, to see whether it fails again.
      isRetrying = isUnexpected && !awaitsStarts() && !isRetrying && !server().ready.isDone();
      node.kill();
      if (isRetrying) {
        node.start();
      }
    }

    /// Waits until the server is ready, or is about to be halted. A trigger may restart the node
    /// meanwhile.
    void awaitReady() throws IOException {
      long deadline = fibers.nanos() + runbook().timeout().toNanos();
      while (!server().ready.getNow(false) && !(halting.isDone() && node.isUp())) {
        if (!node.isUp()
            || !fibers.await(CompletableFuture.anyOf(server().ready, halting), deadline)) {
          throw new IOException(
              "%s %s. Its last output:%n%s"
                  .formatted(
                      id(),
                      node.isUp()
                          ? "did not start within "
                              + Durations.format(runbook().timeout().toNanos())
                          : "exited during startup",
                      tail(QUOTED_LINES)));
        }
      }
    }

    void terminate() {
      isStopping = true;
      node.enqueue(server().task(server().process::terminate));
      node.resume();
      fibers.await(server().stopped, fibers.nanos() + STOP_TIMEOUT.toNanos());
    }

    void applyStall() {
      Stall next = conditions.timers().stall();
      if (next != stall && node.isUp() && capabilities.has(Capability.STALL_THREADS)) {
        stall = next;
        ServerProcess process = server().process;
        node.enqueue(server().task(() -> process.stall(next)));
      }
    }

    @Override
    public String run(Function<NodeSetup, List<String>> command, Duration timeout)
        throws IOException {
      if (!node.isUp()) {
        throw new IOException(id() + " is down");
      }
      List<String> words = command.apply(placement());
      List<String> output = new ArrayList<>();
      CompletableFuture<SimProcess> started = new CompletableFuture<>();
      CompletableFuture<Integer> code = started.thenCompose(SimProcess::onExit);
      Server server = server();
      node.enqueue(server.task(() -> started.complete(server.execute(words, output::add))));
      if (!fibers.await(
              CompletableFuture.anyOf(code, server.stopped), fibers.nanos() + timeout.toNanos())
          && !server.stopped.isDone()) {
        node.enqueue(server.task(() -> started.join().signal(SimProcess.SIGKILL)));
      }
      if (code.getNow(1) != 0) {
        String last = output.isEmpty() ? "" : output.getLast();
        throw new IOException(
            "%s has failed or timed out: %s"
                .formatted(Path.of(words.getFirst()).getFileName(), last));
      }
      return String.join("\n", output);
    }

    @Override
    public Map<String, String> lastLines(Pattern pattern, UnaryOperator<String> topic) {
      return server().lastLines(pattern, topic);
    }

    @Override
    public NodeId id() {
      return NodeId.numbered(node.number());
    }

    @Override
    public List<NodeId> nodes() {
      return hardware.nodes();
    }

    @Override
    public Address address(String port) {
      return SimDialer.direct(node.number(), port);
    }

    @Override
    public Release release() {
      return release;
    }

    @Override
    public Ticker ticker() {
      return fibers;
    }

    @Override
    public boolean acceptsClients() {
      return node.isUp() && server().acceptsClients();
    }
  }
}
