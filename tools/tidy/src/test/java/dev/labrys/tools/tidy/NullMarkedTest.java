package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that every package is `@NullMarked`.
@Tag("lint")
final class NullMarkedTest {
  @Test
  void everyPackageIsNullMarked() {
    assertThat(unmarked(LayeringTest.CLASSES)).isEmpty();
  }

  @Test
  void rejectsUnmarkedPackage(@TempDir Path folder) throws IOException {
    JavaClasses wrong = Sample.compile("package dev.labrys.unmarked; class Bad {}", folder);

    assertThat(unmarked(wrong)).containsExactly("dev.labrys.unmarked");
  }

  private static List<String> unmarked(JavaClasses classes) {
    return classes.stream()
        .map(JavaClass::getPackage)
        .filter(javaPackage -> !javaPackage.isAnnotatedWith(NullMarked.class))
        .map(JavaPackage::getName)
        .distinct()
        .sorted()
        .toList();
  }
}
