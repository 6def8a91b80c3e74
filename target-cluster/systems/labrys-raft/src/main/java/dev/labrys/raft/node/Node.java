package dev.labrys.raft.node;

import dev.labrys.keyvalue.store.Store;
import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Input;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.store.RaftVariant;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A Raft server with its disk, network and clients.
///
/// The [EventLoop] delivers inputs to the Raft core. The [EffectExecutor] writes, syncs and runs
/// the state machine. Each connection has its own reader thread.
final class Node implements AutoCloseable {

  /// The reason that a non-leader gives for refusing a request.
  static final String NOT_LEADER = reasonName(Response.RejectReason.NOT_LEADER);

  /// The reply to a request without a result.
  private static final NodeReply DONE = new NodeReply.Answered(Bytes.EMPTY);

  private final NodeOptions options;
  private final FaultyFiles files;
  private final Storage storage;
  private final Listener peerPort;
  private final Listener clientPort;
  private final NodeLog log;
  private final NodeObserver observer;
  private final EffectExecutor executor;
  private final Peers peers;
  private final Shell shell;
  private final EventLoop loop;
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

  /// The pending requests. Accessed only by the event loop.
  private final Map<RequestId, CompletableFuture<NodeReply>> pending = new HashMap<>();

  private long lastRequestId;

  /// Opens the ports and the data folder of a node, which can then be [started][#start].
  ///
  /// @throws UnavailableException if one of them is not available
  static Node open(
      NodeOptions options,
      RaftVariant variant,
      FileLayer delegate,
      NodeLog log,
      NodeObserver observer)
      throws UnavailableException {
    FaultyFiles files = new FaultyFiles(delegate);
    Listener peers = Listener.bind("peer", options.listenPeer(), log);
    try {
      Listener clients = Listener.bind("client", options.listenClient(), log);
      try {
        return new Node(
            options, variant, files, storage(options, files), peers, clients, log, observer);
      } catch (UnavailableException | RuntimeException e) {
        clients.close();
        throw e;
      }
    } catch (UnavailableException | RuntimeException e) {
      peers.close();
      throw e;
    }
  }

  private static Storage storage(NodeOptions options, FileLayer files) throws UnavailableException {
    try {
      return Storage.open(
          options.data(), options.identity(), options.initial(), options.raft().fsync(), files);
    } catch (StorageException e) {
      throw new UnavailableException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new UnavailableException(
          "cannot read or write the data folder %s: %s".formatted(options.data(), e), e);
    }
  }

  private Node(
      NodeOptions options,
      RaftVariant variant,
      FaultyFiles files,
      Storage storage,
      Listener peerPort,
      Listener clientPort,
      NodeLog log,
      NodeObserver observer) {
    this.observer = observer;
    this.options = options;
    this.files = files;
    this.storage = storage;
    this.peerPort = peerPort;
    this.clientPort = clientPort;
    this.log = log;
    String name = options.node().toString();
    String advertised = options.advertisedClient();
    String clients = advertised.isEmpty() ? clientPort.address().toString() : advertised;
    executor =
        new EffectExecutor(
            name + "-disk",
            storage,
            variant.sessions().apply(new Store()),
            this::onEffectResults,
            this::fail,
            observer);
    peers = new Peers(options, clients, this::onMessage, log);
    PersistentState stored = storage.stored();
    shell =
        new Shell(
            variant.replicas().open(options.node(), options.raft(), stored, SplitMix.of(options)),
            executor,
            this::send,
            log,
            observer);
    observer.recovered(stored, clientPort.address().toString());
    loop = new EventLoop(name + "-loop", shell, this::fail);
    log.event(
        "start",
        "cluster",
        options.cluster(),
        "repairs",
        String.join("; ", storage.repairs()),
        "stored-term",
        stored.state().term(),
        "snapshot",
        stored.snapshot().last().index(),
        "entries",
        stored.entries().size(),
        "raft",
        options.raft().text());
  }

  /// Starts the server and accepts connections.
  Node start() {
    options.raft().warnings().forEach(text -> log.event("warning", "text", text));
    options.peers().forEach(peers::connect);
    executor.start();
    loop.start();
    peerPort.start(peers::serve);
    clientPort.start(this::serve);
    return this;
  }

  /// Opens a link to a server that is not in the options.
  void connect(ServerId peer, HostPort address) {
    peers.connect(peer, address);
  }

  NodeOptions options() {
    return options;
  }

  HostPort peerAddress() {
    return peerPort.address();
  }

  HostPort clientAddress() {
    return clientPort.address();
  }

  /// Returns a future that is completed with the cause when the node fails and should be closed.
  CompletableFuture<Throwable> failure() {
    return failure;
  }

  private void send(ServerId to, Message message) {
    observer.sending(to, message);
    peers.send(to, message);
  }

  private void onMessage(ServerId from, Message message) {
    loop.execute(() -> shell.deliver(new Input.Received(from, message)));
  }

