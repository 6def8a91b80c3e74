package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckedHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the verdict page in a real browser, with keyboard and mouse input.
@Tag("night-pages")
final class PageInBrowserTest {
  private static final int SHIFT = 8;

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

  @Test
  void showsTheCounterexampleFirst() throws IOException {
    visit(CheckedHistories.staleRead());

    assertThat(driver.text("h1")).contains("Invalid");
    assertThat(driver.attribute("#view-minimal", "aria-pressed")).isEqualTo("true");
    assertThat(driver.text("#details")).contains("read → 12", "culprit", "cannot come next");
    assertThat(driver.text("#steplist")).contains("write 13", "must come next, but cannot");
    assertThat(driver.hasDrawing("canvas")).isTrue();
    driver.assertNoErrors();
  }

  @Test
  void canBeNavigatedByKeyboard() throws IOException {
    visit(CheckedHistories.staleRead());
    for (int i = 0; i < 30 && !driver.focused().equals("timeline"); i++) {
      browser.press("Tab");
    }
    assertThat(driver.focused()).isEqualTo("timeline");

    browser.press("c");
    assertThat(driver.text("#live")).startsWith("Culprit, Process 2, read, response 12");
    browser.press("ArrowUp");
    assertThat(driver.text("#live")).startsWith("Process 1, write 13");
    browser.press("[");
    assertThat(driver.text("#live")).startsWith("Process 0, write 12").contains("step 29 of 30");
    browser.press("]");
    browser.press("]");
    assertThat(driver.text("#live")).startsWith("Culprit");
    browser.press("ArrowRight");
    assertThat(driver.text("#live")).isEqualTo("No more operations of process 2.");
    browser.press("Escape");
    assertThat(driver.text("#details")).contains("navigate with the arrow keys");
    driver.assertNoErrors();
  }

  @Test
  void zoomsAndPansByKeyWheelAndDrag() throws IOException {
    visit(CheckedHistories.valid(400, 5));
    focusTimeline();
    String whole = driver.picture("canvas");

    browser.press("+");
    String zoomed = driver.picture("canvas");
    browser.press("ArrowRight", SHIFT);
    String panned = driver.picture("canvas");
    browser.press("0");
    String again = driver.picture("canvas");
    browser.mouse("mouseWheel", 600, 400, Map.of("deltaX", 0, "deltaY", -200));
    browser.awaitTrue("document.getElementById('canvas').toDataURL().length > 0");
    String wheeled = driver.picture("canvas");
    browser.mouse("mousePressed", 600, 400, Map.of("button", "left", "clickCount", 1));
    browser.mouse("mouseMoved", 500, 400, Map.of("button", "left", "buttons", 1));
    browser.mouse("mouseReleased", 500, 400, Map.of("button", "left", "clickCount", 1));
    String dragged = driver.picture("canvas");

    assertThat(again).isEqualTo(whole);
    assertThat(whole).isNotIn(zoomed, panned, wheeled, dragged);
    assertThat(zoomed).isNotEqualTo(panned);
    assertThat(wheeled).isNotEqualTo(dragged);
    driver.assertNoErrors();
  }

  @Test
  void showsATooltipOnHover() throws IOException {
    visit(CheckedHistories.withUnknown());
    double left = driver.number("document.getElementById('canvas').getBoundingClientRect().left");
    double top = driver.number("document.getElementById('canvas').getBoundingClientRect().top");

    browser.mouse("mouseMoved", left + 130, top + 45, Map.of());

    assertThat(driver.text("#tooltip")).contains("write 1", "process 0", "step 1 of 2", "nil → 1");
    assertThat(driver.read("document.getElementById('tooltip').hidden")).isEqualTo("false");
    driver.assertNoErrors();
  }

