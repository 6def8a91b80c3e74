package dev.labrys.raft.node;

import java.io.IOException;
import java.nio.file.FileSystemException;

/// The entry point of a node process. It runs a node until the process is terminated, which needs
/// no cleanup: the node survives a crash at any point.
///
/// When the node is ready, it prints one line of JSON with "READY" and its ports.
public final class NodeMain {
  private NodeMain() {}

  public static void main(String... arguments) throws InterruptedException {
    NodeOptions options;
    try {
      options = NodeOptions.parse(arguments);
    } catch (IllegalArgumentException e) {
      NodeLog.exit(NodeLog.USAGE, e.getMessage() + "; see the README of labrys-raft");
      return;
    }
    NodeLog log = new NodeLog(options.node());
    Thread.setDefaultUncaughtExceptionHandler((_, error) -> log.fail(error));
    try {
      serve(options, log);
    } catch (IOException e) {
      // The message of a FileSystemException may be only the name of a file.
      NodeLog.exit(
          NodeLog.UNAVAILABLE,
          e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
    }
  }

  private static void serve(NodeOptions options, NodeLog log)
      throws IOException, InterruptedException {
    Listener peerPort = Listener.bind("peer", options.listenPeer(), log);
    Listener clientPort = Listener.bind("client", options.listenClient(), log);
    Disk disk = new Disk(options.data(), options.setup().options().fsync());
    PeerLinks peers = new PeerLinks(options, log);
    RealTimeHost host = new RealTimeHost(options, disk, peers, log);
    host.start();
    Runtime.getRuntime().addShutdownHook(new Thread(log::stop));
    peers.connect();
    peerPort.start(socket -> peers.serve(socket, host::receive));
    clientPort.start(new ClientServer(options, host, log)::serve);
    NodeLog.ready(
        "node", "n" + options.node(),
        "pid", ProcessHandle.current().pid(),
        "peer", peerPort.address(),
        "client", clientPort.address());
    host.run();
  }
}
