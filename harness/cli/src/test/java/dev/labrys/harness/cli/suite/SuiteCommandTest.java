package dev.labrys.harness.cli.suite;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.harness.suite.Suite;
import dev.labrys.harness.suite.results.Results;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the suite commands end to end, mostly in simulation.
final class SuiteCommandTest {
  private static final String SUITE =
      """
      suite: nightly
      time: 5s
      deploy: simulation
      canaries: no
      systems:
        - labrys-raft
        - {system: labrys-raft, set: {mutant: applies-twice}}
      workloads: [register]
      faults: ["kill:target=leader,duration=1s"]
      """;

  @TempDir private Path folder;

  private CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(folder, arguments.split(" "));
  }

  private CommandLineResult run(String text, String options) throws IOException {
    Files.writeString(folder.resolve("nightly.yaml"), text);
    return labrys("suite run nightly.yaml --seed 1" + options);
  }

  private Path lastNight() throws IOException {
    Path nights = folder.resolve("runs/nightly");
    return nights.resolve(FileTrees.names(nights).getLast());
  }

  @Test
  @Tag("night-random")
  void acceptedFindingNoLongerFailsButIsNoEvidence() throws IOException {
    CommandLineResult first = run(SUITE, "");

    assertThat(first.exitCode()).as("%s", first).isEqualTo(1);
    assertThat(first.out()).contains("new: labrys-raft mutant=applies-twice: Apply Order");
    String id = Results.read(lastNight().resolve(Results.FILE)).total().found().getFirst().id();
    assertThat(labrys("suite why %s nightly.yaml".formatted(id)).out())
        .contains("Rule:", "labrys replay ");
    assertThat(
            labrys("suite accept %s nightly.yaml --issue #1 --until 2999-01-01".formatted(id))
                .out())
        .contains("will stay red", "would be inconclusive");

    String accepting = Files.readString(folder.resolve("nightly.yaml"));
    CommandLineResult second = run(accepting, " --parallel 2");

    assertThat(second.exitCode()).as("%s", second).isEqualTo(3);
    assertThat(second.out()).contains("2 of 4 combinations valid", "known: labrys-raft");
    assertThat(lastNight().resolve("junit.xml")).content().contains("failures=\"0\" errors=\"3\"");

    CommandLineResult expired = run(accepting.replace("2999", "2020"), "");

    assertThat(expired.exitCode()).as("%s", expired).isEqualTo(1);
    assertThat(expired.err()).contains("expired: ", "rerun of %s: still there".formatted(id));
    assertThat(RunStore.list(lastNight().resolve("runs")))
        .flatExtracting(RunFolder::readOthers)
        .anyMatch(other -> !other.isShrunk());
  }

  @Test
  void predictionDoesNotRelyOnAnEntryThatIsGone() throws IOException {
    run(SUITE + "known: [apply-order]\n", "");
    Results night = Results.read(lastNight().resolve(Results.FILE));
    List<KnownFinding> known = Suite.read(folder.resolve("nightly.yaml"), Optional.empty()).known();

    assertThat(night.accepting(known).total().found()).isEmpty();
    assertThat(night.accepting(List.of()).total().found()).isNotEmpty();
  }

  @Test
  void correctSystemPassesWithItsCanary() throws IOException {
    CommandLineResult result = run(SUITE.replaceAll(".*(canaries|mutant).*\n", ""), "");

    assertThat(result.exitCode()).as("%s", result).isZero();
    assertThat(result.out()).contains("VALID  no findings", "1 of 1 expected violation found");
    assertEveryCellLinksToARun(3);
  }

  @Test
  void runsAPlanFileForItsFullLength() throws IOException {
    Files.writeString(folder.resolve("long.txt"), "1s..9s isolate:target=leader,direction=both");

    CommandLineResult result =
        run(
            "{suite: nightly, time: 5s, deploy: simulation, canaries: no, systems: [labrys-raft],"
                + " workloads: [register], faults: [long.txt]}",
            "");

    assertThat(result.exitCode()).as("%s", result).isZero();
    assertThat(RunStore.list(lastNight().resolve("runs")))
        .flatExtracting(run -> run.injectedFaults().timedFaults())
        .anySatisfy(fault ->
            assertThat(fault.endNanos() - fault.startNanos())
                .isGreaterThanOrEqualTo(8_000_000_000L));
    assertThat(run(SUITE.replaceAll("faults: .*", "faults: [missing.txt]"), "").err())
        .contains("line 9", "missing.txt");
  }

  @Test
  @Tag("night-random")
  void mergesShards() throws IOException {
    run(SUITE, " --shard 1/2 --out one");
    run(SUITE, " --shard 2/2 --out two");
    run(SUITE.replace("5s", "1s"), " --shard 1/2 --out shorter");

    CommandLineResult whole = labrys("merge one two");
    CommandLineResult half = labrys("merge one --out half");

    assertThat(whole.exitCode()).as("%s", whole).isEqualTo(1);
    assertThat(half.exitCode()).as("%s", half).isEqualTo(4);
    assertThat(half.out()).contains("shard 2/2 is missing");
    assertThat(labrys("merge shorter two").err()).contains("not shards of the same suite");
    assertEveryCellLinksToARun(4);
  }

  private void assertEveryCellLinksToARun(int cells) throws IOException {
    Path night = lastNight();
    assertThat(
            Pattern.compile("class=\"pill \\w+\" href=\"(runs/[^\"]+)")
                .matcher(Files.readString(night.resolve("index.html")))
                .results())
        .map(link -> night.resolve(link.group(1)))
        .hasSize(cells)
        .allMatch(Files::exists);
  }

  @Test
  @Tag("gate")
  void notifiesOnlyAfterAChangeOrAFailedNotification() throws IOException {
    List<String> posts = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            posts.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(posts.size() == 1 ? 503 : 200, -1);
          }
        });
    server.start();
    String correct = SUITE.replaceAll(".*mutant.*\n", "") + "availability: no\n";
    try {
      for (String suite : List.of(correct, correct, correct, SUITE + "availability: no\n")) {
        Files.writeString(folder.resolve("nightly.yaml"), suite);
        CommandLineResult result =
            CommandLineResult.withEnvironment(
                folder,
                Map.of(
                    "LABRYS_WEBHOOK",
                    "http://127.0.0.1:%d/secret".formatted(server.getAddress().getPort())),
                "suite",
                "run",
                "nightly.yaml",
                "--seed=1",
                "--notify=echo $LABRYS_VERDICT >>sent");
        assertThat(result.toString()).doesNotContain("secret");
      }
    } finally {
      server.stop(0);
    }

    assertThat(folder.resolve("sent")).hasContent("valid\nvalid\ninvalid");
    assertThat(posts)
        .hasSize(3)
        .last()
        .asString()
        .startsWith("{\"text\":")
        .contains("new: labrys-raft mutant=applies-twice");
  }

  @Test
  @Tag("night-random")
  void limitsDiskUsageOfKeptRuns() throws IOException {
    CommandLineResult result = run(SUITE + "disk: 0B\n", "");

    assertThat(result.exitCode()).as("%s", result).isEqualTo(1);
    assertThat(lastNight().resolve("runs")).isEmptyDirectory();
    assertThat(result.out()).doesNotContain("labrys replay");
  }

  @Test
  void createsStarterSuite() throws IOException {
    CommandLineResult written = labrys("suite init mine.yaml");

    assertThat(written.exitCode()).as(written.err()).isZero();
    assertThat(folder.resolve("mine.yaml")).content().contains("suite: mine");
    assertThat(labrys("suite init mine.yaml").exitCode()).isEqualTo(64);
  }
}
