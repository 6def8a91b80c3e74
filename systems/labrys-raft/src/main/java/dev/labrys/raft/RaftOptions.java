package dev.labrys.raft;

import static dev.labrys.raft.RaftOption.BATCH_BYTES;
import static dev.labrys.raft.RaftOption.BATCH_ENTRIES;
import static dev.labrys.raft.RaftOption.CHECK_QUORUM;
import static dev.labrys.raft.RaftOption.ELECTION_MAX;
import static dev.labrys.raft.RaftOption.ELECTION_MIN;
import static dev.labrys.raft.RaftOption.FSYNC;
import static dev.labrys.raft.RaftOption.HEARTBEAT;
import static dev.labrys.raft.RaftOption.LEASE_PERMILLE;
import static dev.labrys.raft.RaftOption.NO_OP;
import static dev.labrys.raft.RaftOption.PIPELINE;
import static dev.labrys.raft.RaftOption.PRE_VOTE;
import static dev.labrys.raft.RaftOption.READS;
import static dev.labrys.raft.RaftOption.SNAPSHOT_CHUNK;
import static dev.labrys.raft.RaftOption.SNAPSHOT_ENTRIES;
import static dev.labrys.raft.RaftOption.WAITING_REQUESTS;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The tunable parameters of a server.
///
/// [#DEFAULTS] is safe. Options are written as `key=value` ([#withAll]); invalid combinations are
/// rejected with a hint.
///
/// @param heartbeatNanos the heartbeat interval of an idle leader
/// @param electionMinNanos the minimum election timeout
/// @param electionMaxNanos the maximum election timeout; each timeout is chosen at random between
///   the two (§5.2)
/// @param hasPreVote whether a server runs a pre-vote before it increments its term
/// @param hasCheckQuorum whether a leader steps down when it has not heard from a majority for the
///   minimum election timeout, and followers reject vote requests while they have a leader
/// @param hasNoop whether a leader starts its term with a no-op entry (§8)
/// @param reads how reads are served
/// @param batchEntries the maximum number of entries in a message
/// @param batchBytes the maximum total size of the commands in a message with more than one entry
/// @param pipeline the maximum number of in-flight messages with entries per follower
/// @param snapshotEntries the number of applied entries after which a snapshot is requested, or 0
///   for never
/// @param snapshotChunkBytes the maximum size of a snapshot chunk
/// @param waitingRequests the maximum number of pending requests per server; further requests are
///   rejected
/// @param leasePermille the duration of a lease, in thousandths of the minimum election timeout;
///   the remainder is the margin for clock drift
public record RaftOptions(
    long heartbeatNanos,
    long electionMinNanos,
    long electionMaxNanos,
    boolean hasPreVote,
    boolean hasCheckQuorum,
    boolean hasNoop,
    Reads reads,
    int batchEntries,
    int batchBytes,
    int pipeline,
    int snapshotEntries,
    int snapshotChunkBytes,
    int waitingRequests,
    int leasePermille,
    Fsync fsync) {

  private static final long NANOS_PER_MILLI = 1_000_000L;

  /// Defaults that suit most clusters within one data center.
  public static final RaftOptions DEFAULTS =
      new RaftOptions(
          100 * NANOS_PER_MILLI,
          400 * NANOS_PER_MILLI,
          800 * NANOS_PER_MILLI,
          true,
          true,
          true,
          Reads.INDEX,
          1_000,
          1 << 20,
          64,
          10_000,
          64 << 10,
          10_000,
          900,
          Fsync.ALWAYS);

  public RaftOptions {
    HEARTBEAT.check(heartbeatNanos);
    ELECTION_MIN.check(electionMinNanos);
    ELECTION_MAX.check(electionMaxNanos);
    BATCH_ENTRIES.check(batchEntries);
    BATCH_BYTES.check(batchBytes);
    PIPELINE.check(pipeline);
    SNAPSHOT_ENTRIES.check(snapshotEntries);
    SNAPSHOT_CHUNK.check(snapshotChunkBytes);
    WAITING_REQUESTS.check(waitingRequests);
    LEASE_PERMILLE.check(leasePermille);
    String heartbeat = HEARTBEAT.with(heartbeatNanos);
    String electionMin = ELECTION_MIN.with(electionMinNanos);
    require(
        heartbeatNanos < electionMinNanos,
        "%s must be shorter than %s, or elections start between heartbeats",
        heartbeat,
        electionMin);
    require(
        electionMinNanos <= electionMaxNanos,
        "%s must not be longer than %s",
        electionMin,
        ELECTION_MAX.with(electionMaxNanos));
    require(
        hasNoop || reads == Reads.LOG || reads == Reads.LOCAL,
        "reads=%s requires no-op=true, because a leader does not know the commit index until it"
            + " commits an entry of its own term; alternatively, use reads=log",
        lowerCaseName(reads));
    require(
        hasCheckQuorum || reads != Reads.LEASE,
        "reads=lease requires check-quorum=true, because leases rely on followers rejecting other"
            + " candidates; alternatively, use reads=index");
  }

  private static void require(boolean condition, String message, String... values) {
    if (!condition) {
      throw new IllegalArgumentException(message.formatted((Object[]) values));
    }
  }

  /// Returns [#DEFAULTS] overridden by `keyValues`, each of the form `key=value`.
  ///
  /// @throws IllegalArgumentException as for [#withAll]
  public static RaftOptions parse(List<String> keyValues) {
    return DEFAULTS.withAll(keyValues);
  }

  /// Returns these options overridden by `keyValues`, each of the form `key=value`. If a key occurs
  /// twice, the last value wins; otherwise order does not matter.
  ///
  /// @throws IllegalArgumentException if an option is invalid or conflicts with another
  public RaftOptions withAll(List<String> keyValues) {
    Map<RaftOption, String> values = values();
    for (String keyValue : keyValues) {
      int equals = keyValue.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException(
            "'%s' must have the form key=value, for example %s"
                .formatted(keyValue, HEARTBEAT.with(heartbeatNanos)));
      }
      values.put(
          RaftOption.of(keyValue.substring(0, equals).strip()),
          keyValue.substring(equals + 1).strip());
    }
    return of(values);
  }

  /// Returns these options with one of them changed.
  ///
  /// @throws IllegalArgumentException as for [#withAll]
  public RaftOptions with(String key, String value) {
    Map<RaftOption, String> values = values();
    values.put(RaftOption.of(key), value);
    return of(values);
  }

  /// Returns the text of each option's value.
  private Map<RaftOption, String> values() {
    Map<RaftOption, String> values = new EnumMap<>(RaftOption.class);
    values.put(HEARTBEAT, HEARTBEAT.format(heartbeatNanos));
    values.put(ELECTION_MIN, ELECTION_MIN.format(electionMinNanos));
    values.put(ELECTION_MAX, ELECTION_MAX.format(electionMaxNanos));
    values.put(PRE_VOTE, Boolean.toString(hasPreVote));
    values.put(CHECK_QUORUM, Boolean.toString(hasCheckQuorum));
    values.put(NO_OP, Boolean.toString(hasNoop));
    values.put(READS, lowerCaseName(reads));
    values.put(BATCH_ENTRIES, BATCH_ENTRIES.format(batchEntries));
    values.put(BATCH_BYTES, BATCH_BYTES.format(batchBytes));
    values.put(PIPELINE, PIPELINE.format(pipeline));
    values.put(SNAPSHOT_ENTRIES, SNAPSHOT_ENTRIES.format(snapshotEntries));
    values.put(SNAPSHOT_CHUNK, SNAPSHOT_CHUNK.format(snapshotChunkBytes));
    values.put(WAITING_REQUESTS, WAITING_REQUESTS.format(waitingRequests));
    values.put(LEASE_PERMILLE, LEASE_PERMILLE.format(leasePermille));
    values.put(FSYNC, lowerCaseName(fsync));
    return values;
  }

  private static String lowerCaseName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static RaftOptions of(Map<RaftOption, String> values) {
    return new RaftOptions(
        number(HEARTBEAT, values),
        number(ELECTION_MIN, values),
        number(ELECTION_MAX, values),
        isTrue(PRE_VOTE, values),
        isTrue(CHECK_QUORUM, values),
        isTrue(NO_OP, values),
        Reads.valueOf(word(READS, values)),
        count(BATCH_ENTRIES, values),
        count(BATCH_BYTES, values),
        count(PIPELINE, values),
        count(SNAPSHOT_ENTRIES, values),
        count(SNAPSHOT_CHUNK, values),
        count(WAITING_REQUESTS, values),
        count(LEASE_PERMILLE, values),
        Fsync.valueOf(word(FSYNC, values)));
  }

  private static long number(RaftOption option, Map<RaftOption, String> values) {
    return option.number(values.getOrDefault(option, ""));
  }

  private static int count(RaftOption option, Map<RaftOption, String> values) {
    return Math.toIntExact(number(option, values));
  }

  private static String word(RaftOption option, Map<RaftOption, String> values) {
    return option.word(values.getOrDefault(option, ""));
  }

  private static boolean isTrue(RaftOption option, Map<RaftOption, String> values) {
    return word(option, values).equals("TRUE");
  }

  /// Returns all options in the `key=value` form accepted by [#withAll].
  public List<String> keyValues() {
    List<String> keyValues = new ArrayList<>();
    values().forEach((option, value) -> keyValues.add(option.key() + "=" + value));
    return List.copyOf(keyValues);
  }

  /// Returns all options on one line.
  public String text() {
    return String.join(" ", keyValues());
  }

  /// Returns warnings about risky options, each a sentence that names the option.
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (reads == Reads.LOCAL) {
      warnings.add("reads=local is unsafe: reads may return stale values");
    }
    if (fsync == Fsync.NEVER) {
      warnings.add("fsync=never is unsafe: a power failure can lose acknowledged writes and votes");
    }
    if (electionMinNanos / 2 < heartbeatNanos) {
      warnings.add(
          "%s is less than twice %s: a single lost heartbeat starts an election"
              .formatted(ELECTION_MIN.with(electionMinNanos), HEARTBEAT.with(heartbeatNanos)));
    }
    if (electionMaxNanos - electionMinNanos < electionMinNanos / 4) {
      warnings.add(
          "%s is too close to %s: servers time out together and split the vote"
              .formatted(ELECTION_MAX.with(electionMaxNanos), ELECTION_MIN.with(electionMinNanos)));
    }
    if (!hasNoop) {
      warnings.add(
          "no-op=false: entries from earlier terms stay uncommitted until a new command arrives");
    }
    return List.copyOf(warnings);
  }

  @Override
  public String toString() {
    return text();
  }

  /// How reads are served.
  public enum Reads {
    /// By the leader, once a majority has confirmed that it is still the leader (thesis §6.4).
    INDEX,
    /// By the leader, while it holds a lease from a majority (thesis §6.4.1). Correct only if clock
    /// drift is bounded.
    LEASE,
    /// Through the log, like a command.
    LOG,
    /// Immediately, by whichever server receives them. Unsafe: results may be stale.
    LOCAL
  }

  /// When the shell considers a write durable.
  public enum Fsync {
    /// After it has been synced to disk.
    ALWAYS,
    /// As soon as it has been passed to the operating system. Unsafe: a power failure can lose it.
    NEVER
  }
}
