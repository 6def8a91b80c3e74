package dev.labrys.lab;

import static dev.labrys.lab.Network.RELIABLE;

import dev.labrys.record.node.Event;
import java.util.List;
import java.util.stream.Stream;

/// Part 3B: log replication.
final class LogScripts {
  private static final long ELECTION = RaftLab.ELECTION_MILLIS;

  private LogScripts() {}

  static List<LabTest> tests() {
    return List.of(
        test("BasicAgree", 3, "3 commands get the indices 1 to 3", LogScripts::basicAgree),
        test(
            "RPCBytes",
            3,
            "10 commands of 5,000 bytes are sent to each server once",
            LogScripts::rpcBytes),
        test(
            "FollowerFailure",
            3,
            "2 of 3 servers agree, 1 alone commits nothing",
            LogScripts::followerFailure),
        test(
            "LeaderFailure",
            3,
            "a cluster of 3 continues without its leader, but not without two servers",
            LogScripts::leaderFailure),
        test("FailAgree", 3, "a follower cut off catches up", LogScripts::failAgree),
        test(
            "FailNoAgree",
            5,
            "2 of 5 servers commit nothing, and all 5 continue afterwards",
            LogScripts::failNoAgree),
        test(
            "ConcurrentStarts",
            3,
            "5 commands at the same time get different indices, and are committed",
            LogScripts::concurrentStarts),
        test(
            "Rejoin",
            3,
            "entries that a leader appended while cut off are replaced by committed ones",
            LogScripts::rejoin),
        test(
            "Backup",
            5,
            "logs that differ by 50 entries and more become equal in time",
            LogScripts::backup),
        test("Count", 3, "elections, 10 commands and idle time take few calls", LogScripts::count));
  }

  private static LabTest test(String title, int servers, String demand, LabTest.Script script) {
    return new LabTest(title, Part.LOG, servers, demand, script);
  }

  private static void basicAgree(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    for (int index = 1; index <= 3; index++) {
      lab.requireNotApplied(index, "before any command was started");
      requireIndex(index, lab.agreeAtOnce(3));
    }
  }

  private static void requireIndex(long expected, long actual) {
    if (actual != expected) {
      throw new LabFailure("a command got index %d instead of %d".formatted(actual, expected));
    }
  }

  private static void rpcBytes(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.agreeAtOnce(3);
    long before = lab.activity().bytes();

    long sent = 0;
    for (int index = 2; index < 12; index++) {
      String command = "0".repeat(5_000) + lab.command();
      requireIndex(index, lab.agreeAtOnce(command, 3));
      sent += command.length();
    }

    long used = lab.activity().bytes() - before;
    long allowed = lab.size() * sent + 50_000;
    if (used > allowed) {
      throw new LabFailure(
          "%,d bytes were sent, but %,d are enough to tell every server once"
              .formatted(used, allowed));
    }
  }

  private static void followerFailure(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.agreeAtOnce(3);
    lab.disconnect(lab.after(lab.leader(), 1));
    lab.agreeAtOnce(2);
    lab.sleep(ELECTION);
    lab.agreeAtOnce(2);

    int leader = lab.leader();
    lab.disconnect(lab.after(leader, 1));
    lab.disconnect(lab.after(leader, 2));
    requireIndex(4, lab.startAt(leader).index());
    lab.sleep(2 * ELECTION);
    lab.requireNotApplied(4, "without a majority");
  }

  private static void leaderFailure(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.agreeAtOnce(3);
    lab.disconnect(lab.leader());
    lab.agreeAtOnce(2);
    lab.sleep(ELECTION);
    lab.agreeAtOnce(2);

    lab.disconnect(lab.leader());
    for (int server : lab.servers()) {
      lab.start(server, lab.command());
    }
    lab.sleep(2 * ELECTION);
    lab.requireNotApplied(4, "without a majority");
  }

  private static void failAgree(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.agreeAtOnce(3);
    int follower = lab.after(lab.leader(), 1);
    lab.disconnect(follower);
    lab.agreeAtOnce(2);
    lab.agreeAtOnce(2);
    lab.sleep(ELECTION);
    lab.agreeAtOnce(2);
    lab.agreeAtOnce(2);

    lab.connect(follower);
    lab.agree(3);
    lab.sleep(ELECTION);
    lab.agree(3);
  }

