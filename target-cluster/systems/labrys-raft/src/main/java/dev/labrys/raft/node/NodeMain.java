package dev.labrys.raft.node;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// The entry point of a node process. It runs a node until the process is terminated.
///
/// When the node is ready, it prints one line of JSON with "READY" and its ports. It logs one JSON
/// object per line to standard error.
public final class NodeMain {
  private static final int STOPPED = 0;
  private static final int USAGE = 64;
  private static final int UNAVAILABLE = 69;
  private static final int BUG = 70;

  private final PrintStream out = stream(FileDescriptor.out);
  private final PrintStream err = stream(FileDescriptor.err);

  private NodeMain() {}

  public static void main(String... arguments) {
    NodeMain main = new NodeMain();
    Thread.setDefaultUncaughtExceptionHandler(
        (_, error) -> Runtime.getRuntime().halt(main.reportInternalError(error)));
    System.exit(main.run(arguments));
  }

  private int run(String... arguments) {
    NodeArguments parsed;
    try {
      parsed = NodeArguments.parse(arguments);
    } catch (IllegalArgumentException e) {
      return reportError(USAGE, e.getMessage() + "; see docs/guide/node.md for all options");
    }
    try {
      return serve(parsed);
    } catch (UnavailableException e) {
      return reportError(UNAVAILABLE, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return reportError(UNAVAILABLE, "cannot write the events: " + e.getMessage());
    }
  }

  private int serve(NodeArguments arguments) throws UnavailableException, IOException {
    NodeOptions options = arguments.options();
    Optional<Path> file = arguments.events();
    try (OutputStream events =
            file.isPresent()
                ? new FileOutputStream(file.get().toFile(), true)
                : OutputStream.nullOutputStream();
        NodeLog log = new NodeLog(err, options.node().toString());
        Node node =
            Node.open(options, arguments.setup().variant(), new DiskFileLayer(), log, events)) {
      stopOnSignal(node, log);
      node.start();
      out.println(ready(node));
      out.flush();
      Throwable cause = node.failure().join();
      return cause instanceof IOException
          ? reportError(UNAVAILABLE, "the disk failed: " + cause.getMessage())
          : reportInternalError(cause);
    }
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), false, StandardCharsets.UTF_8);
  }

  /// Closes `node` when the process is terminated. If the node failed, it is already being closed.
  private static void stopOnSignal(Node node, NodeLog log) {
    Thread stop =
        Thread.ofPlatform()
            .name("stop")
            .unstarted(() -> {
              if (!node.failure().isDone()) {
                node.close();
                log.close();
                Runtime.getRuntime().halt(STOPPED);
              }
            });
    Runtime.getRuntime().addShutdownHook(stop);
  }

  private static String ready(Node node) {
    String ready =
        NodeLog.json(
            "event", "READY",
            "node", node.options().node(),
            "pid", ProcessHandle.current().pid(),
            "peer", node.peerAddress(),
            "client", node.clientAddress());
    return "{" + ready + "}";
  }

  private int reportInternalError(Throwable error) {
    error.printStackTrace(err);
    return reportError(BUG, "internal error: " + error);
  }

  private int reportError(int code, String message) {
    err.println("raft-node: " + message.lines().findFirst().orElse(""));
    err.flush();
    return code;
  }
}
