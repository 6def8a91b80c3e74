package dev.labrys.cluster;

import dev.labrys.history.record.ServerMilestone;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The lines by which the log of a node shows milestones.
public record LogPatterns(Map<ServerMilestone, Pattern> patterns) {
  public LogPatterns {
    patterns = Map.copyOf(patterns);
  }

  /// Returns the number of matching lines for each milestone that has a pattern.
  public SortedMap<ServerMilestone, Long> count(Path log) throws IOException {
    SortedMap<ServerMilestone, Long> counts = new TreeMap<>();
    patterns.keySet().forEach(milestone -> counts.put(milestone, 0L));
    // Unlike Files.lines, this tolerates arbitrary bytes.
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        count(line, counts);
      }
    }
    return counts;
  }

  /// Adds one line to the counts.
  public void count(String line, Map<ServerMilestone, Long> counts) {
    patterns.forEach((milestone, pattern) ->
        counts.merge(milestone, pattern.matcher(line).find() ? 1L : 0L, Long::sum));
  }
}
