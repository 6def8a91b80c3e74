package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the run report in a real browser, with keyboard and mouse input.
@Tag("night-pages")
final class RunPageInBrowserTest {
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
  void showsAllSections() throws IOException {
    visit(RunReports.invalid());

    assertThat(driver.text("h1")).contains("Invalid");
    assertThat(driver.text("#details")).contains("culprit", "cannot come next");
    for (String id : new String[] {"board", "stage", "logs", "boardcontrols", "boardlegend"}) {
      assertThat(driver.read("document.getElementById('" + id + "').hidden"))
          .as(id)
          .isEqualTo("false");
    }
    assertThat(driver.number("document.querySelectorAll('#checktable tbody tr').length"))
        .isEqualTo(2);
    assertThat(driver.number("document.querySelectorAll('#faulttable tbody tr').length"))
        .isEqualTo(5);
    assertThat(driver.text("#latencytable")).contains("read", "write", "p99");
    assertThat(driver.text("#logcount")).isEqualTo("2,000 lines.");
    assertThat(driver.text("#replay")).startsWith("./labrys run");
    assertThat(driver.hasDrawing("boardcanvas")).isTrue();
    driver.assertNoErrors();
  }

  @Test
  void opensAnEmptyRun() throws IOException {
    visit(RunReports.empty());
    assertThat(driver.text("h1")).contains("Inconclusive");
    assertThat(driver.read("document.getElementById('logs').hidden")).isEqualTo("true");
    key("board", "+");
    key("board", "ArrowRight");
    assertThat(driver.text("#boardlive")).contains("no leader seen");

    visit(RunReports.withoutFaults(RunReports.valid()));
    assertThat(driver.hasDrawing("boardcanvas")).isTrue();
    driver.assertNoErrors();
  }

  @Test
  void zoomsByDraggingAndResets() throws IOException {
    visit(RunReports.valid());
    String whole = driver.picture("boardcanvas");
    assertThat(driver.text("#span")).isEmpty();

    drag(0.25, 0.5);
    browser.awaitTrue("document.getElementById('span').textContent.length > 0");
    settle();
    String zoomed = driver.picture("boardcanvas");
    browser.awaitTrue("document.getElementById('logcount').textContent.includes(' of ')");
    assertThat(driver.text("#span")).matches("(6|7|8)\\.\\d+ s to 1[456]\\.\\d+ s");
    doubleClick(0.5);
    awaitWhole();
    browser.awaitTrue("document.getElementById('logcount').textContent === '2,000 lines.'");

    assertThat(zoomed).isNotEqualTo(whole);
    assertThat(driver.text("#span")).isEmpty();
    driver.assertNoErrors();
  }

  @Test
  void zoomsPansAndAnnouncesByKeyboard() throws IOException {
    visit(RunReports.valid());
    for (int i = 0; i < 30 && !driver.focused().equals("board"); i++) {
      browser.press("Tab");
    }
    assertThat(driver.focused()).isEqualTo("board");
    String whole = driver.picture("boardcanvas");

    browser.press("+");
    String zoomed = driver.picture("boardcanvas");
    browser.press("ArrowRight", SHIFT);
    String panned = driver.picture("boardcanvas");
    browser.press("Home");
    assertThat(driver.text("#boardlive")).contains("ok,", "per second", "is leader in term");
    browser.press("Escape");
    browser.press("0");
    awaitWhole();

    assertThat(whole).isNotIn(zoomed, panned);
    assertThat(zoomed).isNotEqualTo(panned);
    assertThat(driver.picture("boardcanvas")).isEqualTo(whole);
    driver.assertNoErrors();
  }

  @Test
  void showsAReadoutOnHover() throws IOException {
    visit(RunReports.valid());

    browser.mouse("mouseMoved", x(0.43), y(0.5), Map.of());

    assertThat(driver.read("document.getElementById('readout').hidden")).isEqualTo("false");
    assertThat(driver.text("#readout"))
        .contains("per second", "n2 is leader in term 4", "n2: down", "n5: paused")
        .contains("fault: kill(majority)", "fault: pause(n5)");
    driver.assertNoErrors();
  }

