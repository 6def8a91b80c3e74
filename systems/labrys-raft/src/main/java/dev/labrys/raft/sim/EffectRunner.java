package dev.labrys.raft.sim;

import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.cluster.keyvalue.store.Store;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.history.Seed;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.Input.MembershipRequested;
import dev.labrys.raft.Input.Persisted;
import dev.labrys.raft.Input.Proposed;
import dev.labrys.raft.Input.ReadRequested;
import dev.labrys.raft.Input.Received;
import dev.labrys.raft.Input.SnapshotTaken;
import dev.labrys.raft.Input.Started;
import dev.labrys.raft.Input.TimerFired;
import dev.labrys.raft.Input.TransferRequested;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.Replica;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.Status;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.wire.Wire;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Performs the effects of a [Replica] in the order that [Effect] requires: while a write is being
/// synced, later effects wait, but the replica keeps handling inputs.
final class EffectRunner {
  private static final int TIMER = 0;

  private final RaftOptions options;
  private final RaftAdapter.GroupCommit groupCommit;
  private final Storage storage;
  private final Replica replica;
  private final StateMachine machine;
  private final DesignRules rules;
  private final EventReporter events;
  private final Map<Long, ClientRequest> requests = new HashMap<>();
  private final ArrayDeque<dev.labrys.raft.Input> inputs = new ArrayDeque<>();
  private final ArrayDeque<Effect> waiting = new ArrayDeque<>();
  private final List<Effect> syncing = new ArrayList<>();
  private Consumer<Output> outputs;
  private long nowNanos;
  private long applied;

  /// The command that the session layer is handling.
  private Bytes command = Bytes.EMPTY;

  EffectRunner(
      Input.Start start,
      RaftSetup setup,
      RaftAdapter.GroupCommit groupCommit,
      Consumer<Output> outputs)
      throws WireFormatException {
    ServerId id = new ServerId(start.node());
    boolean isMember = start.members().contains(start.node());
    this.outputs = outputs;
    this.options = setup.options();
    this.groupCommit = groupCommit;
    this.storage =
        new Storage(
            start.files(),
            isMember ? RaftAdapter.configuration(start.members()) : Configuration.NONE,
            outputs);
    PersistentState stored = storage.stored();
    this.machine = setup.variant().sessions().apply(new ObservedStore());
    this.rules = new DesignRules(id, stored, this::emit);
    this.events = new EventReporter(stored, this::emit);
    this.replica =
        setup
            .variant()
            .replicas()
            .open(id, options, stored, SimRandom.of(new Seed(start.seed()), "election"));
  }

  private void emit(Output output) {
    outputs.accept(output);
  }

  void handle(long nowNanos, Input input, Consumer<Output> outputs) throws WireFormatException {
    this.nowNanos = nowNanos;
    this.outputs = outputs;
    switch (input) {
      case Input.Start _ -> inputs.add(new Started());
      case Input.Stop _, Input.Campaign _, Input.Closed _ -> {}
      case Input.Timer _ -> inputs.add(new TimerFired());
      case Input.Message(int from, byte[] data) ->
          inputs.add(
              new Received(new ServerId(from), Wire.message(Bytes.wrap(data, 0, data.length))));
      case Input.Synced _ -> {
        synced();
        performWaiting();
      }
      case Input.Request(long id, byte[] data) -> request(id, ClientRequest.decode(data));
      case Input.SetMembers(long id, List<Integer> voters, _) ->
          setMembers(id, voters.stream().map(ServerId::new).toList());
      case Input.Transfer(long id, int target) ->
          inputs.add(new TransferRequested(new RequestId(id), new ServerId(target)));
      case Input.TakeSnapshot(long id) -> {
        takeSnapshot();
        emit(Output.Reply.ok(id, ""));
      }
    }
    while (!inputs.isEmpty()) {
      step(inputs.remove());
    }
  }

  private void request(long id, ClientRequest request) {
    requests.put(id, request);
    inputs.add(
        request.isRead()
            ? new ReadRequested(new RequestId(id), request.bytes())
            : new Proposed(new RequestId(id), request.bytes()));
  }

  private void setMembers(long id, List<ServerId> voters) {
    Configuration current = replica.status().configuration();
    if (voters.stream().allMatch(current::isMember)) {
      inputs.add(new MembershipRequested(new RequestId(id), voters, List.of()));
      return;
    }
    // New servers catch up as learners first (thesis §4.2.1).
    emit(Output.Reply.fail(id, "adding learners"));
    List<ServerId> learners =
        voters.stream().filter(voter -> !current.voters().contains(voter)).toList();
    inputs.add(new MembershipRequested(new RequestId(id), current.voters(), learners));
  }

  private void step(dev.labrys.raft.Input input) {
    List<Effect> effects = replica.step(nowNanos, input);
    if (effects.isEmpty()) {
      return;
    }
    Status status = replica.status();
    LogPosition written = events.stepped(effects, status);
    rules.stepped(input, effects, status);
    rules.checkLog(status.last(), written);
    for (Effect effect : effects) {
      if (effect instanceof Effect.SendImmediately || effect instanceof Effect.SetTimer) {
        perform(effect);
      } else {
        waiting.add(effect);
        performWaiting();
      }
    }
  }

