package dev.labrys.history.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.history.FaultInterval;
import dev.labrys.history.Value;
import dev.labrys.history.io.HistoryReader;
import dev.labrys.history.io.ReadOptions;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.RunawayLimit;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunRecordTest {
  private static final Setup SETUP =
      new Setup(
          List.of("n1", "n2"),
          List.of(new Setup.ModelCheck("register", "linearizable")),
          List.of(),
          5,
          1,
          Setup.FaultSource.NEMESIS,
          Map.of("partition", List.of("cut")),
          true,
          List.of(),
          false);
  private static final FaultDescription FAULT =
      new FaultDescription(
          "kill:target=n1",
          "kill",
          List.of("n1"),
          List.of("n1>n2"),
          Set.of(FaultEffect.STOPS_PROCESS),
          3);
  private static final List<Entry> ENTRIES =
      List.of(
          new Entry.Origin(0, 2),
          new Entry.PhaseStarted(Entry.Phase.LOAD),
          new Entry.FaultChanged(1, FaultPhase.BEGINS, Optional.of(FAULT), ""),
          new Entry.FaultChanged(1, FaultPhase.HEALED, Optional.empty(), "late"),
          new Entry.ProcessChanged("n1", NodeState.STOPPED),
          new Entry.LinksUsed(List.of("n1>n2")),
          new Entry.FaultNested(2),
          new Entry.ValueRecorded("size", Value.of(3)),
          new Entry.StopTimedOut("n1"),
          new Entry.TracedFaultEnded("n1", true),
          new Entry.OutageLimited(5),
          new Entry.ElectionForced("n1", 2),
          new Entry.HostLost("it is off"),
          new Entry.TriggerFired("n1"),
          new Entry.ChangesLost("n1"),
          new Entry.CrashedAfter("n1", "a write to log", "", true),
          new Entry.CrashPointsSeen(List.of("the creation of log")),
          new Entry.Damaged("n1", FaultEffect.CORRUPTS_DATA),
          new Entry.Repaired("n1"),
          new Entry.CrashArmed(1, "failpoint"),
          new Entry.CommandEnded("vacuum", true),
          new Entry.RolloutEnded("upgrade", false),
          new Entry.VersionStarted("n1", "1.2.3"),
          new Entry.StartTimeout(5),
          new Entry.LimitExceeded("n1", RunawayLimit.TIMERS, "too many timers"),
          new Entry.FeaturesDeclared(new TreeSet<>(Set.of(Feature.STATE, Feature.LOG))),
          new Entry.FeatureReported(Feature.LOG),
          new Entry.Configured("1.0", new TreeMap<>(Map.of("reads", "log")), List.of("reads=log")),
          new Entry.MilestoneLogged("n1", ServerMilestone.COMPACTION, 3),
          new Entry.SnapshotSeen("n1", 10),
          new Entry.Reached(new TreeMap<>(Map.of("split-vote", 2L))),
          new Entry.Continued("No Crash"),
          new Entry.Unanswered("n1", "get k", 1),
          new Entry.SucceededLate("n1"),
          new Entry.AdminRequest(
              Entry.AdminOperation.MEMBERSHIP_CHANGE, List.of("n1"), 1, Optional.of("refused")),
          new Entry.ConditionMet("election"),
          new Entry.Polled(
              "n1",
              NodeState.RUNNING,
              Optional.of(
                  new NodeStatus(
                      true,
                      2,
                      new NodeStatus.Log(1, 2, 3, 4, 5),
                      OptionalLong.of(Long.MIN_VALUE)))),
          new Entry.Polled("n2", NodeState.PAUSED, Optional.empty()),
          new Entry.TopologyDeclared(
              new Topology(
                  List.of(new Topology.Role("broker", List.of("n1"), true, true)),
                  List.of(new Topology.Rule("shard", Topology.Rule.ALL, true, List.of("quorum"))),
                  true)),
          new Entry.GroupsReported(
              "n1", Optional.of(new TreeMap<>(Map.of("shard.1", new NodeStatus(true, 2, -1))))),
          new Entry.GroupsReported("n2", Optional.empty()),
          new Entry.RoleChanged("n1", true, 3),
          new Entry.Exited("n1", new UnexpectedExit(OptionalInt.empty(), true, "out\nput", 2)),
          new Entry.Panicked("n1", "nil map"),
          new Entry.CrashLogged("n1", "FATAL", 1),
          new Entry.HostStalled(1, 2, "disk"),
          new Entry.HostMonitored(3, 2),
          new Entry.TrafficCounted(new TreeMap<>(Map.of("n1", 7L))),
          new Entry.LoadLimited(1_000),
          new Entry.Preloaded(1, 2, "too large"),
          new Entry.AdapterFailed("it hung"),
          new Entry.Deviation("stopped"),
          new Entry.Malfunction("malformed status"),
          new Entry.ReportsDeclared("status", false),
          new Entry.Audited(AuditStep.LOCAL, "n1", 1, 2, 3, 4, "timed out"),
          new Entry.Hashed("n1", new ReplicaHash("7", "9f3a")),
          new Entry.ReadLocally(
              "n1",
              "list-append",
              "txn",
              Value.of(1),
              Value.nil(),
              Value.sequence(Value.keyword("r"), Value.of("a")),
              Value.set(List.of(Value.of(2)))),
          new Entry.AuditEnded(),
          new Entry.LinksTested(Entry.LinkTest.BYPASSED),
          new Entry.StartTimedOut("n1", 0),
          new Entry.MinorityLossPlanned(),
          new Entry.FaultsRequired(List.of("kill")),
          new Entry.ErrorInjected("n1"),
          new Entry.GatewaysUsed(),
          new Entry.NodesWithoutClients(List.of("n2")),
          new Entry.HostExhausted("memory"),
          new Entry.ResourcesUsed("n1", 7, new TreeMap<>(Map.of(Resource.MEMORY, 1L << 33))),
          new Entry.ReplicaAbsent("n1"),
          new Entry.InvariantWaived("commitment"),
          new Entry.Remark("note"));
  private static final int NODE_EVENTS = 5_000;

  private RunFiles files;

  @BeforeEach
  void record(@TempDir Path folder) throws IOException {
    files = RunFiles.in(folder);
    try (RunRecorder recorder =
        RunRecorder.toFiles(files, SETUP, new AtomicLong()::incrementAndGet, unused -> {})) {
      ENTRIES.forEach(recorder::record);
      recorder.operations().invoke(1, "write", Value.nil(), Value.of(7));
      recorder.operations().ok(1, Value.nil());
      Observer nodes = recorder.nodeEvents(Set.of(Feature.APPLY));
      for (int index = 1; index <= NODE_EVENTS; index++) {
        nodes.output(index, 1, new Event.Apply(index, index));
      }
      recorder.finish();
    }
  }

  /// Reads the whole record, and returns the number of node events.
  private int readAll() throws IOException {
    AtomicInteger count = new AtomicInteger();
    RunRecord.read(files)
        .replay(
            Long.MAX_VALUE,
            unused ->
                new Observer() {
                  @Override
                  public void output(long nanos, int node, Output output) {
                    count.incrementAndGet();
                  }
                });
    return count.get();
  }

  private void edit(String pattern, String replacement) throws IOException {
    String text = Files.readString(files.history());
    assertThat(text).containsPattern(pattern);
    Files.writeString(files.history(), text.replaceFirst(pattern, replacement));
  }

  private void truncateNodeEvents() throws IOException {
    byte[] bytes = Files.readAllBytes(files.nodeEvents());
    Files.write(files.nodeEvents(), Arrays.copyOf(bytes, bytes.length / 2));
  }

  @Test
  void roundTripsEveryTypeOfEntry() throws IOException {
    RunRecord record = RunRecord.read(files);
    List<Entry> read = record.events().all().stream().<Entry>map(Timed::entry).toList();

    assertThat(record.setup()).isEqualTo(SETUP);
    assertThat(read.subList(1, read.size() - 1)).isEqualTo(ENTRIES);
    assertThat(read.stream().<Class<?>>map(Entry::getClass))
        .contains(Entry.class.getPermittedSubclasses());
    assertThat(record.operations()).hasSize(1);
    assertThat(readAll()).isEqualTo(NODE_EVENTS);
  }

  @Test
  void isReadableAsPlainHistory() throws IOException {
    assertThat(FaultInterval.of(HistoryReader.read(files.history(), ReadOptions.standard())))
        .extracting(FaultInterval::fault)
        .containsExactly(FAULT.text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Panicked                    | Paniked
          "run","label":"Panicked"    | "ran","label":"Panicked"
          ,"reason":"nil map"         | ''
          "reason":"nil map"          | "reason":null
          "reason":"nil map"          | "reason":"nil map","extra":1
          "term":2                    | "term":"two"
          STOPS_PROCESS               | STOPS
          .*Panicked.*\\n             | ''
          .*"ok".*\\n                 | ''
          .*"Started".*\\n            | ''
          "id":1,"phase":"HEALED"     | "id":2,"phase":"HEALED"
          """)
  void rejectsDamagedHistory(String pattern, String replacement) throws IOException {
    edit(pattern, replacement);

    assertThatThrownBy(this::readAll)
        .isInstanceOf(DamagedRecordException.class)
        .hasMessageContaining("history.jsonl:");
  }

  @Test
  void rejectsMissingNodeEvents() throws IOException {
    Files.delete(files.nodeEvents());

    assertThatThrownBy(this::readAll).isInstanceOf(DamagedRecordException.class);
  }

  @Test
  void rejectsTruncatedNodeEvents() throws IOException {
    truncateNodeEvents();

    assertThatThrownBy(this::readAll)
        .isInstanceOf(DamagedRecordException.class)
        .hasMessageContaining("of 5,001 events");
  }

  @Test
  void rejectsCorruptNodeEvents() throws IOException {
    byte[] bytes = Files.readAllBytes(files.nodeEvents());
    bytes[bytes.length / 2] ^= 1;
    Files.write(files.nodeEvents(), bytes);

    assertThatThrownBy(this::readAll).isInstanceOf(DamagedRecordException.class);
  }

  @Test
  void readsIncompleteRecordOfKilledRunner() throws IOException {
    edit("Finished.*\n", "Fini");
    truncateNodeEvents();

    assertThat(RunRecord.read(files).events().isComplete()).isFalse();
    assertThat(readAll()).isBetween(1, NODE_EVENTS - 1);
  }
}
