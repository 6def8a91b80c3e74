package dev.labrys.harness.systemfile.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestSettingsTest {
  @ParameterizedTest
  @CsvSource({"0, 0", "100k, 100000", "7.5, 7.5"})
  void filesAndOptionsAcceptTheSameRates(String text, double rate) {
    TestSettings inFile = TestSettings.parse(YamlFields.of(YamlReader.read("rate: " + text)));

    assertThat(inFile).isEqualTo(TestSettings.parse(Map.of("rate", text)));
    assertThat(inFile.get(TestSetting.RATE)).isEqualTo(rate);
  }

  @ParameterizedTest
  @CsvSource({
    "rate, 2M",
    "rate, -1",
    "clients, 0",
    "clients, 1.5",
    "time, 0s",
    "time, 169h",
    "route, any",
    "speed, 1"
  })
  void errorNamesTheSetting(String name, String text) {
    assertThatThrownBy(() -> TestSettings.parse(Map.of(name, text))).hasMessageContaining(name);
  }

  @Test
  void savedValuesAreExact() {
    TestSettings settings =
        TestSettings.NONE
            .with(TestSetting.RATE, 1 / 3.0)
            .with(TestSetting.TIME, Duration.ofNanos(1_000_000_001))
            .withDefaults();

    assertThat(TestSettings.parse(settings.texts())).isEqualTo(settings);
    assertThat(settings.get(TestSetting.RATE)).isEqualTo(1 / 3.0);
  }
}
