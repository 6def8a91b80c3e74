package dev.labrys.harness.explain.story;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.Story;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Completes the steps of a [Story] with their context, their messages and the nodes' states.
final class StoryDetails {
  private static final String AUDIT_HINT =
      "The final audit has shown this. It reads through each node, and may move the"
          + " leadership there, which can trigger a bug as a fault does.";

  /// The number of moments and of printed lines that are kept on each side of a step.
  private static final int CONTEXT = 12;

  private static final int MAX_COLUMNS = 12;
  private static final int MAX_DETAILS = 4;
  private static final long OUTPUT_NANOS = 500_000_000;

  private final Facts facts;
  private final FactSelector selection;
  private final FactWording wording;
  private final RunReport report;
  private final RunEvents events;
  private final ReplayedExecution execution;
  private final CausalSlice slice;
  private final List<Moment> moments;
  private final long originNanos;
  private final boolean hasMemberChanges;

  /// The times at which each node has reported its status.
  private final Map<String, NavigableSet<Long>> polls = new HashMap<>();

  /// A message and its receiver, which is null if it has not arrived.
  private record Delivery(Message message, @Nullable Moment receiver) {}

  StoryDetails(Facts facts, FactSelector selection) {
    this.facts = facts;
    this.selection = selection;
    this.report = facts.report();
    this.events = facts.events();
    this.execution = facts.execution();
    this.slice = selection.slice;
    this.wording = new FactWording(report.run().nodes(), !execution.hasEstimates());
    this.moments = execution.moments().stream().filter(Moment::isEventful).toList();
    this.originNanos = events.origin().monotonicNanos();
    this.hasMemberChanges = moments.stream().anyMatch(Moment::changesMembers);
  }

  Story story() {
    List<CandidateLine> selected = selection.steps();
    List<Long> indexes = columns(selected);
    Map<Delivery, Boolean> deliveries = new LinkedHashMap<>();
    List<Story.Step> steps = new ArrayList<>();
    Moment[] latest = new Moment[report.run().nodes()];
    int next = 0;
    long delivered = 0;
    for (CandidateLine line : withContext(selected)) {
      long order = order(line);
      for (; next < moments.size() && moments.get(next).order <= order; next++) {
        latest[moments.get(next).node - 1] = moments.get(next);
      }
      Moment moment = line.moment();
      boolean isContext = line.kind().isContext();
      long omitted = next == 0 || isContext ? 0 : moments.get(next - 1).deliveries - delivered;
      delivered += omitted;
      if (moment != null) {
        deliveries(line, moment)
            .forEach(delivery -> deliveries.merge(delivery, isContext, Boolean::logicalAnd));
        omitted -= omitted > 0 && moment.received != null ? 1 : 0;
      }
      // Other nodes may have acted while the last step waited for its disk.
      List<Story.Replica> replicas =
          replicas(
              line.kind() == Story.Kind.VIOLATION && !execution.has(Feature.UNORDERED)
                  ? lastMoments()
                  : latest,
              line,
              indexes);
      steps.add(
          new Story.Step(
              line.nanos(),
              order,
              line.node(),
              line.kind(),
              wording.of(line.fact()),
              moment == null ? List.of() : details(moment, line.kind()),
              moment == null || moment.isCrash() ? 0 : moment.step,
              moment == null || isContext ? List.of() : facts.log(moment),
              omitted,
              replicas,
              exchanges(line),
              Optional.ofNullable(moment).flatMap(this::origin)));
    }
    List<Story.Message> messages =
        deliveries.entrySet().stream()
            .map(entry -> message(entry.getKey(), entry.getValue()))
            .toList();
    return new Story(
        facts.violation(),
        facts.rule(),
        indexes,
        steps,
        messages,
        notes(Predicate.not(StoryDetails::isBackground)),
        notes(StoryDetails::isBackground),
        isWithoutFaults() && isInAudit() ? List.of(AUDIT_HINT) : List.of(),
        List.of(),
        isWithoutFaults());
  }

  private boolean isWithoutFaults() {
    return !facts.faults().hasBegunBy(beginNanos(facts.violation()));
  }

