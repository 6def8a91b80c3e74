package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.history.History;
import dev.labrys.history.Seed;
import dev.labrys.history.io.HistoryWriter;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Tests the JSON and HTML output of `labrys check`.
final class CheckOutputTest {
  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void makeHistories() throws IOException {
    History good = Recipe.of(ObjectKind.REGISTER).withOperations(50).make().history();
    History bad = Corruption.STALE_READ.apply(ObjectKind.REGISTER, good, new Seed(1)).history();
    HistoryWriter.write(directory.resolve("good.jsonl"), good);
    HistoryWriter.write(directory.resolve("bad.jsonl"), bad);
    Files.writeString(directory.resolve("torn.edn"), "{:process 0");
    Files.writeString(directory.resolve("none.jsonl"), "{\"labrys-history\":1}\n");
  }

  @Test
  void writesOneJsonDocumentForAllHistories() throws IOException {
    CommandLineResult result = check("good.jsonl", "bad.jsonl", "torn.edn", "none.jsonl", "--json");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.err()).isEmpty();
    List<String> paths = paths(result.out());
    assertThat(paths)
        .contains(
            ".labrys-check=2",
            ".histories.file=good.jsonl",
            ".histories.verdict=valid",
            ".histories.exitCode=0",
            ".histories.result.verdict=valid",
            ".histories.file=bad.jsonl",
            ".histories.verdict=invalid",
            ".histories.result.counterexample.key=null",
            ".histories.file=torn.edn",
            ".histories.verdict=error",
            ".histories.exitCode=64",
            ".histories.file=none.jsonl",
            ".histories.verdict=vacuous",
            ".histories.reason=the history has no operations",
            ".totals.histories=4",
            ".totals.valid=1",
            ".totals.invalid=1",
            ".totals.unknown=0",
            ".totals.vacuous=1",
            ".totals.inconclusive=0",
            ".totals.error=1",
            ".interrupted=false",
            ".exitCode=1")
        .anyMatch(path -> path.startsWith(".histories.error=torn.edn:1:"));
  }

  @Test
  void usesSameJsonFormatForSingleHistory() throws IOException {
    List<String> paths = paths(check("good.jsonl", "--json").out());

    assertThat(paths).contains(".histories.file=good.jsonl", ".totals.valid=1", ".exitCode=0");
  }

  @Test
  void reportsErrorOfSingleHistoryInJson() throws IOException {
    CommandLineResult result = check("missing.jsonl", "--json");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(paths(result.out())).contains(".histories.error=no such file: missing.jsonl");
  }

  @Test
  void writesOnePageForOneHistory() throws IOException {
    CommandLineResult result = check("bad.jsonl", "--html", "bad.html");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(Files.readString(directory.resolve("bad.html"))).contains("<html", "bad.jsonl");
  }

  @Test
  void writesFolderOfPagesForManyHistories() throws IOException {
    Files.createDirectory(directory.resolve("runs"));
    Files.copy(directory.resolve("good.jsonl"), directory.resolve("runs/good.jsonl"));

    check("good.jsonl", "runs", "torn.edn", "good.jsonl", "--html", "pages/all");

    assertThat(directory.resolve("pages/all"))
        .isDirectoryContaining("glob:**/good.jsonl.html")
        .isDirectoryContaining("glob:**/good.jsonl-2.html")
        .isDirectoryContaining("glob:**/runs_good.jsonl.html")
        .isDirectoryNotContaining("glob:**/torn*");
  }

  @Test
  void rejectsSingleFileForManyPages() {
    CommandLineResult result = check("good.jsonl", "bad.jsonl", "--html", "torn.edn");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("torn.edn", "directory");
    assertThat(result.out()).isEmpty();
  }

  @Test
  void requiresParentFolderOfPage() {
    CommandLineResult result = check("good.jsonl", "--html", "nowhere/good.html");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("no such directory");
  }

  @Test
  void reportsPageThatCannotBeWritten() throws IOException {
    Files.createDirectories(directory.resolve("pages/good.jsonl.html"));

    CommandLineResult result = check("good.jsonl", "--html", "pages");

    assertThat(result.exitCode()).isEqualTo(69);
    assertThat(result.out()).startsWith("VALID");
    assertThat(result.err()).contains("cannot write the page");
  }

  private CommandLineResult check(String... arguments) {
    List<String> all = new ArrayList<>(List.of("check", "--model", "register"));
    all.addAll(List.of(arguments));
    return CommandLineResult.in(directory, all.toArray(String[]::new));
  }

  /// Returns every scalar of a document as `.field.field=value`.
  private static List<String> paths(String json) throws IOException {
    List<String> paths = new ArrayList<>();
    try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
      while (parser.nextToken() != null) {
        JsonToken token = parser.currentToken();
        if (token.isScalarValue()) {
          String pointer = parser.streamReadContext().pathAsPointer().toString();
          paths.add(pointer.replaceAll("/\\d+", "").replace('/', '.') + "=" + parser.getString());
        }
      }
    }
    return paths;
  }
}
