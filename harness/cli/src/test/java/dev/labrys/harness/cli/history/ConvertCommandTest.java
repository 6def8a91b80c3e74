package dev.labrys.harness.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.history.io.HistoryWriter;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConvertCommandTest {
  private static final String TUPLES =
      """
      {:process 0, :type :invoke, :f :write, :value ["a" 1], :time 1}
      {:process 0, :type :ok, :f :write, :value ["a" 1], :time 2}
      """;

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void makeAHistory() throws IOException {
    write(ObjectKind.REGISTER, "run.jsonl");
  }

  private void write(ObjectKind kind, String file) throws IOException {
    HistoryWriter.write(
        directory.resolve(file), Recipe.of(kind).withOperations(20).make().history());
  }

  @ParameterizedTest
  @ValueSource(strings = {"out.edn", "out.jsonl.gz", "out.edn.gz", "out.log", "out.txt"})
  void preservesVerdictInEveryFormat(String out) {
    CommandLineResult result = convert("run.jsonl", out);

    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).startsWith(out + ": 40 events, from jsonl to ");
    assertThat(CommandLineResult.in(directory, "check", out, "-m", "register").exitCode()).isZero();
  }

  @Test
  void roundTripIsLossless() throws IOException {
    convert("run.jsonl", "there.edn");
    convert("there.edn", "back.jsonl");

    assertThat(directory.resolve("back.jsonl"))
        .hasSameTextualContentAs(directory.resolve("run.jsonl"));
  }

  @Test
  void writesOnlyDataToStandardOutput() {
    CommandLineResult result =
        CommandLineResult.withInput(directory, TUPLES, "convert", "-", "-", "--to", "jsonl");

    assertThat(result.exitCode()).isZero();
    assertThat(result.err()).isEmpty();
    assertThat(result.out()).startsWith("{\"labrys-history\":1}\n").hasLineCount(3);
  }

  @Test
  void extractsKeysFromTuples() {
    CommandLineResult result =
        CommandLineResult.withInput(
            directory, TUPLES, "convert", "-", "-", "--to=edn", "--keys=tuple");

    assertThat(result.out()).contains(":key \"a\", :value 1").doesNotContain("[");
  }

  @Test
  void reportsMalformedInputAndWritesNoFile() throws IOException {
    Files.writeString(directory.resolve("torn.edn"), TUPLES + "\n{:process }\n");

    CommandLineResult result = convert("torn.edn", "out.jsonl");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).startsWith("labrys: torn.edn:4:").hasLineCount(1);
    assertThat(directory.resolve("out.jsonl")).doesNotExist();
  }

  @Test
  void rejectsIllFormedHistory() {
    CommandLineResult result =
        CommandLineResult.withInput(
            directory, TUPLES.lines().skip(1).toList().getFirst(), "convert", "-", "out.jsonl");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).startsWith("labrys: -:1: process 0");
  }

  @Test
  void dropsTornTailWithWarning() throws IOException {
    Path file = directory.resolve("run.jsonl");
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, java.util.Arrays.copyOf(whole, whole.length - 9));

    CommandLineResult result = convert("run.jsonl", "out.jsonl");

    assertThat(result.exitCode()).isZero();
    assertThat(result.err()).contains("run.jsonl: ignoring the incomplete last line");
  }

  @Test
  void failsIfTargetFormatCannotRepresentHistory() throws IOException {
    write(ObjectKind.KV, "kv.jsonl");

    CommandLineResult result = convert("kv.jsonl", "kv.log");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("etcd", "keys");
    assertThat(directory.resolve("kv.log")).doesNotExist();
  }

  @Test
  void doesNotOverwriteInput() {
    CommandLineResult result = convert("run.jsonl", "./run.jsonl");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(directory.resolve("run.jsonl")).isNotEmptyFile();
  }

  @ParameterizedTest
  @ValueSource(strings = {"run.jsonl", "missing.edn out.edn", "run.jsonl out.edn --to word"})
  void unsupportedConversionIsUsageError(String arguments) {
    CommandLineResult result = convert(arguments.split(" "));

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).startsWith("labrys: ");
  }

  private CommandLineResult convert(String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "convert";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return CommandLineResult.in(directory, all);
  }
}
