package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that the README stays short, and that the two books of the site have every page.
final class BookTest {
  private static final Path README = Checkout.ROOT.resolve("README.md");
  private static final Path DOCS = Checkout.ROOT.resolve("docs");
  private static final Path FINDINGS = DOCS.resolve("findings");
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void readmeIsShort() {
    assertThat(words(README)).as("words in README.md").isLessThanOrEqualTo(900);
  }

  @Test
  void summariesListEveryPage() {
    assertThat(pages())
        .filteredOn(page -> !isListed(page.startsWith(FINDINGS) ? FINDINGS : DOCS, page))
        .as("pages that the SUMMARY.md of their book does not list")
        .containsExactlyInAnyOrder(DOCS.resolve("SUMMARY.md"), FINDINGS.resolve("SUMMARY.md"));
  }

  @Test
  void mainBookListsNoBugReport() {
    assertThat(pages())
        .filteredOn(page -> page.startsWith(FINDINGS) && isListed(DOCS, page))
        .containsExactly(FINDINGS.resolve("README.md"));
  }

  private static boolean isListed(Path book, Path page) {
    return text(book.resolve("SUMMARY.md")).contains("](%s)".formatted(book.relativize(page)));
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
