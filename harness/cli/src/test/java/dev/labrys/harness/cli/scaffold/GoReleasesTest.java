package dev.labrys.harness.cli.scaffold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the goroutine driver with the two newest releases of Go.
@Tag("night-languages")
@Timeout(900)
final class GoReleasesTest {
  /// Makes the messages depend on each source of randomness that the driver controls.
  private static final String RANDOM_HEARTBEAT =
      """
      order := fmt.Sprint(os.Getpid(), rand.Int(), time.Now().UnixNano())
      for key := range map[int]bool{1: true, 2: true, 3: true, 4: true} { order += fmt.Sprint(key) }
      pointers := map[*int]int{}
      for i := 0; i < 50; i++ { pointers[new(int)] = i }
      for key := range pointers { order += fmt.Sprint(pointers[key]) }
      select {
      case <-time.After(time.Millisecond): order += "a"
      case <-time.After(time.Millisecond): order += "b"
      }
      time.Sleep(time.Duration(crc32.ChecksumIEEE([]byte(order)) % 10_000_000))
      """;

  @ParameterizedTest
  @ValueSource(strings = {"go1.26.0", "go1.27.3"})
  void runsRepeatExactly(String release, @TempDir Path root) throws Exception {
    SampleProject project = new SampleProject(root);
    CommandLineResult.in(root, "systems", "new", "mine", "--style", "goroutines");
    project.replace(
        "mine/adapter.go", "import (", "import (\"fmt\"; \"hash/crc32\"; \"math/rand\"; \"os\"");
    project.replace("mine/adapter.go", "n.Call(peer", RANDOM_HEARTBEAT + "n.Call(peer");
    // Go downloads any other release.
    boolean isInstalled =
        project.run(0, "go env GOVERSION").startsWith(release.replaceFirst("\\d+$", ""));

    String output =
        project.run(
            0,
            "GOTOOLCHAIN=%s $LABRYS systems check mine/mine.yaml"
                .formatted(isInstalled ? "local" : release));

    assertThat(output).contains("events were identical").doesNotContain("warning");
  }
}