  private static void failNoAgree(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.agreeAtOnce(5);
    int leader = lab.leader();
    List<Integer> cut = List.of(lab.after(leader, 1), lab.after(leader, 2), lab.after(leader, 3));
    cut.forEach(lab::disconnect);
    requireIndex(2, lab.startAt(leader).index());
    lab.sleep(2 * ELECTION);
    lab.requireNotApplied(2, "without a majority");

    cut.forEach(lab::connect);
    // The servers that were cut off may have elected a leader and replaced entry 2.
    long index = lab.startAt(lab.leader()).index();
    if (index < 2 || index > 3) {
      throw new LabFailure("a command got index %d instead of 2 or 3".formatted(index));
    }
    lab.agree(5);
  }

  private static void concurrentStarts(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    agreeTogether(lab, lab.leader(), 5);
  }

  /// Starts several commands at once, and requires that all servers apply them in sequence.
  private static void agreeTogether(RaftLab lab, int leader, int count) {
    List<Event.Entry> entries = Stream.generate(() -> lab.startAt(leader)).limit(count).toList();
    lab.awaitEntry(entries.getLast().index(), lab.size());
    for (int i = 0; i < count; i++) {
      requireIndex(entries.getFirst().index() + i, entries.get(i).index());
      if (!lab.isApplied(entries.get(i), lab.size())) {
        throw new LabFailure("%s was replaced without a fault".formatted(entries.get(i)));
      }
    }
  }

  private static void rejoin(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.agree(3);
    int first = lab.leader();
    lab.disconnect(first);
    startMany(lab, first, 3);
    lab.agree(2);

    int second = lab.leader();
    lab.disconnect(second);
    lab.connect(first);
    lab.agree(2);
    lab.connect(second);
    lab.agree(3);
  }

  private static void backup(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.agree(5);
    int first = lab.leader();
    List<Integer> minority = List.of(first, lab.after(first, 1));
    List<Integer> majority = List.of(lab.after(first, 2), lab.after(first, 3), lab.after(first, 4));
    majority.forEach(lab::disconnect);
    startMany(lab, first, 50);
    lab.sleep(ELECTION / 2);

    minority.forEach(lab::disconnect);
    majority.forEach(lab::connect);
    agreeMany(lab, 3, 50);

    int second = lab.leader();
    int other = lab.after(first, second == lab.after(first, 2) ? 3 : 2);
    lab.disconnect(other);
    startMany(lab, second, 50);
    lab.sleep(ELECTION / 2);

    lab.servers().forEach(lab::disconnect);
    minority.forEach(lab::connect);
    lab.connect(other);
    agreeMany(lab, 3, 50);

    lab.servers().forEach(lab::connect);
    lab.agree(5);
  }

  private static void startMany(RaftLab lab, int leader, int commands) {
    for (int i = 0; i < commands; i++) {
      lab.start(leader, lab.command());
    }
  }

  private static void agreeMany(RaftLab lab, int servers, int commands) {
    for (int i = 0; i < commands; i++) {
      lab.agree(servers);
    }
  }

  private static void count(LabRun run) {
    RaftLab lab = new RaftLab(run, RELIABLE);
    lab.leader();
    requireCalls("an election", lab.activity().calls(), 1, 30);

    int leader = lab.leader();
    long before = lab.activity().calls();
    agreeTogether(lab, leader, 11);
    requireCalls("agreement on 11 commands", lab.activity().calls() - before, 0, (11 + 3) * 3);
    before = lab.activity().calls();
    lab.sleep(ELECTION);
    requireCalls("a second without commands", lab.activity().calls() - before, 0, 3 * 20);
  }

  private static void requireCalls(String what, long calls, int min, int max) {
    if (calls < min || calls > max) {
      throw new LabFailure(
          "%s took %d calls; from %d to %d are right".formatted(what, calls, min, max));
    }
  }
}
