package dev.labrys.cluster.container;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// An empty image whose containers run the programs of this machine, which are mounted read-only.
/// It serves any system that runs as processes, and needs no download.
final class HostImage {

  /// The data folder is not `/data`, because that may be the parent of a mounted folder.
  static final Image IMAGE = new Image("localhost/labrys-host:1", Path.of("/var/lib/labrys"));

  /// The entries of `/etc` that programs and their symbolic links commonly refer to.
  private static final String CONFIGURATION =
      "{alternatives,ld.so.cache,ld-musl*,java*,python*,ssl,pki,crypto-policies}";

  private HostImage() {}

  /// Builds the image if it is missing.
  static Image ensure(Engine engine, ImageBuild images) throws IOException {
    if (!engine.isLocal() || !System.getProperty("os.name").equals("Linux")) {
      throw new ContainersUnavailable(
          "containers can run the programs of this machine only with a local engine on Linux:"
              + " specify an image with --image");
    }
    ScratchImage.ensure(images, IMAGE.name(), "host.Dockerfile", new Fingerprint(), _ -> {});
    return IMAGE;
  }

  /// Returns the system's programs and libraries. `/sbin` is omitted, because the engine mounts its
  /// init process there.
  static Set<Path> paths() throws IOException {
    Set<Path> paths = new TreeSet<>();
    Stream.of("/usr", "/bin", "/lib", "/lib64").map(Path::of).forEach(paths::add);
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(Path.of("/etc"), CONFIGURATION)) {
      entries.forEach(paths::add);
    }
    paths.removeIf(path -> !Files.exists(path));
    return paths;
  }

  /// Returns the variables with which programs are found and run as on this machine.
  static Map<String, String> environment() {
    Map<String, String> environment = new TreeMap<>(System.getenv());
    environment.keySet().retainAll(Set.of("PATH", "LD_LIBRARY_PATH", "JAVA_HOME", "LANG"));
    return environment;
  }
}
