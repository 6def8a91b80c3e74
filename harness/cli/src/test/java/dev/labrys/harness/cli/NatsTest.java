package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what the short run of [ReadyMadeSystemsTest] does not reach in the gateway of NATS.
@Tag("night-systems")
@Timeout(600)
final class NatsTest {
  @TempDir private Path folder;

  @Test
  void findsMessagesThatTheServersDropped() throws IOException {
    CommandLineResult result = run("stream --set max-messages=20");

    assertThat(result.exitCode()).as(result.toString()).isOne();
    assertThat(result.out()).contains("Lost write");
  }

  @Test
  void findsDurableConsumerThatWasDeleted() throws IOException {
    Files.writeString(
        folder.resolve("delete.py"),
        """
        import json, socket, sys
        server = socket.create_connection(tuple(sys.argv[1:])).makefile("rw", newline="\\r\\n")
        server.write("CONNECT {}\\nSUB reply 1\\n")
        def request(subject):
            print(f"PUB $JS.API.CONSUMER.{subject} reply 0\\n", file=server, flush=True)
            return json.loads(next(line for line in server if line.startswith("{")))
        assert request("DELETE.labrys." + request("NAMES.labrys")["consumers"][0])["success"]
        """);
    Files.writeString(
        folder.resolve("mine.yaml"),
        """
        extends: nats
        commands:
          delete: {run: "python3 {here}/delete.py {client-host} {client-port}"}
        """);
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan: [{when: operations=100, fault: "command:target=n1,name=delete"}, {wait: 2s}]
        end: {quiet: until-recovered}
        """);
    String line =
        "run mine.yaml -n 3 -c 3 -r 100 -s 1 -w work-queue -f plan.yaml -t 2m --recovery 3s";

    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));

    assertThat(result.exitCode()).as(result.toString()).isNotZero();
    assertThat(result.out()).contains("the durable consumer was created, but is not found");
  }

  @ParameterizedTest
  @ValueSource(strings = {"work-queue", "cas-register"})
  void survivesATransferAndAuditsEveryReplica(String workload) throws IOException {
    CommandLineResult result = run(workload);

    assertThat(result.exitCode()).as(result.toString()).isZero();
    assertThat(result.out()).contains("n1, n2, n3: read as the leader and compared by hash");
  }

  private CommandLineResult run(String workload) throws IOException {
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - {when: operations=100, fault: "transfer:target=one"}
          - {when: operations=50, wait: 100ms}
        end: {quiet: until-recovered}
        """);
    String line =
        "run nats --nodes 3 --clients 3 --rate 100 --seed 1 --faults plan.yaml --time 2m --workload"
            + " ";
    return CommandLineResult.in(folder, (line + workload).split(" ", -1));
  }
}
