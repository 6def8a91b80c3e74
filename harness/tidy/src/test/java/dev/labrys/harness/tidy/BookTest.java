package dev.labrys.harness.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that the documentation stays short, and that its site has every page.
final class BookTest {
  private static final Path README = Checkout.ROOT.resolve("README.md");
  private static final Path DOCS = Checkout.ROOT.resolve("docs");
  private static final Path SUMMARY = DOCS.resolve("SUMMARY.md");
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void readmeIsShort() {
    assertThat(words(README)).as("words in README.md").isLessThanOrEqualTo(900);
  }

  @Test
  void summaryListsEveryPage() {
    String summary = text(SUMMARY);

    assertThat(pages())
        .filteredOn(page -> !summary.contains("](%s)".formatted(DOCS.relativize(page))))
        .as("pages that docs/SUMMARY.md does not list")
        .containsExactly(SUMMARY);
  }

  private static List<Path> pages() {
    return Checkout.files(".md").stream().filter(file -> file.startsWith(DOCS)).toList();
  }

  private static long words(Path page) {
    return WORD.matcher(text(page)).results().count();
  }

  private static String text(Path page) {
    return Checkout.text(page).orElseThrow();
  }
}
