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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Connects real servers in each of the ways that a system file offers.
@Tag("night-systems")
@Timeout(900)
final class ConnectingServersTest {
  private static final Path EXAMPLES =
      Path.of("../../examples/servers").toAbsolutePath().normalize();
  private static final String FAILOVER = " -n 3 -f isolate:target=leader,direction=both";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "ovsdb, simulation",
    "ovsdb, processes",
    "mongodb, processes",
    "seaweedfs, processes"
  })
  void exampleSurvivesTheLossOfItsLeader(String name, String deployment) {
    Path file = EXAMPLES.resolve(name).resolve(name + ".yaml");

    CommandLineResult run = labrys("run " + file + " --deploy " + deployment + FAILOVER);

    assertThat(run.out()).as("%s", run).startsWith("VALID").contains("failover");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "servers/ovsdb/ovsdb.yaml",
        "servers/mongodb/mongodb.yaml",
        "servers/postgres/postgres.yaml",
        "dqlite/dqlite.yaml"
      })
  void controlsOfExampleHaveTheirVerdicts(String file) {
    CommandLineResult result = labrys("systems check --verify " + EXAMPLES.resolveSibling(file));

    assertThat(result.exitCode()).as("%s", result).isZero();
  }

  @Test
  void igniteSurvivesTheLossOfAGroupsLeader() throws IOException {
    // A kill after a checkpoint may lose a transaction; see docs/findings/ignite.
    Files.writeString(
        folder.resolve("node.conf"),
        "ignite.storage.engines.aipersist.checkpoint.intervalMillis = 3600000");

    CommandLineResult run =
        labrys(
            "run %s --set config=node.conf -t 60s -f kill:target=leader,interval=10s,duration=10s"
                .formatted(EXAMPLES.resolve("ignite/ignite.yaml")));

    assertThat(run.out())
        .as("%s", run)
        .startsWith("VALID")
        .containsPattern("failovers +in .*groups");
  }

  @Test
  void kafkaLosesMessagesOnlyWithoutTheAcknowledgmentsOfItsReplicas() {
    String run =
        "run kafka --deploy containers -t 40s -f isolate:target=leader@partition,direction=both"
            + " --set acks=";

    assertThat(labrys(run + "all").out())
        .startsWith("VALID")
        .containsPattern("failovers +in .*partition groups \\(role broker\\)");
    assertThat(labrys(run + "1").out()).contains("INVALID", "Lost write");
  }

  @Test
  void httpMappingWorksInSimulation() {
    assertThat(labrys("run consul --deploy simulation -r 20" + FAILOVER).out())
        .startsWith("VALID")
        .contains("failover");
  }

  @Test
  void javaClientWithALibraryRuns() {
    Path client = EXAMPLES.resolveSibling("java/EtcdClient.java");

    assertThat(labrys("run etcd -n 3 -t 5s -r 50 -f none --java " + client).out())
        .startsWith("VALID");
  }

  @Test
  void patternThatFindsSeveralLeadersIsBlamed() throws IOException {
    Files.writeString(
        folder.resolve("all.yaml"),
        "{extends: consul, leader: {url: /v1/status/leader, is: ':8300'}}");

    assertThat(labrys("run all.yaml --deploy simulation -r 20" + FAILOVER).out())
        .startsWith("INCONCLUSIVE")
        .contains("several nodes claimed to lead");
  }

  @Test
  void wrongMappingIsBlamed() throws IOException {
    Files.writeString(
        folder.resolve("wrong.yaml"),
        """
        extends: consul
        http:
          get: {request: "GET /v1/kv/{key}", replies: {200: "ok {/0/Value}", 404: ok -}}
          put: {request: "PUT /v1/kv/{key}", body: "{value}", replies: {200: ok}}
        """);

    assertThat(labrys("systems check wrong.yaml").out())
        .contains("FAIL  the mapping under 'http' does not fit the server: a read of a key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"python", "go", "java"})
  void newGatewayAnswers(String language) throws IOException {
    labrys("systems new store --gateway --language " + language);
    Path file = folder.resolve("store/store.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replaceFirst(
                "\nstart: .*", "\nstart: python3 -m http.server -b {client-host} {client-port}")
            .replace("election-timeout: 1s", "election-timeout: 100ms"));

    assertThat(labrys("systems check store/store.yaml").out())
        .contains("fail put is not implemented in");
  }

  @Test
  void failedSimulatedStartListsAllMissingCallsAndKeepsItsLogs() throws IOException {
    Files.writeString(
        folder.resolve("server.py"),
        """
        import ctypes
        libc = ctypes.CDLL(None)
        print("results", libc.inotify_init1(0), libc.swapoff(b"none"))
        """);
    Files.writeString(
        folder.resolve("calls.yaml"),
        "{name: calls, start: '/usr/bin/python3 {here}/server.py', election-timeout: 1s}");

    String error = labrys("run calls.yaml --deploy simulation").err();

    assertThat(error).contains("'refused-calls: [inotify_init1, swapoff]'");
    assertThat(
            Path.of(
                error.substring(error.lastIndexOf(" are in ") + " are in ".length()).strip(),
                "n1.log"))
        .content()
        .contains("results -1 -1");
  }

  private CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(folder, arguments.split(" "));
  }
}
