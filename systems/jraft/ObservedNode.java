import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.Message;
import dev.labrys.sdk.server.EventFile;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;

/// The library's node, which also reports its votes.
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
      events.recover(field("currTerm").getLong(this), number((PeerId) field("votedId").get(this)));
      field("rpcService").set(this, observe(getRpcService()));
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
      events.grantVote(number(PeerId.parsePeer(request.getServerId())), vote.getTerm());
    }
    return response;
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

  private static Field field(String name) throws NoSuchFieldException {
    Field field = NodeImpl.class.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
