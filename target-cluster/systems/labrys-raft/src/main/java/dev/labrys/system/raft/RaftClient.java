package dev.labrys.system.raft;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.keyvalue.StoreCall;
import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.store.Query;
import dev.labrys.raft.node.ClientOutcome;
import dev.labrys.raft.node.NodeClient;
import java.time.Duration;
import java.util.List;

/// A client of the built-in Raft implementation. Commands are sent within a session, so retries are
/// applied at most once.
final class RaftClient implements Client {
  private final NodeClient commands;
  private final NodeClient queries;

  RaftClient(List<Address> nodes, String cluster, Routing routing) {
    List<String> all = nodes.stream().map(Address::toString).toList();
    this.commands = new NodeClient(all, cluster, NodeClient.Redirects.FOLLOW);
    // With own-node routing, queries go to that node only and are never redirected.
    this.queries =
        switch (routing) {
          case LEADER -> commands;
          case OWN_NODE ->
              new NodeClient(List.of(all.getFirst()), cluster, NodeClient.Redirects.REFUSE);
        };
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    StoreCall call = StoreCall.of(action);
    ClientOutcome outcome =
        switch (call.step()) {
          case Query query -> queries.query(query, timeout);
          case Command command -> commands.command(command, timeout);
        };
    return switch (outcome) {
      case ClientOutcome.Answered(var answer) -> call.reply(answer);
      case ClientOutcome.Refused(String reason) -> Reply.failed(reason);
      case ClientOutcome.Unknown(String reason) -> Reply.unknown(reason);
    };
  }

  @Override
  public void close() {
    queries.close();
    commands.close();
  }
}
