package dev.labrys.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.CommandLineResult;
import dev.labrys.synthetic.Adversary;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class GenCommandTest {
  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @EnumSource(ObjectKind.class)
  void everyKindHasExpectedVerdict(ObjectKind kind) {
    CommandLineResult made = gen(kind.label(), "--ops", "60", "--seed", "3", "run.jsonl");

    assertThat(made.exitCode()).isZero();
    assertThat(made.out())
        .contains("run.jsonl: " + kind.label(), "60 operations", "seed 3", "valid by construction");
    assertThat(CommandLineResult.in(directory, "check", "run.jsonl").exitCode()).isZero();
  }

  @ParameterizedTest
  @EnumSource(Corruption.class)
  void describesEveryCorruption(Corruption corruption) {
    for (ObjectKind kind : ObjectKind.values()) {
      if (corruption.appliesTo(kind)) {
        CommandLineResult made = firstPossible(kind, corruption);

        assertThat(made.out())
            .contains("invalid by construction (%s): ".formatted(corruption.label()));
      }
    }
  }

  /// Not every corruption applies to every history.
  private CommandLineResult firstPossible(ObjectKind kind, Corruption corruption) {
    for (int seed = 1; seed <= 50; seed++) {
      CommandLineResult made =
          gen(
              "%s -n 100 -s %d --corrupt %s bad.jsonl"
                  .formatted(kind.label(), seed, corruption.label())
                  .split(" "));
      if (made.exitCode() == 0) {
        return made;
      }
      assertThat(made.err()).contains("cannot be applied", "more operations");
    }
    throw new AssertionError("%s does not apply to any %s".formatted(corruption, kind));
  }

  @ParameterizedTest
  @CsvSource({
    "register,stale-read",
    "cas-register,split-cas",
    "kv-append,lost-update",
    "mutex,double-lock",
    "unique-id,duplicate-id"
  })
  void corruptedHistoryIsInvalid(String kind, String corruption) {
    gen(kind, "-n", "60", "-s", "3", "--corrupt", corruption, "bad.edn");

    assertThat(CommandLineResult.in(directory, "check", "bad.edn").exitCode()).isOne();
  }

  @ParameterizedTest
  @EnumSource(Adversary.class)
  void everyAdversaryHasExpectedVerdict(Adversary adversary) {
    CommandLineResult made = gen(adversary.label(), "--ops", "4", "-s", "1", "a.jsonl");

    assertThat(made.exitCode()).isZero();
    assertThat(made.out()).contains(adversary.label(), "size 4", "by construction");
    assertThat(CommandLineResult.in(directory, "check", "a.jsonl").exitCode())
        .isEqualTo(adversary.isLinearizable() ? 0 : 1);
  }

  @Test
  void writesOnlyHistoryToStandardOutput() {
    CommandLineResult made = gen("set", "--ops", "5", "--seed", "9");

    assertThat(made.out()).startsWith("{\"labrys-history\":1}\n").hasLineCount(13);
    assertThat(made.err()).contains("set, 5 operations", "seed 9", "valid by construction");
    assertThat(CommandLineResult.withInput(directory, made.out(), "check", "-").exitCode())
        .isZero();
  }

  @Test
  void isDeterministicForSeed() {
    assertThat(gen("kv", "-s", "4").out()).isEqualTo(gen("kv", "-s", "4").out());
    assertThat(gen("kv", "-s", "4").out()).isNotEqualTo(gen("kv", "-s", "5").out());
  }

  @Test
  void printsGeneratedSeed() {
    CommandLineResult made = gen("kv");
    String seed = made.err().lines().findFirst().orElseThrow().replaceFirst(".*seed ", "");

    assertThat(gen("kv", "-s", seed).out()).isEqualTo(made.out());
  }

  @Test
  void recordsVerdictInHistory() throws IOException {
    gen("queue", "-s", "1", "--corrupt", "double-dequeue", "bad.jsonl");

    assertThat(Files.readAllLines(directory.resolve("bad.jsonl")).subList(1, 3))
        .satisfiesExactly(
            line -> assertThat(line).contains("\"label\":\"model\",\"value\":\"queue\""),
            line ->
                assertThat(line)
                    .contains("\"verdict\":\"invalid\"", "\"corruption\":\"double-dequeue\""));
  }

  @Test
  void omitsNotesFromThirdPartyFormats() throws IOException {
    gen("register", "-n", "3", "run.log");
    gen("kv-string", "-n", "3", "run.txt");

    assertThat(Files.readString(directory.resolve("run.log"))).startsWith("INFO");
    assertThat(Files.readString(directory.resolve("run.txt"))).doesNotContain("labrys");
  }

  @Test
  void listsKindsCorruptionsAndAdversaries() {
    String list = gen("--help").out();

    for (ObjectKind kind : ObjectKind.values()) {
      assertThat(list).contains(kind.label());
    }
    for (Corruption corruption : Corruption.values()) {
      assertThat(list).contains(corruption.label());
    }
    for (Adversary adversary : Adversary.values()) {
      assertThat(list).contains(adversary.label());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "queueue",
        "queue --corrupt nonsense",
        "queue --corrupt stale-read",
        "queue --clients 0",
        "queue --ops many",
        "nobody",
        "aba --ops 1",
        "aba --corrupt stale-read",
        "queue nowhere/run.jsonl",
        "kv --keys 3 kv.log"
      })
  void invalidRecipeIsUsageError(String arguments) {
    CommandLineResult made = gen(arguments.isEmpty() ? new String[0] : arguments.split(" "));

    assertThat(made.exitCode()).isEqualTo(64);
    assertThat(made.err()).startsWith("labrys: ");
    assertThat(made.out()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  private CommandLineResult gen(String... arguments) {
    List<String> all = new ArrayList<>(List.of("gen"));
    all.addAll(List.of(arguments));
    return CommandLineResult.in(directory, all.toArray(String[]::new));
  }
}