  private boolean isInAudit() {
    long auditNanos = facts.events().start(Entry.Phase.REPLICA_AUDIT).orElse(Long.MAX_VALUE);
    return auditNanos <= beginNanos(facts.violation());
  }

  /// Returns when a violation began. A request or a start may precede the fault that spoils it, so
  /// only an outage begins before it is certain.
  private static long beginNanos(Violation violation) {
    return violation.kind() == Violation.Kind.NO_RECOVERY
            || violation.kind() == Violation.Kind.STUCK_REPLICA
        ? violation.onsetNanos()
        : violation.timeNanos();
  }

  private List<String> notes(Predicate<Fact> filter) {
    return selection.notes.stream().filter(filter).map(wording::of).toList();
  }

  private static boolean isBackground(Fact note) {
    return note instanceof Fact.Adversary || note instanceof Fact.ChangedSettings;
  }

  /// Returns where a queued reply was produced, or else the message that a moment receives.
  private Optional<Story.Origin> origin(Moment moment) {
    return moment.sent.stream()
        .map(message -> message.origin)
        .filter(origin -> origin.step < moment.step)
        .min(Comparator.comparingLong(origin -> origin.step))
        .or(() -> Optional.ofNullable(moment.received).map(message -> message.origin))
        .map(origin -> new Story.Origin(origin.node, origin.nanos - originNanos, origin.step));
  }

  private List<Story.Exchange> exchanges(CandidateLine line) {
    List<Story.Exchange> exchanges = new ArrayList<>();
    if (line.fact() instanceof Fact.Call call) {
      String node = facts.record().history().routes().get(call.operation().index()).lastNode();
      boolean hasReply = call.operation().isOk() && !call.isPending();
      exchanges.add(
          new Story.Exchange(
              hasReply ? events.setup().nodes().indexOf(node) + 1 : 0,
              true,
              FactWording.label(call)));
    } else if (line.fact() instanceof Fact.Step step) {
      if (step.moment().input instanceof Input.Request && !step.moment().isContinuation) {
        exchanges.add(new Story.Exchange(line.node(), false, "request"));
      }
      if (!step.moment().replies.isEmpty()) {
        exchanges.add(
            new Story.Exchange(
                line.node(),
                true,
                step.remarks().stream()
                    .filter(Fact.Call.class::isInstance)
                    .map(call -> FactWording.label((Fact.Call) call))
                    .findFirst()
                    .orElse("reply")));
      }
    }
    return exchanges;
  }

  private List<CandidateLine> withContext(List<CandidateLine> selected) {
    Set<CandidateLine> all = new LinkedHashSet<>(selected);
    Set<Moment> shown =
        selected.stream()
            .map(CandidateLine::moment)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    selected.forEach(line -> addContext(line, shown, all));
    return all.stream()
        .sorted(
            Comparator.comparingLong(this::order)
                .thenComparingLong(CandidateLine::nanos)
                .thenComparing(CandidateLine::kind)
                .thenComparing(line -> !(line.fact() instanceof Fact.Stop)))
        .toList();
  }

  private Moment[] lastMoments() {
    Moment[] last = new Moment[report.run().nodes()];
    moments.forEach(moment -> last[moment.node - 1] = moment);
    return last;
  }

  private List<Story.Replica> replicas(Moment[] latest, CandidateLine line, List<Long> indexes) {
    return IntStream.range(0, latest.length)
        .mapToObj(i ->
            latest[i] == null
                ? observed(report.nodes().get(i).name(), line.nanos(), indexes.size())
                : replica(latest[i], line.nanos(), indexes))
        .toList();
  }

  /// Other events come before the moments at their time, which they may have caused.
  private long order(CandidateLine line) {
    if (line.moment() != null) {
      return line.moment().order;
    }
    int next = position(line);
    return next < moments.size()
        ? moments.get(next).order - 1
        : moments.isEmpty() ? 0 : moments.getLast().order + 1;
  }

