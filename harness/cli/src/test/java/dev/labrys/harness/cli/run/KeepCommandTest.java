package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.spec.FailureRate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("gate")
final class KeepCommandTest {
  private static final String RUN = "run --deploy simulation -s 1 -w register -t 10s -c 3 -r 20 ";

  @TempDir private static Path folder;

  @BeforeAll
  static void keepAFinding() throws IOException {
    labrys(RUN + "--set mutant=applies-twice -o found");
    CommandLineResult keep = labrys("keep " + first("found"));
    assertThat(keep.out()).as("%s", keep).contains("with a probability of 99.9%");
  }

  private static CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(folder, arguments.split(" "));
  }

  private static String first(String directory) throws IOException {
    return directory
        + "/"
        + FileTrees.names(folder.resolve(directory)).stream()
            .filter(name -> !name.endsWith("-summary"))
            .findFirst()
            .orElseThrow();
  }

  private static CommandLineResult replay(String options) throws IOException {
    return labrys("replay " + first("testdata/labrys") + options);
  }

  private static CommandLineResult replayEdited(String regex, String replacement)
      throws IOException {
    Files.writeString(
        folder.resolve("edited.json"),
        Files.readString(folder.resolve(first("testdata/labrys")))
            .replaceFirst(regex, replacement));
    return labrys("replay edited.json --seeds 2");
  }

  @Test
  void testFailsUntilTheBugIsFixed() throws IOException {
    CommandLineResult unfixed = replay("");
    CommandLineResult fixed = replay(" --set mutant=reads-via-log");

    assertThat(unfixed.exitCode()).isEqualTo(1);
    assertThat(unfixed.out()).contains("Apply Order is violated").doesNotContain("another finding");
    assertThat(fixed.exitCode()).as("%s", fixed).isZero();
    assertThat(fixed.out()).contains("0 of 20 fail", "probability");
  }

  @Test
  void anotherBugFailsTheTestAndIsToldApart() throws IOException {
    CommandLineResult result = replay(" --set mutant=commit-without-majority");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.out()).contains("written for another finding");
  }

  @Test
  void rejectsATestThatIgnoresItsOwnFinding() throws IOException {
    assertThat(replayEdited("\"known\" : \\[", "$0\"apply-order\"").err())
        .contains("its own finding");
    assertThat(replayEdited("\"known\" : \\[", "$0\"{finding: apply-order, issue: x}\"").out())
        .contains("INCONCLUSIVE", "own finding occurred");
  }

  @Test
  void doesNotPassIfMostRunsTestNothing() throws IOException {
    ObjectNode test =
        (ObjectNode) new ObjectMapper().readTree(folder.resolve(first("testdata/labrys")).toFile());
    ObjectNode tooShort = (ObjectNode) test.withArray("plans").get(0).deepCopy();
    tooShort.withObject("load").put("time", "100ms").put("rate", "0.01");
    test.withArray("plans").addAll(Collections.nCopies(7, tooShort));
    Files.writeString(folder.resolve("short.json"), test.toString());

    CommandLineResult result = labrys("replay short.json --seeds 8 --set mutant=reads-via-log");

    assertThat(result.out()).contains("14 inconclusive", "INCONCLUSIVE");
    assertThat(result.exitCode()).isEqualTo(3);
  }

  @Test
  void rejectsOtherFormatsAndUntrustedSystems() throws IOException {
    assertThat(replayEdited("\"labrys-test\" : 4", "$01").err())
        .contains("it has format 41, not 4");
    assertThat(replayEdited("labrys-raft", "evil.yaml").err()).contains("add --trust");
  }

  @Test
  void refusesARunThatNoLongerFails() throws IOException {
    FileTrees.copy(folder.resolve(first("found")), folder.resolve("fixed"));
    Path file = folder.resolve("fixed/experiment.json");
    Files.writeString(file, Files.readString(file).replace("applies-twice", "reads-via-log"));

    assertThat(labrys("keep fixed").err()).contains("no longer shows its violation");
  }

  @Test
  void fewFailuresPromiseLittle() {
    assertThat(new FailureRate(0, 100).detection(1_000)).isZero();
    // By symmetry, the earliest failure of two equally long series is in either one.
    assertThat(new FailureRate(1, 100).detection(100)).isCloseTo(0.5, within(1e-9));
    assertThat(new FailureRate(10_000, 1_000_000).detection(100))
        .isCloseTo(1 - Math.pow(0.99, 100), within(1e-3));
  }

  @Test
  void bisectionBlamesOnlyTheKeptFinding() throws IOException {
    Files.writeString(
        folder.resolve("broken.yaml"),
        "name: broken\n"
            + "build: \"false\"\n"
            + "driver: adapter\nsimulate: node\n"
            + "election-timeout: 1s\n"
            + "settings: {mutant: none}\n");

    assertThat(replay(" --bisect").exitCode()).isOne();
    assertThat(replay(" --bisect --set mutant=reads-via-log").exitCode()).isZero();
    assertThat(replay(" --bisect --set mutant=commit-without-majority").exitCode()).isEqualTo(125);
    CommandLineResult broken = replay(" --bisect --trust --system broken.yaml");
    assertThat(broken.exitCode()).as("%s", broken).isEqualTo(125);
    assertThat(broken.err()).contains("the build");
    assertThat(labrys("replay missing.json --bisect").exitCode()).isEqualTo(128);
  }
}
