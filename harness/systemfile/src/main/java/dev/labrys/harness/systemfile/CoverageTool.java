package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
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
///
/// @param libraries the Maven coordinates that join the class path while coverage is measured
/// @param report the command that writes `{report}/index.html`, and prints the total last
record CoverageTool(List<Template> libraries, Template report) {

  static CoverageTool parse(Yaml yaml, TemplateParser templates) {
    YamlFields fields = Field.COVERAGE.readNested(yaml);
    return new CoverageTool(
        templates.items(fields, Field.COVERAGE_MAVEN),
        templates.required(fields, Field.COVERAGE_REPORT));
  }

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
