import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.google.protobuf.Message;
import dev.labrys.sdk.server.EventFile;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;

/// The library's node, which also reports its votes and acknowledgments.
final class ObservedNode extends NodeImpl {
  private final List<PeerId> all;
  private final EventFile events;

  ObservedNode(String group, PeerId self, List<PeerId> all, EventFile events) {
    super(group, self);
    this.all = all;
    this.events = events;
  }

  @Override
  public boolean init(NodeOptions options) {
    if (!super.init(options)) {
      return false;
    }
    writeLock.lock();
    try {
      events.recover((long) get(this, "currTerm"), number((PeerId) get(this, "votedId")));
      events.recoverLog(Math.max(storedIndex(), appliedIndex()));
      field(this, "rpcService").set(this, observe(getRpcService()));
      return true;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    } finally {
      writeLock.unlock();
    }
  }

  @Override
  public Message handleRequestVoteRequest(RequestVoteRequest request) {
    Message response = super.handleRequestVoteRequest(request);
    if (response instanceof RequestVoteResponse vote && vote.getGranted()) {
      PeerId candidate = PeerId.parsePeer(request.getServerId());
      events.require(
          hasStored(vote.getTerm(), candidate),
          "Vote Durability",
          "%s granted a vote to %s in term %d without storing it",
          name(),
          candidate.getIp(),
          vote.getTerm());
      events.grantVote(
          number(candidate), vote.getTerm(), request.getLastLogIndex(), request.getLastLogTerm());
    }
    return response;
  }

  private boolean hasStored(long term, PeerId candidate) {
    RaftMetaStorage stored = (RaftMetaStorage) get(this, "metaStorage");
    readLock.lock();
    try {
      return stored.getTerm() > term
          || (stored.getTerm() == term && candidate.equals(stored.getVotedFor()));
    } finally {
      readLock.unlock();
    }
  }

  @Override
  public Message handleAppendEntriesRequest(AppendEntriesRequest request, RpcRequestClosure done) {
    if (request.getEntriesCount() == 0) {
      return super.handleAppendEntriesRequest(request, done);
    }
    RpcRequestClosure observed =
        new RpcRequestClosure(done.getRpcCtx()) {
          @Override
          public void sendResponse(Message response) {
            done.sendResponse(observe(request, response));
          }

          @Override
          public void run(Status status) {
            done.run(status);
          }
        };
    return observe(request, super.handleAppendEntriesRequest(request, observed));
  }

  private Message observe(AppendEntriesRequest request, Message response) {
    if (response instanceof AppendEntriesResponse reply && reply.getSuccess()) {
      long last = request.getPrevLogIndex() + request.getEntriesCount();
      long stored = storedIndex();
      if (stored < last && last <= appliedIndex()) {
        // Applied entries are safe on other nodes, so confirming them promises nothing.
        return response;
      }
      // The leader of a later term may have removed the entries by now.
      events.require(
          last <= stored || (long) get(this, "currTerm") > reply.getTerm(),
          "Log Durability",
          "%s acknowledged entry %d in term %d, but has stored only the entries up to %d",
          name(),
          last,
          reply.getTerm(),
          stored);
      events.acknowledge(
          number(PeerId.parsePeer(request.getServerId())),
          request.getTerm(),
          last,
          request.getEntries(request.getEntriesCount() - 1).getTerm());
    }
    return response;
  }

  private long storedIndex() {
    return ((LogStorage) get(this, "logStorage")).getLastLogIndex();
  }

  private long appliedIndex() {
    return ((FSMCaller) get(this, "fsmCaller")).getLastAppliedIndex();
  }

  private String name() {
    return getServerId().getIp();
  }

  private Object observe(RaftClientService client) {
    InvocationHandler handler =
        (_, method, args) -> {
          if (method.getName().equals("requestVote")
              && args[1] instanceof RequestVoteRequest request) {
            events.requestVote(
                number(PeerId.parsePeer(request.getPeerId())),
                request.getTerm(),
                request.getLastLogIndex(),
                request.getLastLogTerm());
          }
          try {
            return method.invoke(client, args);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {RaftClientService.class}, handler);
  }

  /// Returns 0 for the empty peer.
  private int number(PeerId peer) {
    return all.indexOf(peer) + 1;
  }

  /// Returns a private field of one of the library's objects.
  static Object get(Object owner, String name) {
    try {
      return field(owner, name).get(owner);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Class<?> type = owner instanceof NodeImpl ? NodeImpl.class : owner.getClass();
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
