package dev.labrys.cluster.kubernetes;

import dev.labrys.cluster.host.Await;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An Indexed Job whose last index merges the shards that its other indexes run.
public final class ShardJob {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private ShardJob() {}

  /// Waits, in a pod of a Job, until each of its shards has completed or has failed for good. The
  /// deadline of the Job limits this wait.
  ///
  /// @param onFailure receives the number of each shard as soon as Kubernetes has given it up
  public static void awaitShards(String name, IntConsumer onFailure) throws IOException {
    try (KubernetesApi api = KubernetesApi.connect(Optional.empty(), Optional.empty())) {
      Set<Integer> failed = new TreeSet<>();
      do {
        Job job =
            KubernetesApi.call(
                "get the Job " + name,
                () ->
                    api.client()
                        .batch()
                        .v1()
                        .jobs()
                        .inNamespace(api.namespace())
                        .withName(name)
                        .require());
        indexes(job.getStatus().getFailedIndexes())
            .filter(failed::add)
            .forEach(index -> onFailure.accept(index + 1));
        if (failed.size() + indexes(job.getStatus().getCompletedIndexes()).count()
            >= job.getSpec().getCompletions() - 1) {
          return;
        }
      } while (Await.sleep(POLL_INTERVAL));
      throw new InterruptedIOException("interrupted");
    }
  }

  /// Parses a list such as `0,3-5`.
  static IntStream indexes(@Nullable String list) {
    return Pattern.compile("(\\d+)(?:-(\\d+))?")
        .matcher(Objects.requireNonNullElse(list, ""))
        .results()
        .flatMapToInt(range ->
            IntStream.rangeClosed(
                Integer.parseInt(range.group(1)),
                Integer.parseInt(range.group(range.group(2) == null ? 1 : 2))));
  }
}
