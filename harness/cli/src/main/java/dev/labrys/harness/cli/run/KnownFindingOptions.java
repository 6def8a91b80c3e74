package dev.labrys.harness.cli.run;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.TextFiles;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.spec.KnownFinding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// The options by which a hunt learns of known findings.
final class KnownFindingOptions {

  @Option(
      names = "--ignore",
      paramLabel = "FINDING",
      description =
          "Count a known finding, but do not fail for it. Give a name such as stale-read, an entry"
              + " such as '{finding: crash, faults: [remove]}', or a .yaml file with a 'known'"
              + " list. 'reported' stands for all bugs on record. May be repeated. See"
              + " docs/how-to/hunt.md.")
  private List<String> ignored = List.of();

  /// Returns all entries.
  List<KnownFinding> read(Terminal terminal) throws IOException {
    List<KnownFinding> known = new ArrayList<>();
    for (String file : ignored.stream().filter(KnownFindingOptions::isFile).toList()) {
      try {
        YamlFields fields = YamlFields.of(YamlReader.read(TextFiles.read(terminal.path(file))));
        known.addAll(fields.items("known", KnownFinding::parse));
        if (known.isEmpty()) {
          terminal.warn("labrys: %s lists no findings under 'known'%n".formatted(file));
        }
      } catch (InvalidInputException e) {
        throw InvalidInputException.in(terminal.path(file), e);
      }
    }
    for (String entry : ignored.stream().filter(each -> !isFile(each)).toList()) {
      try {
        known.add(KnownFinding.parse(YamlReader.read(entry)));
      } catch (InvalidInputException e) {
        throw CommandFailure.usage("--ignore %s: %s".formatted(entry, e.getMessage()));
      }
    }
    return known.stream().distinct().toList();
  }

  private static boolean isFile(String argument) {
    return argument.endsWith(".yaml") || argument.endsWith(".yml");
  }
}
