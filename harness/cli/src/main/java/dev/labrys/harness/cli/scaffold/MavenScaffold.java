package dev.labrys.harness.cli.scaffold;

import dev.labrys.harness.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Joins a Maven project through one profile, which the user copies into the POM. It adds a module
/// to an aggregator, or test sources to any other POM.
///
/// Either way, the adapter is built in one reactor with the library, and never against a copy in
/// the local repository.
final class MavenScaffold {
  private static final String JUNIT_4 = "org.junit.Test";
  private static final String TEST_NG = "org.testng.annotations.Test";
  private static final String JAVA_LEVELS =
      "properties/maven.compiler.release | properties/maven.compiler.source |"
          + " build//plugin[artifactId='maven-compiler-plugin']/configuration/*[self::release or"
          + " self::source]";
  private static final String TEST_FILTERS =
      "build//plugin[artifactId='maven-surefire-plugin']//*[self::groups or self::includes or"
          + " self::suiteXmlFiles]";

  private final Scaffold scaffold;
  private final ParsedPom pom;

  /// The POM, followed by those that aggregate it.
  private final List<ParsedPom> ancestry = new ArrayList<>();

  MavenScaffold(Scaffold scaffold, ParsedPom pom) throws IOException {
    this.scaffold = scaffold;
    this.pom = pom;
    for (Path directory : Language.enclosing(pom.directory())) {
      if (Files.exists(directory.resolve(ParsedPom.FILE))) {
        ParsedPom outer = ParsedPom.read(directory);
        if (outer.reactor().stream().map(ParsedPom::directory).anyMatch(pom.directory()::equals)) {
          ancestry.add(outer);
        }
      }
    }
    if (ancestry.size() == 1 && !pom.values("parent").isEmpty()) {
      scaffold.note(
          "No enclosing POM lists this one as a module, so its dependencies come from"
              + " repositories.");
    }
  }

  JavaScaffold.Build create() throws IOException {
    if (pom.values("profiles/profile/id").contains(scaffold.name())) {
      throw CommandFailure.usage(
          "pom.xml already has the profile '%s'; remove it, or choose another name"
              .formatted(scaffold.name()));
    }
    scaffold.note(
        "On JDK 17 or newer, 'mvn test' runs the regression tests. -P-%s builds without Labrys."
            .formatted(scaffold.name()));
    List<String> defaults = pom.values("profiles/profile[activation/activeByDefault='true']/id");
    if (!defaults.isEmpty()) {
      scaffold.note(
          "Warning: Maven ignores activeByDefault while the new profile is active. Activate %s in another way, such as with -P in .mvn/maven.config."
              .formatted(String.join(", ", defaults)));
    }
    return pom.packaging().equals("pom") ? addModule() : addTestSources();
  }

  private JavaScaffold.Build addModule() throws IOException {
    StringBuilder dependencies = new StringBuilder();
    for (ParsedPom module : pom.reactor()) {
      if (List.of("jar", "bundle").contains(module.packaging())) {
        dependencies.append(dependencyOn(module));
      }
    }
    dependencies.append(render("sdk.xml", Map.of()));
    dependencies.append(dependency("org.junit.jupiter", "junit-jupiter", "5.13.4"));
    scaffold.add(
        ParsedPom.FILE,
        render(
            "module.xml",
            Map.of(
                "GROUP", pom.coordinate("groupId"),
                "ARTIFACT", pom.coordinate("artifactId"),
                "VERSION", pom.coordinate("version"),
                "PARENT", scaffold.relative(pom.directory().resolve(ParsedPom.FILE)),
                "JAVA", javaLevel(),
                "DEPENDENCIES", dependencies.toString(),
                "ENFORCER_VERSION", pluginVersion("maven-enforcer-plugin", "3.6.3"))));
    printProfile(render("module-profile.xml", Map.of("DIRECTORY", directory())));
    scaffold.note(
        scaffold.name()
            + "/pom.xml depends on the project's jar modules. Remove those that you don't need.");
    return build(scaffold.directory(), JavaScaffold.JUPITER);
  }

