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

/// Tests logs with consumers.
public final class StreamWorkload implements Workload, KeyedScript {
  @Override
  public String name() {
    return "stream";
  }

  @Override
  public String summary() {
    return "publishes to logs, which each client consumes in order";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return Generator.keyed(options.applyTo(KeyPlan.of(1, KeyPlan.ALL, 300)), this);
  }

  @Override
  public Check check() {
    return StreamCheck::check;
  }

  @Override
  public Action next(KeyContext context, RandomGenerator random) {
    Value key = Value.of(context.key());
    return random.nextInt(100) < 25
        ? local("poll", key, Value.nil())
        : write("publish", key, Value.of(context.uniqueValue()));
  }

  @Override
  public List<Action> finalReads(long key) {
    return List.of(read("read", Value.of(key), Value.nil()));
  }
}