  /// Returns the position of a line's moment, or else of the first moment after it.
  private int position(CandidateLine line) {
    Moment own = line.moment();
    boolean isAfterItsTime =
        line.kind() == Story.Kind.VIOLATION
            || line.kind() == Story.Kind.OUTPUT
            // If the story has no steps of the nodes, the line of a fault also covers the stops and
            // starts at that instant, and so follows them.
            || (!facts.hasSteps() && slice.ranks().isEmpty());
    long nanos = originNanos + line.nanos() + (isAfterItsTime ? 1 : 0);
    int low = 0;
    for (int high = moments.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (own == null ? moments.get(middle).nanos < nanos : moments.get(middle).order < own.order) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    // The state after a fault includes the crashes that it causes.
    while (own == null
        && low < moments.size()
        && moments.get(low).isCrash()
        && moments.get(low).nanos == nanos) {
      low++;
    }
    return low;
  }

  private void addContext(CandidateLine line, Set<Moment> shown, Set<CandidateLine> all) {
    int position = position(line);
    for (Moment moment :
        moments.subList(
            Math.max(0, position - CONTEXT), Math.min(moments.size(), position + CONTEXT + 1))) {
      if (shown.add(moment)) {
        all.add(
            new CandidateLine(
                0,
                moment.nanos - originNanos,
                moment.node,
                Story.Kind.CONTEXT,
                moment.isCrash()
                    ? facts.stop(moment)
                    : new Fact.Step(moment, NodeActionDeriver.of(execution, moment), List.of())));
      }
    }
    IntStream.range(0, report.nodes().size())
        .boxed()
        .flatMap(i ->
            report.nodes().get(i).log().stream()
                .filter(printed -> Math.abs(printed.timeNanos() - line.nanos()) <= OUTPUT_NANOS)
                .map(printed ->
                    new CandidateLine(
                        0,
                        printed.timeNanos(),
                        i + 1,
                        Story.Kind.OUTPUT,
                        new Fact.Logged(report.nodes().get(i).name(), printed.text(), 1, 0))))
        .sorted(Comparator.comparingLong(printed -> Math.abs(printed.nanos() - line.nanos())))
        .limit(2 * CONTEXT)
        .forEach(all::add);
  }

  /// Returns the messages that a step consists of.
  private Stream<Delivery> deliveries(CandidateLine line, Moment moment) {
    List<Moment> receipts = new ArrayList<>(List.of(moment));
    if (moment.isElected() && !line.kind().isContext()) {
      receipts.addAll(execution.ballots(moment));
    } else if (moment.after.commitIndex() > moment.before.commitIndex()
        && line.kind() != Story.Kind.CONTEXT
        && line.rank() <= CandidateLine.CAUSE) {
      receipts.addAll(execution.acknowledgments(moment));
    }
    Stream<Message> others =
        Stream.concat(
            moment.handled().flatMap(message -> Stream.of(message, message.response)),
            line.kind() != Story.Kind.EVENT ? moment.sent.stream() : Stream.empty());
    return Stream.concat(
        receipts.stream()
            .filter(receipt -> receipt.received != null)
            .map(receipt -> new Delivery(Objects.requireNonNull(receipt.received), receipt)),
        others
            .filter(Objects::nonNull)
            .filter(message -> !message.equals(moment.received))
            .map(message -> new Delivery(message, message.receiver)));
  }

  private Story.Message message(Delivery delivery, boolean isContext) {
    Message message = delivery.message();
    Moment receiver = delivery.receiver();
    String fate =
        receiver != null
            ? "received by n%d at %s"
                .formatted(message.to, Seconds.format(receiver.nanos - originNanos, 3))
            : (message.isDropped ? "lost on its way to n" : "still on its way to n") + message.to;
    return new Story.Message(
        message.from(),
        message.to,
        message.sender.order,
        receiver != null
            ? receiver.order
            : message.isDropped ? Story.Message.LOST : Story.Message.IN_FLIGHT,
        RaftWording.kind(message.summary),
        Stream.of(
                RaftWording.name(message.summary),
                "sent by n%d at %s, %s"
                    .formatted(
                        message.from(), Seconds.format(message.sentNanos - originNanos, 3), fate),
                message.fields,
                message.source)
            .filter(text -> !text.isEmpty())
            .toList(),
        isContext);
  }

  /// Returns what the adapter has said about the messages of a moment. An ordinary step omits their
  /// sources, and the messages that nothing depends on.
  private List<String> details(Moment moment, Story.Kind kind) {
    boolean isBrief = kind == Story.Kind.EVENT;
    Set<String> seen = new HashSet<>();
    return Stream.concat(
            Stream.ofNullable(moment.received),
            moment.sent.stream()
                .filter(message -> !isBrief || message.request != null || slice.dependsOn(message)))
        .filter(message ->
            isBrief
                ? !message.fields.isEmpty()
                    && (!message.summary.isOk() || message.summary.index() == 0)
                    && message.summary.kind() != Summary.Kind.VOTE_RESPONSE
                : !(message.fields + message.source).isEmpty())
        .filter(message -> seen.add(message.summary + message.fields))
        .limit(MAX_DETAILS)
        .map(message ->
            "%s n%d->n%d %s%s"
                .formatted(
                    RaftWording.kind(message.summary),
                    message.from(),
                    message.to,
                    message.fields,
                    isBrief || message.source.isEmpty() ? "" : " from " + message.source))
        .toList();
  }

  /// Chooses the entries to show: those of the violation, those that the steps change, and their
  /// neighbors.
  private List<Long> columns(List<CandidateLine> selected) {
    if (!execution.has(Feature.LOG) || moments.isEmpty()) {
      return List.of();
    }
    long max = moments.stream().mapToLong(moment -> moment.after.log().lastIndex()).max().orElse(0);
    Set<Long> wanted = new LinkedHashSet<>(slice.indexes());
    slice.indexes().forEach(index -> wanted.addAll(List.of(index - 1, index + 1)));
    Set<Integer> nodes = new HashSet<>();
    moments.reversed().stream()
        .filter(moment -> nodes.add(moment.node))
        .limit(report.run().nodes())
        .forEach(moment ->
            wanted.addAll(List.of(moment.after.log().lastIndex(), moment.after.commitIndex())));
    selected.stream()
        .map(CandidateLine::moment)
        .filter(moment -> moment != null && moment.changesLog())
        .forEach(moment ->
            wanted.addAll(
                List.of(
                    moment.after.log().lastIndex(),
                    moment.before.log().commonPrefix(moment.after.log()) + 1)));
    while (wanted.size() < MAX_COLUMNS) {
      List.copyOf(wanted).forEach(index -> wanted.add(index - 1));
    }
    return wanted.stream()
        .filter(index -> index >= 1 && index <= max)
        .distinct()
        .limit(MAX_COLUMNS)
        .sorted()
        .toList();
  }

  private Story.Replica replica(Moment moment, long nanos, List<Long> indexes) {
    ReplicaState state = moment.after;
    ReplicaState.Log log = state.log();
    Event.Members members = state.members();
    boolean hasState = state.state() != null;
    Optional<Story.Replica> polled =
        execution.has(Feature.STATE) || hasState
            ? Optional.empty()
            : Optional.of(report.nodes().get(moment.node - 1).name())
                // A poll notices the restart of a simulated server only later.
                .filter(node ->
                    !execution.has(Feature.PROCESS)
                        || period(node, nanos)
                            .filter(seen -> seen.condition() == NodePeriod.Condition.DOWN)
                            .isEmpty())
                .map(node -> observed(node, nanos, 0));
    return new Story.Replica(
        isDown(moment, nanos)
            ? "down"
            : hasState
                ? RaftWording.role(state.role())
                : polled.map(Story.Replica::role).orElse(""),
        hasState ? state.term() : polled.map(Story.Replica::term).orElse(Story.Replica.UNKNOWN),
        state.vote(),
        state.commitIndex(),
        execution.has(Feature.APPLY) && (hasState || state.applied() > 0)
            ? state.applied()
            : Story.Replica.UNKNOWN,
        execution.has(Feature.DURABLE) && !moment.isStart() && state.durable() > 0
            ? state.durable()
            : Story.Replica.UNKNOWN,
        hasState && execution.has(Feature.LOG) && !moment.hasConflictingSnapshot()
            ? log.lastIndex()
            : Story.Replica.UNKNOWN,
        hasMemberChanges && members != null ? RaftWording.voters(members) : "",
        indexes.stream()
            .map(index ->
                index <= log.snapshotIndex()
                    ? Story.Replica.COMPACTED
                    : index > log.lastIndex() ? Story.Replica.ABSENT : log.termAt(index))
            .toList(),
        polled.map(Story.Replica::polledNanos).orElse(Story.Replica.UNKNOWN));
  }

  /// Returns the last status of a node that was observed by polling.
  private Story.Replica observed(String node, long nanos, int columns) {
    Optional<NodePeriod> seen = period(node, nanos);
    String role =
        switch (condition(node, nanos)) {
          case LEADER -> "leader";
          case FOLLOWER -> "follower";
          case UNRESPONSIVE -> "reports no status";
          case PAUSED -> "paused";
          case DOWN -> "down";
          case RESPONSIVE, UNKNOWN -> "";
        };
    return Story.Replica.polled(
        role,
        seen.filter(NodePeriod::hasStatus).map(NodePeriod::term).orElse(Story.Replica.UNKNOWN),
        columns,
        seen.filter(NodePeriod::hasStatus)
            .map(_ -> polls(node).floor(nanos))
            .orElse(Story.Replica.UNKNOWN));
  }

  /// A poll notices an exit, and the beginning and the end of a fault, only after their records.
  private NodePeriod.Condition condition(String node, long nanos) {
    List<RecordedFault> active =
        events.faults().stream()
            .filter(fault ->
                fault.targets(node) && fault.activeNanos() <= nanos && nanos < fault.healingNanos())
            .toList();
    if (active.stream().anyMatch(Faults::onlyStopsProcess)) {
      return NodePeriod.Condition.DOWN;
    }
    if (active.stream().anyMatch(fault -> fault.has(FaultEffect.PAUSES_PROCESS))) {
      return NodePeriod.Condition.PAUSED;
    }
    Optional<NodePeriod> period = period(node, nanos);
    long sinceNanos = period.map(each -> each.interval().fromNanos()).orElse(0L);
    long seenNanos = Math.max(sinceNanos, Objects.requireNonNullElse(polls(node).floor(nanos), 0L));
    if (events.all(Entry.Exited.class).stream()
        .filter(exit -> exit.entry().node().equals(node))
        .anyMatch(exit -> seenNanos <= exit.nanos() && exit.nanos() <= nanos)) {
      return NodePeriod.Condition.DOWN;
    }
    boolean hasRestarted =
        events.faults().stream()
            .filter(fault -> fault.targets(node) && Faults.onlyStopsProcess(fault))
            .anyMatch(fault -> sinceNanos < fault.healingNanos() && fault.healingNanos() <= nanos);
    return period
        .map(NodePeriod::condition)
        .filter(seen -> seen != NodePeriod.Condition.PAUSED)
        .filter(seen -> seen != NodePeriod.Condition.DOWN || !hasRestarted)
        .orElse(NodePeriod.Condition.UNKNOWN);
  }

  private NavigableSet<Long> polls(String node) {
    return polls.computeIfAbsent(
        node,
        _ ->
            events.all(Entry.Polled.class).stream()
                .filter(
                    poll -> poll.entry().node().equals(node) && poll.entry().status().isPresent())
                .map(Timed::nanos)
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  /// A real node can't report that it was killed, so only polling shows that its state is outdated.
  private boolean isDown(Moment last, long nanos) {
    return last.isCrash()
        || period(report.nodes().get(last.node - 1).name(), nanos)
            .filter(seen ->
                seen.condition() == NodePeriod.Condition.DOWN
                    && seen.interval().fromNanos() > last.nanos - originNanos)
            .isPresent();
  }

  private Optional<NodePeriod> period(String node, long nanos) {
    return events.periods().stream()
        .filter(period -> period.interval().fromNanos() <= nanos && period.node().equals(node))
        .reduce((_, later) -> later);
  }
}
