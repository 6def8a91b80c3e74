import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.raft.Clients;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.KRaftVersion;

/// Requests and responses over the simulator's messages. Like a Kafka server, it has one request in
/// flight on each connection, and fails it after the request timeout.
final class Channel implements NetworkChannel {
  static final ListenerName LISTENER = ListenerName.normalised("CONTROLLER");
  static final int TIMEOUT_MS = 200;

  /// A node without a leader fetches from random bootstrap servers, including itself, without
  /// backing off. A short delay would make that loop dominate a run.
  private static final int LOOPBACK_DELAY_MS = 10;

  private final Map<Integer, Queue<Call>> connections = new TreeMap<>();
  private final int self;
  private final EventLoop loop;
  private final Reporter out;
  private final BiConsumer<ApiMessage, Consumer<ApiMessage>> handler;
  private int nextCorrelationId;

  /// Starts at a random value, so that no response from before a restart matches a call.
  private long nextCallId;

  private record Call(
      long id, RaftRequest.Outbound request, CompletableFuture<RaftResponse.Inbound> response) {}

  Channel(
      int self,
      long seed,
      EventLoop loop,
      Reporter out,
      BiConsumer<ApiMessage, Consumer<ApiMessage>> handler) {
    this.self = self;
    this.nextCallId = seed;
    this.loop = loop;
    this.out = out;
    this.handler = handler;
  }

  /// The port is the node's number, because KRaft does not know the IDs of bootstrap servers.
  static InetSocketAddress address(int node) {
    return InetSocketAddress.createUnresolved("n" + node, node);
  }

  static Endpoints endpoints(int node) {
    return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(node)));
  }

  @Override
  public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
    Call call = new Call(nextCallId++, request, new CompletableFuture<>());
    Queue<Call> connection =
        connections.computeIfAbsent(request.destination().id(), _ -> new ArrayDeque<>());
    connection.add(call);
    if (connection.size() == 1) {
      startCall(connection, Messages.summarizeRequest(request.data()));
    }
    return call.response();
  }

  private void startCall(Queue<Call> connection, Summary summary) {
    Call call = connection.element();
    ApiMessage body = call.request().data();
    Runnable expire =
        () -> finishCall(connection, call.id(), error(body, Errors.BROKER_NOT_AVAILABLE));
    if (loop.milliseconds() - call.request().createdTimeMs() > TIMEOUT_MS) {
      expire.run();
    } else {
      Runnable cancelTimeout = loop.schedule(TIMEOUT_MS, expire);
      call.response().thenRun(cancelTimeout);
      transmit(call.request().destination().port(), new Packet(call.id(), true, body), summary);
    }
  }

  private void finishCall(Queue<Call> connection, long callId, ApiMessage response) {
    if (connection.isEmpty() || connection.element().id() != callId) {
      return;
    }
    Call call = connection.remove();
    RaftRequest.Outbound request = call.request();
    call.response()
        .complete(
            new RaftResponse.Inbound(request.correlationId(), response, request.destination()));
    if (!connection.isEmpty()) {
      // The request has waited, so it must not be checked against the node's current state.
      startCall(connection, Summary.NONE);
    }
  }

  void receive(int from, byte[] bytes) {
    Packet packet = Packet.decode(bytes);
    if (!packet.isRequest()) {
      connections.values().forEach(calls -> finishCall(calls, packet.callId(), packet.body()));
    } else if (packet.body() instanceof ApiVersionsRequestData) {
      respond(from, packet, apiVersions());
    } else {
      handler.accept(packet.body(), response -> respond(from, packet, response));
    }
  }

  /// A leader asks for this before it adds a voter. In Kafka, the server responds, not KRaft.
  private static ApiMessage apiVersions() {
    ApiVersionsResponseData response = new ApiVersionsResponseData();
    response
        .supportedFeatures()
        .add(
            new ApiVersionsResponseData.SupportedFeatureKey()
                .setName(KRaftVersion.FEATURE_NAME)
                .setMaxVersion(Clients.VERSIONS.max()));
    return response;
  }

  private void respond(int to, Packet request, ApiMessage response) {
    try {
      response.size(new ObjectSerializationCache(), response.highestSupportedVersion());
    } catch (RuntimeException e) {
      // Kafka's ControllerApis also logs this, and responds with an error.
      out.accept(new Output.Print("could not serialize a response: " + e.getClass().getName()));
      response = error(response, Errors.forException(e));
    }
    transmit(
        to,
        new Packet(request.callId(), false, response),
        Messages.summarizeResponse(request.body(), response));
  }

  private static ApiMessage error(ApiMessage message, Errors error) {
    return RaftUtil.errorResponse(ApiKeys.forId(message.apiKey()), error);
  }

  private void transmit(int to, Packet packet, Summary summary) {
    byte[] bytes = packet.encode();
    if (to == self) {
      loop.schedule(LOOPBACK_DELAY_MS, () -> receive(self, bytes));
    } else {
      out.accept(new Output.Fields(Messages.describe(packet.body())));
      out.accept(new Output.Send(to, bytes, summary));
    }
  }

  @Override
  public int newCorrelationId() {
    return nextCorrelationId++;
  }

  @Override
  public ListenerName listenerName() {
    return LISTENER;
  }

  @Override
  public void close() {}
}
