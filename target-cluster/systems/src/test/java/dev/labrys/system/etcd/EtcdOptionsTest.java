package dev.labrys.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EtcdOptionsTest {

  @Test
  void settingsBecomeFlagsAndReads() {
    assertThat(EtcdOptions.parse(List.of("pre-vote=true", "reads=local", "bin=/opt/etcd")))
        .isEqualTo(new EtcdOptions(List.of("--pre-vote=true"), true, "/opt/etcd"));
    assertThat(EtcdOptions.parse(List.of()).readsLocally()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data-dir=/elsewhere",
        "pre-vote",
        "pre-vote=",
        "pre-vote=true --name=n9",
        "reads=guessed",
        "reads",
        "="
      })
  void rejectsUnknownSettingAndListsValidOnes(String text) {
    assertThatThrownBy(() -> EtcdOptions.parse(List.of(text)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("linearizable");
  }
}
