package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TryAllTest {
  private final List<Integer> tried = new ArrayList<>();

  private void failIfOdd(int number) throws IOException {
    tried.add(number);
    if (number % 2 == 1) {
      throw new IOException(number + " is odd");
    }
  }

  @Test
  void triesAllDespiteFailures() {
    assertThatThrownBy(() -> TryAll.forEach(List.of(2, 3, 4, 5), this::failIfOdd))
        .isInstanceOf(IOException.class)
        .hasMessage("3 is odd")
        .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(1));
    assertThat(tried).containsExactly(2, 3, 4, 5);
  }

  @Test
  void throwsNothingIfAllSucceed() throws IOException {
    TryAll.forEach(List.of(2, 4), this::failIfOdd);

    assertThat(tried).containsExactly(2, 4);
  }
}
