package dev.labrys.simulator.jvm;

import dev.labrys.simulator.jvm.rewrite.JdkRewriter;
import dev.labrys.simulator.jvm.rewrite.ProgramRewriter;
import dev.labrys.simulator.os.Kernel;
import dev.labrys.simulator.os.file.Volume;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The simulated operating system, built for the JDK that runs Labrys.
///
/// @param folder has the patches of the JDK, and the classes of the host
public record JvmRuntime(Path folder) {
  /// Tells a server to replace the parts that cannot be simulated.
  public static final String SIMULATED_OPTION = "-Dlabrys.simulated=true";

  private static final int JDK = 25;
  private static final String BASE = "java.base";
  private static final String HOST = "host";
  private static final String MODEL = Kernel.class.getPackageName();
  private static final String JAR = "classes.jar";

  private static final List<String> EXPORTS =
      Stream.of("jdk.internal.sim", MODEL, MODEL + ".file", MODEL + ".net", "sun.nio.ch")
          .map("--add-exports=java.base/%s=ALL-UNNAMED"::formatted)
          .toList();

  private static final List<String> OPTIONS =
      List.of(
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:+UnlockDiagnosticVMOptions",
          // Neither addresses, the compiler nor the collector may be observable.
          "-XX:hashCode=2",
          "-XX:-OmitStackTraceInFastThrow",
          "--finalization=disabled",
          // With this intrinsic, C2 lets a simulated thread park the real one.
          "-XX:DisableIntrinsic=_setCurrentThread",
          "-XX:-BytecodeVerificationRemote",
          "-XX:-PrintWarnings",
          // The profiles of servers are flat, so C2 would take minutes to pay off.
          "-XX:TieredStopAtLevel=1",
          "-XX:ReservedCodeCacheSize=256m",
          "-XX:+UseSerialGC",
          "-Xmn256m",
          "-Xms512m",
          "-Xmx2g",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:+ErrorFileToStderr",
          "-XX:-UsePerfData",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-Djava.net.preferIPv4Stack=true",
          "-Duser.language=en",
          "-Duser.country=US",
          "-Duser.timezone=UTC",
          "-Duser.dir=" + Volume.DATA_FOLDER,
          "-Duser.home=/simulated/tmp",
          "-Djava.io.tmpdir=/simulated/tmp",
          "-Duser.name=node",
          SIMULATED_OPTION);

  /// Returns why programs can't be simulated on this machine; empty if they can.
  public static Optional<String> obstacle() {
    return obstacle(System.getProperty("os.name"), Runtime.version().feature());
  }

  static Optional<String> obstacle(String system, int jdk) {
    return system.equals("Linux") && jdk == JDK
        ? Optional.empty()
        : Optional.of(
            "the patch needs JDK %d on Linux, but Labrys runs on JDK %d on %s"
                .formatted(JDK, jdk, system));
  }

  /// Returns the jar or folder of the rewriters, on which their results depend.
  public static Path code() {
    return Path.of(
        URI.create(
            JvmRuntime.class.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /// Compiles the sources of the runtime into the folder, and patches the JDK.
  public void build(Path sources) throws IOException {
    copyModel();
    // The JVM can't link a string concatenation while it boots.
    compile(
        sources,
        BASE,
        List.of(
            patch(BASE) + File.pathSeparator + sources.resolve(BASE), "-XDstringConcat=inline"));
    compile(
        sources,
        HOST,
        Stream.concat(
                EXPORTS.stream(),
                Stream.of(patch(BASE), "-cp", System.getProperty("java.class.path")))
            .toList());
    JdkRewriter.patch(folder);
  }

  /// Adds Labrys's own classes of the model to the JDK.
  private void copyModel() throws IOException {
    try (FileSystem jar = Files.isDirectory(code()) ? null : FileSystems.newFileSystem(code())) {
      Path root = jar == null ? code() : jar.getPath("/");
      try (Stream<Path> files = Files.walk(root.resolve(MODEL.replace('.', '/')))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = folder.resolve(BASE).resolve(root.relativize(file).toString());
          Files.createDirectories(copy.resolveSibling(""));
          Files.copy(file, copy);
        }
      }
    }
  }

  private void compile(Path sources, String part, List<String> options) throws IOException {
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(
        List.of("-proc:none", "-implicit:none", "-d", folder.resolve(part).toString()));
    try (Stream<Path> files = Files.walk(sources.resolve(part))) {
      files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
    }
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    if (ToolProvider.findFirst("javac")
            .orElseThrow(() -> new IOException("this Java runtime has no compiler"))
            .run(writer, writer, arguments.toArray(String[]::new))
        != 0) {
      throw new IOException("the runtime does not compile with this JDK:\n" + output);
    }
  }

  /// Writes the rewritten classes of a program to the folder `rewritten`.
  public void rewrite(JavaCommand program, Path rewritten) throws IOException {
    ProgramRewriter.rewrite(program.classPath(), folder, rewritten.resolve(JAR));
  }

  /// Returns the command of a child process that hosts a [rewritten][#rewrite] program.
  public List<String> command(JavaCommand program, Path rewritten) {
    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    JdkRewriter.MODULES.stream().map(this::patch).forEach(command::add);
    command.add(
        "--add-exports=java.base/jdk.internal.sim=" + String.join(",", JdkRewriter.MODULES));
    Stream.of(EXPORTS, OPTIONS, program.options()).forEach(command::addAll);
    String classPath =
        Stream.concat(
                Stream.of(rewritten.resolve(JAR), folder.resolve(HOST)),
                program.classPath().stream())
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    command.addAll(
        List.of(
            "-cp",
            classPath,
            "dev.labrys.simulator.jvm.host.Launcher",
            folder.resolve(HOST).toString()));
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .forEach(entry -> command.add(Path.of(entry).toAbsolutePath().toString()));
    return command;
  }

  private String patch(String module) {
    return "--patch-module=" + module + "=" + folder.resolve(module);
  }
}
