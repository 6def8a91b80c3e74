package dev.labrys.raft.node;

import dev.labrys.keyvalue.store.Store;
import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Input;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.store.RaftVariant;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A Raft server with its disk, network and clients.
///
/// The [EventLoop] delivers inputs to the Raft core. The [EffectExecutor] writes, syncs and runs
/// the state machine. Each connection has its own reader thread.
final class Node implements AutoCloseable {

  private final NodeOptions options;
  private final Storage storage;
  private final Listener peerPort;
  private final Listener clientPort;
  private final NodeLog log;
  private final EventLog events;
  private final EffectExecutor executor;
  private final Peers peers;
  private final Shell shell;
  private final EventLoop loop;
  private final Clients clients;
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

  /// Opens the ports and the data folder of a node, which can then be [started][#start].
  ///
  /// @param eventFile receives the events of the node
  /// @throws UnavailableException if one of them is not available
  static Node open(
      NodeOptions options,
      RaftVariant variant,
      FileLayer delegate,
      NodeLog log,
      OutputStream eventFile)
      throws UnavailableException {
    FaultyFiles files = new FaultyFiles(delegate);
    Listener peers = Listener.bind("peer", options.listenPeer(), log);
    try {
      Listener clients = Listener.bind("client", options.listenClient(), log);
      try {
        return new Node(
            options, variant, files, storage(options, files), peers, clients, log, eventFile);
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
      OutputStream eventFile) {
    this.options = options;
    this.storage = storage;
    this.peerPort = peerPort;
    this.clientPort = clientPort;
    this.log = log;
    String name = options.node().toString();
    PersistentState stored = storage.stored();
    events = new EventLog(eventFile, stored);
    executor =
        new EffectExecutor(
            name + "-disk",
            storage,
            variant.sessions().apply(new Store()),
            this::onEffectResults,
            this::fail,
            events);
    peers = new Peers(options, this::onMessage, log);
    shell =
        new Shell(
            variant.replicas().open(options.node(), options.raft(), stored, SplitMix.of(options)),
            executor,
            this::send,
            log,
            events);
    loop = new EventLoop(name + "-loop", shell, this::fail);
    clients = new Clients(options.cluster(), loop, shell, files, log);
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
    clientPort.start(clients::serve);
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
    events.sending(to, message);
    peers.send(to, message);
  }

  private void onMessage(ServerId from, Message message) {
    loop.execute(() -> shell.deliver(new Input.Received(from, message)));
  }

  private void onEffectResults(List<EffectResult> results) {
    loop.execute(() -> results.forEach(this::handle));
  }

  private void handle(EffectResult result) {
    switch (result) {
      case EffectResult.Written(Effect.Persist write) -> shell.deliver(new Input.Persisted(write));
      case EffectResult.Sendable(ServerId to, Message message) -> send(to, message);
      case EffectResult.Answered(RequestId request, Bytes answer) ->
          clients.answer(request, answer);
      case EffectResult.Responded(RequestId request, Response response) ->
          clients.respond(request, response);
      case EffectResult.SnapshotTaken(long index, Bytes state) -> {
        log.event("snapshot-taken", "index", index);
        shell.deliver(new Input.SnapshotTaken(index, state));
      }
      case EffectResult.Restored(long index) -> log.event("snapshot-installed", "index", index);
    }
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
