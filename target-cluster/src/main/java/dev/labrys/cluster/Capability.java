package dev.labrys.cluster;

/// A kind of fault or administrative operation that a deployment may or may not support.
public enum Capability {
  KILL("kill and restart a node"),
  PAUSE("pause and resume a node"),
  TRIGGER_CRASHES("crash a node right after a message"),
  OBSERVE_WRITES("see when a node writes and syncs"),
  OBSERVE_FILES("see the file operations of a server"),
  CLASSIFY_MESSAGES("recognize the types of Raft messages"),
  OBSERVE_STEPS("react to single steps of the nodes"),
  CUT_LINKS("cut links between nodes"),
  CUT_CLIENTS("cut nodes off from their clients"),
  DELAY_CLIENTS("delay and reorder client requests"),
  CUT_ONE_WAY("cut links between nodes in one direction only"),
  DELAY_LINKS("delay traffic between nodes"),
  DROP_MESSAGES("drop, duplicate and reorder messages between nodes"),
  DROP_PACKETS("drop packets between nodes"),
  STALL_TIMERS("stall the timers of a node"),
  STALL_THREADS("make one thread of a node oversleep"),
  DRIFT_TIMERS("make the timers of a node faster or slower"),
  TRANSFER_LEADERSHIP("transfer leadership to a node"),
  CHANGE_MEMBERS("remove a node from the cluster and add it again"),
  DEMOTE_VOTERS("make a voter a learner"),
  START_ELECTIONS("make a node start an election"),
  TAKE_SNAPSHOTS("make a node take a snapshot"),
  RUN_COMMANDS("run the commands of a system file"),
  CHANGE_VERSIONS("restart a node with another version"),
  SHIFT_CLOCK("shift the wall clock of a node"),
  LOSE_UNSYNCED_WRITES("lose the data that a node did not sync"),
  FILL_DISK("fill the disk of a node"),
  STALL_DISK("make syncs of a node's disk hang"),
  PROTECT_DISK("make the disk of a node read-only"),
  FAIL_SYNCS("make syncs of a node's disk fail"),
  DELAY_SYNCS("slow down syncs of a node's disk"),
  DAMAGE_FILES("corrupt files of a stopped node"),
  WIPE_FILES("delete all files of a stopped node"),
  ROLL_BACK_FILES("roll back the files of a node to its last start");

  private final String meaning;

  Capability(String meaning) {
    this.meaning = meaning;
  }

  /// Returns a description for messages, such as `kill and restart a node`.
  public String meaning() {
    return meaning;
  }
}
