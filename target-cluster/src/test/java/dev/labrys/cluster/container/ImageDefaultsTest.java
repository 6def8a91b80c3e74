package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageDefaultsTest {
  @ParameterizedTest
  @CsvSource({
    "--port=1, /opt/store serve --port=1",
    "store --port=1, /opt/store --port=1",
    "ore --port=1, ore --port=1",
    "/bin/store, /bin/store"
  })
  void commandExtendsOrReplacesTheEntryPoint(String command, String expected) {
    ImageDefaults image = new ImageDefaults(List.of("/opt/store", "serve"), false);

    assertThat(String.join(" ", image.resolve(List.of(command.split(" ", -1)))))
        .isEqualTo(expected);
  }
}
