package dev.labrys.cluster;

/// A kind of fault or administrative operation that a deployment may or may not support.
public enum Capability {
  KILL("kill and restart a node", Needs.REAL_OR_SIMULATED),
  STOP("shut a node down gracefully", Needs.REAL_OR_SIMULATED),
  PAUSE("pause and resume a node", Needs.REAL_OR_SIMULATED),
  DELETE_PODS("delete the pod of a node", "a cluster file with the field 'kubernetes'"),
  TRIGGER_CRASHES(
      "crash a node right after a message", "--deploy processes or --deploy simulation"),
  OBSERVE_WRITES("see when a node writes and syncs", Needs.SIMULATION),
  OBSERVE_FILES("see the file operations of a server", Needs.SIMULATED_SERVER),
  CLASSIFY_MESSAGES("recognize the types of Raft messages", Needs.SIMULATED_LIBRARY),
  OBSERVE_STEPS("react to single steps of the nodes", Needs.SIMULATION),
  CUT_LINKS("cut links between nodes", Needs.LINKS),
  CUT_CLIENTS("cut nodes off from their clients", Needs.LINKS),
  DELAY_CLIENTS("delay and reorder client requests", Needs.SIMULATED_LIBRARY),
  CUT_ONE_WAY("cut links between nodes in one direction only", "--links proxies"),
  CLOSE_CONNECTIONS("close the connections between nodes", "real nodes with --links proxies"),
  DELAY_LINKS("delay traffic between nodes", Needs.LINKS),
  LIMIT_BANDWIDTH("limit the bandwidth between nodes", "real nodes with " + Needs.LINKS),
  DROP_MESSAGES(
      "drop, duplicate and reorder messages between nodes",
      "--links proxies, and the field 'framing' in the system file"),
  DROP_PACKETS("drop packets between nodes", "--links kernel"),
  STALL_TIMERS("stall the timers of a node", Needs.REAL_OR_SIMULATED),
  STALL_THREADS("make one thread of a node oversleep", Needs.SIMULATED_SERVER),
  SLOW_TIMERS("make the timers of a node slower", Needs.REAL_OR_SIMULATED),
  SPEED_UP_TIMERS(
      "make the timers of a node faster",
      "--deploy simulation, because a real monotonic clock can't be set back afterward"),
  TRANSFER_LEADERSHIP(
      "transfer leadership to a node", "'transfer' under 'admin' in the system file"),
  CHANGE_MEMBERS(
      "remove a node from the cluster and add it again",
      "'members' under 'admin' in the system file"),
  RETIRE_NODES("remove a node for good", Needs.SIMULATION),
  DEMOTE_VOTERS("make a voter a learner", Needs.SIMULATED_LIBRARY),
  START_ELECTIONS("make a node start an election", Needs.SIMULATED_LIBRARY),
  TAKE_SNAPSHOTS("make a node take a snapshot", "'snapshot' under 'admin' in the system file"),
  RUN_COMMANDS(
      "run the commands of a system file",
      "a server with the field 'commands' in its system file, or a NodeFault in --java"),
  CHANGE_VERSIONS(
      "restart a node with another version",
      "a server with the setting 'upgrade-to' or 'downgrade-to'"),
  SHIFT_CLOCK("shift the wall clock of a node", "a server, real or simulated"),
  LOSE_UNSYNCED_WRITES("lose the data that a node did not sync", Needs.OWN_DISKS),
  FILL_DISK("fill the disk of a node", Needs.OWN_DISKS),
  STALL_DISK("make syncs of a node's disk hang", Needs.REAL_OR_SIMULATED),
  PROTECT_DISK("make the disk of a node read-only", Needs.REAL_OR_SIMULATED),
  FAIL_SYNCS("make syncs of a node's disk fail", Needs.REAL_OR_SIMULATED),
  DELAY_SYNCS("slow down syncs of a node's disk", Needs.REAL_OR_SIMULATED),
  DAMAGE_FILES("corrupt files of a stopped node", "the field 'files' in the system file"),
  WIPE_FILES("delete all files of a stopped node", Needs.REAL_OR_SIMULATED),
  ROLL_BACK_FILES("roll back the files of a node to its last start", Needs.REAL_OR_SIMULATED);

  /// The requirements that several capabilities have.
  private static final class Needs {
    static final String REAL_OR_SIMULATED = "nodes that Labrys starts or simulates";
    static final String SIMULATION = "--deploy simulation";
    static final String SIMULATED_SERVER = "a whole server, with --deploy simulation";
    static final String SIMULATED_LIBRARY =
        "a library whose adapter supports it, with --deploy simulation";

    static final String LINKS = "--links proxies or --links kernel";
    static final String OWN_DISKS = "nodes that Labrys starts as root, or --deploy simulation";
  }

  private final String meaning;
  private final String requirement;

  Capability(String meaning, String requirement) {
    this.meaning = meaning;
    this.requirement = requirement;
  }

  /// Returns a description for messages, such as `kill and restart a node`.
  public String meaning() {
    return meaning;
  }

  /// Returns why a cluster lacks this capability, if no probe has found a more specific reason.
  String defaultReason() {
    return "this needs " + requirement;
  }
}