  private String dependencyOn(ParsedPom module) throws IOException {
    String artifact = module.coordinate("artifactId");
    String version = module.coordinate("version");
    if (version.equals(pom.coordinate("version"))) {
      version = "${project.version}";
    } else {
      scaffold.note(
          "Warning: %s has its own version. Keep it current in %s/pom.xml, or Maven will test an old copy."
              .formatted(artifact, scaffold.name()));
    }
    return dependency(module.coordinate("groupId"), artifact, version);
  }

  private JavaScaffold.Build addTestSources() throws IOException {
    if (inherited(TEST_FILTERS).findAny().isPresent()) {
      scaffold.note(
          "Warning: Surefire selects only some tests here. Make sure that it runs RegressionTest.");
    }
    Optional<String> annotation = testAnnotation();
    // Unlike its successors, JUnit 4 runs with the default Surefire of every Maven version.
    String framework = annotation.isPresent() ? "" : dependency("junit", "junit", "4.13.2");
    printProfile(
        render(
            "sources-profile.xml",
            Map.of(
                "DIRECTORY", directory(),
                "JAVA", javaLevel(),
                "DEPENDENCIES", render("sdk.xml", Map.of()) + framework,
                "VERSION", pluginVersion("build-helper-maven-plugin", "3.6.1"))));
    return build(pom.directory(), annotation.orElse(JUNIT_4));
  }

  /// Returns the annotation of the project's test framework. Adding another framework could make
  /// Surefire skip the tests of one.
  private Optional<String> testAnnotation() throws IOException {
    Path tests = pom.directory().resolve("src/test");
    List<String> names = new ArrayList<>(inherited("dependencies/dependency/groupId").toList());
    try (Stream<Path> files = Files.exists(tests) ? Files.walk(tests) : Stream.empty()) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
            .filter(line -> line.startsWith("import "))
            .forEach(names::add);
      }
    }
    return Stream.of(
            Map.entry("org.junit.jupiter", JavaScaffold.JUPITER),
            Map.entry("org.testng", TEST_NG),
            Map.entry("org.junit.", JUNIT_4))
        .filter(framework -> names.stream().anyMatch(name -> name.contains(framework.getKey())))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private JavaScaffold.Build build(Path module, String testAnnotation) throws IOException {
    Path root = ancestry.getLast().directory();
    String command =
        "%s -B -ntp -P%s%s test-compile dependency:build-classpath -Dmdep.outputFile=\"$1\""
            .formatted(
                Files.isExecutable(root.resolve("mvnw")) ? "./mvnw" : "mvn",
                scaffold.name(),
                module.equals(root) ? "" : " -pl '%s' -am".formatted(root.relativize(module)));
    String classPath =
        "{here}/%1$s/test-classes:{here}/%1$s/classes:{classpath}"
            .formatted(scaffold.directory().relativize(module.resolve("target")));
    return new JavaScaffold.Build(root, command, classPath, module, testAnnotation);
  }

  /// Returns the properties that compile the tests for Java 17, unless the project targets that or
  /// a later version.
  private String javaLevel() throws IOException {
    boolean isRecent =
        inherited(JAVA_LEVELS)
            .flatMap(level ->
                level.matches("\\$\\{[\\w.-]+}")
                    ? inherited("properties/" + level.substring(2, level.length() - 1))
                    : Stream.of(level))
            .limit(1)
            .anyMatch(level -> level.matches("\\d\\d") && Integer.parseInt(level) >= 17);
    return isRecent ? "" : render("java-17.xml", Map.of());
  }

  /// Returns a version element, unless it would override the project's own.
  private String pluginVersion(String plugin, String version) {
    return inherited("build//plugin/artifactId").anyMatch(plugin::equals)
        ? ""
        : "<version>" + version + "</version>";
  }

  private Stream<String> inherited(String path) {
    return ancestry.stream().flatMap(each -> each.values(path).stream());
  }

  private String dependency(String group, String artifact, String version) throws IOException {
    return render(
        "dependency.xml", Map.of("GROUP", group, "ARTIFACT", artifact, "VERSION", version));
  }

  private void printProfile(String profile) {
    scaffold.note(
        "Add this to the <profiles> of %s:\n\n%s"
            .formatted(scaffold.displayed(pom.directory().resolve(ParsedPom.FILE)), profile));
  }

  private String directory() {
    return pom.directory().relativize(scaffold.directory()).toString();
  }

  private String render(String file, Map<String, String> values) throws IOException {
    return scaffold.render("templates/java/maven/" + file, values);
  }
}