  @Test
  void filtersTheLogsByNodeLevelTextAndTime() throws IOException {
    visit(RunReports.valid());

    browser.evaluate("document.querySelector('#lognodes button').click()");
    assertThat(driver.text("#logcount")).isEqualTo("1,600 of 2,000 lines.");
    change("loglevel", "0");
    assertThat(driver.read(distinct("level"))).isEqualTo("error");
    assertThat(driver.read(distinct("node"))).doesNotContain("n1").contains("n5");
    change("loglevel", "3");
    browser.evaluate("document.getElementById('logsearch').focus()");
    "VOTE \"term 5".chars().forEach(letter -> browser.press(Character.toString(letter)));
    assertThat(driver.read(distinct("text")))
        .isEqualTo(
            "vote for n1 in term 5,vote for n2 in term 5,vote for n3 in term 5,vote for n4 in term"
                + " 5,vote for n5 in term 5");
    assertThat(driver.text("#loglist mark")).isEqualTo("vote");
    "nothing like it".chars().forEach(letter -> browser.press(Character.toString(letter)));
    assertThat(driver.text("#logcount")).isEqualTo("0 of 2,000 lines.");
    driver.assertNoErrors();
  }

  @Test
  void navigatesBetweenChartAndLog() throws IOException {
    visit(RunReports.valid());
    browser.evaluate("document.getElementById('board').scrollIntoView()");

    press("mousePressed", x(0.5), y(0.5), 1);
    press("mouseReleased", x(0.5), y(0.5), 1);
    settle();
    assertThat(driver.number("document.getElementById('loglist').scrollTop")).isGreaterThan(1000);
    String before = driver.picture("boardcanvas");
    key("loglist", "ArrowDown");
    key("loglist", "End");

    assertThat(driver.text("#logline")).contains("n", " at 29.9");
    assertThat(driver.read("document.querySelector('#loglist [aria-selected=true]').textContent"))
        .contains("29.9");
    assertThat(driver.picture("boardcanvas")).isNotEqualTo(before);
    driver.assertNoErrors();
  }

  @Test
  void sortsFaultsAndShowsThemInTheCharts() throws IOException {
    visit(RunReports.valid());
    String quiet = driver.picture("boardcanvas");

    browser.evaluate("document.querySelectorAll('#faulttable thead button')[5].click()");
    assertThat(driver.text("#faulttable tbody")).contains("pause(n5)");
    assertThat(driver.text("#faulttable tbody tr:nth-child(2)")).startsWith("pause(n5)");
    browser.evaluate("document.querySelectorAll('#faulttable thead button')[1].click()");
    browser.evaluate("document.querySelectorAll('#faulttable thead button')[1].click()");
    assertThat(driver.text("#faulttable tbody tr")).startsWith("clock.jump(1h)");
    browser.evaluate("document.querySelector('#faulttable tbody tr:nth-child(2) .link').focus()");
    String pointed = driver.picture("boardcanvas");
    browser.evaluate("document.querySelector('#faulttable tbody tr:nth-child(2) .link').click()");
    settle();

    assertThat(pointed).isNotEqualTo(quiet);
    assertThat(driver.text("#span")).matches("15\\.\\d+ s to 26\\.\\d+ s");
    driver.assertNoErrors();
  }

  @Test
  void filtersByFunctionAndOutcome() throws IOException {
    visit(RunReports.valid());
    String all = driver.picture("boardcanvas");

    change("function", "0");
    String reads = driver.picture("boardcanvas");
    browser.evaluate("document.getElementById('show-ok').click()");
    String troubles = driver.picture("boardcanvas");

    assertThat(driver.text("#function")).isEqualTo("allreadwrite");
    assertThat(all).isNotIn(reads, troubles);
    assertThat(reads).isNotEqualTo(troubles);
    driver.assertNoErrors();
  }

  @Test
  void copiesOrSelectsCommand() throws IOException {
    visit(RunReports.withStory(""));

    for (String command : List.of("shrink", "replay", "refault")) {
      String button = "document.querySelector('#%s + .copy')".formatted(command);
      browser.evaluate(button + ".click()");

      browser.awaitTrue(button + ".textContent !== 'Copy'");
      assertThat(driver.read("getSelection().toString()")).isEqualTo(driver.text("#" + command));
    }
  }

  @Test
  void togglesDarkMode() throws IOException {
    visit(RunReports.invalid());
    String light = driver.picture("boardcanvas");

    browser.evaluate("document.getElementById('theme').click()");

    assertThat(driver.read("getComputedStyle(document.body).backgroundColor"))
        .isEqualTo("rgb(14, 16, 22)");
    assertThat(driver.picture("boardcanvas")).isNotEqualTo(light);
    driver.assertNoErrors();
  }

