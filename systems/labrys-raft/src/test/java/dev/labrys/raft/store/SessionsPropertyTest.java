package dev.labrys.raft.store;

import static dev.labrys.raft.store.SessionResponse.Reason.ANSWERED;
import static dev.labrys.raft.store.SessionResponse.Reason.EXPIRED;
import static dev.labrys.raft.store.SessionResponse.Reason.TOO_MANY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.history.Seed;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

final class SessionsPropertyTest {
  private static final int RUNS = 200;

  @Test
  void executesEachRequestOnceWithSameResponse() throws WireFormatException {
    int repetitions = 0;
    Set<SessionResponse.Reason> reasons = EnumSet.noneOf(SessionResponse.Reason.class);
    for (int run = 0; run < RUNS; run++) {
      Trial trial = new Trial(run, sessions -> sessions);
      trial.go();
      assertThat(trial.worstCount()).as("seed %d", run).isEqualTo(1);
      assertThat(trial.counts.counts()).hasSize(trial.plain.executions());
      repetitions += trial.plain.repetitions();
      reasons.addAll(trial.reasons);
    }
    assertThat(repetitions).isGreaterThan(10 * RUNS);
    assertThat(reasons).containsExactlyInAnyOrder(EXPIRED, ANSWERED, TOO_MANY);
  }

  /// Shows the duplicate executions that sessions prevent.
  @Test
  void executesDuplicatesWithoutSessions() {
    Trial trial = new Trial(1, WithoutMemory::new);

    trial.goUnchecked();

    assertThat(trial.worstCount()).isGreaterThan(1);
  }

  @Test
  void executesDuplicatesIfSnapshotsOmitSessions() {
    Trial trial = new Trial(1, ForgetfulSnapshots::new);

    trial.goUnchecked();

    assertThat(trial.worstCount()).isGreaterThan(1);
  }

  /// Simulates several sessions, a network that duplicates and reorders, and servers that are
  /// restored from snapshots.
  private static final class Trial {
    private static final int ACTIONS = 400;

    private final int seed;
    private final RandomGenerator random;
    private final UnaryOperator<StateMachine> damage;
    private final SessionLimits limits;
    private final PlainSessions plain;
    private final List<Session> clients = new ArrayList<>();
    private final List<SessionCommand> sent = new ArrayList<>();
    private CommandCounts counts = new CommandCounts();
    private StateMachine machine;
    private long index;
    private final Set<SessionResponse.Reason> reasons =
        EnumSet.noneOf(SessionResponse.Reason.class);

    Trial(int seed, UnaryOperator<StateMachine> damage) {
      this.seed = seed;
      this.random = new Seed(seed).stream("play");
      this.damage = damage;
      limits = new SessionLimits(1 + random.nextInt(5), 1 + random.nextInt(20));
      plain = new PlainSessions(limits);
      machine = machine();
    }

    private StateMachine machine() {
      return damage.apply(new Sessions(counts, limits));
    }

    void go() throws WireFormatException {
      for (int i = 0; i < ACTIONS; i++) {
        SessionCommand command = next();
        index++;
        SessionResponse answer = SessionResponse.of(machine.apply(index, command.toBytes()));
        assertThat(answer)
            .as("seed %d, entry %d: %s", seed, index, command)
            .isEqualTo(plain.apply(index, command));
        learn(command, answer);
      }
    }

    void goUnchecked() {
      for (int i = 0; i < ACTIONS; i++) {
        SessionCommand command = next();
        index++;
        try {
          learn(command, SessionResponse.of(machine.apply(index, command.toBytes())));
        } catch (WireFormatException malformed) {
          throw new AssertionError(malformed);
        }
      }
    }

    private SessionCommand next() {
      if (random.nextInt(25) == 0) {
        restart();
      }
      if (clients.isEmpty() || random.nextInt(30) == 0) {
        return new SessionCommand.Open();
      }
      Session client = clients.get(random.nextInt(clients.size()));
      if (random.nextInt(60) == 0) {
        return client.close();
      }
      if (sent.isEmpty() || random.nextInt(3) == 0) {
        sent.add(request(client));
      }
      return sent.get(Math.max(random.nextInt(sent.size()), random.nextInt(sent.size())));
    }

    private SessionCommand.Request request(Session client) {
      String name = "%d of %s".formatted(sent.size(), client.close());
      return client.request(Bytes.of(name));
    }

    private void learn(SessionCommand command, SessionResponse answer) {
      if (answer instanceof SessionResponse.Opened opened) {
        clients.add(new Session(opened));
      }
      if (answer instanceof SessionResponse.Refused(SessionResponse.Reason reason)) {
        reasons.add(reason);
      }
      if (command instanceof SessionCommand.Request request && random.nextInt(3) == 0) {
        clients.stream()
            .filter(client -> client.close().session() == request.session())
            .forEach(client -> client.finished(request));
      }
    }

    private void restart() {
      Bytes snapshot = machine.snapshot();
      counts = new CommandCounts();
      machine = machine();
      machine.restore(snapshot);
      assertThat(machine.snapshot()).isEqualTo(snapshot);
    }

    long worstCount() {
      return counts.counts().values().stream().mapToLong(count -> count).max().orElse(0);
    }
  }

  /// Executes every request, including duplicates.
  private record WithoutMemory(StateMachine sessions) implements StateMachine {
    @Override
    public Bytes apply(long index, Bytes command) {
      return sessions.apply(index, unprotected(command));
    }

    private static Bytes unprotected(Bytes command) {
      try {
        return SessionCommand.of(command) instanceof SessionCommand.Request request
            ? new SessionCommand.Unprotected(request.command()).toBytes()
            : command;
      } catch (WireFormatException malformed) {
        return command;
      }
    }

    @Override
    public Bytes query(Bytes query) {
      return sessions.query(query);
    }

    @Override
    public Bytes snapshot() {
      return sessions.snapshot();
    }

    @Override
    public void restore(Bytes state) {
      sessions.restore(state);
    }
  }

  /// Stops detecting duplicates once it has been restored.
  private static final class ForgetfulSnapshots implements StateMachine {
    private final StateMachine sessions;
    private final StateMachine withoutMemory;
    private boolean wasRestored;

    ForgetfulSnapshots(StateMachine sessions) {
      this.sessions = sessions;
      this.withoutMemory = new WithoutMemory(sessions);
    }

    @Override
    public Bytes apply(long index, Bytes command) {
      return (wasRestored ? withoutMemory : sessions).apply(index, command);
    }

    @Override
    public Bytes query(Bytes query) {
      return sessions.query(query);
    }

    @Override
    public Bytes snapshot() {
      return sessions.snapshot();
    }

    @Override
    public void restore(Bytes state) {
      sessions.restore(state);
      wasRestored = true;
    }
  }
}
