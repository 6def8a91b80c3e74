package dev.labrys.simulator.jvm.host;

import dev.labrys.sdk.ProtocolServer;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.jvm.rewrite.ProgramRewriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import jdk.internal.sim.Task;

/// The child process of the simulator. It runs all nodes on its main thread.
public final class Host {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /// Counting polls, and not time, disregards stalls of the machine.
  private static final int MAX_STUCK_POLLS = Integer.getInteger("labrys.max-stuck-polls", 200);

  private static final int MAX_FRAMES = 8;

  private Host() {}

  public static void serve() throws IOException {
    boolean isDebugged = System.getenv(Debuggee.PORT_VARIABLE) != null;
    Task.prepareJvm(isDebugged);
    // The JDK's own streams would hold a node's partial line until another node prints.
    System.setOut(
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8));
    System.setErr(System.out);
    int classes;
    try (InputStream count = ClassLoader.getSystemResourceAsStream(ProgramRewriter.CLASS_COUNT)) {
      classes = Integer.parseInt(new String(count.readAllBytes(), StandardCharsets.US_ASCII));
    }
    Thread main = Thread.currentThread();
    if (!isDebugged) {
      Thread.ofPlatform().daemon().name("watchdog").start(() -> watch(main));
    }
    ProtocolServer.serve(() -> new HostedNode(classes), Set.of());
    Runtime.getRuntime().halt(0);
  }

  /// Exits if a simulated thread blocks the real one.
  private static void watch(Thread main) {
    long switches = 0;
    for (int polls = 0; polls < MAX_STUCK_POLLS; switches = Task.switches()) {
      try {
        // Polling keeps the thread switches free of synchronization.
        Thread.sleep(POLL_INTERVAL);
      } catch (InterruptedException _) {
        return;
      }
      polls = Task.current() != null && Task.switches() == switches ? polls + 1 : 0;
    }
    System.err.printf(
        "the thread '%s' is stuck in a call that is not simulated%n", Task.current().name());
    StackTraceElement[] stack = main.getStackTrace();
    Stream.of(stack)
        .filter(frame ->
            frame == stack[0]
                || (frame.getModuleName() == null
                    && !frame.getClassName().startsWith(Host.class.getPackageName())))
        .limit(MAX_FRAMES)
        .forEach(frame -> System.err.println("  at " + frame));
    Runtime.getRuntime().halt(1);
  }
}
