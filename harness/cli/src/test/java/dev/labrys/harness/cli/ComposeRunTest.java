package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.container.ContainerLeftovers;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.harness.systemfile.Workspace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Tests the example Compose file, overridden with what real ones tend to have.
@Tag("night-clusters")
@Timeout(600)
@ResourceLock("container engine")
final class ComposeRunTest {
  private static final Path EXAMPLE = Path.of("../../examples/compose");
  private static final String IMAGE = "localhost/labrys-compose:test";
  private static final String SECRET = "s3cr3t-t0ken";

  /// The name of the team's own project, container and volume.
  private static final String THEIRS = "theirs-" + ProcessHandle.current().pid();

  private static final String OVERRIDE =
      """
      name: THEIRS
      services:
        init:
          image: ${ETCD_IMAGE}
          command: etcd --version
        etcd1:
          container_name: THEIRS
          environment: {TOKEN: "${TOKEN}"}
          depends_on: {init: {condition: service_completed_successfully}}
        etcd2:
          volumes: ["./data:/etcd-data"]
          healthcheck: {test: [CMD, etcd, --version], interval: 1s, retries: 100}
      volumes:
        data1: {external: true, name: THEIRS}
      """
          .replace("THEIRS", THEIRS);

  private static final String PLAN =
      """
      plan:
        - {when: operations=50, fault: "latency:target=all,delay=50ms", for: 2s}
        - {when: operations=50, fault: "isolate:target=etcd1,direction=both", for: 2s}
        - {when: operations=50, fault: "pause:target=etcd2", for: 1s}
        - {when: operations=400, fault: "kill:target=all", for: 1s}
      end: {quiet: until-recovered}
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void buildImage() throws IOException {
    KernelLinks.probe().unsupportedReason(Capability.CUT_LINKS).ifPresent(Assumptions::abort);
    try (Workspace workspace = new Workspace()) {
      Path etcd =
          workspace
              .program(Systems.named("etcd"), SystemSettings.of(Deployment.CONTAINERS))
              .as(Program.Portable.class)
              .hostPaths()
              .stream()
              .filter(path -> Files.exists(path.resolve("bin/etcd")))
              .findFirst()
              .orElseThrow();
      ExternalCommand.run(
          "sh", "-c", "tar -ch -C \"$0\" bin/etcd | docker import - $1", etcd.toString(), IMAGE);
    }
  }

  @BeforeEach
  void copyExample() throws IOException {
    for (String name : List.of("compose.yaml", "labrys.yaml")) {
      Files.copy(EXAMPLE.resolve(name), folder.resolve(name));
    }
    Files.writeString(folder.resolve(".env"), "ETCD_IMAGE=%s\nTOKEN=%s\n".formatted(IMAGE, SECRET));
  }

  private CommandLineResult run(String options) {
    return CommandLineResult.in(
        folder,
        ("run labrys.yaml --workload register --seed 1 --time 4m --recovery 60s " + options)
            .split(" ", -1));
  }

  @Test
  void correctClusterIsValidAndTheTeamsResourcesAreUntouched() throws IOException {
    Files.writeString(folder.resolve("override.yaml"), OVERRIDE);
    Files.writeString(folder.resolve("plan.yaml"), PLAN);
    Files.writeString(
        folder.resolve("labrys.yaml"),
        Files.readString(EXAMPLE.resolve("labrys.yaml"))
                .replace("file: compose.yaml", "file: [compose.yaml, override.yaml]")
            + "  wait-for: [init]\n  mounts: {/etcd-data: empty}\n");
    Path data = Files.createDirectory(folder.resolve("data"));
    Files.writeString(data.resolve("member"), "etcd can't start with this file");
    ExternalCommand.run(
        "docker",
        "create",
        "--pull=never",
        "--name=" + THEIRS,
        "--label=com.docker.compose.project=" + THEIRS,
        "--volume=" + THEIRS + ":/data",
        IMAGE,
        "etcd");
    try {
      CommandLineResult result = run("--faults plan.yaml --rate 150");

      assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
      assertThat(result.out()).contains("verified: 1 isolate, 1 kill, 1 latency, 1 pause");
      assertThat(
              Path.of(
                  ExternalCommand.run(
                      "docker", "volume", "inspect", "--format={{.Mountpoint}}", THEIRS)))
          .isEmptyDirectory();
      assertThat(data.toFile().list()).containsExactly("member");
      assertThat(savedText())
          .doesNotContain(SECRET)
          .containsPattern("\"COMPACTION\",\"count\":[1-9]");
      assertThat(new ContainerLeftovers(Engine.find()).find(RunsToClean.ALL)).isEmpty();
    } finally {
      // These fail if the run has removed them.
      ExternalCommand.run("docker", "rm", THEIRS);
      ExternalCommand.run("docker", "volume", "rm", THEIRS);
    }
  }

  private String savedText() throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder.resolve("runs"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return text.toString();
  }

  @Test
  void catchesLocalReads() {
    CommandLineResult result =
        run(
            "--set reads=local --fail-fast --faults"
                + " isolate:target=one,direction=both,duration=3s,interval=1s");

    assertThat(result.exitCode()).as(result.out() + result.err()).isOne();
    assertThat(result.out()).containsPattern("invalid +linearizable");
  }

  @Test
  void crashAtTheFirstStartIsAFinding() throws IOException {
    // etcd logs a fatal error if it can't create its data directory.
    Files.writeString(
        folder.resolve("compose.yaml"),
        Files.readString(EXAMPLE.resolve("compose.yaml"))
            .replace("ETCD_DATA_DIR: /etcd-data", "ETCD_DATA_DIR: /bin/etcd/data"));

    CommandLineResult result = run("--faults kill");

    assertThat(result.exitCode()).as(result.out() + result.err()).isOne();
    assertThat(result.out()).contains("crashed");
  }

  @Test
  void refusesMissingImageInsteadOfPullingIt() throws IOException {
    Files.writeString(folder.resolve(".env"), "ETCD_IMAGE=localhost/labrys-missing");

    assertThat(run("--faults kill").err())
        .contains("the image localhost/labrys-missing is missing");
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void refusesOptionsThatWouldHaveNoEffect() {
    assertThat(run("--set version=3.6.18").err()).contains("no setting 'version'");
    assertThat(run("--nodes 5").err()).contains("the 3 nodes of a Compose file");
  }

  @Test
  void explainsWhatToWriteForComposeFile() {
    assertThat(CommandLineResult.in(folder, "run", "compose.yaml").err())
        .contains("extends:", "file: compose.yaml");
  }
}
