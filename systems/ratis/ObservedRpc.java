import dev.labrys.sdk.server.EventFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.netty.NettyFactory;
import org.apache.ratis.netty.server.NettyRpcService;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/// One of Ratis's transports, which also reports the votes and acknowledgments that it sends.
public final class ObservedRpc implements RpcType {
  /// The key of the [EventFile] in the parameters of the server.
  static final String EVENTS = "labrys.events";

  @Override
  public String name() {
    return getClass().getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    EventFile events = parameters.get(EVENTS, EventFile.class);
    if (System.getProperty("raft.rpc.type").equals("netty")) {
      return new NettyFactory(parameters) {
        @Override
        public NettyRpcService newRaftServerRpc(RaftServer server) {
          return super.newRaftServerRpc(new Observer(server, events).proxy());
        }
      };
    }
    return new GrpcFactory(parameters) {
      @Override
      public GrpcServices newRaftServerRpc(RaftServer server) {
        return super.newRaftServerRpc(new Observer(server, events).proxy());
      }
    };
  }

  /// Reports what a server has recovered.
  static void reportRecovery(RaftServer.Division division, EventFile events) throws IOException {
    synchronized (division) {
      RaftStorageMetadata stored = division.getRaftLog().loadMetadata();
      events.recover(stored.getTerm(), number(stored.getVotedFor()));
      RaftLog log = division.getRaftLog();
      events.recoverLog(Math.max(log.getNextIndex() - 1, log.getSnapshotIndex()));
    }
  }

  /// Returns the number in a name such as `n2`, or 0 for no peer.
  static int number(RaftPeerId peer) {
    return peer == null || peer.toString().isEmpty()
        ? 0
        : Integer.parseInt(peer.toString().substring(1));
  }

  private record Observer(RaftServer server, EventFile events) implements InvocationHandler {
    RaftServer proxy() {
      return (RaftServer)
          Proxy.newProxyInstance(
              getClass().getClassLoader(), new Class<?>[] {RaftServer.class}, this);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
      Object result;
      try {
        result = method.invoke(server, args);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
      if (result instanceof RequestVoteReplyProto reply) {
        observe((RequestVoteRequestProto) args[0], reply);
      } else if (args != null && args[0] instanceof AppendEntriesRequestProto request) {
        return result instanceof CompletableFuture<?> future
            ? future.thenApply(reply -> observe(request, (AppendEntriesReplyProto) reply))
            : observe(request, (AppendEntriesReplyProto) result);
      }
      return result;
    }

    private void observe(RequestVoteRequestProto request, RequestVoteReplyProto reply)
        throws IOException {
      if (request.getPreVote() || !reply.getServerReply().getSuccess()) {
        return;
      }
      RaftPeerId candidate = sender(request.getServerRequest());
      long term = request.getCandidateTerm();
      RaftStorageMetadata stored = division().getRaftLog().loadMetadata();
      events.require(
          stored.getTerm() > term
              || (stored.getTerm() == term && candidate.equals(stored.getVotedFor())),
          "Vote Durability",
          "%s granted a vote to %s in term %d without storing it",
          server.getId(),
          candidate,
          term);
      events.grantVote(
          number(candidate),
          term,
          request.getCandidateLastEntry().getIndex(),
          request.getCandidateLastEntry().getTerm());
    }

    private AppendEntriesReplyProto observe(
        AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
      if (reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS
          || request.getEntriesCount() == 0) {
        return reply;
      }
      LogEntryProto last = request.getEntries(request.getEntriesCount() - 1);
      RaftServer.Division division = division();
      RaftLog log = division.getRaftLog();
      // Committed entries are safe on other nodes.
      long stored = Math.max(log.getFlushIndex(), log.getLastCommittedIndex());
      // The leader of a later term may have removed the entries by now.
      events.require(
          last.getIndex() <= stored || division.getInfo().getCurrentTerm() > reply.getTerm(),
          "Log Durability",
          "%s acknowledged entry %d in term %d, but has stored only the entries up to %d",
          server.getId(),
          last.getIndex(),
          reply.getTerm(),
          stored);
      events.acknowledge(
          number(sender(request.getServerRequest())),
          request.getLeaderTerm(),
          last.getIndex(),
          last.getTerm());
      return reply;
    }

    private RaftServer.Division division() {
      try {
        return server.getDivision(RatisNode.GROUP);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static RaftPeerId sender(RaftRpcRequestProto request) {
      return RaftPeerId.valueOf(request.getRequestorId());
    }
  }
}
