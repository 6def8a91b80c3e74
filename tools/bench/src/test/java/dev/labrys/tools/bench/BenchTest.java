package dev.labrys.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests that each benchmark command measures and stores its results.
@Timeout(120)
@Tag("night-random")
final class BenchTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path folder;

  /// Runs a command and returns its stored results, one JSON line each.
  private List<String> bench(String line) throws IOException {
    Path results = folder.resolve("results.jsonl");
    String[] arguments = (line + " --results " + results).split(" ", -1);

    int exitCode = Bench.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);

    assertThat(exitCode).as(err.toString()).isZero();
    return Files.readAllLines(results);
  }

  @Test
  void timesVerdictsByHistoryLength() throws IOException {
    List<String> figures =
        bench("checker register --operations 100,1000 --clients 3 --unknown 0.01 --rounds 1");

    assertThat(figures).hasSize(3).allMatch(line -> line.contains("\"benchmark\":\"checker\""));
    assertThat(figures.getFirst())
        .contains("\"subject\":\"register, 3 clients, 1.0 % unknown, 100 operations\"", "\"ms\"");
    assertThat(figures.getLast()).contains("growth");
    assertThat(out.toString().lines()).hasSize(3);
  }

  @Test
  void fitsExponentOfPowerLaw() {
    List<double[]> points =
        List.of(logarithms(1, 5), logarithms(2, 20), logarithms(4, 80), logarithms(16, 1280));

    assertThat(CheckerRun.slope(points)).isCloseTo(2, within(1e-9));
  }

  private static double[] logarithms(double length, double millis) {
    return new double[] {Math.log(length), Math.log(millis)};
  }
}
