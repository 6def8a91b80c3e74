package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.engine.spec.BugSymptom;
import dev.labrys.harness.systemfile.BugFolder;
import dev.labrys.harness.systemfile.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Validates the data of the known bugs, and generates the track record from it.
final class TrackRecordReferenceTest {
  private static final Set<String> FIELDS =
      Set.of("title", "effect", "versions", "needs", "found-by", "upstream", "symptoms");

  private static final String INTRODUCTION =
      """
      # Track record

      These are the %d bugs that we have found or reproduced in %d systems, the most severe first. We have filed none yet;
      [some are ready](ready-to-file.md).

      - *Found by* says how we learned of a bug. Only *hunt* and *run* are discoveries of Labrys. *Reading* denotes code review.
        *Report* denotes a bug that was reproduced from an existing report.
      - *Upstream* credits those who reported, described or fixed it. Unless we started from their report, we found it independently.
      - *No report found* does not mean that there is none: we searched incomplete copies of the issue trackers.
      - The effect is the worst that a run or a test has shown. Many bugs also need membership changes or a power loss.

      Each bug has [a folder](folders.md) with its data and tests. [The benchmark](benchmark.md) measures what hunts find and miss.

      ## Totals
      %s
      ## Bugs
      %s\
      """;

  /// The most severe first.
  private enum Effect {
    DATA_LOSS,
    STALE_READ,
    WRONG_RESULT,
    OUTAGE,
    CRASH,
    NONE
  }

  private enum Discovery {
    HUNT,
    RUN,
    READING,
    REPORT
  }

  private enum Upstream {
    FIXED,
    REPORTED,
    DESCRIBED,
    NO_REPORT_FOUND,
    NOT_SEARCHED
  }

  private record Bug(BugFolder folder, YamlFields data, YamlFields upstream) {
    static Bug of(BugFolder folder) {
      YamlFields data = YamlFields.of(YamlReader.read(folder.data()), FIELDS);
      return new Bug(
          folder,
          data,
          YamlFields.of(data.required("upstream"), Set.of("status", "searched", "links")));
    }

    Effect effect() {
      return constant(Effect.class, data.required("effect"));
    }

    Discovery discovery() {
      return constant(Discovery.class, data.required("found-by"));
    }

    Upstream status() {
      return constant(Upstream.class, upstream.required("status"));
    }

    boolean isFoundByLabrys() {
      return discovery() == Discovery.HUNT || discovery() == Discovery.RUN;
    }

    String row() {
      StringJoiner links = new StringJoiner(", ", ": ", "").setEmptyValue("");
      upstream
          .map("links", YamlFields::text)
          .forEach((label, url) -> links.add("[%s](%s)".formatted(label, url)));
      return GeneratedPage.row(
          words(effect()),
          folder.system() + " " + String.join(", ", data.items("versions", YamlFields::text)),
          "[%s](%s/%s.md)%s"
              .formatted(
                  YamlFields.text(data.required("title")),
                  folder.system(),
                  folder.name(),
                  data.optional("needs", needs -> "<br>Needs: " + YamlFields.text(needs))
                      .orElse("")),
          words(discovery()),
          words(status()) + links);
    }
  }

  private static List<BugFolder> folders() {
    return Systems.all().stream().flatMap(system -> system.bugs().stream()).toList();
  }

  @Test
  void foldersAreComplete() {
    assertThat(folders())
        .isNotEmpty()
        .allSatisfy(folder -> {
          Bug bug = Bug.of(folder);
          Path report = Path.of("../..", folder.report());
          assertThat(report).exists();
          assertThat(bug.data().items("versions", YamlFields::text)).isNotEmpty();
          if (bug.status() != Upstream.NOT_SEARCHED) {
            assertThat(YamlFields.text(bug.upstream().required("searched")))
                .matches("\\d{4}-\\d\\d-\\d\\d");
          }
          List<BugSymptom> symptoms = BugSymptom.of(folder);
          symptoms.forEach(symptom ->
              Systems.named(folder.system()).resolve(new Settings(symptom.entry().set())));
          if (folder.hasFix()) {
            assertThat(symptoms).isNotEmpty();
            assertThat(Path.of("../..").resolve(folder.path()).resolve("probe.patch"))
                .content()
                .contains('"' + folder.name() + '"');
            // The standalone tests of a Java library run only together, on the release.
            Path path = Path.of("../..").resolve(folder.path());
            boolean isJava = Files.readString(path.resolve("fix.patch")).contains(".java b/");
            assertThat(path.resolve(isJava ? "regression.json" : "expected.txt")).exists();
          }
        });
  }

  @Test
  void pageMatchesTheData() throws IOException {
    List<Bug> bugs =
        folders().stream().map(Bug::of).sorted(Comparator.comparing(Bug::effect)).toList();
    StringBuilder totals =
        new StringBuilder(
            GeneratedPage.tableHead(
                "Effect",
                "Bugs",
                "Found by Labrys",
                "Of those, no report found",
                "Found by reading",
                "Known to us beforehand"));
    for (Effect effect : Effect.values()) {
      totals.append(
          total(words(effect), bugs.stream().filter(bug -> bug.effect() == effect).toList()));
    }
    totals.append(total("**all**", bugs));

    GeneratedPage.check(
        "../findings/README.md",
        INTRODUCTION.formatted(
            bugs.size(),
            bugs.stream().map(bug -> bug.folder().system()).distinct().count(),
            totals,
            GeneratedPage.tableHead("Effect", "System", "Bug", "Found by", "Upstream")
                + bugs.stream().map(Bug::row).collect(Collectors.joining())));
  }

  private static String total(String title, List<Bug> bugs) {
    Stream<Predicate<Bug>> columns =
        Stream.of(
            _ -> true,
            Bug::isFoundByLabrys,
            bug -> bug.isFoundByLabrys() && bug.status() == Upstream.NO_REPORT_FOUND,
            bug -> bug.discovery() == Discovery.READING,
            bug -> bug.discovery() == Discovery.REPORT);
    return GeneratedPage.row(
        Stream.concat(
                Stream.of(title),
                columns.map(column -> String.valueOf(bugs.stream().filter(column).count())))
            .toArray(String[]::new));
  }

  private static <E extends Enum<E>> E constant(Class<E> type, Yaml yaml) {
    return YamlFields.parse(
        yaml, text -> Enum.valueOf(type, text.toUpperCase(Locale.ROOT).replace('-', '_')));
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
