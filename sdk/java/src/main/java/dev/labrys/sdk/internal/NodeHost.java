package dev.labrys.sdk.internal;

import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs nodes in this process, and reports their exceptions as crashes.
public final class NodeHost {
  /// The environment variable that holds the path from which a child reads its inputs.
  public static final String INPUT_VARIABLE = "LABRYS_INPUT";

  /// The environment variable that holds the path to which a child writes its outputs.
  public static final String OUTPUT_VARIABLE = "LABRYS_OUTPUT";

  /// While this is set, an adapter that connects to the simulator passes its nodes and features
  /// here instead, because the simulator has called its main method.
  public static final ThreadLocal<BiConsumer<NodeHost, Set<Feature>>> IN_PROCESS =
      new ThreadLocal<>();

  private final Supplier<? extends Node> factory;
  private final Map<Integer, Node> running = new HashMap<>();

  /// The setting of each node whose library is patched.
  private final Map<Integer, String> fixes = new HashMap<>();

  /// Creates a host that calls `factory` for every start.
  public NodeHost(Supplier<? extends Node> factory) {
    this.factory = factory;
  }

  public void step(int node, long nowNanos, Input input, Consumer<Output> outputs) {
    try {
      if (input instanceof Input.Start start) {
        fixes.put(node, start.settings().getOrDefault(FixSwitches.SETTING, ""));
        running.put(node, factory.get());
      }
      String setting = fixes.getOrDefault(node, "");
      if (!setting.isEmpty()) {
        FixSwitches.setCurrent(new FixSwitches(setting, node, nowNanos, outputs));
      }
      Objects.requireNonNull(running.get(node)).step(nowNanos, input, outputs);
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      outputs.accept(Output.Crash.of(e));
    }
    RanBlocks.report(outputs);
    if (input instanceof Input.Stop) {
      running.remove(node);
    }
  }
}