  private void performWaiting() {
    while (syncing.isEmpty() && !waiting.isEmpty()) {
      perform(waiting.remove());
      if (!syncing.isEmpty()) {
        addWritesToSync();
      }
      if (!syncing.isEmpty() && options.fsync() == RaftOptions.Fsync.NEVER) {
        synced();
      } else if (!syncing.isEmpty()) {
        emit(new Output.Sync(0));
      }
    }
  }

  private void addWritesToSync() {
    for (Iterator<Effect> effects = waiting.iterator(); effects.hasNext(); ) {
      Effect effect = effects.next();
      if (effect instanceof Effect.Persist || effect instanceof Effect.SaveSnapshot) {
        effects.remove();
        perform(effect);
      } else if (groupCommit == RaftAdapter.GroupCommit.ADJACENT_WRITES) {
        return;
      }
    }
  }

  private void synced() {
    emit(new Event.Durable(storage.last().index(), storage.last().term()));
    for (Effect write : syncing) {
      if (write instanceof Effect.Persist persist) {
        rules.persisted(persist.state());
        inputs.add(new Persisted(persist));
      }
    }
    syncing.clear();
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Persist write -> {
        storage.write(write, outputs);
        syncing.add(write);
      }
      case Effect.SaveSnapshot(Snapshot snapshot) -> {
        rules.saving(snapshot);
        emit(new Event.Digest(snapshot.last().index(), snapshot.state().hashCode()));
        storage.write(snapshot, outputs);
        syncing.add(effect);
      }
      case Effect.Send(ServerId to, Message message) -> send(to, message);
      case Effect.SendImmediately(ServerId to, Message message) -> send(to, message);
      case Effect.SetTimer(long atNanos) ->
          emit(new Output.SetTimer(TIMER, Math.max(atNanos, nowNanos) - nowNanos));
      case Effect.Apply(Entry entry, RequestId request) -> apply(entry, request.number());
      case Effect.Query(RequestId request, Bytes query) -> query(request.number(), query);
      case Effect.Respond(RequestId request, Response response) ->
          answer(request.number(), response);
      case Effect.Restore(Snapshot snapshot) -> {
        emit(new Event.Restore(snapshot.last().index()));
        rules.restored(snapshot);
        machine.restore(snapshot.state());
        applied = snapshot.last().index();
      }
      case Effect.TakeSnapshot() -> takeSnapshot();
    }
  }

  private void takeSnapshot() {
    inputs.add(new SnapshotTaken(applied, machine.snapshot()));
  }

  private void send(ServerId to, Message message) {
    rules.sending(to, message);
    emit(
        new Output.Send(
            to.number(), Wire.encode(message).toArray(), EventReporter.summary(message)));
  }

  private void apply(Entry entry, long id) {
    emit(new Event.Apply(entry.index(), EventReporter.hash(entry)));
    rules.applied(entry);
    applied = entry.index();
    ClientRequest request = requests.remove(id);
    if (request != null) {
      rules.answering(request, entry);
    }
    if (entry.content() instanceof Content.Command(Bytes bytes)) {
      command = bytes;
      Bytes output = machine.apply(entry.index(), bytes);
      if (request != null) {
        emit(request.reply(id, output));
      }
    }
  }

  private void query(long id, Bytes query) {
    ClientRequest request = requests.remove(id);
    if (request != null) {
      if (options.reads() != RaftOptions.Reads.LOCAL) {
        emit(new Event.Read(id));
      }
      emit(request.reply(id, machine.query(query)));
    }
  }

  private void answer(long id, Response response) {
    requests.remove(id);
    emit(
        switch (response) {
          case Response.Done() -> Output.Reply.ok(id, "");
          case Response.Rejected(Response.RejectReason refusal, _) when !refusal.isDefinite() ->
              Output.Reply.unknown(id, refusal.meaning());
          case Response.Rejected(_, ServerId leader) when !leader.equals(ServerId.NONE) ->
              Output.Reply.redirect(id, leader.number());
          case Response.Rejected(Response.RejectReason refusal, _) ->
              Output.Reply.fail(id, refusal.meaning());
        });
  }

  /// The store below the session layer, which sees only the commands that are executed.
  private final class ObservedStore implements StateMachine {
    private final Store store = new Store();

    @Override
    public Bytes apply(long index, Bytes inner) {
      try {
        if (SessionCommand.of(command) instanceof SessionCommand.Request request) {
          emit(new Event.Execute(request.session(), request.number(), index));
        }
      } catch (WireFormatException e) {
        throw new IllegalStateException("executed a malformed command", e);
      }
      return store.apply(index, inner);
    }

    @Override
    public Bytes query(Bytes query) {
      return store.query(query);
    }

    @Override
    public Bytes snapshot() {
      return store.snapshot();
    }

    @Override
    public void restore(Bytes state) {
      store.restore(state);
    }
  }
}
