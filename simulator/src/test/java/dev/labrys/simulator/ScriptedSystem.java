package dev.labrys.simulator;

import dev.labrys.history.Seed;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/// A simulated cluster whose nodes record their inputs, and do only what a test tells them to.
final class ScriptedSystem implements SimulatedSystem {
  static final long MILLI = 1_000_000;
  static final long SECOND = 1_000 * MILLI;

  final Simulation simulation;
  final SimCluster cluster;
  private final Set<Feature> features;
  private final List<Received> received = new ArrayList<>();
  private final Map<Long, List<Output>> scripts = new HashMap<>();
  private BiFunction<Integer, Input, List<Output>> handler = (_, _) -> List.of();

  /// An input, with the time and the node that handled it.
  record Received(long nanos, int node, Input input) {}

  /// Starts three nodes.
  ScriptedSystem(long seed, Feature... features) {
    this.features = EnumSet.of(Feature.CHECKSUMS, features);
    try {
      simulation = new Simulation(this, 3, 3, new Seed(seed));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cluster = new SimCluster(simulation);
    simulation.start();
  }

  @Override
  public Set<Feature> features() {
    return features;
  }

  @Override
  public Map<String, String> settings() {
    return Map.of();
  }

  @Override
  public Nodes open() {
    return (node, _, input, outputs) -> {
      if (input instanceof Input.TakeSnapshot(long id)) {
        scripts.remove(id).forEach(outputs);
      } else {
        received.add(new Received(simulation.nowNanos(), node, input));
        handler.apply(node, input).forEach(outputs);
      }
    };
  }

  /// Sets the outputs with which nodes respond to their inputs.
  void onInput(BiFunction<Integer, Input, List<Output>> outputs) {
    handler = outputs;
  }

  /// Makes a node produce these outputs in one step.
  void emit(int node, Output... outputs) {
    node(node)
        .call(
            id -> {
              scripts.put(id, List.of(outputs));
              return new Input.TakeSnapshot(id);
            },
            _ -> {});
  }

  SimNode node(int number) {
    return simulation.node(number);
  }

  void run(long nanos) {
    simulation.run(nanos);
  }

  List<Received> received(Class<? extends Input> type) {
    return received.stream().filter(each -> type.isInstance(each.input())).toList();
  }

  /// Returns the text of all messages that any node has handled, in order.
  List<String> messages() {
    return received(Input.Message.class).stream()
        .map(each -> text(((Input.Message) each.input()).data()))
        .toList();
  }

  /// Returns the files that the latest start of any node found.
  Map<String, String> recoveredFiles() {
    Map<String, String> files = new TreeMap<>();
    ((Input.Start) received(Input.Start.class).getLast().input())
        .files()
        .forEach((name, data) -> files.put(name, text(data)));
    return files;
  }

  static Output send(int to, String text) {
    return new Output.Send(to, bytes(text));
  }

  static Output append(String file, String text) {
    return new Output.Append(file, bytes(text));
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String text(byte[] data) {
    return new String(data, StandardCharsets.ISO_8859_1);
  }
}
