package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks all files for forbidden text. This file, which contains examples of it, is exempt.
@Tag("lint")
final class WordsTest {
  private static final Map<String, Pattern> NOT_IN_SOURCES =
      new TreeMap<>(
          Map.of(
              "file an issue for unfinished work",
              Pattern.compile("\\b(TODO|FIXME|XXX)\\b"),
              "fix or delete a disabled test",
              Pattern.compile("@Disabled\\b"),
              "use Await, or explain the sleep in a comment on the preceding line",
              Pattern.compile(
                  "(?m)^(?! *//).*\\n(?! *//).*\\b(Thread|[A-Z]+SECONDS)([.]|::)sleep\\b"),
              "a machine-specific path, built by concatenation",
              Pattern.compile("\"/(home|Users|root|tmp|work|mnt|scratch)/?\"\\s*[+]\\s*\"")));

  private static final Map<String, Pattern> NOWHERE =
      new TreeMap<>(
          Map.of(
              // Labrys creates /tmp/labrys-* on the hosts that it tests.
              "a machine-specific path",
              Pattern.compile(
                  "(?<![\\w.$})>*-])/(home|Users|root|tmp|work|mnt|scratch)/(?!labrys-)[A-Za-z0-9_.-]+"
                      + "|\\b[A-Z]:\\\\+Users"),
              "a hard-coded registry, which bypasses the user's mirror",
              Pattern.compile(
                  "(?i)\\b(?:https?://)?(?:repo\\d*|registry(?:-\\d+)?|index|packages?|pypi|deb"
                      + "|crates|rubygems|static|proxy|mirrors?|download|central)"
                      + "(?:[.][a-z0-9-]+)+[.](?:org|com|io|net|dev)\\b"
                      + "|\\b(?:docker[.]io/|(?:ghcr|quay|gcr)[.]io\\b)")));

  private static final Pattern PARK = Pattern.compile("\\bparkNanos\\b");

  private static final List<String> SOURCES =
      List.of(".java", ".xml", ".sh", ".html", ".css", ".js", "/labrys", "/.ci/run");

  @Test
  void noFileContainsForbiddenText() {
    List<Path> files =
        Checkout.files().stream().filter(file -> !file.endsWith("WordsTest.java")).toList();

    assertThat(Checkout.violations(files, WordsTest::found)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// TODO later",
        "/* FIXME */",
        "@Disabled void a() {}",
        "start();\nThread.sleep(1);",
        "start();\nrun(TimeUnit.NANOSECONDS::sleep);",
        "LockSupport.parkNanos(1);",
        "Path.of(\"/home/ann/x\")",
        "\"/home\" + \"/ann\"",
        "see /tmp/out.txt",
        "C:\\Users\\ann",
        "https://repo.example.org/maven2",
        "repo1.maven.example.org",
        "registry.example.org/image"
      })
  void forbiddenTextIsDetected(String line) {
    assertThat(found(line, true)).hasSize(1);
  }

  @Test
  void acceptsOrdinaryText() {
    String text =
        """
        xmlns="http://maven.apache.org/POM/4.0.0" /usr/lib/jvm ${folder}/tmp/x target/tmp/a
        apt-get install docker.io # a package of Debian's
        sleep(1) history.index.of https://jepsen.io/consistency dev.labrys.harness.report.io
        // Back off.
        Thread.sleep(1); "/tmp/labrys-undo-"
        LockSupport.parkNanos(1); LockSupport.unpark(thread);
        """;

    assertThat(found(text, true)).isEmpty();
  }

  private static List<String> found(Path file) {
    boolean isSource = SOURCES.stream().anyMatch(file.toString()::endsWith);
    return Checkout.text(file).map(text -> found(text, isSource)).orElse(List.of());
  }

  private static List<String> found(String text, boolean isSource) {
    List<String> found = new ArrayList<>();
    Map<String, Pattern> patterns = new TreeMap<>(NOWHERE);
    if (isSource) {
      patterns.putAll(NOT_IN_SOURCES);
      if (!text.contains("unpark(")) {
        patterns.put("parking without an unpark is a sleep: use Await", PARK);
      }
    }
    patterns.forEach((reason, pattern) -> {
      for (MatchResult match : pattern.matcher(text).results().toList()) {
        long line = text.substring(0, match.end()).lines().count();
        found.add("line %d: %s: %s".formatted(Math.max(1, line), match.group().strip(), reason));
      }
    });
    return found;
  }
}
