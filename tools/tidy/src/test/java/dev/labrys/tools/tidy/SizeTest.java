package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Limits the length of files and methods. Only lines of code count, so that no comment has to be
/// shortened for it.
@Tag("lint")
final class SizeTest {
  private static final int METHOD = 60;
  private static final int MAIN_FILE = 550;
  private static final int TEST_FILE = 650;

  @Test
  void filesAndMethodsAreShort() throws IOException {
    List<Source> sources =
        Checkout.files(".java").stream()
            .map(file -> new Source(Checkout.name(file), Checkout.text(file).orElseThrow()))
            .toList();

    assertThat(tooLong(sources)).isEmpty();
  }

  @Test
  void rejectsLongMethods() throws IOException {
    String sixty =
        "class A {\n  void a() {\n" + "    // Why.\n\n    a();\n".repeat(58) + "  }\n}\n";
    String more = "class A {\n  void a() {\n" + "    a();\n".repeat(59) + "  }\n}\n";

    assertThat(tooLong(List.of(new Source("A.java", sixty), new Source("B.java", more))))
        .containsExactly("/B.java: method a has 61 lines, 60 are allowed");
  }

  @Test
  void rejectsLongFiles() throws IOException {
    String max = "class A {\n" + "  int a;\n".repeat(548) + "}\n";
    String more = "class A {\n" + "  int a;\n".repeat(549) + "}\n";

    assertThat(
            tooLong(
                List.of(
                    new Source("A.java", max),
                    new Source("B.java", more),
                    new Source("src/test/C.java", more))))
        .containsExactly("/B.java: the file has 551 lines, 550 are allowed");
  }

  private static List<String> tooLong(List<Source> sources) throws IOException {
    List<String> complaints = new ArrayList<>();
    for (Source source : sources) {
      long lines = countCode(source.text);
      int allowed = source.getName().contains("src/test/") ? TEST_FILE : MAIN_FILE;
      if (lines > allowed) {
        complaints.add(
            "%s: the file has %d lines, %d are allowed"
                .formatted(source.getName(), lines, allowed));
      }
    }
    JavacTask task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, List.of("-proc:none"), null, sources);
    SourcePositions positions = Trees.instance(task).getSourcePositions();
    for (CompilationUnitTree unit : task.parse()) {
      new MethodScanner(
              unit, unit.getSourceFile().getCharContent(true).toString(), positions, complaints)
          .scan(unit, null);
    }
    return complaints;
  }

  private static long countCode(String text) {
    return text.lines().filter(line -> !line.matches("\\s*(//.*|import .*)?")).count();
  }

  private static final class MethodScanner extends TreeScanner<Void, Void> {
    private final CompilationUnitTree unit;
    private final String text;
    private final SourcePositions positions;
    private final List<String> complaints;

    MethodScanner(
        CompilationUnitTree unit, String text, SourcePositions positions, List<String> complaints) {
      this.text = text;
      this.unit = unit;
      this.positions = positions;
      this.complaints = complaints;
    }

    @Override
    public Void visitMethod(MethodTree method, Void nothing) {
      long length =
          countCode(
              text.substring(
                  (int) positions.getStartPosition(unit, method),
                  (int) positions.getEndPosition(unit, method)));
      if (length > METHOD) {
        complaints.add(
            "%s: method %s has %d lines, %d are allowed"
                .formatted(unit.getSourceFile().getName(), method.getName(), length, METHOD));
      }
      return super.visitMethod(method, null);
    }
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String name, String text) {
      super(URI.create("memory:/" + name), JavaFileObject.Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }
}