  @Test
  void searchesAndShowsTheWholeHistory() throws IOException {
    visit(CheckedHistories.staleRead());

    browser.evaluate("document.getElementById('view-whole').click()");
    browser.evaluate("document.getElementById('search').focus()");
    "write 1".chars().forEach(letter -> browser.press(Character.toString(letter)));
    String found = driver.text("#found");
    browser.press("Enter");

    assertThat(found).isEqualTo("8 matches");
    assertThat(driver.text("#details h3")).startsWith("write 1");
    driver.assertNoErrors();
  }

  @Test
  void linksTheTableToTheTimeline() throws IOException {
    visit(CheckedHistories.staleRead());

    browser.evaluate("document.querySelector('#minimal tbody button').click()");

    assertThat(driver.text("#details h3")).isEqualTo("write 12");
    driver.assertNoErrors();
  }

  @Test
  void followsTheSystemThemeAndTheToggle() throws IOException {
    browser.prefer("prefers-color-scheme", "dark");
    visit(CheckedHistories.withUnknown());
    String dark = driver.read("getComputedStyle(document.body).backgroundColor");
    browser.evaluate("document.getElementById('theme').click()");
    String light = driver.read("getComputedStyle(document.body).backgroundColor");
    browser.prefer("prefers-color-scheme", "light");

    assertThat(dark).isEqualTo("rgb(14, 16, 22)");
    assertThat(light).isEqualTo("rgb(243, 244, 248)");
    driver.assertNoErrors();
  }

  @Test
  void doesNotExecuteUntrustedText() throws IOException {
    visit(CheckedHistories.hostile(VerdictPageTest.HOSTILE));
    focusTimeline();
    browser.press("c");
    browser.evaluate("document.getElementById('view-whole').click()");

    assertThat(driver.text("#details h3")).contains("<img src=x onerror=alert(1)>");
    assertThat(driver.read("document.querySelectorAll('img').length")).isEqualTo("0");
    assertThat(driver.read("document.querySelectorAll('script').length")).isEqualTo("2");
    driver.assertNoErrors();
  }

  @Test
  void opensCompressedLongHistory() throws IOException {
    visit(CheckedHistories.longStaleRead(10_000, 10));
    browser.evaluate("document.getElementById('view-whole').click()");
    focusTimeline();

    browser.press("c");

    assertThat(driver.text("#live")).startsWith("Culprit");
    assertThat(driver.hasDrawing("canvas")).isTrue();
    driver.assertNoErrors();
  }

  @Test
  void showsOneKeyAtATimeOrAll() throws IOException {
    visit(CheckedHistories.twoKeys());
    String first = driver.picture("canvas");

    browser.evaluate(
        "(() => { const key = document.getElementById('key');"
            + " key.selectedIndex = 2; key.dispatchEvent(new Event('change')); })()");
    String second = driver.picture("canvas");
    browser.evaluate(
        "(() => { const key = document.getElementById('key');"
            + " key.selectedIndex = 0; key.dispatchEvent(new Event('change')); })()");
    String all = driver.picture("canvas");

    assertThat(first).isNotIn(second, all);
    assertThat(second).isNotEqualTo(all);
    assertThat(driver.text("#key")).isEqualTo("all keys:a:b");
    assertThat(driver.attribute("#steps", "hidden")).isEqualTo("");
    driver.assertNoErrors();
  }

  @Test
  void showsVerdictsWithoutACounterexample() throws IOException {
    visit(CheckedHistories.undecided());
    assertThat(driver.text("h1")).contains("Inconclusive");
    assertThat(driver.attribute("#steps", "hidden")).isEqualTo("");
    assertThat(driver.hasDrawing("canvas")).isTrue();

    visit(CheckedHistories.valid(40, 5));
    assertThat(driver.text("#steplist li")).contains("1");
    assertThat(driver.text("#stepstitle")).isEqualTo("Linearization");
    driver.assertNoErrors();
  }

  private static void visit(CheckedHistory checkedHistory) throws IOException {
    driver.open(out -> VerdictPage.write(checkedHistory, out));
  }

  private static void focusTimeline() {
    browser.evaluate("document.getElementById('timeline').focus()");
  }
}
