package dev.labrys.harness.systemfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OperatorFieldsTest {
  private static final NodeId N1 = NodeId.numbered(1);

  /// A server that prints its version, its arguments and its configuration.
  private static final String STORE =
      """
      name: store
      election-timeout: 1s
      program: store
      install: [sh, "{here}/install.sh", "{version}", "{here}"]
      settings: {version: 1.0.0, size: {type: integer}, flags: {type: arguments}, config: {type: file}}
      start: ["{program}", "{templates}/store.conf", "--size={size}", "{flags}"]
      environment: {WHO: "{id}"}
      templates: {store.conf: "name {id} ${id} {other} [{config}]"}
      ready: READY
      """;

  private static final String INSTALL =
      """
      echo "$1" >>"$2/installed"
      mkdir bin
      echo '#!/bin/sh' >bin/store
      echo 'cat "$1"; shift; echo " v'$1' $# $*" READY; exec sleep 100' >>bin/store
      chmod +x bin/store
      """;

  @TempDir private Path folder;
  @AutoClose private final Workspace workspace = new Workspace();

  @Test
  @Tag("night-clusters")
  void installsEachReleaseOnceAndRestartsWithTheSelectedOne() throws IOException {
    Path config = Files.writeString(folder.resolve("my.conf"), "node {number}");
    try (ProcessCluster cluster =
        start(program(STORE, "upgrade-to=2.0.0", "flags=-a '-b {id}'", "config=" + config))) {
      cluster.select(N1, Release.NEWER);
      cluster.act(NodeAction.KILL, N1);
      cluster.act(NodeAction.START, N1);
    }
    try (Workspace later = new Workspace()) {
      start(later.program(system(STORE), settings("version=2.0.0", "size=5"))).close();
    }

    assertThat(Files.readAllLines(folder.resolve("n1.log")))
        .containsExactly(
            "name n1 ${id} {other} [node 1] v1.0.0 2 -a -b n1 READY",
            "name n1 ${id} {other} [node 1] v2.0.0 2 -a -b n1 READY",
            "name n1 ${id} {other} [] v2.0.0 1 --size=5 READY");
    assertThat(Files.readAllLines(folder.resolve("installed"))).containsExactly("1.0.0", "2.0.0");
  }

  @Test
  @Tag("night-clusters")
  void repeatsAStepUntilItSucceedsButNotACommand() throws IOException {
    String fields =
        """
        setup: [{run: [sh, -c, 'echo $WHO >>{data}/tries; test $(wc -l <{data}/tries) = 2']}]
        commands: {broken: {each: [a], run: [sh, -c, 'echo no {each}; exit 3']}}
        """;
    try (ProcessCluster cluster = start(program(STORE + fields))) {
      Runbook runbook = cluster.runbook();
      runbook.perform(runbook.setup(), List.of(cluster.access(N1)));

      assertThat(Files.readAllLines(folder.resolve("n1/tries"))).containsExactly("n1", "n1");
      assertThatThrownBy(() -> runbook.commands().getFirst().task().perform(cluster.access(N1)))
          .hasMessage("the command exited with code 3: no a");
    }
  }

  @Test
  @Tag("night-clusters")
  void usesTheStartTimeout() throws IOException {
    Program silent = program(STORE.replace("READY", "NEVER") + "start-timeout: 50ms");

    assertThatThrownBy(() -> start(silent)).hasMessageContaining("did not start within 50ms");
  }

  @Test
  @Tag("night-clusters")
  void gatewaysMayWaitForEachOther() throws IOException {
    Program program =
        program(
            STORE
                + """
                gateway:
                  - sh
                  - -c
                  - touch {here}/{node-port}; until ls {here}/1 {here}/2; do sleep 0.05; done; exec python3 -m http.server -d {here} -b {listen-host} {listen-port}
                """);
    TreeMap<NodeId, Address> nodes =
        new TreeMap<>(
            Map.of(
                N1, new Address("localhost", 1), NodeId.numbered(2), new Address("localhost", 2)));

    try (Closeable _ = (Closeable) program) {
      assertThatCode(() -> program.client(nodes, Client.Routing.LEADER).close())
          .doesNotThrowAnyException();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "latest",
        "1.2",
        "1.2.3;id",
        "1.2.3/../x",
        "-x",
        "0.0.0-20260101000000-abcdef123456"
      })
  void installsOnlyReleaseNumbers(String version) throws IOException {
    assertThat(system(STORE).isTrusted("upgrade-to", version)).isFalse();
    assertThatThrownBy(() -> program(STORE, "version=" + version))
        .isInstanceOf(InvalidInputException.class);
  }

  @Test
  void trustsReleasesButNoPathsOrArguments() throws IOException {
    SystemUnderTest store = system(STORE);

    assertThat(List.of("1.2.3", "1.2.3-rc.1", "installed"))
        .allMatch(version -> store.isTrusted("version", version));
    assertThat(List.of("version", "downgrade-to", "flags", "config"))
        .noneMatch(name -> store.isTrusted(name, "/bin/sh"));
  }

  @Test
  void rejectsAnUpgradeToTheSameOrAnOlderVersion() {
    assertThatThrownBy(() -> program(STORE, "version=1.10.0", "upgrade-to=1.9.0"))
        .hasMessageContaining("use 'downgrade-to'");
    assertThatThrownBy(() -> program(STORE, "upgrade-to=1.0.0"))
        .hasMessageContaining("the nodes begin with that version");
  }

  @Test
  void rejectsAnUpgradeThatWouldRestartTheSameBinary() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("store-2"), Path.of("/bin/sh"));

    assertThatThrownBy(() -> program(STORE, "version=/bin/sh", "upgrade-to=" + link))
        .hasMessageContaining("the nodes begin with that version");
    assertThatThrownBy(() -> program(STORE.replace("{program}", "store"), "upgrade-to=" + link))
        .hasMessageContaining("use {program}");
  }

  @Test
  void resolvesDefaultPathsAgainstTheSystemFile() throws IOException {
    SystemUnderTest mine = system("{extends: nats, settings: {version: ./nats, config: my.conf}}");

    assertThat(mine.resolve(Settings.NONE).values())
        .containsEntry("version", folder.resolve("nats").toString())
        .containsEntry("config", folder.resolve("my.conf").toString());
  }

  @Test
  void rejectsAMisspelledSettingOfTheExtendedSystem() {
    assertThatThrownBy(() -> system("{extends: etcd, settings: {upgrade_to: 3.7.5}}"))
        .hasMessageContainingAll("nothing uses the setting 'upgrade_to'", "upgrade-to");
  }

  @Test
  void selectsImagesByTagOrByName() throws IOException {
    SystemUnderTest store = system(STORE + "image: vendor/store:v{version}");

    assertThat(
            workspace.image(
                store, settings("downgrade-to=0.9.0"), NodeId.numbered(1), Optional.empty()))
        .isEqualTo(ImageRecipe.of("vendor/store:v1.0.0"));
    assertThat(
            workspace.image(
                store,
                settings("downgrade-to=0.9.0"),
                NodeId.numbered(1),
                Optional.of(Release.OLDER)))
        .isEqualTo(ImageRecipe.of("vendor/store:v0.9.0"));
    assertThat(
            workspace.image(
                store,
                settings("upgrade-to=mine:dev"),
                NodeId.numbered(1),
                Optional.of(Release.NEWER)))
        .isEqualTo(ImageRecipe.of("mine:dev"));
  }

  @Test
  void extendsABuiltInSystem() throws IOException {
    SystemUnderTest mine =
        system(
            """
            extends: etcd
            settings: {snapshot-count: 7, risky: false}
            commands: {mine: {run: "true", when: {risky: true}}}
            """);

    assertThat(mine.resolve(Settings.NONE).values())
        .containsEntry("snapshot-count", "7")
        .containsKey("reads");
    assertThat(mine.variedSettings(Deployment.PROCESSES, Settings.NONE))
        .map(VariedSetting::name)
        .isNotEmpty()
        .doesNotContain("snapshot-count");
    assertThat(mine.commands(Settings.NONE)).map(Runbook.Declaration::name).doesNotContain("mine");
    assertThat(mine.commands(Settings.of("risky=true")))
        .map(Runbook.Declaration::name)
        .contains("mine");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          commands: {a: {run: x, effects: [stops-process]}}      | expected one of
          commands: {a: {run: x, crash-message: y}}              | requires the effect
          setup: [{run: x, request: y}]                          | expected either
          setup: [{request: "join {data}"}]                      | unknown placeholder
          extends: nothing                                       | expected a built-in system
          """)
  void rejectsInvalidFields(String field, String message) {
    assertThatThrownBy(() -> system(STORE + field)).hasMessageContainingAll("line 10", message);
  }

  private SystemUnderTest system(String text) throws IOException {
    Files.writeString(folder.resolve("install.sh"), INSTALL);
    return Systems.named(Files.writeString(folder.resolve("store.yaml"), text).toString());
  }

  private static SystemSettings settings(String... assignments) {
    return SystemSettings.of(Deployment.PROCESSES).with(Settings.of(assignments));
  }

  private Program program(String text, String... assignments) throws IOException {
    return workspace.program(system(text), settings(assignments));
  }

  private ProcessCluster start(Program program) throws IOException {
    return ProcessCluster.start(ProcessOptions.of(folder, 1), program);
  }
}
