package dev.labrys.harness.cli.run;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.spec.KnownFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options by which a hunt learns of known findings.
final class KnownOptions {
  @Option(
      names = "--known",
      paramLabel = "FILE",
      description =
          "YAML file, such as a suite, whose 'known' list describes findings that are counted, but"
              + " do not fail the hunt. See docs/how-to/hunt.md.")
  private @Nullable String file;

  @Option(
      names = "--ignore",
      paramLabel = "FINDING",
      description =
          "One such entry: a name like stale-read, or with conditions, as in '{finding: crash, at:"
              + " commitTo, faults: [remove]}'. 'reported' stands for all findings whose cause"
              + " is proven to be a bug on record. May be repeated.")
  private List<String> ignored = List.of();

  /// Returns all entries.
  List<KnownFinding> read(Terminal terminal) throws IOException {
    List<KnownFinding> known = new ArrayList<>();
    if (file != null) {
      try {
        YamlFields fields = YamlFields.of(YamlReader.read(Files.readString(terminal.path(file))));
        known.addAll(fields.items("known", KnownFinding::parse));
        if (known.isEmpty()) {
          terminal.warn("labrys: %s lists no findings under 'known'%n".formatted(file));
        }
      } catch (InvalidInputException e) {
        throw InvalidInputException.in(terminal.path(file), e);
      }
    }
    for (String entry : ignored) {
      try {
        known.add(KnownFinding.parse(YamlReader.read(entry)));
      } catch (InvalidInputException e) {
        throw CommandFailure.usage("--ignore %s: %s".formatted(entry, e.getMessage()));
      }
    }
    return known.stream().distinct().toList();
  }
}
