package dev.labrys.cluster.container;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.host.TryAll;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An image that contains only local executables and their shared libraries, not even a shell.
/// Building it downloads nothing.
final class ScratchImage {

  /// Libraries that are loaded at run time and so are not reported by `ldd`.
  private static final List<String> RUNTIME_LIBRARIES =
      List.of("libgcc_s.so.1", "libresolv.so.2", "libnss_dns.so.2", "libnss_files.so.2");

  private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");
  private static final Pattern MISSING = Pattern.compile("(\\S+) => not found");
  private static final String NSSWITCH_CONF = "hosts: files dns\n";

  private ScratchImage() {}

  /// Builds the image if it is missing or outdated.
  ///
  /// @param resource the name of a Dockerfile resource, which copies the folder `root`
  /// @param programs the fingerprint of the programs
  /// @param contents copies the programs to the root folder of the image
  /// @throws ContainersUnavailable if such images cannot be built here
  static void ensure(
      ImageBuild images,
      String name,
      String resource,
      Fingerprint programs,
      TryAll.Operation<Path> contents)
      throws IOException {
    String dockerfile = ImageBuild.resource(resource);
    String fingerprint = programs.add(dockerfile).add(NSSWITCH_CONF).text();
    if (images.isCurrent(name, fingerprint)) {
      return;
    }
    Path folder = new TemporaryFolders().create("image");
    try {
      Path root = folder.resolve("root");
      Files.createDirectories(root.resolve("etc"));
      contents.apply(root);
      for (Path library : libraries(name, root)) {
        copy(library, root.resolve(library.toString().substring(1)));
      }
      Files.writeString(root.resolve("etc/nsswitch.conf"), NSSWITCH_CONF);
      Files.writeString(root.resolve("etc/passwd"), "root:x:0:0:root:/data:\n");
      images.build(name, dockerfile, fingerprint, Map.of("root", root), Map.of());
    } finally {
      FileTrees.delete(folder);
    }
  }

  /// Copies `file` to `copy`, following symbolic links.
  static void copy(Path file, Path copy) throws IOException {
    Files.createDirectories(copy.getParent());
    Files.copy(file.toRealPath(), copy);
  }

  /// Returns all libraries to which the programs and libraries below `root` are linked, and those
  /// loaded at run time.
  ///
  /// @param image the name of the image, for messages
  /// @throws ContainersUnavailable if a library is missing
  static NavigableSet<Path> libraries(String image, Path root) throws IOException {
    List<Path> files = FileTrees.tree(root).stream().filter(Files::isRegularFile).toList();
    List<String> command = new ArrayList<>(List.of("ldd"));
    files.stream()
        .filter(file -> file.toString().endsWith(".so") || Files.isExecutable(file))
        .forEach(file -> command.add(file.toString()));
    String lddOutput = output(image, command);
    requireAll(image, files, lddOutput);
    NavigableSet<Path> found = new TreeSet<>();
    LIBRARY.matcher(lddOutput).results().forEach(line -> found.add(Path.of(line.group(1))));
    found.removeIf(library -> library.startsWith(root));
    List<Path> folders =
        found.stream()
            .filter(library -> library.getFileName().toString().startsWith("libc."))
            .map(Path::getParent)
            .toList();
    for (Path folder : folders) {
      RUNTIME_LIBRARIES.stream().map(folder::resolve).filter(Files::exists).forEach(found::add);
    }
    return found;
  }

  /// Checks that `bundled` contains every library that `ldd` could not resolve.
  private static void requireAll(String image, List<Path> bundled, String lddOutput)
      throws ContainersUnavailable {
    Matcher line = MISSING.matcher(lddOutput);
    while (line.find()) {
      String library = line.group(1);
      if (bundled.stream().noneMatch(file -> file.endsWith(library))) {
        throw new ContainersUnavailable(
            "can't build %s because %s is missing: install it, or specify another image"
                .formatted(image, library));
      }
    }
  }

  private static String output(String image, List<String> command) throws IOException {
    ProcessBuilder builder = ExternalCommand.builder(command);
    builder.environment().put("LC_ALL", "C");
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    try {
      new ExternalCommand(builder).writeTo(output);
    } catch (ExternalCommand.FailedException e) {
      // ldd also exits with an error if one of the files is not dynamically linked.
      if (e.isTimeout()) {
        throw e;
      }
    } catch (IOException e) {
      throw new ContainersUnavailable(
          "building %s requires ldd: install it, or specify another image (%s)"
              .formatted(image, e.getMessage()));
    }
    return output.toString(StandardCharsets.UTF_8);
  }
}
