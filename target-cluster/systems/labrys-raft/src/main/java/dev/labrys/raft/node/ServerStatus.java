package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Status;
import java.util.List;

/// The status reported by a node.
///
/// @param committed its commit index
/// @param applied the last index that it has applied to its state machine
/// @param last the index of its last entry
/// @param snapshot the last index included in its snapshot
/// @param clockMillis its wall clock, in milliseconds since the epoch
/// @param timerNanos the monotonic clock that drives its timers
/// @param voters the voting servers; empty during joint consensus
public record ServerStatus(
    boolean isLeader,
    long term,
    long committed,
    long applied,
    long last,
    long lastTerm,
    long snapshot,
    long clockMillis,
    long timerNanos,
    List<Integer> voters) {

  public ServerStatus {
    voters = List.copyOf(voters);
  }

  static ServerStatus of(Status server, LogPosition snapshot, long timerNanos) {
    return new ServerStatus(
        server.role() == Status.RoleName.LEADER,
        server.term(),
        server.commitIndex(),
        server.lastApplied(),
        server.last().index(),
        server.last().term(),
        snapshot.index(),
        System.currentTimeMillis(),
        timerNanos,
        server.configuration().isJoint()
            ? List.of()
            : server.configuration().voters().stream().map(ServerId::number).toList());
  }

  Bytes toBytes() {
    WireWriter writer =
        new WireWriter(100)
            .octet(isLeader ? 1 : 0)
            .number(term)
            .number(committed)
            .number(applied)
            .number(last)
            .number(lastTerm)
            .number(snapshot)
            .number(clockMillis)
            .number(timerNanos)
            .number(voters.size());
    voters.forEach(writer::number);
    return writer.toBytes();
  }

  static ServerStatus read(WireReader reader) throws WireFormatException {
    return new ServerStatus(
        reader.octet() == 1,
        reader.number(),
        reader.number(),
        reader.number(),
        reader.number(),
        reader.number(),
        reader.number(),
        reader.number(),
        reader.number(),
        reader.list(voter -> (int) voter.number()));
  }
}
