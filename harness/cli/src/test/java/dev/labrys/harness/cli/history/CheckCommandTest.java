package dev.labrys.harness.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.Labrys;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CheckCommandTest {
  private static final String GOOD =
      """
      {:process 0, :type :invoke, :f :write, :value 1, :time 1}
      {:process 0, :type :ok, :f :write, :value 1, :time 2}
      {:process 1, :type :invoke, :f :read, :value nil, :time 3}
      {:process 1, :type :ok, :f :read, :value 1, :time 4}
      """;

  private static final String BAD = GOOD.replace(":f :read, :value 1", ":f :read, :value 2");

  private static final String OPEN = "{:process 0, :type :invoke, :f :write, :value 1, :time 1}\n";

  private static final String TUPLES =
      """
      {:process 0, :type :invoke, :f :write, :value ["a" 1], :time 1}
      {:process 0, :type :ok, :f :write, :value ["a" 1], :time 2}
      {:process 1, :type :invoke, :f :read, :value ["b" nil], :time 3}
      {:process 1, :type :ok, :f :read, :value ["b" nil], :time 4}
      """;

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void writeHistories() throws IOException {
    write("good.edn", GOOD);
    write("bad.edn", BAD);
    write("open.edn", OPEN);
    write("tuples.edn", TUPLES);
    write("torn.edn", "{:process 0, :type :invoke\n:f }\n");
  }

  @Test
  void exitsWithZeroForValidHistory() {
    CommandLineResult result = check("good.edn", "-m", "register");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).startsWith("VALID").contains("good.edn", "register", "2 operations");
    assertThat(result.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--model=register", "--level=sequential"})
  void showsTimesOnlyIfTheHistoryHasThem(String option) throws IOException {
    write("untimed.edn", BAD.replaceAll(", :time \\d", ""));

    assertThat(check("bad.edn", option).out()).contains("read -> 2", " ms to ");
    assertThat(check("untimed.edn", option).out()).contains("read -> 2").doesNotContain(" ms to ");
  }

  @Test
  void explainsInvalidHistoryAndExitsWithOne() {
    CommandLineResult result = check("bad.edn", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.out()).startsWith("INVALID").contains("bad.edn", "culprit", "read -> 2");
  }

  @Test
  void printsOneLinePerHistoryAndExitsWithWorstVerdict() {
    CommandLineResult result = check("good.edn", "open.edn", "bad.edn", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.out().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("VALID         good.edn  2 operations"),
            line -> assertThat(line).startsWith("INCONCLUSIVE  open.edn"),
            line -> assertThat(line).startsWith("INVALID       bad.edn  2 operations"),
            line ->
                assertThat(line)
                    .startsWith("3 histories: 1 valid, 1 invalid, 1 inconclusive, in "));
  }

  @Test
  void explainsEveryHistoryOnRequest() {
    CommandLineResult result = check("bad.edn", "good.edn", "-m", "register", "--verbose");

    assertThat(result.out()).contains("culprit", "2 histories: 1 valid, 1 invalid");
  }

  @Test
  void decidesByTheRequiredLevel() throws IOException {
    write(
        "skew.json",
        """
        [{"type": "ok", "value": [["r", "x", []], ["append", "y", 1]]},
         {"type": "ok", "value": [["r", "y", []], ["append", "x", 1]]}]
        """);

    assertThat(check("skew.json", "--level", "snapshot-isolation").exitCode()).isZero();
    CommandLineResult skewed = check("skew.json", "--level", "serializable", "--html", "skew.html");
    assertThat(skewed.exitCode()).isEqualTo(1);
    assertThat(skewed.out())
        .contains("G2-item", "T0 read list \"x\" and did not see element 1")
        .doesNotContain("process 0", " ms to ");
    assertThat(directory.resolve("skew.html")).content().contains("<svg", "G2-item");
    assertThat(check("skew.json", "--level", "serializable", "--json").out())
        .contains("\"anomaly\"");
    CommandLineResult refused = check("skew.json", "--level", "strong-session-serializable");
    assertThat(refused.exitCode()).isEqualTo(64);
    assertThat(refused.err()).contains("the history names no processes");
  }

  @Test
  void findsEllesJsonInAFolderAndNamesAnAbortedRead() throws IOException {
    write("elle/results.json", "{\"valid\": true}");
    write("elle/appends.json", "[{\"type\": \"ok\", \"value\": [[\"append\", 1, 1]]}]");
    write(
        "elle/aborted.json",
        """
        [{"type": "ok", "value": [["append", 1, 1], ["r", 1, [1]]]},
         {"type": "fail", "value": [["append", 1, 2]]},
         {"type": "ok", "value": [["r", 1, [2]]]}]
        """);

    assertThat(check("elle", "--level", "read-committed").out())
        .contains("G1a", "no read has a result", "2 histories");
  }

  @Test
  void checksRegistersForSequentialConsistency() throws IOException {
    write("stale.edn", GOOD.replace(":f :read, :value 1", ":f :read, :value nil"));
    write(
        "own.edn",
        Files.readString(directory.resolve("stale.edn")).replace(":process 1", ":process 0"));

    assertThat(check("stale.edn", "-m", "register").exitCode()).isEqualTo(1);
    assertThat(check("stale.edn", "--level", "sequential").exitCode()).isZero();
    assertThat(check("own.edn", "--level", "sequential").exitCode()).isEqualTo(1);
  }

  @Test
  void checksAllHistoriesInFolder() throws IOException {
    write("runs/1/history.edn", GOOD);
    write("runs/2/history.edn", GOOD);

    CommandLineResult result = check("runs", "-m", "register");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out())
        .contains("runs/1/history.edn", "runs/2/history.edn", "2 histories: 2 valid");
  }

  @Test
  void continuesAfterMalformedFile() {
    CommandLineResult result = check("missing.edn", "torn.edn", "good.edn", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.out())
        .contains("ERROR         missing.edn  no such file")
        .contains("ERROR         torn.edn")
        .contains("VALID         good.edn")
        .contains("3 histories: 1 valid, 2 not checked");
  }

  @Test
  void reportsFileLineAndColumnOfMalformedInput() {
    CommandLineResult result = check("torn.edn", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).startsWith("labrys: torn.edn:2:4: ").hasLineCount(1);
  }

  @Test
  void treatsIllFormedHistoryAsMalformed() throws IOException {
    write("twice.edn", OPEN + OPEN);

    CommandLineResult result = check("twice.edn", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("twice.edn", "2").hasLineCount(1);
  }

  @Test
  void missingFileIsUsageError() {
    CommandLineResult result = check("missing.edn", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).isEqualTo("labrys: no such file: missing.edn\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", OPEN})
  void historyWithoutResponsesIsVacuous(String content) throws IOException {
    write("nothing.edn", content);

    CommandLineResult result = check("nothing.edn", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(3);
    assertThat(result.out()).startsWith("INCONCLUSIVE").contains("nothing.edn");
  }

  @Test
  void suggestsSimilarModels() {
    CommandLineResult result = check("good.edn", "-m", "regsiter");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("regsiter", "did you mean register", "cas-register");
  }

  @Test
  void rejectsMismatchedModelAndListsAlternatives() {
    CommandLineResult result = check("good.edn", "-m", "queue");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err())
        .contains("queue does not support read, write")
        .contains("enqueue")
        .contains("compatible models: register, cas-register");
  }

  @Test
  void reportsOperationWithInvalidArguments() throws IOException {
    write("odd.edn", GOOD.replace(":write, :value 1", ":add, :value \"x\""));

    CommandLineResult result = check("odd.edn", "-m", "counter");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("operation 0", "counter");
  }

  @Test
  void neverGuessesModel() {
    CommandLineResult result = check("good.edn");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("--model", "compatible models: register, cas-register");
  }

  @ParameterizedTest
  @CsvSource({
    "auto,kv,0",
    "tuple,kv,0",
    "tuple,register,0",
    "auto,register,1",
    "field,kv,1",
    "none,kv,1"
  })
  void extractsKeysByRule(String rule, String model, int exitCode) {
    assertThat(check("tuples.edn", "-m", model, "--keys", rule).exitCode()).isEqualTo(exitCode);
  }

  @Test
  void tupleRuleRequiresTuples() {
    CommandLineResult result = check("good.edn", "-m", "kv");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("[key value]", "--keys none");
  }

  @Test
  void readsHistoryFromStandardInput() {
    CommandLineResult result =
        CommandLineResult.withInput(directory, BAD, "check", "-", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(1);
  }

  @Test
  void reportsUnknownIfProcedureCannotDecide() throws IOException {
    write("reused.edn", GOOD + GOOD.replaceAll(":time ", ":time 1"));

    CommandLineResult result = check("reused.edn", "-m", "register", "--algorithm", "specialized");

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.out()).startsWith("INCONCLUSIVE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"auto", "generic", "depth-first", "frontier", "specialized"})
  void allAlgorithmsAgree(String algorithm) {
    assertThat(check("good.edn", "-m", "register", "--algorithm", algorithm).exitCode()).isZero();
    assertThat(check("bad.edn", "-m", "register", "--algorithm", algorithm).exitCode()).isOne();
  }

  @Test
  void escapesControlCharactersInHistory() throws IOException {
    write("evil.edn", GOOD.replace(":write", ":wr\u001b[2Jite").replace("1", "\"\u009b31m\""));

    CommandLineResult result = check("evil.edn", "-m", "register");

    assertThat(result.out() + result.err()).doesNotContain("\u001b").doesNotContain("\u009b");
  }

  @Test
  void printsPartialResultsOnInterrupt() {
    String out = interruptedAtStandardInput("good.edn", "-", "bad.edn", "-m", "register");

    assertThat(out.lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("VALID         good.edn"),
            line -> assertThat(line).isEqualTo("interrupted after 1 of 3 histories"),
            line -> assertThat(line).startsWith("1 history: 1 valid"));
  }

  @Test
  void writesCompleteDocumentOnInterrupt() {
    String out = interruptedAtStandardInput("good.edn", "-", "bad.edn", "-m", "register", "--json");

    assertThat(out)
        .contains("good.edn")
        .doesNotContain("bad.edn")
        .endsWith("\"interrupted\":true,\"exitCode\":130}\n");
  }

  /// Returns the output if the command is interrupted just before it reads standard input.
  private String interruptedAtStandardInput(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    AtomicReference<Runnable> interrupt = new AtomicReference<>(() -> {});
    InputStream in =
        new ByteArrayInputStream(BAD.getBytes(StandardCharsets.UTF_8)) {
          @Override
          public synchronized int read(byte[] target, int offset, int length) {
            interrupt.get().run();
            return super.read(target, offset, length);
          }
        };
    PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
    Terminal terminal =
        new Terminal(new Terminal.Streams(in, printed, printed), Set.of(), directory);
    interrupt.set(terminal::interrupt);

    Labrys.run(terminal, command(arguments));

    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void reportsInternalErrorWithHint() {
    CommandLineResult result = failing(Map.of(), "check", "-", "-m", "register");
    CommandLineResult traced = failing(Map.of("LABRYS_DEBUG", "1"), "check", "-", "-m", "register");

    assertThat(result.exitCode()).isEqualTo(70);
    assertThat(result.err())
        .startsWith("labrys: -: internal error: IllegalStateException: boom\n")
        .contains("LABRYS_DEBUG=1")
        .hasLineCount(2);
    assertThat(traced.err()).contains("    at dev.labrys.harness.cli");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--time=3", "--memory=1", "--memory=1K", "--threads=0", "--keys=some"})
  void invalidValuesAreUsageErrors(String option) {
    CommandLineResult result = check("good.edn", "-m", "register", option);

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).startsWith("labrys: ");
    assertThat(result.out()).isEmpty();
  }

  private CommandLineResult failing(Map<String, String> environment, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    InputStream broken =
        new ByteArrayInputStream(new byte[0]) {
          @Override
          public synchronized int read(byte[] target, int offset, int length) {
            throw new IllegalStateException("boom");
          }
        };
    Terminal.Streams streams =
        new Terminal.Streams(
            broken,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    int exitCode =
        Labrys.run(
            new Terminal(streams, Set.of(), directory).withEnvironment(environment), arguments);
    return new CommandLineResult(
        exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  private CommandLineResult check(String... arguments) {
    return CommandLineResult.in(directory, command(arguments));
  }

  private static String[] command(String... arguments) {
    return Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new);
  }

  private void write(String name, String content) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }
}
