package dev.labrys.harness.systemfile;

import dev.labrys.cluster.host.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// An SDK that a project keeps in the directory `.labrys` beside its system file, so that a fresh
/// clone compiles without Labrys. Git ignores the rest of that directory, such as a link to the
/// launcher.
enum VendoredSdk {
  GO,
  RUST,
  PYTHON,
  JAVA;

  private static final String IGNORED = "/*\n!/.gitignore\n!/sdk\n!/labrys-sdk.jar\n__pycache__\n";

  static Path directory(Path systemFile) {
    return systemFile.resolveSibling(".labrys");
  }

  /// Makes the copy match this installation. Writes nothing if it does.
  void update(Path systemFile) throws IOException {
    Path directory = directory(systemFile);
    try {
      write(directory.resolve(".gitignore"), IGNORED.getBytes(StandardCharsets.US_ASCII));
      if (this == JAVA) {
        write(directory.resolve(JavaSdk.JAR), Files.readAllBytes(Builds.javaSdk()));
      } else {
        Path sdk = Path.of("sdk", name().toLowerCase(Locale.ROOT));
        mirror(Builds.sources().resolve(sdk), directory.resolve(sdk));
      }
      linkLauncher(directory.resolve("labrys"));

    } catch (FileSystemException e) {
      throw new IOException(
          "cannot update the SDK in %s; delete that directory, and make its parent writable"
              .formatted(directory),
          e);
    }
  }

  private static void mirror(Path source, Path copy) throws IOException {
    if (!Files.isDirectory(source)) {
      write(copy, Files.readAllBytes(source));
      return;
    }
    // Nothing outside of the copy may be changed through a link.
    for (Path path : List.of(copy.resolveSibling(""), copy)) {
      if (Files.isSymbolicLink(path)) {
        Files.delete(path);
      }
    }
    for (String name : FileTrees.names(Files.createDirectories(copy))) {
      if (!Files.exists(source.resolve(name)) && !name.equals("__pycache__")) {
        FileTrees.delete(copy.resolve(name));
      }
    }
    for (String name : FileTrees.names(source)) {
      mirror(source.resolve(name), copy.resolve(name));
    }
  }

  private static void write(Path file, byte[] content) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        || !Arrays.equals(Files.readAllBytes(file), content)) {
      Files.createDirectories(file.resolveSibling(""));
      Files.move(Files.write(successor(file), content), file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void linkLauncher(Path link) throws IOException {
    // It is null if Labrys is being used as a library.
    String home = System.getProperty("labrys.home");
    if (home != null) {
      Path released = Path.of(home, "bin/labrys");
      Path target = Files.exists(released) ? released : Path.of(home, "labrys");
      if (!Files.isSymbolicLink(link) || !Files.readSymbolicLink(link).equals(target)) {
        Files.move(
            Files.createSymbolicLink(successor(link), target),
            link,
            StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  /// Returns the temporary path for the new contents of `file`. Another command may be reading the
  /// file, so it is replaced in one step.
  private static Path successor(Path file) {
    return file.resolveSibling("next-" + ProcessHandle.current().pid());
  }
}