  /// Handles the requests of a [ClientConnection], one at a time.
  private void serve(Connection connection)
      throws IOException, WireFormatException, InterruptedException {
    WireReader hello = connection.read(Connection.HELLO);
    String protocol = hello.text();
    String cluster = hello.text();
    if (!protocol.equals(ClientConnection.PROTOCOL) || !cluster.equals(options.cluster())) {
      throw new IOException(
          "the client uses protocol '%s' and cluster %s, but this server uses '%s' and cluster %s"
              .formatted(protocol, cluster, ClientConnection.PROTOCOL, options.cluster()));
    }
    connection.send(Connection.WELCOME, Bytes.EMPTY);
    for (long number = 1; ; number++) {
      WireReader request = connection.read(Connection.MESSAGE);
      if (request.number() != number) {
        throw new IOException("expected request " + number);
      }
      long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(request.number());
      WireWriter reply = new WireWriter(64).number(number);
      call(NodeRequest.read(request), timeoutNanos).write(reply);
      connection.send(Connection.MESSAGE, reply.toBytes());
    }
  }

  /// Handles a request and waits for the reply.
  ///
  /// @param timeoutNanos how long the client is willing to wait
  NodeReply call(NodeRequest request, long timeoutNanos) throws InterruptedException {
    CompletableFuture<NodeReply> reply = new CompletableFuture<>();
    loop.execute(() -> handle(request, reply));
    try {
      return reply.get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return request instanceof NodeRequest.Query
          ? new NodeReply.Refused("deadline", "")
          : new NodeReply.Unknown("deadline");
    } catch (ExecutionException e) {
      throw new IllegalStateException("replies never complete exceptionally", e);
    }
  }

  private void handle(NodeRequest request, CompletableFuture<NodeReply> reply) {
    switch (request) {
      case NodeRequest.Command(Bytes command) ->
          shell.deliverRequest(new Input.Proposed(register(reply), command));
      case NodeRequest.Query(Bytes query) ->
          shell.deliverRequest(new Input.ReadRequested(register(reply), query));
      case NodeRequest.Membership(List<ServerId> voters) ->
          shell.deliverRequest(new Input.MembershipRequested(register(reply), voters, List.of()));
      case NodeRequest.Transfer(ServerId target) ->
          shell.deliverRequest(new Input.TransferRequested(register(reply), target));
      case NodeRequest.Status _ -> reply.complete(new NodeReply.Answered(shell.status().toBytes()));
      case NodeRequest.StallTimers(long nanos) ->
          inject(request, () -> shell.stallTimer(nanos), reply);
      case NodeRequest.DriftTimers(long millionths) ->
          inject(request, () -> shell.driftTimer(millionths), reply);
      case NodeRequest.SetDiskFault(FaultyFiles.Fault fault) ->
          inject(request, () -> files.setFault(fault), reply);
    }
  }

  /// Returns the ID by which Raft completes `reply`.
  private RequestId register(CompletableFuture<NodeReply> reply) {
    RequestId id = new RequestId(++lastRequestId);
    pending.put(id, reply);
    return id;
  }

  private void inject(NodeRequest request, Runnable fault, CompletableFuture<NodeReply> reply) {
    log.event("asked", "for", request);
    fault.run();
    reply.complete(DONE);
  }

  private void onEffectResults(List<EffectResult> results) {
    loop.execute(() -> results.forEach(this::handle));
  }

  private void handle(EffectResult result) {
    switch (result) {
      case EffectResult.Written(Effect.Persist write) -> shell.deliver(new Input.Persisted(write));
      case EffectResult.Sendable(ServerId to, Message message) -> send(to, message);
      case EffectResult.Answered(RequestId request, Bytes answer) ->
          reply(request, new NodeReply.Answered(answer));
      case EffectResult.Responded(RequestId request, Response response) ->
          reply(request, reply(response));
      case EffectResult.SnapshotTaken(long index, Bytes state) -> {
        log.event("snapshot-taken", "index", index);
        shell.deliver(new Input.SnapshotTaken(index, state));
      }
      case EffectResult.Restored(long index) -> log.event("snapshot-installed", "index", index);
    }
  }

  private void reply(RequestId request, NodeReply reply) {
    CompletableFuture<NodeReply> future = pending.remove(request);
    if (future != null) {
      future.complete(reply);
    }
  }

  private NodeReply reply(Response response) {
    return switch (response) {
      case Response.Done _ -> DONE;
      case Response.Rejected(Response.RejectReason refusal, ServerId leader) ->
          refusal.isDefinite()
              ? new NodeReply.Refused(reasonName(refusal), peers.clientAddress(leader))
              : new NodeReply.Unknown(reasonName(refusal));
    };
  }

  private static String reasonName(Response.RejectReason refusal) {
    return refusal.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private void fail(Throwable cause) {
    if (failure.complete(cause)) {
      log.event(cause instanceof IOException ? "storage-failed" : "failed", "why", cause);
    }
  }

  /// Closes the node without draining requests. This is safe because acknowledged data is already
  /// durable on a majority.
  @Override
  public void close() {
    clientPort.close();
    peerPort.close();
    peers.close();
    loop.close();
    executor.close();
    try {
      storage.close();
    } catch (IOException e) {
      log.event("storage-failed", "why", e);
    }
    log.event("stopped");
  }
}
