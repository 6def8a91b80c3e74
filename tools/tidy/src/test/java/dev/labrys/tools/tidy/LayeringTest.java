package dev.labrys.tools.tidy;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Enforces the dependencies in ARCHITECTURE.md, and restricts the use of the JDK in some modules.
@Tag("lint")
final class LayeringTest {
  static final JavaClasses CLASSES = new ClassFileImporter().importPackages("dev.labrys");

  /// For each component, the components and libraries that it may use. A component is a package
  /// with those of its subpackages that are not listed here.
  private static final Map<String, List<String>> ALLOWED =
      new TreeMap<>(
          Map.ofEntries(
              may("history", "tools.jackson.core.."),
              may("sdk"),
              may(
                  "history.record",
                  "history",
                  "sdk",
                  "com.fasterxml.jackson.annotation",
                  "tools.jackson.."),
              may("checker", "history"),
              may("checker.run", "history", "history.record", "checker"),
              may(
                  "cluster",
                  "history.record",
                  "history",
                  "org.apache.commons.codec..",
                  "org.apache.commons.compress..",
                  "org.apache.hc.client5.http.ssl",
                  "org.bouncycastle..",
                  "io.netty..",
                  "org.snakeyaml.engine.v2.."),
              may("simulator.api", "history", "cluster"),
              may("simulator.os"),
              may("simulator.linux", "cluster", "simulator.os"),
              may(
                  "simulator.server",
                  "history",
                  "cluster",
                  "cluster.keyvalue",
                  "cluster.keyvalue.line",
                  "simulator",
                  "simulator.api",
                  "simulator.linux",
                  "simulator.os"),
              may(
                  "simulator.jvm",
                  "history",
                  "history.record",
                  "cluster",
                  "simulator",
                  "simulator.linux",
                  "simulator.api",
                  "simulator.os",
                  "simulator.server"),
              may("simulator.protocol", "history.record", "cluster", "simulator", "simulator.api"),
              may(
                  "raft.sim",
                  "history",
                  "cluster",
                  "simulator",
                  "simulator.api",
                  "history.record",
                  "cluster.keyvalue.store",
                  "cluster.keyvalue.wire",
                  "raft",
                  "raft.store",
                  "raft.mutant",
                  "cluster.keyvalue"),
              may(
                  "simulator",
                  "history.record",
                  "history",
                  "cluster",
                  "cluster.keyvalue",
                  "simulator.api",
                  "simulator.os"),
              may("raft", "cluster.keyvalue.wire"),
              may("raft.store", "raft", "cluster.keyvalue.store", "cluster.keyvalue.wire"),
              may(
                  "raft.mutant",
                  "raft",
                  "raft.store",
                  "cluster.keyvalue.store",
                  "cluster.keyvalue.wire"),
              may("cluster.keyvalue.wire"),
              may(
                  "cluster.keyvalue.line",
                  "history.record",
                  "history",
                  "cluster",
                  "cluster.keyvalue"),
              may(
                  "cluster.keyvalue.http",
                  "io.netty..",
                  "cluster",
                  "cluster.keyvalue",
                  "cluster.keyvalue.line",
                  "com.fasterxml.jackson.annotation",
                  "tools.jackson.."),
              may("cluster.keyvalue.store", "cluster.keyvalue.wire"),
              may(
                  "cluster.keyvalue",
                  "history",
                  "cluster",
                  "cluster.keyvalue.store",
                  "cluster.keyvalue.wire"),
              may(
                  "raft.node",
                  "cluster",
                  "raft",
                  "raft.mutant",
                  "cluster.keyvalue.wire",
                  "raft.sim",
                  "simulator",
                  "simulator.api",
                  "history.record"),
              may("nemesis.links", "cluster", "eu.rekawek.toxiproxy.."),
              may("cluster.machine", "cluster", "history"),
              may("cluster.existing", "cluster", "cluster.machine"),
              may(
                  "cluster.kubernetes",
                  "cluster",
                  "cluster.machine",
                  "cluster.existing",
                  "io.fabric8.kubernetes.."),
              may("cluster.sql", "cluster", "history", "history.record"),
              may("cluster.process", "cluster", "cluster.machine"),
              may(
                  "cluster.container",
                  "cluster",
                  "cluster.machine",
                  "cluster.existing",
                  "org.testcontainers..",
                  "org.apache.commons..",
                  "com.fasterxml.jackson.annotation",
                  "tools.jackson..",
                  "com.github.dockerjava.."),
              may(
                  "harness.systemfile",
                  "checker.run",
                  "checker",
                  "cluster",
                  "cluster.keyvalue.http",
                  "cluster.sql",
                  "cluster.process",
                  "workload",
                  "com.fasterxml.jackson.annotation",
                  "tools.jackson..",
                  "cluster.container",
                  "simulator.api",
                  "history.record",
                  "simulator.protocol",
                  "cluster.keyvalue",
                  "history",
                  "simulator",
                  "simulator.jvm",
                  "simulator.linux",
                  "simulator.os",
                  "simulator.server",
                  "org.apache.commons.codec..",
                  "eu.maveniverse.maven.mima..",
                  "org.eclipse.aether..",
                  "org.apache.maven.settings..",
                  "cluster.keyvalue.line"),
              may(
                  "raft.system",
                  "raft.sim",
                  "history",
                  "simulator",
                  "simulator.api",
                  "cluster",
                  "raft",
                  "raft.mutant",
                  "cluster.keyvalue",
                  "cluster.keyvalue.store",
                  "raft.node",
                  "cluster.keyvalue.line",
                  "history.record"),
              may("workload", "history.record", "history", "cluster", "checker", "checker.run"),
              may("nemesis", "history.record", "history", "cluster", "tools.jackson.core.."),
              may("nemesis.proxy", "cluster", "history", "io.netty.."),
              may(
                  "harness.search.campaign",
                  "com.fasterxml.jackson.annotation",
                  "simulator.api",
                  "simulator",
                  "simulator.protocol",
                  "harness.systemfile",
                  "checker.run",
                  "history.record",
                  "history",
                  "checker",
                  "cluster",
                  "harness.search.scenario",
                  "nemesis",
                  "harness.engine",
                  "harness.report",
                  "harness.explain",
                  "com.sun.management"),
              may(
                  "harness.suite.results",
                  "harness.explain",
                  "simulator.api",
                  "com.fasterxml.jackson.annotation",
                  "harness.systemfile",
                  "history.record",
                  "checker",
                  "checker.run",
                  "cluster",
                  "harness.search.campaign",
                  "harness.search.scenario",
                  "harness.engine",
                  "harness.report"),
              may(
                  "harness.search.hunt",
                  "history",
                  "checker",
                  "checker.run",
                  "cluster",
                  "harness.systemfile",
                  "harness.search.campaign",
                  "harness.search.scenario",
                  "harness.engine"),
              may(
                  "harness.search.scenario",
                  "harness.systemfile",
                  "workload",
                  "com.fasterxml.jackson.annotation",
                  "history",
                  "cluster",
                  "cluster.existing",
                  "nemesis",
                  "harness.engine"),
              may(
                  "harness.suite",
                  "harness.search.hunt",
                  "harness.suite.results",
                  "harness.systemfile",
                  "checker.run",
                  "history.record",
                  "history",
                  "checker",
                  "cluster",
                  "cluster.container",
                  "cluster.existing",
                  "nemesis",
                  "workload",
                  "harness.search.campaign",
                  "harness.search.scenario",
                  "harness.engine",
                  "harness.report",
                  "com.fasterxml.jackson.annotation"),
              may(
                  "harness.explain",
                  "checker.run",
                  "simulator",
                  "simulator.api",
                  "tools.jackson..",
                  "harness.systemfile",
                  "history",
                  "history.record",
                  "checker",
                  "cluster",
                  "nemesis",
                  "harness.report",
                  "harness.engine"),
              may(
                  "harness.engine",
                  "harness.systemfile",
                  "history",
                  "checker",
                  "checker.run",
                  "cluster",
                  "simulator",
                  "simulator.api",
                  "history.record",
                  "simulator.server",
                  "simulator.protocol",
                  "nemesis.links",
                  "cluster.machine",
                  "cluster.process",
                  "cluster.container",
                  "cluster.existing",
                  "cluster.kubernetes",
                  "workload",
                  "nemesis",
                  "nemesis.proxy",
                  "com.fasterxml.jackson.annotation",
                  "tools.jackson.."),
              may("harness.junit", "history", "checker", "harness.report", "org.opentest4j"),
              may("harness.report", "gg.jte..", "history", "checker", "tools.jackson.core..")));

