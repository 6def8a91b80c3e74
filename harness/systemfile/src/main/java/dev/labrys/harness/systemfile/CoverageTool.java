package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Doc;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import dev.labrys.harness.systemfile.artifacts.BuildCommands;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The field `coverage` of a system file.
record CoverageTool(
    @Doc(
            "Runs in `{build}` after the hunt. It must write `{report}/index.html`, and print the"
                + " total on its last line.")
        @Accepts(Scope.COVERAGE)
        Template report,
    @Doc("Libraries that join `{classpath}` while coverage is measured.") @Accepts(Scope.LIBRARIES)
        List<Template> maven) {

  static boolean isEnabled(Map<String, List<String>> values) {
    return List.of("true").equals(values.get(SimulatedSystem.COVERAGE_SETTING));
  }

  /// Writes the report to `folder`, and returns the total.
  String writeReport(Map<String, List<String>> placeholders, Path folder) throws IOException {
    Map<String, List<String>> values = new HashMap<>(placeholders);
    values.put("report", List.of(Files.createDirectories(folder).toAbsolutePath().toString()));
    Path build = Path.of(Objects.requireNonNull(values.get("build")).getFirst());
    String output = BuildCommands.run("the coverage report", report.fill(values), build);
    return output.substring(output.lastIndexOf('\n') + 1).strip();
  }
}
