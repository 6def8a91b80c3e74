package dev.labrys.cluster.process;

import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.host.Script;
import dev.labrys.history.record.UnexpectedExit;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One start of a node: the session on its host in which it runs. The node is killed when the
/// session ends, as it does if this JVM is killed.
final class NodeSession {
  private static final Script NODE = Script.of(NodeSession.class, "node.sh");
  private static final Script START = Script.of(NodeSession.class, "start.sh");
  private static final Pattern PID = Pattern.compile("labrys pid (\\d{1,10})");
  private static final Pattern EXIT = Pattern.compile("labrys exit (\\d{1,3}) (\\d{1,18})");
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /// How long to wait for the last output of a node. A daemon that it has started may keep the
  /// session open.
  private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration LOSS_DELAY = Duration.ofSeconds(1);

  private final Process session;
  private volatile long pid;
  private volatile String lastMessage = "";
  private volatile boolean hasExited;
  private volatile boolean keepsChildren;
  private volatile Optional<Exit> exit = Optional.empty();

  /// @param isMemoryKill whether it was killed while the kernel was killing processes for lack of
  ///   memory
  record Exit(int code, boolean isMemoryKill) {}

  /// Starts a node. Its output goes straight to `log`, so that a stall of this JVM does not block
  /// it.
  NodeSession(ProcessBuilder builder, Path log) throws IOException {
    this.session = builder.redirectOutput(Redirect.appendTo(log.toFile())).start();
    Thread reader =
        Thread.ofPlatform().daemon().name("session of " + log.getFileName()).start(this::read);
    Await.untilUninterruptibly(START_TIMEOUT, () -> pid != 0 || !reader.isAlive());
    if (pid == 0) {
      session.destroy();
      throw new IOException("can't start a process: " + lastMessage);
    }
  }

  /// Returns the command for a session that runs `command` in `folder`.
  static List<String> command(Path folder, List<String> command) {
    return NODE.command(ProcessGuard.guarded(START.command(folder, command)));
  }

  private void read() {
    try (BufferedReader reports = session.errorReader()) {
      for (String line = reports.readLine(); line != null; line = reports.readLine()) {
        Matcher started = PID.matcher(line);
        Matcher exited = EXIT.matcher(line);
        if (started.matches()) {
          pid = Long.parseLong(started.group(1));
        } else if (exited.matches()) {
          int code = Integer.parseInt(exited.group(1));
          onExit(
              new Exit(code, code == UnexpectedExit.KILLED && Long.parseLong(exited.group(2)) > 0));
          return;
        } else {
          lastMessage = line;
        }
      }
    } catch (IOException _) {
      // The session has ended either way.
    }
    // The guard kills a node whose session has ended. If the host is gone, its lease must show that
    // first.
    Await.sleep(LOSS_DELAY);
    onExit(new Exit(UnexpectedExit.KILLED, false));
  }

  private void onExit(Exit reported) {
    hasExited = true;
    if (!keepsChildren) {
      close();
    }
    exit = Optional.of(reported);
  }

  /// Returns the ID of the node's first process, unless it has exited and may have been reused.
  OptionalLong pid() {
    return hasExited ? OptionalLong.empty() : OptionalLong.of(pid);
  }

  /// Returns the exit of the node, once its output is complete.
  Optional<Exit> exit() {
    return exit;
  }

  /// Lets the other processes of the node outlive the first until [#close], so that they can shut
  /// down.
  void keepChildren() {
    keepsChildren = true;
  }

  /// Suspends the process group without waiting, faster than a command could.
  void suspend() throws IOException {
    session.getOutputStream().write("STOP\n".getBytes(StandardCharsets.US_ASCII));
    session.getOutputStream().flush();
  }

  /// Ends the session, which kills what is left of the process group.
  void close() {
    try {
      session.getOutputStream().close();
    } catch (IOException _) {
      // The session has ended already.
    }
    if (!Await.untilUninterruptibly(OUTPUT_TIMEOUT, () -> !session.isAlive())) {
      session.destroy();
    }
  }
}
