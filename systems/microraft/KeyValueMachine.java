import dev.labrys.sdk.node.Event;
import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.statemachine.StateMachine;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A key/value store. An operation in the log is the text of a client request.
final class KeyValueMachine implements StateMachine, InternalCommitAware {
  static final String NO_OP = "no-op";

  private final Map<String, String> values = new TreeMap<>();
  private final Reporter out;
  private final Contract contract;

  /// A `get` that bypasses the log.
  ///
  /// @param usesLease whether no quorum confirms it, so that only its client can check it
  record Query(long request, String command, boolean usesLease) {}

  KeyValueMachine(Reporter out, Contract contract) {
    this.out = out;
    this.contract = contract;
  }

  @Override
  public Object runOperation(long index, Object operation) {
    if (operation instanceof Query(long request, String command, boolean usesLease)) {
      if (!usesLease) {
        out.accept(new Event.Read(request));
      }
      String value = execute(command);
      contract.queried(index, operation, value);
      return value;
    }
    out.applied(index);
    String result = operation.equals(NO_OP) ? "" : execute((String) operation);
    contract.applied(index, operation, result);
    return result;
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

  @Override
  public void onInternalCommit(long index) {
    out.applied(index);
    contract.appliedConfiguration(index);
  }

  /// Produces two chunks, so that a snapshot is transferred in several messages.
  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    out.accept(new Event.Digest(index, values.hashCode()));
    contract.takingSnapshot(index);
    chunks.accept(values.keySet().toArray(String[]::new));
    chunks.accept(values.values().toArray(String[]::new));
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    String[] keys = (String[]) chunks.get(0);
    values.clear();
    for (int i = 0; i < keys.length; i++) {
      values.put(keys[i], ((String[]) chunks.get(1))[i]);
    }
    out.accept(new Event.Restore(index));
    out.accept(new Event.Digest(index, values.hashCode()));
    contract.restored(index);
  }

  @Override
  public Object getNewTermOperation() {
    return NO_OP;
  }
}
