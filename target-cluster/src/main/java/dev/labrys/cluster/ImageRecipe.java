package dev.labrys.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Describes how to obtain the container image of a system.
public sealed interface ImageRecipe {

  /// Returns the recipe for an image name, or for the absolute path of a Dockerfile.
  static ImageRecipe of(String image) {
    return image.startsWith("/") ? new Dockerfile(Path.of(image)) : new Existing(image);
  }

  /// Makes `image` absolute if it is a path, which starts with `.` or `/`. A folder stands for the
  /// file `Dockerfile` in it.
  static String resolve(String image, Path folder) {
    if (!image.startsWith(".") && !image.startsWith("/")) {
      return image;
    }
    Path path = folder.resolve(image).toAbsolutePath().normalize();
    return (Files.isDirectory(path) ? path.resolve("Dockerfile") : path).toString();
  }

  /// An image built from a Dockerfile, whose folder is the build context.
  record Dockerfile(Path file) implements ImageRecipe {}

  /// An empty image, into which the programs of this machine and the [files of the
  /// program][Program.Portable#hostPaths] are mounted.
  record HostPrograms() implements ImageRecipe {}

  /// An existing image, pulled if necessary.
  record Existing(String name) implements ImageRecipe {}

  /// An image built from Java classes, which are on the image's default class path.
  ///
  /// @param repository the image name without its tag, starting with `localhost/`
  /// @param base an image with a Java runtime; empty to use one that needs no download
  /// @param classPath the JAR files and class folders
  record Classes(String repository, String base, List<Path> classPath) implements ImageRecipe {
    public Classes {
      classPath = List.copyOf(classPath);
    }
  }
}
