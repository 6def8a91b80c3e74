package dev.labrys.harness.systemfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Tolerance;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SystemFileTest {
  private static final String STORE =
      """
      name: mystore
      start: python3 {here}/node.py {id} {peer} {client-port} '{data}/my log' {others} --all={all}
      member-format: "{number}@{dial}"
      election-timeout: 1400ms
      settings:
        reads: quorum
      environment:
        READS: "{reads}"
      """;

  @AutoClose private final Workspace workspace = new Workspace();
  @TempDir private Path folder;

  private SystemUnderTest system(String text) throws IOException {
    Path file = folder.resolve("mystore.yaml");
    Files.writeString(file, text);
    return Systems.named(file.toString());
  }

  private static SystemSettings settings(String... given) {
    return SystemSettings.of(Deployment.PROCESSES).with(Settings.of(given));
  }

  private Launch launch(SystemUnderTest system, String... settings) throws IOException {
    Program program = workspace.program(system, settings(settings));
    try (Closeable _ = (Closeable) program) {
      return program.launch(new SecondNode());
    }
  }

  @Test
  void fillsAllPlaceholdersOfStartCommand() throws IOException {
    SystemUnderTest system = system(STORE);

    Launch launch = launch(system, "reads=local");

    assertThat(system.name()).isEqualTo("mystore");
    assertThat(system.electionTimeout(Settings.NONE)).isEqualTo(Duration.ofMillis(1400));
    assertThat(launch.command())
        .containsExactly(
            "python3",
            folder + "/node.py",
            "n2",
            "127.0.0.1:1002",
            "2002",
            "/data/my log",
            "1@127.0.0.1:3001",
            "3@127.0.0.1:3003",
            "--all=1@127.0.0.1:3001,2@127.0.0.1:1002,3@127.0.0.1:3003");
    assertThat(launch.environment()).containsEntry("READS", "local");
  }

  @Test
  void nodeWithCommonAddressHasNamedPorts() throws IOException {
    String text =
        STORE.replace("{number}@{dial}", "{id}:{vote-port}") + "addresses: common\nports: [vote]\n";

    Launch launch = launch(system(text));

    assertThat(launch.command()).endsWith("n1:2002", "n3:2002", "--all=n1:2002,n2:2002,n3:2002");
  }

  @Test
  void refusesAPasswordInTheUrlOfADatabase() throws IOException {
    String text =
        STORE + "level: serializable\nsql: {driver: db.jar, url: 'jdbc:db://{node}?{reads}'}\n";

    assertThatThrownBy(() -> system(text.replace("?{reads}", "?sslpassword=x")))
        .hasMessageContaining("password-env");
    SystemUnderTest system = system(text);
    assertThatThrownBy(() -> system.resolve(Settings.of("reads=password=x")))
        .hasMessageContaining("password-env");
  }

  @Test
  void databaseTakesAPasswordButNoCertificatesFromAClusterFile() throws IOException {
    String text = STORE + "level: serializable\nsql: {driver: db.jar, url: 'jdbc:db://{node}'}\n";

    assertThat(system(text).supportedCredentials()).containsExactly(Credentials.Kind.PASSWORD);
    assertThatThrownBy(() -> system(text + "credentials: [tls]\n"))
        .hasMessageContaining("only its 'url' configures TLS");
  }

  @Test
  void clientsCanUseThePeerPort() throws IOException {
    Launch launch = launch(system(STORE + "client-port: peer\n"));

    assertThat(launch.command()).containsSequence("127.0.0.1:1002", "1002");
  }

  @Test
  void onlyTheFirstNodeGetsItsArguments() throws IOException {
    String text =
        STORE + "first-node: {arguments: --create}\nother-nodes: {arguments: '--join {id}'}\n";

    assertThat(launch(system(text)).command()).endsWith("--join", "n2").doesNotContain("--create");
  }

  @Test
  void initRunsUntilItHasSucceededOnce() throws IOException {
    Path data = Files.createDirectory(folder.resolve("my data"));
    Path allowed = folder.resolve("allowed");
    String text =
        """
        name: a
        election-timeout: 1s
        init: [sh, -c, 'echo made >>"$0/file" && test -e "$1"', '%s', '%s']
        start: [cat, '%1$s/file']
        """
            .formatted(data, allowed);
    List<String> command =
        SystemFileParser.parse(folder.resolve("a.yaml"), text, Optional.empty())
            .file()
            .server()
            .command(true, Template::words, data.toString());

    assertThatThrownBy(() -> new ExternalCommand(command).output())
        .hasMessageEndingWith("'init' has failed with code 1");
    Files.createFile(allowed);
    assertThat(new ExternalCommand(command).output()).endsWith("'start'\nmade");
    Files.delete(allowed);
    assertThat(new ExternalCommand(command).output()).isEqualTo("made");
    assertThat(FileTrees.names(data)).containsExactly("file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          ports: [gossip]; requires 'addresses: common'
          ports: [client]; port name 'client' is invalid or reserved
          client-port: 80; expected one of [own, peer]
          leader: {url: /status}; the field 'is' is missing
          leader: {log: leads}; the field 'until' is missing
          leader: {is: leads}; expected one of 'url', 'run' and 'log'
          leader: {url: status, is: leads}; expected a path
          leader: {url: /, is: leads, term: '[0-9]+'}; expected a group around the term
          """)
  void rejectsMistakesAboutServers(String field, String message) {
    assertThatThrownBy(() -> system(STORE + field + "\n")).hasMessageContaining(message);
  }

  @Test
  void reportsLibrariesAsVersion() throws IOException {
    String text = STORE + "maven: ['org.example:store:{reads}']\n";

    assertThat(
            workspace.version(
                system(text.replace("{here}", "{classpath}")), Settings.of("reads=2")))
        .contains("org.example:store:2");
    assertThat(workspace.version(system(text), Settings.of()))
        .as("libraries of a gateway")
        .isEmpty();
  }

  @Test
  void acceptsStatusFieldsInAnyOrder() {
    NodeStatus status =
        LineStatus.parse("follower 3 17 last=18 hash=9f applied=16 x=y last-term=2").orElseThrow();

    assertThat(status.log()).isEqualTo(new NodeStatus.Log(17, 18, -1, 16, 2));
    assertThat(status.hash()).isPresent();
    assertThat(LineStatus.parse("leader 3 hash=9f")).as("a hash without its index").isEmpty();
    assertThat(LineStatus.parse("leader 3 applied=abc")).isEmpty();
  }

  @Test
  void systemCanRequireIpAddresses() throws IOException {
    assertThat(system(STORE).needsIpAddresses()).isFalse();
    assertThat(system(STORE + "addresses: ip\n").needsIpAddresses()).isTrue();
  }

  @Test
  void rejectsUnknownSettingAndListsValidOnes() throws IOException {
    SystemUnderTest system = system(STORE);

    assertThatThrownBy(() -> workspace.program(system, settings("read=local")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("mystore has no setting 'read'; expected one of reads, file-system");
    assertThatThrownBy(() -> workspace.program(system, settings("reads")))
        .hasMessageContaining("'reads' needs a value");
  }

  @Test
  void requiresSettingWithoutDefault() throws IOException {
    SystemUnderTest system = system(STORE.replace("reads: quorum", "reads:"));

    assertThatThrownBy(() -> workspace.program(system, settings()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("mystore requires the setting 'reads': pass --set reads=...");
  }

  @Test
  void fileSetsRunDefaults() throws IOException {
    SystemUnderTest defaults = system(STORE);

    assertThat(defaults.defaultWorkload()).isEqualTo("mixed");
    assertThat(defaults.framing()).isEmpty();

    SystemUnderTest chosen =
        system(STORE + "workload: register\nfaults: pause,latency\nframing: lines\n");

    assertThat(chosen.defaultWorkload()).isEqualTo("register");
    assertThat(chosen.defaultFaults()).isEqualTo("pause,latency");
    assertThat(chosen.framing()).contains("lines");
  }

  @Test
  void fileDeclaresUntoleratedFaults() throws IOException {
    assertThat(system(STORE).notTolerated(Deployment.PROCESSES, Settings.NONE)).isEmpty();
    assertThat(
            system(STORE + "does-not-tolerate: [clock, power-loss]\n")
                .notTolerated(Deployment.PROCESSES, Settings.NONE))
        .containsExactlyInAnyOrder(Hazard.CLOCK, Hazard.POWER_LOSS);
    assertThatThrownBy(() -> system(STORE + "does-not-tolerate: [fire]\n"))
        .hasMessageContaining("expected one of [kill, power-loss,");
  }

  @Test
  void imageMountsOnlyThePathsThatTheNodeUses() throws IOException {
    SystemSettings containers = SystemSettings.of(Deployment.CONTAINERS);
    String text = STORE + "image: store:1\ngateway: '{java-home}/bin/java'\n";

    try (DescribedProgram local = (DescribedProgram) workspace.program(system(text), containers);
        DescribedProgram vendor =
            (DescribedProgram)
                workspace.program(system(text.replace("{here}", "/app")), containers)) {
      assertThat(local.hostPaths()).containsExactly(folder);
      assertThat(vendor.hostPaths()).isEmpty();
    }
  }

  @Test
  void hostsGetAProgramWithoutTheProjectAroundIt() throws IOException {
    for (String name : List.of("bin", "lib", "secrets")) {
      Files.createDirectories(folder.resolve(name));
    }

    assertThat(PreparationFields.filesOf(folder.resolve("bin/store")))
        .containsExactly(folder.resolve("bin"), folder.resolve("lib"));
    assertThat(PreparationFields.filesOf(folder.resolve("store")))
        .containsExactly(folder.resolve("store"));
  }

  @Test
  void imageIsNameOrDockerfile() throws IOException {
    SystemSettings containers = SystemSettings.of(Deployment.CONTAINERS);

    assertThat(workspace.image(system(STORE), containers, NodeId.numbered(1), Optional.empty()))
        .isEqualTo(new ImageRecipe.HostPrograms());
    assertThat(
            workspace.image(
                system(STORE + "image: store:1\n"),
                containers,
                NodeId.numbered(1),
                Optional.empty()))
        .isEqualTo(new ImageRecipe.Existing("store:1"));
    assertThat(
            workspace.image(
                system(STORE + "image: .\n"), containers, NodeId.numbered(1), Optional.empty()))
        .isEqualTo(new ImageRecipe.Dockerfile(folder.resolve("Dockerfile")));
    assertThat(system(STORE + "image: .\n").defaultDeployment()).isEqualTo(Deployment.CONTAINERS);
    assertThat(system(STORE + "prefer-simulation: true\n").defaultDeployment())
        .isEqualTo(Deployment.SIMULATION);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "election-timeout: 1400ms | election-timeout: soon | line 4: expected a duration such as",
        "election-timeout: 1400ms | election-timeout: 0s   | line 4: expected a positive duration",
        "start:                   | strat:                 | line 2: unknown field 'strat'",
        "{client-port}            | {cleint}               | line 2: unknown placeholder"
            + " {cleint}",
        "name: mystore            | name:                  | line 1: expected a string",
        "reads: quorum            | id: quorum             | line 6: setting name 'id' is",
        "name: mystore            | ready: up              | line 1: the field 'name' is missing",
      })
  void errorNamesTheLine(String right, String wrong, String expectedError) {
    assertThatThrownBy(() -> system(STORE.replace(right, wrong)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("mystore.yaml: " + expectedError);
  }

  /// The second of three nodes.
  private record SecondNode() implements NodeSetup {
    @Override
    public NodeId node() {
      return NodeId.numbered(2);
    }

    @Override
    public List<NodeId> members() {
      return List.of(NodeId.numbered(1), NodeId.numbered(2), NodeId.numbered(3));
    }

    @Override
    public List<NodeId> nodes() {
      return members();
    }

    @Override
    public Path data() {
      return Path.of("/data");
    }

    @Override
    public Address listen(String port) {
      return new Address("127.0.0.1", port.equals(Program.PEER_PORT) ? 1002 : 2002);
    }

    @Override
    public Address advertised(NodeId node, String port) {
      return listen(port);
    }

    @Override
    public Address peer(NodeId peer) {
      return new Address("127.0.0.1", 3000 + Integer.parseInt(peer.name().substring(1)));
    }
  }

  @Test
  void rejectsMisspelledFieldOfRunWithKnownVerdict() {
    assertThatThrownBy(() -> system(STORE + "verify:\n  - {expect: valid, fault: kill}\n"))
        .hasMessageContaining(
            "line 10: unknown field 'fault'; expected one of expect, faults, set");
  }

  @Test
  void rejectsUnknownNestedField() {
    assertThatThrownBy(() -> system(STORE + "files: {wal: log}\n"))
        .hasMessageContaining("unknown field 'wal'; expected one of log, snapshot, vote");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "simulate: node | driver: adapter",
        "driver: adapter | simulate",
        "driver: jvm | driver: binary",
        "driver: docker | expected one of"
      })
  void rejectsFieldsThatDoNotSuitTheDriver(String field, String hint) {
    assertThatThrownBy(() -> system(STORE + field)).hasMessageContaining(hint);
  }

  @Test
  void looksForALabInTheCurrentDirectory() {
    assertThatThrownBy(() -> Systems.named("."))
        .hasMessageContaining("is not a tree of the MIT labs");
  }

  @Test
  void equalFilesGiveEqualSystems() throws IOException {
    assertThat(system(STORE))
        .isEqualTo(system(STORE))
        .isNotEqualTo(system(STORE + "status: true\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true | false | flase",
        "5 | 50 | 5 --exec",
        "{type: duration} | 2s | 2",
        "{type: word} | 64k | /bin/sh",
        "{values: [log, local]} | local | lease"
      })
  void acceptsAndTrustsOnlyValuesOfTheDeclaredType(String declaration, String valid, String invalid)
      throws IOException {
    String text = STORE.replace("quorum", declaration);
    SystemUnderTest system = system(text);

    assertThat(system.resolve(Settings.of("reads=" + valid)).text("reads")).isEqualTo(valid);
    assertThat(system.isTrusted("reads", valid)).isTrue();
    assertThat(system.isTrusted("reads", invalid)).isFalse();
    assertThatThrownBy(() -> system.resolve(Settings.of("reads=" + invalid)))
        .hasMessageStartingWith("invalid value reads=");
    assertThatThrownBy(() -> system(text + "vary: {reads: [%s]}\n".formatted(invalid)))
        .hasMessageContaining("line 9: invalid value reads=");
  }

  @Test
  void trustsFreeTextOnlyIfTheFileHasIt() throws IOException {
    SystemUnderTest system = system(STORE + "vary: {reads: [local]}\n");

    assertThat(system.isTrusted("reads", "local")).isTrue();
    assertThat(system.isTrusted("reads", "reboot")).isFalse();
    assertThat(system.isTrusted("other", "local")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"/, true", "v1.7.0, true", "1.6.1, false"})
  void workingTreeToleratesWhatTheDefaultReleaseDoes(String library, boolean isTolerated) {
    Set<Tolerance> tolerances =
        Systems.named("hashicorp-raft")
            .tolerances(Deployment.SIMULATION, Settings.of("library=" + library));

    assertThat(tolerances.contains(Tolerance.PARTIAL_PARTITIONS)).isEqualTo(isTolerated);
  }

  @Test
  void conditionsDependOnSettingsAndDeployment() throws IOException {
    SystemUnderTest system =
        system(STORE + "tolerates: [stalled-disks: {reads: [log, quorum], deploy: processes}]\n");

    assertThat(system.tolerances(Deployment.PROCESSES, Settings.NONE))
        .containsExactly(Tolerance.STALLED_DISKS);
    assertThat(system.tolerances(Deployment.CONTAINERS, Settings.NONE)).isEmpty();
    assertThat(system.tolerances(Deployment.PROCESSES, Settings.of("reads=lease"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid", "[]"})
  void canaryMustNameItsViolations(String expected) {
    assertThatThrownBy(() -> system(STORE + "verify: [expect: %s]\n".formatted(expected)))
        .hasMessageContainingAll("line 9: expected", "stale-read");
  }
}
