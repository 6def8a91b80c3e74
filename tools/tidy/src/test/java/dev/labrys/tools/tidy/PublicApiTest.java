package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.labrys.history.PublicApi;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Keeps the API small and documented, and proves that it suffices for Labrys's own workloads.
@Tag("lint")
final class PublicApiTest {
  private static final int MAX_TYPES = 40;

  @Test
  void isSmallAndListed() {
    List<String> names =
        LayeringTest.CLASSES.stream()
            .filter(type -> type.isAnnotatedWith(PublicApi.class))
            .map(JavaClass::getSimpleName)
            .toList();

    assertThat(names).hasSizeBetween(1, MAX_TYPES);
    assertThat(Checkout.text(Checkout.ROOT.resolve("docs/reference/java-api.md")).orElseThrow())
        .contains(names.stream().map("`%s`"::formatted).toList());
  }

  @Test
  void workloadsUseNothingElse() {
    assertThat(
            LayeringTest.CLASSES.stream()
                .filter(PublicApiTest::isWorkload)
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use ->
                    use.getTargetClass().getPackageName().startsWith("dev.labrys.")
                        && !use.getTargetClass()
                            .getPackageName()
                            .equals(use.getOriginClass().getPackageName())))
        .isNotEmpty()
        .allMatch(use -> isApi(use.getTargetClass()));
  }

  @Test
  void nothingDependsOnAWorkload() {
    assertThat(LayeringTest.CLASSES.stream().filter(PublicApiTest::isWorkload))
        .allSatisfy(type ->
            assertThat(type.getDirectDependenciesToSelf())
                .allMatch(
                    use -> use.getOriginClass().getPackageName().equals(type.getPackageName())));
  }

  private static boolean isWorkload(JavaClass type) {
    return type.getPackageName().startsWith("dev.labrys.workload.");
  }

  private static boolean isApi(JavaClass type) {
    JavaClass base = type.getBaseComponentType();
    return base.isAnnotatedWith(PublicApi.class)
        || base.getEnclosingClass().filter(PublicApiTest::isApi).isPresent();
  }
}
