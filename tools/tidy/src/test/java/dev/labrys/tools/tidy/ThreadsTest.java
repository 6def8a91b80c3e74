package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Virtual threads can deadlock while classes are loaded: see decision 15.
final class ThreadsTest {
  private static final Pattern VIRTUAL =
      Pattern.compile("\\b(ofVirtual|startVirtualThread|newVirtualThreadPerTaskExecutor)\\b");

  @Test
  void nothingUsesVirtualThreads() {
    List<String> users =
        Checkout.files(".java").stream()
            .filter(file -> Checkout.name(file).contains("/src/main/java/"))
            .filter(file -> VIRTUAL.matcher(Checkout.text(file).orElseThrow()).find())
            .map(Checkout::name)
            .toList();

    assertThat(users).isEmpty();
  }
}
