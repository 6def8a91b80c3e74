package dev.labrys.tidy;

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
              may("history", "com.fasterxml.jackson.core.."),
              may("sdk"),
              may("record", "history", "sdk", "com.fasterxml.jackson.."),
              may("checker", "history"),
              may("checker.run", "history", "record", "checker"),
              may("cluster", "record", "history", "org.snakeyaml.engine.v2.."),
              may("sim.api", "history", "cluster"),
              may("sim.os"),
              may("sim.server", "cluster", "sim.os"),
              may("sim.linux", "cluster", "sim.os"),
              may(
                  "sim.binary",
                  "history",
                  "cluster",
                  "keyvalue",
                  "keyvalue.line",
                  "sim",
                  "sim.api",
                  "sim.linux",
                  "sim.os",
                  "sim.server"),
              may("sim.jvm", "record", "keyvalue.line", "sim.api", "sim.os", "sim.server"),
              may("sim.protocol", "record", "cluster", "sim", "sim.api"),
              may(
                  "raft.sim",
                  "history",
                  "cluster",
                  "sim",
                  "sim.api",
                  "record",
                  "keyvalue.store",
                  "keyvalue.wire",
                  "raft",
                  "raft.store",
                  "raft.mutant",
                  "keyvalue"),
              may(
                  "sim",
                  "record",
                  "history",
                  "cluster",
                  "keyvalue",
                  "sim.api",
                  "sim.os",
                  "sim.server"),
              may("raft", "keyvalue.wire"),
              may("raft.store", "raft", "keyvalue.store", "keyvalue.wire"),
              may("raft.mutant", "raft", "raft.store", "keyvalue.store", "keyvalue.wire"),
              may("keyvalue.wire"),
              may("keyvalue.line", "record", "history", "cluster", "keyvalue"),
              may("keyvalue.store", "keyvalue.wire"),
              may("keyvalue", "history", "cluster", "keyvalue.store", "keyvalue.wire"),
              may(
                  "raft.node",
                  "cluster",
                  "raft",
                  "raft.mutant",
                  "keyvalue.wire",
                  "raft.sim",
                  "sim",
                  "sim.api",
                  "record"),
              may(
                  "nemesis.links",
                  "cluster",
                  "toxiproxy",
                  "eu.rekawek.toxiproxy..",
                  "com.fasterxml.jackson.."),
              may("cluster.machine", "cluster", "history"),
              may("cluster.running", "cluster"),
              may("cluster.process", "cluster", "cluster.machine"),
              may(
                  "cluster.container",
                  "cluster",
                  "cluster.machine",
                  "cluster.running",
                  "org.testcontainers..",
                  "org.apache.commons.compress..",
                  "com.fasterxml.jackson..",
                  "com.github.dockerjava.."),
              may(
                  "system.file",
                  "checker.run",
                  "checker",
                  "cluster",
                  "cluster.process",
                  "cluster.container",
                  "sim.api",
                  "record",
                  "sim.protocol",
                  "keyvalue",
                  "history",
                  "sim",
                  "sim.jvm",
                  "sim.binary",
                  "sim.linux",
                  "sim.os",
                  "sim.server",
                  "eu.maveniverse.maven.mima..",
                  "org.eclipse.aether..",
                  "org.apache.maven.settings..",
                  "keyvalue.line"),
              may(
                  "system.raft",
                  "raft.sim",
                  "history",
                  "sim",
                  "sim.api",
                  "cluster",
                  "raft",
                  "raft.mutant",
                  "keyvalue",
                  "keyvalue.store",
                  "raft.node",
                  "keyvalue.line",
                  "record"),
              may("workload", "record", "history", "cluster"),
              may("nemesis", "record", "history", "cluster", "com.fasterxml.jackson.core.."),
              may("toxiproxy", "com.fasterxml.jackson.core..", "com.sun.net.httpserver"),
              may(
                  "campaign",
                  "cluster.process",
                  "sim",
                  "sim.protocol",
                  "system.file",
                  "checker.run",
                  "record",
                  "history",
                  "checker",
                  "cluster",
                  "scenario",
                  "nemesis",
                  "experiment",
                  "report",
                  "com.sun.management"),
              may(
                  "results",
                  "com.fasterxml.jackson.annotation",
                  "system.file",
                  "record",
                  "checker",
                  "checker.run",
                  "cluster",
                  "campaign",
                  "scenario",
                  "experiment",
                  "report"),
              may(
                  "hunt",
                  "history",
                  "checker",
                  "checker.run",
                  "cluster",
                  "system.file",
                  "campaign",
                  "results",
                  "scenario",
                  "experiment"),
              may(
                  "scenario",
                  "system.file",
                  "com.fasterxml.jackson.annotation",
                  "history",
                  "cluster",
                  "cluster.running",
                  "nemesis",
                  "experiment"),
              may(
                  "suite",
                  "hunt",
                  "results",
                  "system.file",
                  "checker.run",
                  "record",
                  "history",
                  "checker",
                  "cluster",
                  "cluster.container",
                  "cluster.running",
                  "nemesis",
                  "workload",
                  "campaign",
                  "scenario",
                  "experiment",
                  "report",
                  "com.fasterxml.jackson.annotation"),
              may(
                  "repro",
                  "system.file",
                  "record",
                  "checker",
                  "cluster",
                  "nemesis",
                  "report",
                  "experiment"),
              may(
                  "experiment",
                  "system.file",
                  "history",
                  "checker",
                  "checker.run",
                  "cluster",
                  "sim",
                  "sim.api",
                  "record",
                  "sim.binary",
                  "sim.protocol",
                  "nemesis.links",
                  "cluster.machine",
                  "cluster.process",
                  "cluster.container",
                  "cluster.running",
                  "workload",
                  "nemesis",
                  "toxiproxy",
                  "report",
                  "com.fasterxml.jackson.."),
              may(
                  "junit.cluster",
                  "system.file",
                  "junit",
                  "history",
                  "checker",
                  "cluster",
                  "cluster.process",
                  "nemesis",
                  "report",
                  "experiment",
                  "org.junit..",
                  "org.opentest4j"),
              may("junit", "history", "checker", "report", "org.opentest4j"),
              may("report", "history", "checker", "com.fasterxml.jackson.core..")));

  private static final long MAX_FILES_PER_PACKAGE = 43;

  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  private static final Pattern ARTIFACT =
      Pattern.compile("<artifactId>(labrys-[^<]+)</artifactId>");

  /// The top-level components, which may depend on anything, and which nothing may depend on.
  private static final Set<String> TOP_LEVEL = Set.of("cli", "tidy");

  private static Map.Entry<String, List<String>> may(String name, String... used) {
    // The interfaces of clusters use the record's types, such as NodeStatus, and the record uses
    // the SDK's.
    Stream<String> implied =
        Stream.of(used).anyMatch(Set.of("cluster", "record")::contains)
            ? Stream.of("record", "sdk")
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
        List.of("sdk", "histories", "checker", "target-cluster", "simulator", "systems", "workload", "nemesis", "harness");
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
    while (name.contains(".") && !ALLOWED.containsKey(name)) {
      name = name.substring(0, name.lastIndexOf('.'));
    }
    return name;
  }

  private static DescribedPredicate<JavaClass> inComponents(List<String> names) {
    return DescribedPredicate.describe("are in " + names, type -> names.contains(component(type)));
  }

  @Test
  void noComponentDependsOnConcreteSystem() {
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.labrys.system..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.labrys.system.raft..")
        .check(CLASSES);
  }

  @Test
  void nothingDependsOnLabrysRaft() {
    noClasses()
        .that()
        .resideOutsideOfPackages("dev.labrys.raft..", "dev.labrys.system.raft..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.labrys.raft..")
        .check(CLASSES);
  }

  @Test
  void importsEveryModule() {
    String root = Checkout.text(Checkout.ROOT.resolve("pom.xml")).orElseThrow();
    String tidy = Checkout.text(Checkout.ROOT.resolve("harness/tidy/pom.xml")).orElseThrow();

    assertThat(MODULE.matcher(root).results().map(module -> module.group(1)))
        .filteredOn(module -> !module.matches("examples/.*|harness/(tidy|toolchains|release)"))
        .isNotEmpty()
        .allMatch(module -> tidy.contains("<artifactId>" + artifact(module) + "</artifactId>"));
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
    onlyComputes("keyvalue").check(CLASSES);
    onlyComputes("keyvalue.store").check(CLASSES);
    onlyComputes("sim").check(CLASSES);
    onlyComputes("raft.sim").check(CLASSES);
  }

  /// The SDK is exempt, because it depends on nothing.
  @Test
  void processesAreStartedThroughExternalCommand() {
    noClasses()
        .that()
        .resideOutsideOfPackages("dev.labrys.sdk..", "dev.labrys.tidy")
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
