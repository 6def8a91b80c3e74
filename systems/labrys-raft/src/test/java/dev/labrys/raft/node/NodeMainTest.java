package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the exit codes and messages of a node as a real process.
final class NodeMainTest {
  @TempDir private Path folder;
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void endAll() {
    for (Process each : processes) {
      each.destroyForcibly().onExit().join();
    }
  }

  @Test
  void servesUntilTerminatedAndRejectsUnusableFolders() throws Exception {
    Process node = start("n1");
    assertThat(node.inputReader().readLine())
        .matches(
            "\\{\"event\":\"READY\",\"node\":\"n1\",\"pid\":\\d+,\"peer\":\"127.0.0.1:\\d+\","
                + "\"client\":\"127.0.0.1:\\d+\"}");
    assertThat(end(start("n1"), 69)).contains("is in use by another server");

    node.toHandle().destroy();

    assertThat(end(node, 0)).endsWith("\"event\":\"stopped\"}");
    assertThat(end(start("n2"), 69)).contains("belongs to n1 of cluster");

    Files.writeString(folder.resolve("data/vote"), "neither a length nor a checksum");
    assertThat(end(start("n1"), 69)).contains("is corrupt: checksum mismatch in the vote file");
  }

  @Test
  void reportsStartupErrorOnOneLine() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      assertThat(end(start("n1", "--listen-peer", address), 69))
          .contains("cannot listen on " + address);
    }
    assertThat(end(start("m1"), 64)).contains("invalid node name 'm1'");
    assertThat(end(start("n1", "--wrong", "x"), 64))
        .contains("expected one of --cluster, --node,", "got '--wrong'");
  }

  private static String end(Process node, int exitCode) throws IOException, InterruptedException {
    List<String> said = node.errorReader().readAllLines();
    assertThat(node.waitFor(Await.TIMEOUT, TimeUnit.NANOSECONDS)).isTrue();
    assertThat(node.exitValue()).as(said.toString()).isEqualTo(exitCode);
    assertThat(exitCode == 0 || said.size() == 1).as(said.toString()).isTrue();
    return said.getLast();
  }

  private Process start(String node, String... options) throws IOException {
    List<String> command = TestNodes.command();
    command.addAll(List.of("--cluster", "demo", "--node", node, "--members", node));
    command.addAll(List.of("--data", folder.resolve("data").toString()));
    command.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(command);
    // The JVM would announce these variables on standard error.
    builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    Process process = builder.start();
    processes.add(process);
    return process;
  }
}
