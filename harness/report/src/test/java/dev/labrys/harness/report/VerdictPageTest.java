package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckedHistory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

final class VerdictPageTest {
  static final String HOSTILE =
      "</script></style></title><img src=x onerror=alert(1)><script>alert(2)</script>"
          + "\u2028{{data}}{{script}}\"'`--><!--&lt;\u0000\u001b[31m\u202e";

  private static final Pattern DATA =
      Pattern.compile(
          "<script type=\"application/json\" id=\"data\" data-encoding=\"(\\w+)\">(.*?)</script>");

  @Test
  void isSelfContained() throws IOException {
    String page = page(CheckedHistories.staleRead());

    assertThat(page)
        .doesNotContainPattern("https?://|//[a-z]+\\.|@import|\\burl\\(|\\bfetch\\(|XMLHttp")
        .doesNotContainPattern("\\ssrc\\s*=")
        .contains("default-src 'none'");
    assertThat(matches(page, "<link [^>]*>"))
        .containsExactly("<link rel=\"icon\" href=\"data:,\">");
  }

  @Test
  void escapesAllTextOfAHistory() throws IOException {
    String page = page(CheckedHistories.hostile(HOSTILE));

    String harmless = page(CheckedHistories.hostile("harmless"));
    assertThat(page).doesNotContain("<img", "\u2028", "\u0000", "\u001b", "\u202e");
    assertThat(matches(page, "<[a-z/!][^\\s>]*")).isEqualTo(matches(harmless, "<[a-z/!][^\\s>]*"));
  }

  @Test
  void preservesTextInEmbeddedData() throws IOException {
    Map<String, Object> data = data(page(CheckedHistories.hostile("</script>&")));

    assertThat(Json.array(data.get("texts"))).contains("</script>&", "\"</script>&\"");
  }

  @Test
  void compressesLargeData() throws IOException {
    String page = page(CheckedHistories.valid(20_000, 10));

    Map<String, Object> operations = Json.object(data(page).get("operations"));
    assertThat(page).contains("data-encoding=\"gzip\"");
    assertThat(page.length()).isLessThan(1 << 19);
    assertThat(Json.array(operations.get("process"))).hasSize(20_000);
  }

  @Test
  void showsOnlyVicinityOfViolationInLongHistory() throws IOException {
    CheckedHistory checkedHistory = CheckedHistories.longStaleRead(2_000, 5);
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    VerdictPage.write(checkedHistory, 100, out);

    String page = out.toString(StandardCharsets.UTF_8);
    Map<String, Object> data = data(page);
    List<Object> indices = Json.array(Json.object(data.get("operations")).get("index"));
    assertThat(page).contains("too long for one page", "2,003 operations around the culprit");
    assertThat(indices.size()).isBetween(100, 100 + LastSteps.LIMIT + 4);
    assertThat((Long) data.get("culprit")).isNotNegative();
    assertThat(Json.array(data.get("minimal"))).hasSize(3).doesNotContain(-1L);
  }

  @Test
  void listsTheCounterexampleWithoutScripts() throws IOException {
    String page = page(CheckedHistories.withUnknown());

    String table = page.substring(page.indexOf("<table"), page.indexOf("</table>"));
    assertThat(matches(table, "<tr[^>]*>")).hasSize(5);
    assertThat(table)
        .contains("<code>write 3</code>", "culprit: its response proves the violation")
        .contains("had no effect", "cannot resolve the conflict, whenever it took effect");
  }

  @Test
  void keepsResourceFilesShort() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/main/resources/dev/labrys/harness/report"))) {
      assertThat(files)
          .isNotEmpty()
          .allSatisfy(file -> assertThat(Files.readAllLines(file)).hasSizeLessThanOrEqualTo(400));
    }
  }

  static String page(CheckedHistory checkedHistory) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    VerdictPage.write(checkedHistory, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  private static List<String> matches(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().map(result -> result.group()).toList();
  }

  private static Map<String, Object> data(String page) throws IOException {
    Matcher matcher = DATA.matcher(page);
    assertThat(matcher.find()).isTrue();
    if (matcher.group(1).equals("plain")) {
      return Json.object(Json.read(matcher.group(2)));
    }
    byte[] compressed = Base64.getDecoder().decode(matcher.group(2));
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return Json.object(Json.read(in.readAllBytes()));
    }
  }
}
