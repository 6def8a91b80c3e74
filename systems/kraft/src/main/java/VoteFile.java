import dev.labrys.sdk.node.Output;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.generated.QuorumStateData;
import org.apache.kafka.server.common.KRaftVersion;

/// Stores a node's epoch, vote and leader.
final class VoteFile implements QuorumStateStore {
  private static final String FILE = "vote";

  private final Reporter out;
  private byte[] contents;

  VoteFile(Map<String, byte[]> files, Reporter out) {
    this.contents = files.get(FILE);
    this.out = out;
  }

  @Override
  public Optional<ElectionState> readElectionState() {
    return Optional.ofNullable(contents)
        .map(bytes -> new ByteBufferAccessor(ByteBuffer.wrap(bytes)))
        .map(in -> ElectionState.fromQuorumStateData(new QuorumStateData(in, in.readShort())));
  }

  @Override
  public void writeElectionState(ElectionState state, KRaftVersion kraftVersion) {
    short version = kraftVersion.quorumStateVersion();
    contents = MessageUtil.toVersionPrefixedBytes(version, state.toQuorumStateData(version));
    out.accept(new Output.Replace(FILE, contents));
    out.accept(new Output.Fsync());
  }

  @Override
  public Path path() {
    return Path.of(FILE);
  }

  @Override
  public void clear() {
    contents = null;
    out.accept(new Output.Delete(FILE));
  }
}
