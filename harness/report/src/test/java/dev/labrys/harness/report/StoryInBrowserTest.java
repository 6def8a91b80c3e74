package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/// Tests the story of a violation in a real browser, with keyboard and mouse input.
@Tag("night-pages")
final class StoryInBrowserTest {
  private static final String SELECTED = ".story li[aria-selected=true]";

  @TempDir private static Path folder;
  private static PageDriver driver;
  private static Browser browser;

  @BeforeAll
  static void openBrowser() throws IOException {
    driver = PageDriver.in(folder);
    browser = driver.browser();
  }

  @AfterAll
  static void closeBrowser() {
    if (driver != null) {
      driver.close();
    }
  }

  private static void visit(String nodeText) throws IOException {
    driver.open(out -> RunPage.write(RunReports.withStory(nodeText), out));
  }

  private static double count(String selector) {
    return driver.number("document.querySelectorAll('%s').length".formatted(selector));
  }

  private static void click(String selector) {
    String box = "document.querySelector('%s').getBoundingClientRect()".formatted(selector);
    browser.evaluate(
        "document.querySelector('%s').scrollIntoView({block: 'center'})".formatted(selector));
    double x = driver.number(box + ".x + " + box + ".width / 2");
    double y = driver.number(box + ".y + " + box + ".height / 2");
    for (String type : List.of("mousePressed", "mouseReleased")) {
      browser.mouse(type, x, y, Map.of("button", "left", "clickCount", 1));
    }
  }

  @Test
  void steppingUpdatesTheLogs() throws IOException {
    visit("");
    assertThat(driver.text(SELECTED)).contains("n2 commits");
    assertThat(count(".logs .commit")).isEqualTo(1);

    browser.evaluate("document.querySelector('.story ol').focus()");
    browser.press("ArrowUp");

    assertThat(driver.text(SELECTED)).contains("n1 appends");
    assertThat(count(".logs .commit")).isZero();
    assertThat(count(".logs .box:not(.absent)")).isEqualTo(1);

    click(".story li.violation span");

    assertThat(count(".logs .box:not(.absent)")).isEqualTo(2);
    driver.assertNoErrors();
  }

  @Test
  void showsMessageFields() throws IOException {
    visit("");

    click(".story .message .shaft");

    assertThat(driver.text(".story .fields")).contains("PrevLogIndex:0");
  }

  @Test
  void revealsOtherMessagesAndOutputAsInertText() throws IOException {
    visit(VerdictPageTest.HOSTILE);
    assertThat(count(".story .message")).isEqualTo(1);

    click(".story .expand");

    assertThat(count(".story .message")).isEqualTo(2);
    assertThat(driver.text(".story li.output")).contains("<img src=x onerror=alert(1)>");
    assertThat(count("img")).isZero();
    driver.assertNoErrors();
  }

  @Test
  void savesDiagramAsStandaloneImage() throws Exception {
    visit(VerdictPageTest.HOSTILE);
    browser.evaluate(
        "URL.createObjectURL = blob => { window.saved = blob; return '#'; };"
            + " HTMLAnchorElement.prototype.click = () => {}; 0");

    click(".story .save");

    String svg = driver.read("saved.text()");
    assertThat(svg)
        .contains("n2 commits", "AppendEntries", "fill=\"rgb(")
        .doesNotContain("<img", "var(");
    assertThat(
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg)))
                .getDocumentElement()
                .getTagName())
        .isEqualTo("svg");
  }

  @Test
  void inspectorReportsArrowsWithoutRoomForTheirLabels(@TempDir Path own) throws IOException {
    RunReport report = RunReports.withStory("");
    Story story = report.stories().getFirst();
    Story crowded =
        new Story(
            story.violation(),
            story.rule(),
            story.indexes(),
            story.steps(),
            Collections.nCopies(50, story.messages().getFirst()),
            List.of(),
            List.of(),
            List.of());

    try (DiagramInspector inspector = new DiagramInspector(own)) {
      assertThat(inspector.defects(driver.open(out -> RunPage.write(report, out)))).isEmpty();
      assertThat(
              inspector.defects(
                  driver.open(out -> RunPage.write(report.withStories(List.of(crowded)), out))))
          .endsWith("arrows have no label");
    }
  }
}
