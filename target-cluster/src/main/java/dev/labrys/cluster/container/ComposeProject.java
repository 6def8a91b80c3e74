package dev.labrys.cluster.container;

import dev.labrys.cluster.config.InvalidInputException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A Compose project that can be tested on this machine. Loading it changes nothing.
public final class ComposeProject {
  final ComposeSpec spec;
  final ComposeProgram compose;
  final ComposeModel model;

  private ComposeProject(ComposeSpec spec, ComposeProgram compose, ComposeModel model) {
    this.spec = spec;
    this.compose = compose;
    this.model = model;
  }

  /// Loads a project by having Compose read its files.
  ///
  /// @throws InvalidInputException if they are invalid or not supported, or an image is missing
  public static ComposeProject load(Engine engine, ComposeSpec spec) throws IOException {
    if (!engine.isLocal()) {
      throw new ContainersUnavailable(
          "a Compose file needs an engine on this machine, not " + engine);
    }
    ComposeProgram compose = ComposeProgram.find(engine);
    ComposeModel model = new ComposeModel(spec, canonicalForm(compose, spec));
    Set<String> missing = new TreeSet<>();
    for (String service : model.services().keySet()) {
      if (!engine.hasImage(model.image(service))) {
        missing.add(
            "the image %s is missing: run 'docker compose pull' or 'docker compose build'"
                .formatted(model.image(service)));
      }
    }
    model.refuse(List.copyOf(missing));
    return new ComposeProject(spec, compose, model);
  }

  private static String canonicalForm(ComposeProgram compose, ComposeSpec spec)
      throws InterruptedIOException {
    List<String> arguments = new ArrayList<>();
    spec.files().forEach(file -> arguments.add("--file=" + file));
    arguments.addAll(List.of("config", "--format=json"));
    try {
      return compose.run(arguments, "", ComposeProgram.QUERY_TIMEOUT);
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      throw new InvalidInputException(
          "can't read %s. %s".formatted(spec.files().getFirst(), e.getMessage()), e);
    }
  }

  /// Identifies the images of the nodes, for reports.
  public String images() throws IOException {
    ImageBuild images = new ImageBuild(compose.engine());
    Set<String> identities = new TreeSet<>();
    for (String service : spec.nodeServices()) {
      identities.add(images.identify(model.image(service)));
    }
    return String.join(" and ", identities);
  }
}
