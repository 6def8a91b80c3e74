package dev.labrys.harness.systemfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.sdk.node.Output;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LibraryTest {
  private static Library of(String system) {
    return Systems.named(system).file().preparation().library().orElseThrow();
  }

  private static Map<String, List<String>> selecting(Object library) {
    return Map.of("library", List.of(library.toString()));
  }

  @Test
  void acceptsSupportedReleasesAndDirectories(@TempDir Path tree) {
    assertThat(of("etcd-raft").describe(selecting("v3.6.0"), Library::revision)).isEqualTo("3.6.0");
    assertThat(of("etcd-raft").describe(selecting(tree), Library::revision))
        .isEqualTo("working tree");
    assertThat(of("etcd-raft").version(selecting(tree))).isEqualTo("3.7.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5.21", "3.7", "latest", "/no/such/tree"})
  void namesTheSupportedVersions(String library) {
    assertThatThrownBy(() -> of("etcd-raft").version(selecting(library)))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("3.6.x or 3.7.x");
  }

  @ParameterizedTest
  @CsvSource({
    "etcd-raft, main.(*node).apply, main.start, true",
    "etcd-raft, v3.(*raft).Step, main.start, false",
    "etcd-raft, main.check, main.start, false",
    "raft-rs, node::Node::apply, raft::raft::Raft::step, true",
    "raft-rs, raft::raft::Raft::step, node::Node::apply, false",
    "kraft, java.base/java.util.List.of, KRaftNode.step, true"
  })
  void blamesTheInnermostFunction(String system, String inner, String outer, boolean isAdapter) {
    Output.Crash crash = new Output.Crash("panic\tat %s(a:1)\tat %s(b:2)".formatted(inner, outer));
    SystemFile file = Systems.named(system).file();
    assertThat(file.simulation().adapterFunctions().orElseThrow().raised(crash))
        .isEqualTo(isAdapter);
  }

  @Test
  void triesANewerReleaseWithAWarning() {
    assertThat(of("etcd-raft").version(selecting("3.10.0"))).isEqualTo("3.10.0");
    assertThat(of("etcd-raft").warning(selecting("3.10.0")))
        .get()
        .asString()
        .contains("3.6 and 3.7, not 3.10.0");
    assertThat(of("etcd-raft").warning(selecting("3.7.9"))).isEmpty();
  }
}
