package dev.labrys.simulator.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LineProcessTest {
  @ParameterizedTest
  @ValueSource(strings = {"exit 1", "sleep 600", "while :; do :; done"})
  void givesUpChildThatStopsAnswering(String failure) throws IOException {
    String script =
        """
        exec 3<"$LABRYS_INPUT" 4>"$LABRYS_OUTPUT"
        echo >&4; read -r line <&3; echo last words; echo "got $line" >&4; read -r line <&3
        """;
    try (LineProcess process = new LineProcess(List.of("sh", "-c", script + failure), Map.of())) {
      assertThat(process.call("a", Duration.ofMinutes(1))).isEqualTo("got a");
      assertThatIOException()
          .isThrownBy(() -> process.call("b", Duration.ofMillis(200)))
          .withMessageContaining("last words");
    }
  }
}
