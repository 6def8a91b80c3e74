package dev.labrys.system.file;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SystemFilesTest {
  @Test
  void looksForALabInTheCurrentDirectory() {
    assertThatThrownBy(() -> new SystemFiles().find("."))
        .hasMessageContaining("is not a tree of the MIT labs");
  }
}
