package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sabotaged systems whose histories are linearizable, but that must not pass: their faults test
/// nothing.
@Tag("full")
@Timeout(300)
final class FalsePassTest {
  private static final String FILE = "mystore/mystore.yaml";

  @TempDir private Path folder;

  /// Creates the starter system, whose nodes never talk to each other.
  @BeforeEach
  void create() {
    Typed typed = Typed.in(folder, "systems", "new", "mystore", "--language", "python");
    assertThat(typed.exitCode()).as(typed.err()).isZero();
  }

  private Typed run(String schedule) throws IOException {
    Files.writeString(folder.resolve("faults"), schedule);
    String command =
        "run --system %s --schedule faults --nodes 2 --workload register --time 4s --rate 100";
    return Typed.in(folder, command.formatted(FILE).split(" ", -1));
  }

  @Test
  void partitionWithoutPeerTrafficDoesNotPass() throws IOException {
    Typed typed = run("200ms..1500ms isolate:target=n1\n");

    assertThat(typed.out()).as(typed.err()).doesNotStartWith("VALID");
    assertThat(typed.out()).containsPattern("vacuous +faults .*no effect: 1 isolate");
  }

  @Test
  void cachingAdapterDoesNotPassKillOfAllNodes() throws IOException {
    // Each adapter is a separate store, and only one of them serves requests.
    Files.writeString(
        folder.resolve("mystore/adapter.sh"),
        """
        id=n2
        mkdir "$1/first" 2>/dev/null && id=n1
        exec python3 "$1/node.py" $id "$2" "$3" "$1/cache" kept
        """);
    Files.writeString(
        folder.resolve(FILE),
        "adapter: sh {here}/adapter.sh {here} {listen-host} {listen-port}\n",
        StandardOpenOption.APPEND);

    Typed typed = run("100ms..2s kill:target=all\n");

    assertThat(typed.out()).as(typed.err()).startsWith("INCONCLUSIVE");
    assertThat(typed.out()).contains("acknowledged while all nodes were down");
  }
}
