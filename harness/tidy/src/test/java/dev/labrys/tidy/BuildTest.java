package dev.labrys.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BuildTest {
  /// A bare name is looked up on the PATH, whose Java may be too old.
  @Test
  void buildStartsOnlyProgramsOfItsOwnJdk() {
    assertThat(
            Checkout.files("pom.xml").stream()
                .flatMap(pom -> Checkout.text(pom).orElseThrow().lines())
                .filter(line -> line.contains("<executable>") && !line.contains(">mdbook<")))
        .isNotEmpty()
        .allMatch(line -> line.contains("<executable>${jdk.bin}"));
  }
}
