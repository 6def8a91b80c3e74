package dev.labrys.cluster.kubernetes;

import dev.labrys.cluster.watch.NodeLog;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/// Appends the output of one container to the log of its node.
record PodLog(String containerId, Optional<LogWatch> watch) implements AutoCloseable {
  /// Follows the output since `start`. Without the permission to read it, the log stays empty.
  static PodLog follow(
      KubernetesApi api, PodView pod, String containerId, Instant start, NodeLog log) {
    OutputStream sink =
        new OutputStream() {
          @Override
          public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            Files.write(
                log.file(),
                Arrays.copyOfRange(bytes, offset, offset + length),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
            log.trim();
          }
        };
    try {
      return new PodLog(
          containerId,
          Optional.of(
              KubernetesApi.call(
                  "read a log",
                  () ->
                      api.pod(pod.name())
                          .inContainer(pod.container())
                          .sinceTime(start.toString())
                          .watchLog(sink))));
    } catch (IOException _) {
      return new PodLog(containerId, Optional.empty());
    }
  }

  @Override
  public void close() {
    watch.ifPresent(LogWatch::close);
  }
}
