package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps a committed page of `docs/reference` equal to what the code generates.
public final class GeneratedPage {
  private static final String NOTICE =
      "<!-- Generated from the code. To update it, see CONTRIBUTING.md. -->\n\n";

  private GeneratedPage() {}

  /// Fails if the page is stale, or rewrites it if the property `golden.rewrite` is true.
  public static void check(String name, String text) throws IOException {
    Path page = Path.of("../../docs/reference", name);
    String expected = NOTICE + text.strip() + "\n";
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(page, expected);
    }
    assertThat(page).as("%s is stale: run `make generate`", name).hasContent(expected);
  }

  static String tableHead(String... titles) {
    return "\n" + row(titles) + "|---".repeat(titles.length) + "|\n";
  }

  static String row(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.strip().replace("|", "\\|").replace('\n', ' '))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
