package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One system file, the Java template, in simulation and on processes.
@Tag("night-languages")
@Timeout(300)
final class JavaServerTest {
  private static final String RUN =
      "run store/store.yaml --deploy simulation --nodes 3 --workload append --time 7s"
          + " --seed 1 -o simulated";

  @TempDir private Path folder;

  private CommandLineResult labrys(String command) {
    return CommandLineResult.in(folder, command.split(" "));
  }

  @BeforeEach
  void createSystem() {
    assertThat(labrys("systems new store --language java").exitCode()).isZero();
  }

  @Test
  void simulatedFindingIsConfirmedOnProcesses() throws IOException {
    Files.writeString(
        folder.resolve("faults"),
        "1s..2s timer-drift:target=n2,rate=20%\n2s..3s kill:target=all\n");

    CommandLineResult simulated = labrys(RUN + " --faults ./faults --set data-after-a-crash=lost");

    assertThat(simulated.exitCode()).as("%s", simulated).isEqualTo(1);
    assertThat(simulated.out()).contains("the file system does not matter");

    CommandLineResult real =
        labrys("replay %s --trust --deploy processes".formatted(folder.relativize(simulatedRun())));

    assertThat(real.exitCode()).as("%s", real).isEqualTo(1);
    assertThat(real.out()).contains("as processes");
    assertThat(real.err()).contains("left out: timer-drift");
  }

  @Test
  void serverMayHaveAGatewayTemplatesAndASetup() throws IOException {
    Files.writeString(
        folder.resolve("store/gateway.py"),
        """
        import socket, socketserver, sys
        class Forward(socketserver.StreamRequestHandler):
            def handle(self):
                node = socket.create_connection((sys.argv[2], int(sys.argv[3]))).makefile("rwb", 0)
                for line in self.rfile:
                    if line == b"greet\\n":
                        print("greeted", flush=True)
                        self.wfile.write(b"ok\\n")
                    else:
                        node.write(line)
                        self.wfile.write(node.readline())
        socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Forward).serve_forever()
        """);
    edit(
        "store/store.yaml",
        "\ndriver: jvm",
        """

        driver: jvm
        gateway: python3 {here}/gateway.py {listen-port} {node-host} {node-port}
        templates: {greeting: "hello from {id}"}
        environment: {GREETING: "{templates}/greeting"}
        setup: [{request: greet, on: each}]\
        """);
    edit(
        "store/Server.java",
        "void main\\(.*",
        "$0 System.out.println(java.nio.file.Files.readString(Path.of(System.getenv(\"GREETING\"))));");

    CommandLineResult run = labrys(RUN + " --faults kill:target=n1,interval=1s,duration=1s");

    assertThat(run.exitCode()).as("%s", run).isZero();
    assertThat(simulatedRun().resolve("nodes/n2.log"))
        .content()
        .contains("hello from n2", "gateway: greeted");
  }

  @Test
  void outageEndsTheRunAndIsOneFinding() throws IOException {
    edit(
        "store/Server.java",
        "String write\\(.*",
        "$0 if (System.nanoTime() - START > 3e9) throw new IOException();");
    edit("store/Server.java", "class Server .*", "$0 static final long START = System.nanoTime();");

    CommandLineResult run = labrys(RUN.replace("5s", "5m") + " --faults none");

    assertThat(run.exitCode()).as("%s", run).isEqualTo(1);
    RunResult result = RunResult.of(new RunFolder(simulatedRun()));
    assertThat(result.violations())
        .extracting(Violation::kind)
        .containsExactly(Violation.Kind.NO_RECOVERY);
    assertThat(result.record().events().endNanos()).isLessThan(Duration.ofMinutes(1).toNanos());
  }

  private void edit(String file, String pattern, String replacement) throws IOException {
    Path path = folder.resolve(file);
    assertThat(path).content().containsPattern(pattern);
    Files.writeString(path, Files.readString(path).replaceFirst(pattern, replacement));
  }

  private Path simulatedRun() throws IOException {
    try (Stream<Path> runs = Files.list(folder.resolve("simulated"))) {
      return runs.filter(RunFolder::isRunFolder).findFirst().orElseThrow();
    }
  }

  @Test
  void unsupportedCommandIsRefusedWithTheWayOut() throws IOException {
    Path file = folder.resolve("store/store.yaml");
    Files.writeString(
        file, Files.readString(file).replace("-XX:+UseSerialGC", "-javaagent:agent.jar"));

    for (String command : List.of(RUN, "hunt store/store.yaml --deploy simulation")) {
      CommandLineResult result = labrys(command);

      assertThat(result.exitCode()).as("%s", result).isEqualTo(69);
      assertThat(result.err()).contains("-javaagent:agent.jar", "--deploy processes");
    }
  }
}
