package dev.labrys.harness.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ProgressLineTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void showsProgressOnInteractiveTerminal() {
    ProgressLine progress = new ProgressLine(terminal(Set.of(Terminal.Feature.PROGRESS)), 4);

    progress.show(1, "run.jsonl");

    assertThat(drawn()).isEqualTo("\r\u001b[J[######------------------] 1/4 run.jsonl\n");
    assertThat(out.size()).isZero();
  }

  @Test
  void clearsLineBeforeOtherOutput() {
    ProgressLine progress = new ProgressLine(terminal(Set.of(Terminal.Feature.PROGRESS)), 4);

    progress.show(1, "run.jsonl");
    progress.clear();
    progress.clear();

    assertThat(drawn())
        .endsWith("run.jsonl\n\u001b[A\r\u001b[J")
        .doesNotEndWith("\r\u001b[K\r\u001b[K");
  }

  @Test
  void escapesAndTruncatesNames() {
    ProgressLine progress = new ProgressLine(terminal(Set.of(Terminal.Feature.PROGRESS)), 1);

    progress.show(0, "\u001b[2J" + "long/".repeat(20) + "name.edn");

    assertThat(drawn()).doesNotContain("[2J").endsWith("long/long/name.edn\n").contains(" …");
  }

  @Test
  void drawsNothingIfNotInteractive() {
    new ProgressLine(terminal(Set.of()), 4).show(1, "run.jsonl");

    assertThat(err.size()).isZero();
  }

  private String drawn() {
    return err.toString(StandardCharsets.UTF_8);
  }

  private Terminal terminal(Set<Terminal.Feature> features) {
    return new Terminal(CommandLineResult.streams("", out, err), features, Path.of(""));
  }
}
