package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartPreviewTest {
  @Test
  void showsCommandsAndFilesWithoutStartingThem(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("store.yaml"),
        """
        name: store
        start: no-such-server {templates}/config {client-proxy}
        templates: {config: "peers = {others}"}
        member-format: "{dial}:{gossip-port}"
        addresses: common
        ports: [gossip]
        gateway: no-such-gateway {cluster}
        election-timeout: 1s
        """);

    CommandLineResult result =
        CommandLineResult.in(folder, "systems", "check", "store.yaml", "--dry-run");

    assertThat(result.exitCode()).as("%s", result).isZero();
    assertThat(result.out())
        .contains(
            "listens   n2:10200 (peer)",
            "start     no-such-server /run/nodes/n2.templates/config 127.0.0.1:20002",
            "peers = n1:10100:10102,n3:10300:10302",
            "gateway   no-such-gateway 127.0.0.1:20001 127.0.0.1:20002 127.0.0.1:20003");
  }
}
