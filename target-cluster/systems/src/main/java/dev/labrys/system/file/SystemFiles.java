package dev.labrys.system.file;

import dev.labrys.cluster.Program;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds systems defined in YAML: bundled ones by name, and others by path.
public final class SystemFiles implements SystemUnderTest {

  /// Returns the placeholder shown for system files in the list of systems.
  @Override
  public String name() {
    return "FILE.yaml";
  }

  @Override
  public String description() {
    return "your own system; create the file with 'labrys systems new'";
  }

  @Override
  public List<SystemUnderTest> members() {
    List<SystemUnderTest> members = new ArrayList<>(ReadyMadeSystems.all());
    members.add(this);
    return members;
  }

  /// Returns the system defined by the file at `text`, or the lab in the directory at `text`;
  /// otherwise empty.
  ///
  /// @throws InvalidInputException if the file is unreadable or invalid
  @Override
  public Optional<SystemUnderTest> find(String text) {
    if (text.endsWith(".yaml") || text.endsWith(".yml")) {
      return Optional.of(DescribedSystem.read(Path.of(text).toAbsolutePath().normalize()));
    }
    boolean isPath = text.contains("/") || text.equals(".") || text.equals("..");
    if (!isPath || !Files.isDirectory(Path.of(text))) {
      return Optional.empty();
    }
    Path directory = Path.of(text).toAbsolutePath().normalize();
    return Optional.of(
        LabTree.find(directory)
            .orElseThrow(() ->
                new InvalidInputException(
                    "%s is not a tree of the MIT labs: no Go package in it declares the lab's function Make; for other systems, specify a YAML file"
                        .formatted(directory)))
            .system(List.of()));
  }

  @Override
  public Program program(SystemSettings settings) {
    throw pathRequired();
  }

  @Override
  public Duration electionTimeout(SystemSettings settings) {
    throw pathRequired();
  }

  private static InvalidInputException pathRequired() {
    return new InvalidInputException("specify the path of a system file, such as mystore.yaml");
  }
}
