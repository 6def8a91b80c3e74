package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.suite.Suite;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Reads every YAML example in the documents with the parser for its kind of file. Files for other
/// tools, such as Kubernetes, only have to be well-formed.
final class YamlExamplesTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```ya?ml\\n(.*?)^ *```$");
  private static final List<String> OTHER_TOOLS = List.of("apiVersion", "services", "jobs");

  /// Required fields, which are added to examples that show only a part of a file.
  private static final Map<String, String> SYSTEM =
      Map.of("name", "mystore", "start", "mystore", "election-timeout", "1s");

  private static final Map<String, String> CLUSTER = Map.of("name", "staging", "system", "etcd");
  private static final Map<String, String> SUITE = Map.of("suite", "mine", "faults", "[kill]");

  @TempDir private Path folder;

  @TestFactory
  List<DynamicTest> everyExampleIsValid() throws IOException {
    List<String> clusters = examples(ROOT.resolve("docs/how-to/existing-cluster.md"));
    Files.writeString(folder.resolve("staging.yaml"), clusters.getFirst());
    Files.writeString(folder.resolve("mystore.yaml"), complete("", Map.of(), SYSTEM));
    Files.copy(ROOT.resolve("examples/server/kv.yaml"), folder.resolve("kv.yaml"));
    List<DynamicTest> tests = new ArrayList<>();
    for (Path document : Documents.all()) {
      int number = 0;
      for (String example : examples(document)) {
        String name = "%s, example %d".formatted(ROOT.relativize(document), ++number);
        tests.add(DynamicTest.dynamicTest(name, () -> check(example)));
      }
    }
    assertThat(tests).hasSizeGreaterThan(15);
    return tests;
  }

  private void check(String text) throws IOException {
    List<Object> parsed = new ArrayList<>();
    new Load(LoadSettings.builder().build()).loadAllFromString(text).forEach(parsed::add);
    Map<?, ?> fields = (Map<?, ?>) parsed.getFirst();
    Path file = Files.createTempFile(folder, "example", ".yaml");
    if (fields.containsKey("plan")) {
      assertThat(Plan.parse(text).steps()).isNotEmpty();
    } else if (fields.containsKey("systems")) {
      assertThat(Suite.parse(file, complete(text, fields, SUITE)).cells()).isNotEmpty();
    } else if (fields.containsKey("known")) {
      assertThat(YamlFields.of(YamlReader.read(text)).items("known", KnownFinding::parse))
          .isNotEmpty();
    } else if (Stream.of("system", "nodes", "kubernetes").anyMatch(fields::containsKey)) {
      ClusterFile cluster = ClusterFile.parse(file, complete(text, fields, CLUSTER));
      Samples.DRIVERS
          .of(
              ClusterPlan.of(
                  cluster.withPods(
                      List.of(NodeId.numbered(1), NodeId.numbered(2), NodeId.numbered(3))),
                  Settings.NONE))
          .check();
    } else if (OTHER_TOOLS.stream().noneMatch(fields::containsKey)) {
      Systems.named(Files.writeString(file, complete(text, fields, SYSTEM)).toString());
    }
  }

  private static String complete(String text, Map<?, ?> fields, Map<String, String> required) {
    StringBuilder whole = new StringBuilder(text);
    // An example with a name is meant to be a whole file.
    if (!fields.containsKey("name") && !fields.containsKey("suite")) {
      required.forEach((field, value) ->
          whole.append(fields.containsKey(field) ? "" : "%s: %s\n".formatted(field, value)));
    }
    return whole.toString();
  }

  private static List<String> examples(Path document) throws IOException {
    return BLOCK.matcher(Files.readString(document)).results().map(each -> each.group(1)).toList();
  }
}