  @Test
  void doesNotExecuteUntrustedText() throws IOException {
    visit(RunReports.hostile(VerdictPageTest.HOSTILE));
    browser.evaluate("document.getElementById('board').scrollIntoView()");
    browser.mouse("mouseMoved", x(0.4), y(0.3), Map.of());
    settle();
    assertThat(driver.text("#readout")).contains("<img src=x onerror=alert(1)>");
    key("board", "ArrowRight");
    key("loglist", "ArrowDown");
    browser.evaluate("document.querySelector('#faulttable .link').click()");
    settle();

    for (String id : new String[] {"boardlive", "loglist", "logline", "faulttable"}) {
      assertThat(driver.text("#" + id)).as(id).contains("<img src=x onerror=alert(1)>");
    }
    assertThat(driver.read("document.querySelectorAll('img').length")).isEqualTo("0");
    assertThat(driver.read("document.querySelectorAll('script').length")).isEqualTo("3");
    driver.assertNoErrors();
  }

  @Test
  void staysResponsiveOnLargeRun() throws IOException {
    visit(RunReports.large(100_000, 100_000));

    assertThat(driver.text("#logcount")).isEqualTo("100,000 lines.");
    assertThat(driver.number("document.querySelectorAll('#loglist .row').length")).isLessThan(100);
    key("loglist", "End");
    assertThat(driver.text("#logline")).contains(" at 29.9");
    browser.evaluate("document.getElementById('logsearch').focus()");
    browser.press("9");
    assertThat(driver.text("#logcount")).contains(" of 100,000 lines.");
    drag(0.3, 0.31);
    browser.awaitTrue("document.getElementById('span').textContent.length > 0");
    settle();
    assertThat(driver.hasDrawing("boardcanvas")).isTrue();
    driver.assertNoErrors();
  }

  private static void visit(RunReport report) throws IOException {

    assertThat(driver.open(out -> RunPage.write(report, out)))
        .satisfies(page -> assertThat(Files.size(page)).isLessThan(8_000_000));
    // Board coordinates are only valid after the first paint, which sets its size.
    browser.awaitTrue("document.getElementById('boardcanvas').style.height !== ''");
  }

  private static void key(String id, String key) {
    browser.evaluate("document.getElementById('" + id + "').focus()");
    browser.press(key);
  }

  private static void change(String id, String value) {
    browser.evaluate(
        "(() => { const chosen = document.getElementById('ID'); chosen.value = 'VALUE';"
                .replace("ID", id)
                .replace("VALUE", value)
            + " chosen.dispatchEvent(new Event('change')); })()");
  }

  /// Returns the x coordinate at a fraction of the run.
  private static double x(double part) {
    double left =
        driver.number("document.getElementById('boardcanvas').getBoundingClientRect().left");
    double width =
        driver.number("document.getElementById('boardcanvas').getBoundingClientRect().width");
    return left + 92 + (width - 92) * part;
  }

  /// Returns the y coordinate at a fraction of the board's height.
  private static double y(double part) {
    double top =
        driver.number("document.getElementById('boardcanvas').getBoundingClientRect().top");
    double height =
        driver.number("document.getElementById('boardcanvas').getBoundingClientRect().height");
    return top + height * part;
  }

  private static void drag(double from, double to) {
    browser.evaluate("document.getElementById('board').scrollIntoView()");
    press("mousePressed", x(from), y(0.4), 1);
    browser.mouse("mouseMoved", x(to), y(0.4), Map.of("button", "left", "buttons", 1));
    press("mouseReleased", x(to), y(0.4), 1);
  }

  private static void doubleClick(double part) {
    for (int count = 1; count <= 2; count++) {
      press("mousePressed", x(part), y(0.4), count);
      press("mouseReleased", x(part), y(0.4), count);
    }
  }

  private static void press(String type, double x, double y, int count) {
    browser.mouse(type, x, y, Map.of("button", "left", "clickCount", count));
  }

  /// Waits until the board no longer moves.
  private static void settle() {
    browser.evaluate(
        "new Promise(done => { let last = null; let same = 0; const look = () => {"
            + " const now = document.getElementById('boardcanvas').toDataURL();"
            + " same = now === last ? same + 1 : 0; last = now;"
            + " if (same >= 10) done(true); else requestAnimationFrame(look); }; look(); })");
  }

  private static void awaitWhole() {
    browser.awaitTrue("document.getElementById('whole').disabled");
  }

  private static String distinct(String column) {
    return "[...new Set([...document.querySelectorAll('#loglist .row .COLUMN')]"
            .replace("COLUMN", column)
        + ".map(cell => cell.textContent))].sort().join()";
  }
}
