package dev.labrys.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class EtcdStatusTest {
  private static Optional<EtcdStatus> status(String id, int term) {
    String json = "{\"raft.status\": {\"id\": \"%s\", \"term\": %d}}".formatted(id, term);
    return EtcdStatus.of(EtcdGateway.parse(json.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void serverWithStoppedRaftHasNoStatus() {
    assertThat(status("1f", 2).orElseThrow().status().term()).isEqualTo(2);
    assertThat(status("0", 0)).isEmpty();
  }
}
