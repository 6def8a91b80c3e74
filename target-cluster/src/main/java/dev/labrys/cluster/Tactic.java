package dev.labrys.cluster;

/// A rule by which the adversary of a simulated cluster reacts to messages and events.
///
/// @param electionNanos the maximum election timeout, by which the adversary scales its times
/// @param chanceMillionths how often it takes an opportunity
public record Tactic(Kind kind, long electionNanos, int chanceMillionths) {
  /// The rules. They combine freely.
  public enum Kind {
    SHORT_TERMS("deposes leaders by dropping their appends"),
    PARTIAL_REPLICATION("lets leaders reach only some followers"),
    LATE_FOLLOWERS("lets a leader reach a diverged follower only after its first commit"),
    HIDDEN_COMMITS("drops the appends of a leader from its first commit on"),
    STALE_LEADERS("hides later terms from deposed leaders"),
    HELD_VOTES("holds and reorders vote messages"),
    HELD_REPLIES("holds replies across changes of leader"),
    REPLAYS("delivers messages again after a change of leader"),
    OLD_APPENDS("repeats the earlier appends of a leader that is elected again"),
    SLOW_SNAPSHOTS("delays and drops snapshots"),
    VOTER_RESTARTS("restarts nodes after a contested vote"),
    LEADER_RESTARTS("restarts the leaders that it deposes"),
    CHOSEN_CANDIDATES("changes clock rates to choose the next candidate"),
    HANDOVERS("asks the leaders that it deposes to transfer leadership"),
    REQUESTS("sends its own writes and reads"),
    STALE_FOLLOWERS(
        "hides later terms from a follower, which then gets what its deposed leader still sends"),
    LATE_REQUESTS(
        "resets the connection of a snapshot or an append, and delivers it after later entries"),
    LOST_CHANGES(
        "keeps a membership change from some nodes, cuts off its leader, and delays further"
            + " changes"),
    RACING_REQUESTS("sends requests to a leader just as it hears of a later term");

    private final String action;

    Kind(String action) {
      this.action = action;
    }

    /// Returns what the adversary does, as the predicate of a sentence.
    public String action() {
      return action;
    }

    public boolean duplicatesMessages() {
      return this == REPLAYS || this == OLD_APPENDS;
    }

    public boolean restartsNodes() {
      return this == VOTER_RESTARTS || this == LEADER_RESTARTS;
    }
  }
}
