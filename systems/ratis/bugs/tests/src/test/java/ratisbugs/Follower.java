package ratisbugs;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/// The server n3. The test sends it the requests of n1, which leads term 1, and of n2 in term 2.
final class Follower extends BaseStateMachine {
  private static final RaftGroupId GROUP = RaftGroupId.randomId();

  final RaftServer server;
  final CompletableFuture<Void> flushStarted = new CompletableFuture<>();

  /// Until this completes, the flush of entry 1 hangs, as on a slow disk.
  final CompletableFuture<Void> flushEnded = new CompletableFuture<>();

  private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();

  Follower(File folder, String segmentSize) throws IOException {
    RaftProperties properties = new RaftProperties();
    properties.set("raft.grpc.server.host", "127.0.0.1");
    properties.set("raft.server.rpc.timeout.min", "60s");
    properties.set("raft.server.rpc.timeout.max", "61s");
    properties.set("raft.server.log.segment.size.max", segmentSize);
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder));
    List<RaftPeer> peers =
        Stream.of("n1", "n2", "n3")
            .map(id -> RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:0").build())
            .toList();
    server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf("n3"))
            .setGroup(RaftGroup.valueOf(GROUP, peers))
            .setProperties(properties)
            .setStateMachine(this)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
  }

  RaftServer.Division division() throws IOException {
    return server.getDivision(GROUP);
  }

  /// Sends entries whose predecessor has term 1, and returns whether they are acknowledged.
  CompletableFuture<Boolean> append(LogEntryProto... entries) throws IOException {
    LogEntryProto first = entries[0];
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header(first.getTerm()))
            .setLeaderTerm(first.getTerm())
            .addAllEntries(List.of(entries));
    if (first.getIndex() > 0) {
      request.setPreviousLog(TermIndex.valueOf(1, first.getIndex() - 1).toProto());
    }
    return server
        .appendEntriesAsync(request.build())
        .orTimeout(5, TimeUnit.SECONDS)
        .handle((reply, error) -> error == null && reply.getServerReply().getSuccess());
  }

  boolean requestVote(long lastIndex) throws IOException {
    RequestVoteRequestProto.Builder request =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(header(2))
            .setCandidateTerm(2)
            .setCandidateLastEntry(TermIndex.valueOf(1, lastIndex).toProto());
    return server.requestVote(request.build()).getServerReply().getSuccess();
  }

  boolean installSnapshot(long index) throws IOException {
    InstallSnapshotRequestProto.Builder request =
        InstallSnapshotRequestProto.newBuilder().setServerRequest(header(1)).setLeaderTerm(1);
    request
        .getSnapshotChunkBuilder()
        .setTermIndex(TermIndex.valueOf(1, index).toProto())
        .setDone(true)
        .addFileChunks(
            FileChunkProto.newBuilder()
                .setFilename("sm/" + SimpleStateMachineStorage.getSnapshotFileName(1, index))
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest()))
                .setDone(true));
    return server.installSnapshot(request.build()).getServerReply().getSuccess();
  }

  private static RaftRpcRequestProto.Builder header(long term) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8("n" + term))
        .setReplyId(ByteString.copyFromUtf8("n3"))
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP.toByteString()));
  }

  @Override
  public CompletableFuture<Void> flush(long index) {
    if (index != 1) {
      return CompletableFuture.completedFuture(null);
    }
    flushStarted.complete(null);
    return flushEnded;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    getLifeCycle().startAndTransition(() -> snapshots.init(storage));
    if (snapshots.loadLatestSnapshot() != null) {
      setLastAppliedTermIndex(snapshots.getLatestSnapshot().getTermIndex());
    }
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  @Override
  public void reinitialize() {
    getLifeCycle()
        .startAndTransition(
            () -> setLastAppliedTermIndex(snapshots.loadLatestSnapshot().getTermIndex()));
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshots;
  }
}
