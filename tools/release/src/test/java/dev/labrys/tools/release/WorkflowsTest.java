package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.tools.release.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Sets up the Go example as the guide says, and runs its workflows with fewer runs and shards.
@Tag("night-release")
final class WorkflowsTest {
  private final Map<String, String> context =
      new HashMap<>(
          Map.of(
              "github.repository", "example/raft",
              "github.run_id", "20000000001",
              "inputs.seed", "",
              "matrix.shard", "1",
              "strategy.job-total", "2"));

  @TempDir private Path root;
  private Shell repository;
  private Runner runner;

  @BeforeEach
  void followTheGuide() throws IOException {
    Path release = root.resolve("example/raft/releases/download/labrys-archive");
    Files.copy(Archive.FILE, Files.createDirectories(release).resolve(Archive.FILE.getFileName()));
    context.put("github.server_url", "file://" + root);

    Shell.in(root)
        .output("cp -R \"$1/examples/go\" repository; git init repository", Archive.home());
    repository = Shell.in(root.resolve("repository"));
    String guide = Files.readString(Archive.home().resolve("docs/how-to/ci.md"));
    repository.output(
        "archive=$1 unpacked=$2\n" + guide.split("```(sh\n)?")[1], Archive.FILE, Archive.home());
    repository.output("perl -pi -e 's/\"seeds\" : \\K\\d+/3/' labrys/testdata/labrys/*");
    commit("perl -pi -e 's/--runs \\d+/--runs 4/' .github/workflows/*");
  }

  @Test
  void workflowsPassActionlint() {
    // actionlint silently skips the scripts if ShellCheck is missing.
    repository.output("shellcheck --version; actionlint");
  }

  @Test
  void ownWorkflowRunsTheCiScriptOnEveryChange() throws IOException {
    JsonNode workflow = Runner.parse(Path.of("../../.github/workflows/ci.yml"));

    assertThat(workflow.path("on").propertyNames()).contains("push", "pull_request");
    assertThat(workflow.findValuesAsString("run"))
        .anyMatch(script -> script.endsWith(" .ci/run\n"));
    assertThat(workflow.findValues("continue-on-error")).isEmpty();
  }

  @Test
  void pullRequestPasses() throws IOException {
    run("pull-request", "test", 0);

    assertThat(runner.summary()).contains("4 runs");
    Shell.in(root).output("ls artifacts/labrys-results/*-summary/junit.xml");
  }

  @Test
  void nightPassesOnlyWithAllShards() throws IOException {
    run("nightly", "hunt", 0);
    assertThat(run("nightly", "merge", 4)).contains("missing");

    context.put("matrix.shard", "2");
    run("nightly", "hunt", 0);
    run("nightly", "merge", 0);

    assertThat(runner.summary()).contains("4 runs");
    // GitHub would otherwise skip the job after a failed shard, and report it as a success.
    assertThat(workflow("nightly").at("/jobs/merge/if").asString())
        .isEqualTo(Runner.UNLESS_CANCELLED);
  }

  @Test
  void bugFailsBothWorkflows() throws IOException {
    commit("perl -pi -e 's/isUpToDate :=/$& true ||/' raft.go");

    assertThat(run("pull-request", "test", 1)).contains("--- FAIL: TestRegressions");

    context.putAll(Map.of("inputs.seed", "1", "strategy.job-total", "1"));
    run("nightly", "hunt", 1);
    assertThat(run("nightly", "merge", 1)).contains("::error ");
    assertThat(runner.summary()).contains("Vote Granting", "--seed 1 ");
  }

  @ParameterizedTest
  @CsvSource({"pull-request, test", "nightly, hunt", "nightly, merge"})
  void wrongChecksumFailsTheJob(String workflow, String job) throws IOException {
    commit("perl -pi -e s/%s/%s/ .github/workflows/*".formatted(Archive.SHA256, "f".repeat(64)));

    assertThat(run(workflow, job, 1)).contains("is " + Archive.SHA256 + ", not ffff");
  }

  private void commit(String change) {
    repository.output(change);
    repository.output(
        "git add .; git -c user.name=test -c user.email=test@example.org commit -m change");
  }

  private String run(String workflow, String job, int expectedExitCode) throws IOException {
    runner = new Runner(root);
    Result result = runner.runJob(workflow(workflow), job, context);
    assertThat(result.exitCode()).as(result.output()).isEqualTo(expectedExitCode);
    return result.output();
  }

  private JsonNode workflow(String name) throws IOException {
    return Runner.parse(
        repository.directory().resolve(".github/workflows/labrys-" + name + ".yml"));
  }
}
