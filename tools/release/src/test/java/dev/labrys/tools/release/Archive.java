package dev.labrys.tools.release;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The archive under test, which is unpacked once for all tests.
final class Archive {
  static final Path FILE = Path.of(System.getProperty("labrys.archive"));
  static final String VERSION =
      FILE.getFileName().toString().replaceAll("^labrys-|-\\w+-\\w+\\.tar\\.gz$", "");
  static final String SHA256 =
      Shell.in(FILE.getParent()).output("sha256sum \"$1\"", FILE).split(" ")[0];
  private static final Path SCRATCH = unpack();

  private Archive() {}

  /// Returns the unpacked archive, which tests must not change.
  static Path home() {
    return SCRATCH.resolve("labrys-" + VERSION);
  }

  /// Returns a shell in which `java`, `javac`, `mvn` and any installed `labrys` fail.
  static Shell shellWithoutJdk(Path directory) {
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.keySet().removeIf(name -> name.matches("JAVA_HOME|LABRYS.*|GITHUB_.*"));
    environment.put("PATH", SCRATCH.resolve("no-jdk") + ":" + System.getenv("PATH"));
    // These commands are too short to benefit from the optimizing JIT compiler.
    environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
    // This shares compiled packages with the other builds.
    environment.put("GOFLAGS", "-trimpath -buildvcs=false");
    return new Shell(directory, environment);
  }

  private static Path unpack() {
    Path scratch = Path.of("target", "unpacked").toAbsolutePath();
    String script =
        """
        rm -rf "$2" && mkdir -p "$2/no-jdk"
        tar -xzf "$1" -C "$2"
        for program in java javac mvn labrys; do ln -s "$(type -P false)" "$2/no-jdk/$program"; done
        """;
    Shell.in(FILE.getParent()).output(script, FILE, scratch);
    return scratch;
  }
}