  private static final long MAX_FILES_PER_PACKAGE = 43;

  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  private static final Pattern ARTIFACT =
      Pattern.compile("<artifactId>(labrys-[^<]+)</artifactId>");

  /// The top-level components, which may depend on anything, and which nothing may depend on.
  private static final Set<String> TOP_LEVEL = Set.of("harness.api", "harness.cli", "tools.tidy");

  private static Map.Entry<String, List<String>> may(String name, String... used) {
    // The interfaces of clusters use the record's types, such as NodeStatus, and the record uses
    // the SDK's.
    Stream<String> implied =
        Stream.of(used).anyMatch(Set.of("cluster", "history.record")::contains)
            ? Stream.of("history.record", "sdk")
            : Stream.of();
    return Map.entry(
        name,
        Stream.of(Stream.of(used), implied, Stream.of("org.jspecify.annotations"))
            .flatMap(names -> names)
            .toList());
  }

  @TestFactory
  Stream<DynamicTest> dependenciesAreAllowed() {
    return ALLOWED.keySet().stream()
        .map(name -> DynamicTest.dynamicTest(name, () -> dependencyRule(name).check(CLASSES)));
  }

  @Test
  void everyModuleIsDeclared() {
    assertThat(CLASSES)
        .extracting(LayeringTest::component)
        .allMatch(name -> ALLOWED.containsKey(name) || TOP_LEVEL.contains(name));
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("dev.labrys.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void packagesAreSmall() {
    Map<Path, Long> sizes =
        Checkout.files(".java").stream()
            .filter(file -> Checkout.name(file).contains("src/main/java/"))
            .collect(Collectors.groupingBy(Path::getParent, Collectors.counting()));

    assertThat(sizes)
        .allSatisfy((folder, files) ->
            assertThat(files).as("%s", folder).isLessThanOrEqualTo(MAX_FILES_PER_PACKAGE));
  }

  @Test
  void topFoldersDependOnlyOnLowerLayers() {
    List<String> order =
        List.of(
            "sdk",
            "histories",
            "checker",
            "target-cluster",
            "simulator",
            "systems",
            "workload",
            "nemesis",
            "harness",
            "tools");
    Map<String, Integer> ranks = new TreeMap<>();
    for (Path file : Checkout.files("package-info.java")) {
      String[] parts = Checkout.name(file).split("/src/(main|test)/java/");
      ranks.put(
          parts[1].replace("/package-info.java", "").replace('/', '.'),
          order.indexOf(parts[0].split("/")[0]));
    }

    assertThat(CLASSES.stream().flatMap(each -> each.getDirectDependenciesFromSelf().stream()))
        .filteredOn(use -> ranks.containsKey(use.getOriginClass().getPackageName()))
        .noneMatch(use ->
            ranks.getOrDefault(use.getTargetClass().getPackageName(), -1)
                > ranks.get(use.getOriginClass().getPackageName()));
  }

  /// Returns the component of one of our classes; for any other class, its package.
  private static String component(JavaClass type) {
    if (!type.getPackageName().startsWith("dev.labrys.")) {
      return type.getPackageName();
    }
    String name = type.getPackageName().substring("dev.labrys.".length());
    while (name.contains(".") && !ALLOWED.containsKey(name) && !TOP_LEVEL.contains(name)) {
      name = name.substring(0, name.lastIndexOf('.'));
    }
    return name;
  }

  private static DescribedPredicate<JavaClass> inComponents(List<String> names) {
    return DescribedPredicate.describe("are in " + names, type -> names.contains(component(type)));
  }

  @Test
  void nothingDependsOnLabrysRaft() {
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.labrys.raft..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.labrys.raft..")
        .check(CLASSES);
  }

  @Test
  void importsEveryModule() {
    String root = Checkout.text(Checkout.ROOT.resolve("pom.xml")).orElseThrow();
    String tidy = Checkout.text(Checkout.ROOT.resolve("tools/tidy/pom.xml")).orElseThrow();

    assertThat(MODULE.matcher(root).results().map(module -> module.group(1)))
        .filteredOn(module -> !module.matches("(examples|tools)/.*"))
        .isNotEmpty()
        .allMatch(module -> tidy.contains("<artifactId>" + artifact(module) + "</artifactId>"));
  }

  @Test
  void artifactsAndPackagesAreNamedAfterTheirFolders() {
    Map<String, String> shortNames =
        Map.of(
            "histories",
            "history",
            "target-cluster",
            "cluster",
            "sdk/java",
            "sdk",
            "systems/labrys-raft",
            "raft");
    for (Path file : Checkout.files("package-info.java")) {
      String[] parts = Checkout.name(file).split("/src/main/java/dev/labrys/");
      if (parts.length == 2) {
        String module = parts[0];
        assertThat(parts[1]).startsWith(shortNames.getOrDefault(module, module) + "/");
        assertThat(module.replace('/', '-')).contains(artifact(module).replace("labrys-", ""));
      }
    }
  }

  private static String artifact(String module) {
    String pom = Checkout.text(Checkout.ROOT.resolve(module).resolve("pom.xml")).orElseThrow();
    return ARTIFACT.matcher(pom).results().findFirst().orElseThrow().group(1);
  }

  @Test
  void checkerPerformsNoIo() {
    onlyComputes("checker").check(CLASSES);
    onlyComputes("checker.run").check(CLASSES);
    onlyComputes("workload").check(CLASSES);
    onlyComputes("nemesis").check(CLASSES);
    onlyComputes("raft").check(CLASSES);
    onlyComputes("raft.store").check(CLASSES);
    onlyComputes("cluster.keyvalue").check(CLASSES);
    onlyComputes("cluster.keyvalue.store").check(CLASSES);
    onlyComputes("simulator").check(CLASSES);
    onlyComputes("raft.sim").check(CLASSES);
  }

  /// The SDK is exempt, because it depends on nothing.
  @Test
  void processesAreStartedThroughExternalCommand() {
    noClasses()
        .that()
        .resideOutsideOfPackages("dev.labrys.sdk..", "dev.labrys.tools.tidy")
        .and()
        .doNotHaveSimpleName("ExternalCommand")
        .should()
        .callConstructor(ProcessBuilder.class, List.class)
        .orShould()
        .callConstructor(ProcessBuilder.class, String[].class)
        .check(CLASSES);
  }

  @Test
  void randomnessComesFromASeed() {
    randomOnlyFromSeed().check(CLASSES);
  }

  @Test
  void rejectsForbiddenDependency(@TempDir Path folder) throws IOException {
    JavaClasses wrong =
        Sample.compile(
            "package dev.labrys.history; class Bad { dev.labrys.checker.Verdict v; }", folder);

    assertThat(violations(dependencyRule("history"), wrong))
        .anyMatch(line -> line.contains("Verdict"));
  }

  @Test
  void rejectsUndeclaredLibrary(@TempDir Path folder) throws IOException {
    JavaClasses wrong =
        Sample.compile(
            "package dev.labrys.checker; class Bad { org.junit.jupiter.api.Test t; }", folder);

    assertThat(violations(dependencyRule("checker"), wrong)).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new ProcessBuilder(\"x\").start()",
        "Runtime.getRuntime().exec(new String[] {\"x\"})",
        "new java.net.Socket(\"localhost\", 1).close()",
        "java.nio.channels.SocketChannel.open()",
        "java.nio.file.Files.readString(java.nio.file.Path.of(\"x\"))",
        "new java.io.FileReader(\"x\").close()",
        "java.nio.channels.FileChannel.open(java.nio.file.Path.of(\"x\"))"
      })
  void rejectsIoInChecker(String statement, @TempDir Path folder) throws IOException {
    JavaClasses wrong = Sample.compile(inChecker(statement), folder);

    assertThat(violations(onlyComputes("checker"), wrong)).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Math.random()",
        "new java.util.Random().nextInt()",
        "java.util.concurrent.ThreadLocalRandom.current()",
        "new java.security.SecureRandom().nextInt()",
        "new java.util.SplittableRandom(1).nextInt()",
        "java.util.UUID.randomUUID()",
        "java.util.random.RandomGenerator.of(\"Random\")",
        "java.util.random.RandomGeneratorFactory.of(\"Random\").create(1)",
        "java.util.Collections.shuffle(new java.util.ArrayList<String>())"
      })
  void rejectsUnseededRandomness(String statement, @TempDir Path folder) throws IOException {
    JavaClasses wrong = Sample.compile(inChecker(statement), folder);

    assertThat(violations(randomOnlyFromSeed(), wrong)).isNotEmpty();
  }

