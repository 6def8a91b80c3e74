package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import org.junit.jupiter.api.Test;

final class TerminalLayoutTest {
  @Test
  void wrapsProseButNotCommands() {
    TerminalLayout layout =
        new TerminalLayout(new TerminalLayout.Style(30, false, false))
            .field("recovery", "it took almost 2 s to recover")
            .command("replay", "labrys replay runs/first");

    assertThat(layout.toString().lines())
        .containsExactly(
            "  recovery    it took almost",
            "              2 s to recover",
            "  replay      labrys replay runs/first");
  }

  @Test
  void onlyItsOwnColorsReachTheTerminal() {
    assertThat(
            new TerminalLayout(new TerminalLayout.Style(80, true, false))
                .verdict(Status.INVALID, "\u001b[2J"))
        .hasToString("\u001b[31;1mINVALID  \u001b[0m\\u001b[2J\n");
  }
}
