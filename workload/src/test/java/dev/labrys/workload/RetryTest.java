package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.RealTimeline;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RetryTest {
  @Test
  void aRetryHasTheSameKeyButAValueOfItsOwn() {
    RandomGenerator random = new Seed(1).stream("load");
    Context context = new Context(0, 0, 0);
    Generator load =
        Generator.mix(
                List.of(
                    new Generator.Weighted(1, Workloads.BUILT_IN.named("counter").load()),
                    new Generator.Weighted(1, Workloads.BUILT_IN.named("register").load())))
            .paced(Pace.fixed(1));
    Action failed = new Action("register", "write", Value.of(77), Value.of(-1));

    Generator.Act first = load.retry(failed, context, random).orElseThrow();
    Generator.Act second = first.rest().retry(failed, context, random).orElseThrow();

    assertThat(first.action()).usingRecursiveComparison().ignoringFields("input").isEqualTo(failed);
    assertThat(Stream.of(failed, first.action(), second.action())).doesNotHaveDuplicates();
    assertThat(second.rest().next(context, random)).isInstanceOf(Generator.Wait.class);
  }

  @Test
  void onlyProbesAndFirstRequestsWaitLongIfRepliesAreFast() {
    List<Duration> timeouts = new ArrayList<>();
    Action read = new Action("register", "read", Value.of(1), Value.nil());
    try (RealTimeline timeline = new RealTimeline(System.nanoTime(), Throwable::printStackTrace)) {
      AsyncClient client =
          new AdaptiveTimeout(Duration.ofHours(2), timeline)
              .wrap(
                  (_, timeout, callback) -> {
                    timeouts.add(timeout);
                    callback.accept(Reply.of(Outcome.ok(Value.nil())));
                  },
                  Duration.ofHours(1));
      client.invoke(read, _ -> {});
      client.invoke(read, _ -> {});
      client.probe(read, _ -> {});
    }

    assertThat(timeouts).extracting(Duration::toHours).containsExactly(2L, 1L, 2L);
  }
}
