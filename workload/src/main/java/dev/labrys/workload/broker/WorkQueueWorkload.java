package dev.labrys.workload.broker;

import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import dev.labrys.workload.Generator;
import dev.labrys.workload.KeyPlan;
import dev.labrys.workload.KeyedScript;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.util.List;
import java.util.random.RandomGenerator;

/// Tests queues with redelivery. Consumers fall behind, so that there always are messages to lose.
public final class WorkQueueWorkload implements Workload, KeyedScript {
  @Override
  public String name() {
    return "work-queue";
  }

  @Override
  public String summary() {
    return "enqueues messages, which are delivered until they are acknowledged";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return Generator.keyed(options.applyTo(KeyPlan.of(1, KeyPlan.ALL, 20_000)), this);
  }

  @Override
  public Check check() {
    return WorkQueueCheck::check;
  }

  @Override
  public Action next(KeyContext context, RandomGenerator random) {
    Value key = Value.of(context.key());
    int sample = random.nextInt(100);
    return sample < 40
        ? write("enqueue", key, Value.of(context.uniqueValue()))
        : local(sample < 75 ? "receive" : sample < 97 ? "ack" : "requeue", key, Value.nil());
  }

  @Override
  public List<Action> finalReads(long key) {
    return List.of(read("read", Value.of(key), Value.nil()));
  }
}
