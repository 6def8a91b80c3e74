package dev.labrys.harness.systemfile.artifacts;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.InvalidInputException;
import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.runtime.standalonestatic.StandaloneStaticRuntime;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.building.SettingsBuildingRequest;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.graph.visitor.PreorderNodeListGenerator;

/// Resolves libraries with Maven Resolver and the user's `settings.xml`. Maven itself need not be
/// installed.
///
/// @param coordinates the libraries, as `GROUP:ARTIFACT[:jar:CLASSIFIER]:VERSION`
/// @param cache the directory in which resolved class paths are cached
public record MavenLibraries(List<String> coordinates, Path cache) {
  private static final Pattern COORDINATES =
      Pattern.compile("[\\w.-]+:[\\w.-]+(:jar:[\\w-]+)?:[\\w.-]+");

  /// The maximum time without data from a repository. Resolver's default is 30 minutes.
  private static final int READ_TIMEOUT_MILLIS = 120_000;

  public MavenLibraries {
    coordinates = List.copyOf(coordinates);
    for (String library : coordinates) {
      if (!COORDINATES.matcher(library).matches()) {
        throw new InvalidInputException("expected GROUP:ARTIFACT:VERSION, not: " + library);
      }
    }
  }

  /// Returns the class path of the libraries and their dependencies, downloading any that are
  /// missing.
  ///
  /// @throws SystemMissingException if a library can't be resolved
  public String classPath() throws IOException {
    String key = String.join(" ", coordinates);
    UUID id = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    Path cached = cache.resolve("libraries-" + id);
    if (Files.isRegularFile(cached)) {
      String path = Files.readString(cached);
      if (Arrays.stream(path.split(File.pathSeparator)).allMatch(jar -> new File(jar).isFile())) {
        return path;
      }
    }
    String path = resolve(ContextOverrides.create());
    Path written =
        Files.writeString(
            Files.createTempFile(Files.createDirectories(cache), "classpath", ""), path);
    Files.move(written, cached, StandardCopyOption.ATOMIC_MOVE);

    return path;
  }

  /// Returns the path of the source jars of the first library and of its sibling modules, which are
  /// those on the class path with the same group and version. It downloads any that are missing,
  /// and omits a sibling whose sources are not published.
  public String sourcePath() throws IOException {
    DefaultArtifact first = new DefaultArtifact(coordinates.getFirst());
    Pattern sibling =
        Pattern.compile(
            "/%s/([^/]+)/%s/"
                .formatted(
                    Pattern.quote(first.getGroupId().replace('.', '/')),
                    Pattern.quote(first.getVersion())));
    List<String> jars = new ArrayList<>();
    for (MatchResult module : sibling.matcher(classPath()).results().toList()) {
      String sources =
          String.join(":", first.getGroupId(), module.group(1), "jar:sources", first.getVersion());
      try {
        // Its dependencies follow it.
        jars.add(
            new MavenLibraries(List.of(sources), cache)
                .classPath()
                .split(File.pathSeparator, -1)[0]);
      } catch (SystemMissingException e) {
        if (jars.isEmpty()) {
          throw e;
        }
      }
    }
    return String.join(File.pathSeparator, jars);
  }

  /// Resolves the class path without the cache.
  ///
  /// @param overrides changes to Maven's defaults, such as the location of `settings.xml`
  String resolve(ContextOverrides.Builder overrides) {
    overrides
        .withUserSettings(true)
        .configProperties(Map.of(ConfigurationProperties.REQUEST_TIMEOUT, READ_TIMEOUT_MILLIS));
    try (Context context = new StandaloneStaticRuntime().create(overrides.build())) {
      DefaultRepositorySystemSession session =
          new DefaultRepositorySystemSession(context.repositorySystemSession());
      session.setOffline(isOffline(context));
      CollectRequest graph = new CollectRequest().setRepositories(context.remoteRepositories());
      for (String library : coordinates) {
        graph.addDependency(new Dependency(new DefaultArtifact(library), JavaScopes.COMPILE));
      }
      PreorderNodeListGenerator jars = new PreorderNodeListGenerator();
      context
          .repositorySystem()
          .resolveDependencies(session, new DependencyRequest(graph, null))
          .getRoot()
          .accept(jars);
      return jars.getClassPath();
    } catch (DependencyResolutionException | SettingsBuildingException | IllegalStateException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new SystemMissingException(
          "cannot resolve %s (check the coordinates, the network and ~/.m2/settings.xml): %s"
              .formatted(String.join(", ", coordinates), cause.getMessage()));
    }
  }

  /// Reads `<offline>`, which MIMA does not apply.
  private static boolean isOffline(Context context) throws SettingsBuildingException {
    SettingsBuildingRequest request =
        new DefaultSettingsBuildingRequest()
            .setUserSettingsFile(context.mavenUserHome().settingsXml().toFile())
            .setSystemProperties(System.getProperties());
    return new DefaultSettingsBuilderFactory()
        .newInstance()
        .build(request)
        .getEffectiveSettings()
        .isOffline();
  }
}
