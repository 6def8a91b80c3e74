package dev.labrys.harness.engine.observer;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.io.JsonStringEncoder;

/// Collects the last lines that each simulated node has printed, for its log in the report.
public final class PrintedLines implements Observer {
  private static final int MAX_LINES = 20_000;
  private static final int MAX_LINE_LENGTH = 900;

  private final Map<Integer, Deque<String>> lines = new TreeMap<>();

  @Override
  public void output(long nanos, int node, Output output) {
    if (output instanceof Output.Print(String text)) {
      Deque<String> log = lines.computeIfAbsent(node, _ -> new ArrayDeque<>());
      if (log.size() == MAX_LINES) {
        log.remove();
      }
      String start = text.substring(0, Math.min(text.length(), MAX_LINE_LENGTH));
      log.add(
          "{\"nanos\":%d,\"event\":\"%s\"}"
              .formatted(
                  nanos, new String(JsonStringEncoder.getInstance().quoteAsCharArray(start))));
    }
  }

  /// Writes one log for each node that has printed anything.
  public void save(Path folder) throws IOException {
    for (Map.Entry<Integer, Deque<String>> log : lines.entrySet()) {
      Files.createDirectories(folder);
      Files.write(folder.resolve(NodeId.numbered(log.getKey()).name() + ".log"), log.getValue());
    }
  }
}