  private static String inChecker(String statement) {
    return "package dev.labrys.checker; class Bad { void bad() throws Exception { %s; } }"
        .formatted(statement);
  }

  private static Collection<String> violations(ArchRule rule, JavaClasses classes) {
    return rule.evaluate(classes).getFailureReport().getDetails();
  }

  private static ArchRule dependencyRule(String name) {
    String[] allowed =
        Stream.concat(
                Stream.of("java..", "javax..", name),
                ALLOWED.getOrDefault(name, List.of()).stream())
            .toArray(String[]::new);
    return noClasses()
        .that(inComponents(List.of(name)))
        .should()
        .dependOnClassesThat(
            not(resideInAnyPackage(allowed))
                .and(not(inComponents(List.of(allowed))))
                .and(not(resideInAnyPackage("")))
                .as("are not in %s", Stream.of(allowed).collect(Collectors.joining(", "))))
        .as(name + " depends on nothing but what the map allows");
  }

  private static ArchRule onlyComputes(String name) {
    return noClasses()
        .that(inComponents(List.of(name)))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("java.net..", "java.nio.channels..", "java.nio.file..")
                // A path by itself opens no file.
                .and(not(type(Path.class)))
                .or(type(ProcessBuilder.class))
                .or(type(Process.class))
                .or(fileOrStreamOfOne())
                .as("are processes, sockets or files"))
        .orShould()
        .callMethod(Runtime.class, "exec", String[].class)
        .orShould()
        .callMethod(Runtime.class, "exec", String[].class, String[].class)
        .as(name + " starts no process and opens no socket and no file");
  }

  private static DescribedPredicate<JavaClass> fileOrStreamOfOne() {
    return DescribedPredicate.describe(
        "are files",
        javaClass ->
            javaClass.getPackageName().equals("java.io")
                && (javaClass.getSimpleName().startsWith("File")
                    || javaClass.getSimpleName().equals("RandomAccessFile")));
  }

  private static ArchRule randomOnlyFromSeed() {
    return noClasses()
        .that()
        .resideInAPackage("dev.labrys..")
        .and()
        .doNotHaveFullyQualifiedName("dev.labrys.history.Seed")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe("makes random numbers", LayeringTest::makesRandomness))
        .as("randomness comes from a Seed");
  }

  private static boolean makesRandomness(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getName();
    String member = access.getName();
    return switch (owner) {
      case "java.util.Random", "java.util.SplittableRandom", "java.security.SecureRandom" ->
          member.equals("<init>");
      case "java.util.concurrent.ThreadLocalRandom", "java.util.random.RandomGeneratorFactory" ->
          true;
      case "java.util.random.RandomGenerator" -> member.equals("of") || member.equals("getDefault");
      case "java.lang.Math", "java.lang.StrictMath" -> member.equals("random");
      case "java.util.UUID" -> member.equals("randomUUID");
      case "java.util.Collections" ->
          member.equals("shuffle") && access.getTarget().getFullName().endsWith("(java.util.List)");
      default -> false;
    };
  }
}
