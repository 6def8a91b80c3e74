package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the pages with axe, in both light and dark mode.
@Tag("night-pages")
final class AccessibilityTest {
  private static final String FAULTS =
      "axe.run(document, {resultTypes: ['violations']}).then(found => found.violations.map(each =>"
          + " each.id + ': ' + each.nodes.map(node => node.target + ' ' + node.failureSummary)"
          + ".join(' | ')).join('\\n'))";

  @TempDir private static Path folder;

  private static PageDriver driver;
  private static String axe = "";

  @BeforeAll
  static void openBrowser() throws IOException {
    driver = PageDriver.in(folder);
    try (InputStream script = AccessibilityTest.class.getResourceAsStream("/axe.min.js")) {
      axe = new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @AfterAll
  static void closeBrowser() {
    if (driver != null) {
      driver.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void runPagesAreAccessible(String scheme) throws IOException {
    check(scheme, out -> RunPage.write(RunReports.withStory("text"), out));
  }

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void verdictPagesAreAccessible(String scheme) throws IOException {
    check(scheme, out -> VerdictPage.write(CheckedHistories.staleRead(), out));
  }

  private static void check(String scheme, PageDriver.Page page) throws IOException {
    driver.browser().prefer("prefers-color-scheme", scheme);
    driver.open(page);
    driver.browser().evaluate(axe + "; 0");

    assertThat(driver.read(FAULTS)).isEmpty();
  }
}
