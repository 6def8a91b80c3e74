package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every Java file is exactly what google-java-format prints. `-Dtidy.fix=true` rewrites those that
/// are not.
@Tag("lint")
final class FormatTest {
  private static final boolean FIX = Boolean.getBoolean("tidy.fix");

  @Test
  void everyFileIsFormatted() {
    assertThat(Checkout.violations(Checkout.files(".java"), FormatTest::check)).isEmpty();
  }

  private static List<String> check(Path file) throws IOException {
    String actual = Files.readString(file);
    String formatted;
    try {
      formatted = formatted(actual);
    } catch (FormatterException malformed) {
      return List.of(String.valueOf(malformed.getMessage()));
    }
    int difference = Arrays.mismatch(actual.toCharArray(), formatted.toCharArray());
    if (difference < 0) {
      return List.of();
    }
    if (FIX) {
      Files.writeString(file, formatted);
      return List.of();
    }
    long line = 1 + actual.chars().limit(difference).filter(each -> each == '\n').count();
    return List.of("line %d is not formatted; run `make format`".formatted(line));
  }

  @Test
  void reportsTheFirstMisformattedLine(@TempDir Path folder) throws IOException {
    assumeFalse(FIX, "the file would be rewritten");
    Path file = Files.writeString(folder.resolve("A.java"), "class A {\n  int  a;\n}\n");

    assertThat(check(file)).singleElement().asString().startsWith("line 2 ");
  }

  @Test
  void rejectsMisformattedFile() throws FormatterException {
    String misformatted = "package p;\n\nimport java.util.List;\n\nclass A { int  a ; }\n";

    assertThat(formatted(misformatted)).isEqualTo("package p;\n\nclass A {\n  int a;\n}\n");
  }

  private static String formatted(String source) throws FormatterException {
    return new Formatter().formatSourceAndFixImports(source);
  }
}
