package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that every ` ```java ` block in the documentation appears verbatim in a test in an
/// `example` folder, or in `examples/java`, which tests run. Bug reports are exempt: their programs
/// target a fixed version of another library, which changes here cannot break.
final class ExamplesTest {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```java\\n(.*?)^```$");
  private static final Pattern EXAMPLE =
      Pattern.compile("(.*/src/test/java/(.*/)?example|examples/java)/[^/]+");

  @Test
  void everyExampleIsRun() {
    List<String> tested =
        Checkout.files(".java").stream()
            .filter(file -> EXAMPLE.matcher(Checkout.name(file)).matches())
            .map(ExamplesTest::text)
            .toList();

    List<Path> documents =
        Checkout.files(".md").stream()
            .filter(document -> !Checkout.name(document).startsWith("docs/findings/"))
            .toList();

    assertThat(Checkout.violations(documents, document -> untested(text(document), tested)))
        .isEmpty();
  }

  @Test
  void rejectsUntestedExample() {
    String document = "```java\na();\nb();\n```\ntext\n```java\na();\nc();\n```\n";

    assertThat(untested(document, List.of("  {\n    a();\n    b();\n  }\n")))
        .containsExactly("a();\nc();\n");
  }

  private static List<String> untested(String document, List<String> sources) {
    return BLOCK
        .matcher(document)
        .results()
        .map(block -> block.group(1))
        .filter(example -> sources.stream().noneMatch(source -> holds(source, example)))
        .toList();
  }

  /// Returns whether `source` contains `example`, at any indentation.
  private static boolean holds(String source, String example) {
    return Stream.of(0, 2, 4, 6, 8)
        .map(columns -> example.replaceAll("(?m)^(?=.)", " ".repeat(columns)))
        .anyMatch(indented -> ("\n" + source).contains("\n" + indented));
  }

  private static String text(Path file) {
    return Checkout.text(file).orElseThrow();
  }
}
