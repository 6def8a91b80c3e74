package dev.labrys.system.raft;

import dev.labrys.cluster.Address;
import dev.labrys.keyvalue.KeyValueStore;
import dev.labrys.keyvalue.NotDoneException;
import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.store.Datum;
import dev.labrys.keyvalue.store.Query;
import dev.labrys.keyvalue.store.StepResult;
import dev.labrys.raft.node.ClientOutcome;
import dev.labrys.raft.node.NodeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Exposes the registers of the built-in Raft implementation as a key/value store, so that a run
/// can be confined to a key prefix.
final class RaftStore implements KeyValueStore {
  private final NodeClient client;

  RaftStore(List<Address> nodes, String cluster) {
    this.client =
        new NodeClient(
            nodes.stream().map(Address::toString).toList(), cluster, NodeClient.Redirects.FOLLOW);
  }

  @Override
  public Optional<String> get(String key, Duration timeout) throws IOException {
    return answer(client.query(new Query.Get(key), timeout))
            instanceof StepResult.Found(Datum.Text value)
        ? Optional.of(value.text())
        : Optional.empty();
  }

  @Override
  public void put(String key, String value, Duration timeout) throws IOException {
    answer(client.command(new Command.Put(key, Datum.of(value)), timeout));
  }

  @Override
  public boolean compareAndPut(
      String key, Optional<String> expected, String value, Duration timeout) throws IOException {
    Datum before = expected.<Datum>map(Datum::of).orElse(Datum.nothing());
    Command change = new Command.CompareAndSet(key, before, Datum.of(value));
    return answer(client.command(change, timeout)).equals(new StepResult.Bool(true));
  }

  private static StepResult answer(ClientOutcome outcome) throws IOException {
    return switch (outcome) {
      case ClientOutcome.Answered(StepResult answer) -> answer;
      case ClientOutcome.Refused(String reason) -> throw new NotDoneException(reason);
      case ClientOutcome.Unknown(String reason) -> throw new IOException(reason);
    };
  }

  @Override
  public void close() {
    client.close();
  }
}
