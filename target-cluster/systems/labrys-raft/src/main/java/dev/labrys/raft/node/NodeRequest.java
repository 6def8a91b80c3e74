package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import dev.labrys.raft.ServerId;
import java.util.List;

/// A request to a node from a client or the test harness.
sealed interface NodeRequest {

  /// Executes a state machine command.
  record Command(Bytes command) implements NodeRequest {}

  /// Queries the state machine.
  record Query(Bytes query) implements NodeRequest {}

  /// Changes the voters of the cluster.
  record Membership(List<ServerId> voters) implements NodeRequest {}

  /// Transfers leadership to `target`.
  record Transfer(ServerId target) implements NodeRequest {}

  /// Requests the [ServerStatus].
  record Status() implements NodeRequest {}

  /// Stalls all timers for the given time.
  record StallTimers(long nanos) implements NodeRequest {}

  /// Speeds up timers by the given parts per million, or slows them down if negative.
  record DriftTimers(long millionths) implements NodeRequest {}

  /// Replaces the injected disk fault.
  record SetDiskFault(FaultyFiles.Fault fault) implements NodeRequest {}

  /// Writes this request for [#read].
  default void write(WireWriter writer) {
    switch (this) {
      case Command(Bytes command) -> writer.octet(1).rest(command);
      case Query(Bytes query) -> writer.octet(2).rest(query);
      case Membership(List<ServerId> voters) -> {
        writer.octet(3).number(voters.size());
        voters.forEach(voter -> writer.number(voter.number()));
      }
      case Transfer(ServerId target) -> writer.octet(4).number(target.number());
      case Status _ -> writer.octet(5);
      case StallTimers(long nanos) -> writer.octet(6).number(nanos);
      case DriftTimers(long millionths) -> writer.octet(7).signed(millionths);
      case SetDiskFault(FaultyFiles.Fault(FaultyFiles.Kind kind, long nanos)) ->
          writer.octet(8).text(kind.name()).number(nanos);
    }
  }

  static NodeRequest read(WireReader reader) throws WireFormatException {
    int position = reader.position();
    return switch (reader.octet()) {
      // The command stays in the log, so it must not retain the whole receive buffer.
      case 1 -> new Command(reader.rest().compact());
      case 2 -> new Query(reader.rest());
      case 3 -> new Membership(reader.list(NodeRequest::server));
      case 4 -> new Transfer(server(reader));
      case 5 -> new Status();
      case 6 -> new StallTimers(reader.numberWithin(0, Long.MAX_VALUE));
      case 7 -> new DriftTimers(reader.signed());
      case 8 ->
          new SetDiskFault(
              new FaultyFiles.Fault(
                  FaultyFiles.Kind.valueOf(reader.text()), reader.numberWithin(0, Long.MAX_VALUE)));
      default -> throw reader.malformedAt(position, "unknown request type");
    };
  }

  private static ServerId server(WireReader reader) throws WireFormatException {
    return new ServerId((int) reader.numberWithin(1, Integer.MAX_VALUE));
  }
}
