package dev.labrys.simulator.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.sdk.internal.LineReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the protocol's test vectors against each client library.
@Tag("night-languages")
@Timeout(300)
final class ConformanceTest {
  private static final Path VECTORS = Path.of("../sdk/conformance/vectors.txt");
  private static final Pattern REPETITION = Pattern.compile("\\{(\\w+)\\*(\\d+)}");

  @TempDir private Path folder;

  /// An input and its expected outputs. The first exchange has no input.
  private record Exchange(int lineNumber, String input, List<String> outputs) {}

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          c      | gcc -Wall -Werror -Ic -o "$OUT" c/labrys.c conformance/node.c && "$OUT"
          go     | cd conformance/go && CGO_ENABLED=0 go run -trimpath .
          java   | "$JAVA_HOME/bin/java" dev.labrys.simulator.protocol.ConformanceNode
          python | PYTHONPATH=python/src python3 -B conformance/node.py
          rust   | cd rust && cargo run --locked --target-dir "$OUT" --example conformance
          """)
  void clientMatchesTheVectors(String client, String script) throws IOException {
    Map<String, String> environment =
        Map.ofEntries(
            Map.entry("OUT", folder.resolve("out").toString()),
            Map.entry("JAVA_HOME", System.getProperty("java.home")),
            Map.entry("CLASSPATH", System.getProperty("java.class.path")));
    try (Pipes pipes = new Pipes(folder)) {
      ChildProcess process =
          pipes.start(List.of("sh", "-c", "cd ../sdk && " + script), environment);
      try {
        compare(readVectors(client), pipes, process);
        pipes.releaseChildEnds();
        pipes.inputs.close();
        // The Rust client exits at the last vector, an abort.
        assertThat(process.awaitExit())
            .as("exit code%s", process.describeOutput())
            .hasValue(client.equals("rust") ? 2 : 0);
      } finally {
        process.kill();
      }
    }
  }

  private static List<Exchange> readVectors(String client) throws IOException {
    List<Exchange> exchanges = new ArrayList<>(List.of(new Exchange(1, "", new ArrayList<>())));
    List<String> lines = Files.readAllLines(VECTORS);
    boolean applies = false;
    for (int i = 0; i < lines.size(); i++) {
      String line =
          REPETITION
              .matcher(lines.get(i))
              .replaceAll(match -> match.group(1).repeat(Integer.parseInt(match.group(2))));
      assertThat(line).matches("|#.*|[<>] .+|\\[.+]");
      if (line.startsWith("[")) {
        applies = line.matches(".*\\b" + client + "\\b.*");
      } else if (applies && line.startsWith(">")) {
        exchanges.add(new Exchange(i + 1, line.substring(2), new ArrayList<>()));
      } else if (applies && line.startsWith("<")) {
        exchanges.getLast().outputs().add(line.substring(2));
      }
    }
    return exchanges;
  }

  private static void compare(List<Exchange> exchanges, Pipes pipes, ChildProcess process)
      throws IOException {
    LineReader reader = new LineReader(pipes.outputs, Integer.MAX_VALUE);
    assertThat(List.of(readLine(reader, process))).isEqualTo(exchanges.getFirst().outputs());
    SoftAssertions softly = new SoftAssertions();
    for (Exchange exchange : exchanges.subList(1, exchanges.size())) {
      pipes.inputs.write(UTF_8.encode(exchange.input() + "\n"));
      List<String> outputs = new ArrayList<>();
      for (String line; !(line = readLine(reader, process)).equals("done"); ) {
        outputs.add(line);
        if (line.startsWith("abort ")) {
          break;
        }
      }
      // Without the anchor, compiling a long repetitive literal takes quadratic time.
      String pattern =
          "^" + Pattern.quote(String.join("\n", exchange.outputs())).replace("...", "\\E.*\\Q");
      softly
          .assertThat(String.join("\n", outputs))
          .as("%s:%d", VECTORS, exchange.lineNumber())
          .matches(pattern);
    }
    softly.assertAll();
  }

  private static String readLine(LineReader reader, ChildProcess process) throws IOException {
    assertThat(reader.nextLine())
        .withFailMessage(() -> "the node disconnected" + process.describeOutput())
        .isTrue();
    return reader.text();
  }
}
