package dev.labrys.harness.cli.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.suite.results.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the shards of a hunt, and its output for CI.
@Tag("night-random")
final class MergeCommandTest {
  private static final String HUNT = "hunt --set mutant=no-fsync --nodes 3 --seed 1 --runs 12";

  @TempDir private static Path folder;

  @BeforeAll
  static void huntWholeAndInShards() {
    assertThat(labrys(HUNT + " --parallel 1 -o whole").exitCode()).isEqualTo(1);
    for (int shard = 1; shard <= 3; shard++) {
      labrys(HUNT + " --parallel 3 --shard %d/3 -o shards/%1$d".formatted(shard));
    }
  }

  private static CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(folder, arguments.split(" "));
  }

  /// Returns a file in the folder of the only hunt below `out`.
  private static Path find(String out, String name) throws IOException {
    return FileTrees.tree(folder.resolve(out)).stream()
        .filter(file -> file.endsWith("summary.json"))
        .findFirst()
        .orElseThrow()
        .resolveSibling(name);
  }

  private static String read(String out, String name) throws IOException {
    return Files.readString(find(out, name))
        .replace(folder.resolve(out).toString(), "OUT")
        .replaceAll("\\d{8}T\\d{6}-hunt[\\w-]+", "RUN");
  }

  @Test
  void shardsMergeIntoTheResultOfOneHunt() throws IOException {
    CommandLineResult merge = labrys("merge shards -o merged");

    assertThat(merge.exitCode()).as("%s", merge).isEqualTo(1);
    for (String name : List.of("summary.json", "junit.xml", "summary.md", "index.html")) {
      assertThat(read("merged", name)).isEqualTo(read("whole", name));
    }
    Finding finding =
        Results.read(find("merged", "summary.json")).total().found().stream()
            .max(Comparator.comparingLong(Finding::runs))
            .orElseThrow();
    assertThat(finding.runs()).isGreaterThan(1);
    assertThat(labrys("replay merged/" + finding.directories().getLast()).exitCode()).isEqualTo(1);
  }

  @Test
  void commandInTheSummaryRepeatsTheFinding() throws IOException {
    String command =
        read("whole", "summary.md")
            .lines()
            .filter(line -> line.contains("--only"))
            .findFirst()
            .orElseThrow();

    labrys(command.replace("    labrys ", "") + " -o again");

    assertThat(Results.read(find("again", "summary.json")).total().found().getFirst().violation())
        .isEqualTo(
            Results.read(find("whole", "summary.json")).total().found().getFirst().violation());
  }

  @Test
  void missingShardIsNotAPass() throws IOException {
    assertThat(labrys("hunt --seed 1 --runs 4 --shard 1/2 -o half").exitCode()).isZero();

    CommandLineResult merge = labrys("merge half -o incomplete");

    assertThat(merge.exitCode()).isEqualTo(4);
    assertThat(read("incomplete", "junit.xml")).contains("errors=\"1\"", "shard 2/2 is missing");
  }

  @Test
  void rejectsForeignAndDuplicateShards() throws IOException {
    labrys("hunt --seed 2 --runs 3 --shard 3/3 -o foreign");
    FileTrees.copy(folder.resolve("shards/1"), folder.resolve("copy"));

    assertThat(labrys("merge shards/1 shards/2 foreign").err())
        .contains("not shards of the same hunt");
    assertThat(labrys("merge shards copy").err()).contains("both shard 1/3");
    assertThat(labrys("merge whole").exitCode()).isEqualTo(64);
    assertThat(labrys("hunt --shard 1/2").err()).contains("--seed");
  }

  @Test
  void distrustsThePathsAndTextOfAShard() throws IOException {
    FileTrees.copy(folder.resolve("shards"), folder.resolve("hostile"));
    Files.writeString(Files.createDirectory(folder.resolve("private")).resolve("secret"), "");
    for (int shard = 1; shard <= 3; shard++) {
      String out = "hostile/" + shard;
      Files.writeString(
          find(out, "summary.json"),
          read(out, "summary.json")
              .replace("RUN", "../../private")
              .replace("\"evidence\" : \"", "\"evidence\" : \"\\n::warning::"));
    }

    assertThat(labrys("merge hostile -o safe").out())
        .contains("warning")
        .doesNotContain("::warning");
    assertThat(FileTrees.tree(folder.resolve("safe"))).noneMatch(file -> file.endsWith("secret"));
  }

  @Test
  void annotatesTheLineOfACrashInTheProject(@TempDir Path project) throws Exception {
    Files.createDirectory(project.resolve(".git"));
    Files.writeString(
        Files.createDirectory(project.resolve("core")).resolve("log.go"),
        "package core\nfunc commitTo() { panic() }\n");
    Path adapter = Files.createDirectory(project.resolve("labrys"));
    Files.writeString(
        adapter.resolve("labrys.yaml"),
        "name: mine\ndriver: adapter\nsimulate: python3 {here}/node.py\nelection-timeout: 200ms\n");
    Files.writeString(
        adapter.resolve("node.py"),
        """
        import os
        inputs = open(os.environ["LABRYS_INPUT"])
        outputs = open(os.environ["LABRYS_OUTPUT"], "wb", buffering=0)
        outputs.write(b"labrys 1\\n")
        for line in inputs:
            if " request " in line:
                outputs.write(b"crash <out of range>\\tat core.panic(log.go:1)\\tat core.commitTo(log.go:2)\\n")
            outputs.write(b"done\\n")
        """);

    CommandLineResult hunt =
        CommandLineResult.withEnvironment(
            project,
            Map.of("GITHUB_ACTIONS", "true", "GITHUB_STEP_SUMMARY", "job.md"),
            "hunt",
            "labrys/labrys.yaml",
            "--seed",
            "1",
            "--runs",
            "1");

    assertThat(hunt.out())
        .containsPattern(
            "\n::error file=core/log.go,line=2,title=crash [^:]*::.*%0Alabrys hunt .*\n");
    assertThat(hunt.exitCode()).isEqualTo(1);
    assertThat(project.resolve("job.md"))
        .content()
        .contains("log.go:2 | func commitTo", "labrys hunt labrys/labrys.yaml --seed 1 --only 1");
    assertThat(
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(find(project.toString(), "junit.xml").toFile())
                .getDocumentElement()
                .getTextContent())
        .contains("<out of range>");
  }
}
