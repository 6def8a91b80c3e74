package dev.labrys.lab;

import static dev.labrys.lab.Network.RELIABLE;
import static dev.labrys.lab.Network.UNRELIABLE;

import java.util.ArrayList;
import java.util.List;

/// Parts 4A to 4C: services on top of Raft. Each test is an ordinary run of a workload with faults.
final class StoreScripts {
  private static final int SNAPSHOT_ENTRIES = 20;

  /// Splits the cluster into random halves, repeatedly.
  private static final String PARTITIONS = "split:layout=halves,interval=1ms..200ms,duration=1s";

  /// Power losses of all servers at once.
  private static final String CRASHES = "power-loss:target=all,interval=1s..2s,duration=500ms..1s";

  private static final String CRASHES_AND_PARTITIONS = CRASHES + "," + PARTITIONS;

  /// A list of similar tests.
  private record TestList(Part part, String workload, int snapshotEntries) {

    LabTest test(String title, int servers, int clients, String demand, String faults) {
      return test(title, servers, clients, demand, faults, RELIABLE);
    }

    LabTest test(
        String title, int servers, int clients, String demand, String faults, Network network) {
      LabRun.Load load = new LabRun.Load(workload, clients, faults, snapshotEntries, network);
      return new LabTest(title, part, servers, demand, run -> run.serve(load));
    }

    /// Returns the test of speed. The course expects three operations per heartbeat of 100 ms,
    /// which a leader that replicates or commits only with heartbeats does not reach.
    LabTest speed() {
      LabRun.Load load = new LabRun.Load("register:reads=1", 1, "", snapshotEntries, RELIABLE);
      return new LabTest(
          "Speed",
          part,
          3,
          "consecutive writes take at most 33 ms each",
          run -> {
            long millis = LabRun.LOAD.toMillis() / Math.max(1, run.serve(load));
            if (millis > 33) {
              throw new LabFailure("writes took %d ms each, more than 33".formatted(millis));
            }
          });
    }
  }

  private StoreScripts() {}

  /// Returns the tests of registers with conditional writes.
  static List<LabTest> versionTests() {
    List<LabTest> tests =
        new ArrayList<>(plain(new TestList(Part.VERSIONED_STORE, "cas-register", 0)));
    tests.addAll(
        withSnapshots(
            new TestList(Part.VERSIONED_STORE_SNAPSHOTS, "cas-register", SNAPSHOT_ENTRIES)));
    return tests;
  }

  /// Returns the tests of a general state machine, with counters.
  static List<LabTest> machineTests() {
    TestList course = new TestList(Part.MACHINE, "counter", 0);
    return List.of(
        course.test("Basic", 3, 1, "1 client counts, and all servers apply it", ""),
        course.test("Concurrent", 3, 50, "each of 50 clients is counted once", ""),
        course.test(
            "LeaderFailure", 3, 5, "a cluster continues without its leader", "kill:target=leader"),
        course.test(
            "LeaderPartition",
            3,
            5,
            "a leader that is cut off executes nothing, and follows after the heal",
            "partition:target=leader"),
        course.test("RestartReplay", 3, 5, "nothing is lost when all servers crash", CRASHES),
        course.test(
            "Shutdown", 3, 20, "all servers shut down while 20 clients work", "stop:target=all"),
        course.test("RestartSubmit", 3, 20, "all servers crash while 20 clients work", CRASHES));
  }

  private static List<LabTest> plain(TestList course) {
    return List.of(
        course.test("Basic", 5, 1, "1 client reads and writes", ""),
        course.speed(),
        course.test("Concurrent", 5, 5, "5 clients read and write", ""),
        course.test("Unreliable", 5, 5, "5 clients on a bad network", "", UNRELIABLE),
        course.test(
            "OnePartition",
            5,
            5,
            "a minority answers nothing until the partition heals",
            "split:layout=halves,interval=1s,duration=4s"),
        course.test(
            "ManyPartitionsOneClient", 5, 1, "the cluster is cut in two every second", PARTITIONS),
        course.test("ManyPartitionsManyClients", 5, 5, "the same with 5 clients", PARTITIONS),
        course.test("PersistOneClient", 5, 1, "all servers crash again and again", CRASHES),
        course.test("PersistConcurrent", 5, 5, "the same with 5 clients", CRASHES),
        course.test(
            "PersistConcurrentUnreliable", 5, 5, "the same on a bad network", CRASHES, UNRELIABLE),
        course.test("PersistPartition", 5, 5, "crashes and partitions", CRASHES_AND_PARTITIONS),
        course.test(
            "PersistPartitionUnreliable",
            5,
            5,
            "crashes and partitions on a bad network",
            CRASHES_AND_PARTITIONS,
            UNRELIABLE),
        course.test(
            "PersistPartitionUnreliableLinearizable",
            7,
            15,
            "the same with 7 servers and 15 clients",
            CRASHES_AND_PARTITIONS,
            UNRELIABLE));
  }

  private static List<LabTest> withSnapshots(TestList course) {
    return List.of(
        course.test(
            "SnapshotRPC",
            3,
            5,
            "a server that missed much gets a snapshot, and then leads or follows",
            "partition:target=one,interval=500ms,duration=2s"),
        course.test("SnapshotSize", 3, 1, "logs stay short, as snapshots take their place", ""),
        course.speed(),
        course.test("SnapshotRecover", 5, 1, "all servers crash again and again", CRASHES),
        course.test("SnapshotRecoverManyClients", 5, 20, "the same with 20 clients", CRASHES),
        course.test("SnapshotUnreliable", 5, 5, "5 clients on a bad network", "", UNRELIABLE),
        course.test(
            "SnapshotUnreliableRecover", 5, 5, "crashes on a bad network", CRASHES, UNRELIABLE),
        course.test(
            "SnapshotUnreliableRecoverConcurrentPartition",
            5,
            5,
            "crashes and partitions on a bad network",
            CRASHES_AND_PARTITIONS,
            UNRELIABLE),
        course.test(
            "SnapshotUnreliableRecoverConcurrentPartitionLinearizable",
            7,
            15,
            "the same with 7 servers and 15 clients",
            CRASHES_AND_PARTITIONS,
            UNRELIABLE));
  }
}
