package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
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

/// Limits the length of files and methods.
@Tag("lint")
final class SizeTest {
  private static final int METHOD = 60;
  private static final int MAIN_FILE = 600;
  private static final int TEST_FILE = 800;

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
    String sixty = "class A {\n  void a() {\n" + "    a();\n".repeat(58) + "  }\n}\n";
    String more = "class A {\n  void a() {\n" + "    a();\n".repeat(59) + "  }\n}\n";

    assertThat(tooLong(List.of(new Source("A.java", sixty), new Source("B.java", more))))
        .containsExactly("/B.java: method a has 61 lines, 60 are allowed");
  }

  @Test
  void rejectsLongFiles() throws IOException {
    String max = "class A {\n" + "  int a;\n".repeat(598) + "}\n";
    String more = "class A {\n" + "  int a;\n".repeat(599) + "}\n";

    assertThat(
            tooLong(
                List.of(
                    new Source("A.java", max),
                    new Source("B.java", more),
                    new Source("src/test/C.java", more))))
        .containsExactly("/B.java: the file has 601 lines, 600 are allowed");
  }

  private static List<String> tooLong(List<Source> sources) throws IOException {
    List<String> complaints = new ArrayList<>();
    for (Source source : sources) {
      long lines = source.text.lines().count();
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
      new MethodScanner(unit, positions, complaints).scan(unit, null);
    }
    return complaints;
  }

  private static final class MethodScanner extends TreeScanner<Void, Void> {
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<String> complaints;

    MethodScanner(CompilationUnitTree unit, SourcePositions positions, List<String> complaints) {
      this.unit = unit;
      this.positions = positions;
      this.complaints = complaints;
    }

    @Override
    public Void visitMethod(MethodTree method, Void nothing) {
      LineMap lines = unit.getLineMap();
      long first = lines.getLineNumber(positions.getStartPosition(unit, method));
      long last = lines.getLineNumber(positions.getEndPosition(unit, method));
      long length = last - first + 1;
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
