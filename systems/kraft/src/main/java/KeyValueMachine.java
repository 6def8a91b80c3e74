import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.SnapshotWriter;

/// A key/value store. A record in the log is the text of a client request.
final class KeyValueMachine implements RaftClient.Listener<String> {
  /// A command without an effect, which also stands for KRaft's control records in events.
  static final String NO_OP = "no-op";

  private final Map<String, String> values = new TreeMap<>();
  private final Map<OffsetAndEpoch, Request> requests = new HashMap<>();
  private final Reporter out;
  private OffsetAndEpoch applied = new OffsetAndEpoch(0, 0);

  private record Request(long id, String command) {}

  KeyValueMachine(Reporter out) {
    this.out = out;
  }

  /// Returns the end of the applied records.
  OffsetAndEpoch applied() {
    return applied;
  }

  void replyOnCommit(OffsetAndEpoch position, long request, String command) {
    requests.put(position, new Request(request, command));
  }

  @Override
  public void handleCommit(BatchReader<String> reader) {
    try (reader) {
      reader.forEachRemaining(this::apply);
    }
  }

  private void apply(Batch<String> batch) {
    List<String> commands = batch.records();
    for (long offset = batch.baseOffset(); offset <= batch.lastOffset(); offset++) {
      String command =
          commands.isEmpty() ? NO_OP : commands.get((int) (offset - batch.baseOffset()));
      out.accept(new Event.Apply(offset + 1, command.hashCode()));
      String result = command.equals(NO_OP) ? "" : execute(command);
      Request request = requests.remove(new OffsetAndEpoch(offset, batch.epoch()));
      if (request != null) {
        if (!request.command().equals(command)) {
          out.fail(
              "Write Result",
              "commits '%s' at the offset %d, which it returned for '%s'"
                  .formatted(command, offset, request.command()));
        }
        out.accept(Reply.ok(request.id(), result));
      }
    }
    applied = new OffsetAndEpoch(batch.lastOffset() + 1, batch.epoch());
  }

  private String execute(String command) {
    String[] words = command.split(" ");
    String value = values.getOrDefault(words[1], "-");
    return switch (words[0]) {
      case "get" -> value;
      case "put" -> {
        values.put(words[1], words[2]);
        yield "";
      }
      case "cas" -> {
        boolean matches = value.equals(words[2]);
        if (matches) {
          values.put(words[1], words[3]);
        }
        yield Boolean.toString(matches);
      }
      default -> throw new IllegalArgumentException(command);
    };
  }

  void save(SnapshotWriter<String> writer) {
    out.accept(new Event.Digest(applied.offset(), values.hashCode()));
    try (writer) {
      values.forEach((key, value) -> writer.append(List.of("put " + key + " " + value)));
      writer.freeze();
    }
  }

  @Override
  public void handleLoadSnapshot(SnapshotReader<String> reader) {
    try (reader) {
      values.clear();
      reader.forEachRemaining(batch -> batch.records().forEach(this::execute));
      applied = reader.snapshotId();
    }
    out.accept(new Event.Restore(applied.offset()));
    out.accept(new Event.Digest(applied.offset(), values.hashCode()));
  }

  @Override
  public void handleLeaderChange(LeaderAndEpoch change) {
    out.checkLeaderChange(change, applied.epoch());
  }

  @Override
  public void handleLoadBootstrap(SnapshotReader<String> reader) {
    reader.close();
  }
}
