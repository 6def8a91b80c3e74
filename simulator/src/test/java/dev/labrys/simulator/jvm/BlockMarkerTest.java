package dev.labrys.simulator.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.sdk.Bugs;
import dev.labrys.simulator.jvm.rewrite.BlockCoverageInstrumenter;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.ConstantInstruction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BlockMarkerTest {
  /// A library with the patch of a known bug.
  static final class Library {
    private Library() {}

    static int sign(int number) {
      if (number < 0) {
        return -1;
      }
      return Bugs.isFixed("zero") && number == 0 ? 0 : 1;
    }
  }

  @Test
  void marksEachBlockExceptThoseOfPatches(@TempDir Path folder) throws IOException {
    String file = Library.class.getName().replace('.', '/') + ".class";
    Path classes = Files.createDirectory(folder.resolve("classes"));
    Files.copy(Path.of("target/test-classes", file), classes.resolve("Library.class"));

    BlockCoverageInstrumenter.mark(List.of(classes), folder.resolve("marked.jar"));

    try (JarFile jar = new JarFile(folder.resolve("marked.jar").toFile())) {
      byte[] marked = jar.getInputStream(jar.getEntry(file)).readAllBytes();
      assertThat(
              ClassFile.of().parse(marked).methods().stream()
                  .flatMap(method -> method.code().orElseThrow().elementStream())
                  .filter(ConstantInstruction.class::isInstance)
                  .map(each -> ((ConstantInstruction) each).constantValue().toString())
                  .filter(name ->
                      name.startsWith("BlockMarkerTest$Library.sign@BlockMarkerTest.java:")))
          .hasSize(2);
      assertThat(ClassFile.of().parse(marked).methods())
          .as("a second transformation needs the targets of jumps")
          .anyMatch(method ->
              method.code().orElseThrow().findAttribute(Attributes.stackMapTable()).isPresent());
    }
  }
}
