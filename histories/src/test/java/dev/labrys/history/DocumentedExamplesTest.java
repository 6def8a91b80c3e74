package dev.labrys.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.io.HistoryFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that the examples in `docs/reference/history-format.md` parse.
final class DocumentedExamplesTest {
  // Maven runs tests in the module's directory.
  private static final Path PAGE = Path.of("..", "docs", "reference", "history-format.md");
  private static final Pattern EXAMPLE = Pattern.compile("```[a-z]*\\n(.*?)```", Pattern.DOTALL);

  @Test
  void parsesEveryExample() throws IOException {
    Matcher examples = EXAMPLE.matcher(Files.readString(PAGE));
    int count = 0;
    while (examples.find()) {
      assertThat(Texts.history(examples.group(1)).journal()).isNotEmpty();
      count++;
    }
    assertThat(count).isEqualTo(4);
  }

  @Test
  void outputMatchesNativeExample() throws IOException {
    Matcher examples = EXAMPLE.matcher(Files.readString(PAGE));
    assertThat(examples.find()).isTrue();
    String text = examples.group(1);

    byte[] written = Texts.write(Texts.events(text, HistoryFormat.JSONL), HistoryFormat.JSONL);

    assertThat(new String(written, StandardCharsets.UTF_8)).isEqualTo(text);
  }
}
