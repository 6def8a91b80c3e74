package dev.labrys.cluster.container;

import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.InspectImageResponse;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/// Builds images of programs if they are missing or outdated.
///
/// Nothing is pulled unless the user specifies a missing image whose name does not start with
/// `localhost/`.
public final class ImageBuild {

  /// The standard base image for Java programs.
  public static final String OFFICIAL_BASE = "eclipse-temurin:25-jre";

  /// A base image built from the running JDK and the host's shared libraries.
  public static final String LOCAL_BASE = "localhost/labrys-jre:25";

  private static final int MAX_TAG = 100;
  private static final int BUILD_HOURS = 1;

  /// The Dockerfiles that this process has built, so that all its runs test the same image.
  private static final Set<Path> BUILT = new HashSet<>();

  private final Engine engine;

  public ImageBuild(Engine engine) {
    this.engine = engine;
  }

  /// Returns the image for a recipe, building or pulling it if necessary.
  ///
  /// @throws ContainersUnavailable if it is missing and can be neither built nor pulled
  public Image ensure(ImageRecipe recipe) throws IOException {
    return switch (recipe) {
      case ImageRecipe.Existing(String name) -> ensureExisting(name, "build it first");
      case ImageRecipe.Dockerfile(Path file) -> ensureBuilt(file);
      case ImageRecipe.HostPrograms _ -> HostImage.ensure(engine, this);
      case ImageRecipe.Classes(String repository, String desired, List<Path> classPath) -> {
        String base = desired.isEmpty() ? base() : desired;
        if (ImageRecipe.of(base) instanceof ImageRecipe.Dockerfile(Path file)) {
          base = ensureBuilt(file).name();
        }
        yield ensure(repository + ":" + tag(base), base, classPath);
      }
    };
  }

  /// Identifies the contents of the image of a recipe: by its registry digest, or else its ID. An
  /// image that Labrys assembles is identified by its fingerprint, which is the same on every
  /// machine. Empty for an image without programs.
  public Optional<String> identify(ImageRecipe recipe, Image image) throws IOException {
    Optional<InspectImageResponse> found = inspect(image.name());
    return switch (recipe) {
      case ImageRecipe.Existing _, ImageRecipe.Dockerfile _ -> Optional.of(identify(image.name()));
      case ImageRecipe.Classes _ ->
          found.flatMap(ImageBuild::fingerprint).map(text -> image.name() + " " + text);
      case ImageRecipe.HostPrograms _ -> Optional.empty();
    };
  }

  /// Identifies an image by its registry digest, or else its ID.
  String identify(String name) throws IOException {
    Optional<InspectImageResponse> found = inspect(name);
    return found
        .map(InspectImageResponse::getRepoDigests)
        .flatMap(digests -> digests.stream().findFirst())
        .or(() -> found.map(local -> name + " " + local.getId()))
        .orElse(name);
  }

  private Image ensureBuilt(Path dockerfile) throws IOException {
    if (!Files.isRegularFile(dockerfile)) {
      throw new ContainersUnavailable("the Dockerfile %s does not exist".formatted(dockerfile));
    }
    String name =
        "localhost/labrys-built:"
            + new Fingerprint().add(dockerfile.toString()).text().substring(0, 12);
    synchronized (BUILT) {
      if (!BUILT.contains(dockerfile)) {
        build(dockerfile, name);
        BUILT.add(dockerfile);
      }
    }
    return Image.of(name);
  }

  /// Builds a user's Dockerfile. Only Docker's own command speaks to BuildKit, which features such
  /// as `RUN --mount` need, so the engine's older builder is used only without that command.
  private void build(Path dockerfile, String name) throws IOException {
    if (ExternalCommand.find("docker").isEmpty()) {
      Engine.callWithOwnTimeout(
          "build " + dockerfile,
          () -> await(engine.client().buildImageCmd(dockerfile.toFile()), name));
      return;
    }
    ProcessBuilder command =
        ExternalCommand.builder(
            List.of(
                "docker",
                "build",
                "--tag",
                name,
                "--file",
                dockerfile.toString(),
                dockerfile.resolveSibling("").toString()));
    command.environment().put("DOCKER_HOST", engine.toString());
    try {
      String _ =
          new ExternalCommand(command)
              .mergingErrors()
              .timeout(Duration.ofHours(BUILD_HOURS))
              .output();
    } catch (IOException e) {
      throw new IOException(
          "cannot build %s: %s".formatted(dockerfile, ExternalCommand.cause(e)), e);
    }
  }

  /// Derives the tag from the base image, so that images on different bases do not replace each
  /// other.
  private static String tag(String base) {
    String tag = base.replaceAll("[^A-Za-z0-9_.-]", "-");
    return base.equals(LOCAL_BASE)
        ? "dev"
        : "on-" + tag.substring(Math.max(0, tag.length() - MAX_TAG));
  }

  /// Returns a base image that needs no download: the official one if present, otherwise the local
  /// one.
  String base() throws IOException {
    return engine.hasImage(OFFICIAL_BASE) ? OFFICIAL_BASE : LOCAL_BASE;
  }

  /// Returns the image of a Java program, which is built if necessary. Its classes are on the
  /// default class path, and its working folder is `/data`.
  ///
  /// @param name the image name, starting with `localhost/`
  /// @param base an image with Java
  /// @param classPath the files and folders of the program
  /// @throws ContainersUnavailable if the base is a missing `localhost/` image other than
  ///   [#LOCAL_BASE]
  public Image ensure(String name, String base, List<Path> classPath) throws IOException {
    requireLocal(name);
    String dockerfile = resource("Dockerfile");
    Fingerprint fingerprint = new Fingerprint().add(ensureBase(base)).add(dockerfile);
    for (Path entry : classPath) {
      fingerprint.add(entry);
    }
    String desired = fingerprint.text();
    if (!isCurrent(name, desired)) {
      Map<String, Path> files = new LinkedHashMap<>();

      for (Path entry : classPath) {
        files.put("/app/%d-%s".formatted(files.size(), entry.getFileName()), entry);
      }
      build(
          name,
          dockerfile,
          desired,
          files,
          Map.of("BASE", base, "CLASS_PATH", String.join(":", files.keySet())));
    }
    return Image.of(name);
  }

  /// Returns an existing image, pulling it if necessary.
  ///
  /// @throws ContainersUnavailable if it is a missing `localhost/` image
  private Image ensureExisting(String name, String advice) throws IOException {
    Image image = Image.of(name);
    if (!engine.hasImage(name)) {
      if (image.isLocal()) {
        throw new ContainersUnavailable(
            "the engine at %s has no image %s, and localhost/ images are never pulled: %s"
                .formatted(engine, name, advice));
      }
      Engine.callWithOwnTimeout(
          "download " + name, () -> new RemoteDockerImage(DockerImageName.parse(name)).get());
    }
    return image;
  }

  private static void requireLocal(String name) {
    if (!Image.of(name).isLocal()) {
      throw new IllegalArgumentException("image name must start with localhost/: " + name);
    }
  }

  /// Builds or downloads the base if it is missing.
  ///
  /// @return the ID of the base
  private String ensureBase(String base) throws IOException {
    if (base.equals(LOCAL_BASE)) {
      JavaBase.ensure(this);
    } else {
      ensureExisting(base, "build it first, or use " + LOCAL_BASE);
    }
    return id(base)
        .orElseThrow(
            () -> new IOException("the image %s was removed concurrently".formatted(base)));
  }

  private Optional<InspectImageResponse> inspect(String name) throws IOException {
    return Engine.lookUp(
        "inspect the image " + name, () -> engine.client().inspectImageCmd(name).exec());
  }

  /// Returns whether the image exists and has this fingerprint.
  boolean isCurrent(String name, String fingerprint) throws IOException {
    return inspect(name).flatMap(ImageBuild::fingerprint).filter(fingerprint::equals).isPresent();
  }

  private static Optional<String> fingerprint(InspectImageResponse image) {
    return Optional.ofNullable(image.getConfig())
        .map(config -> config.getLabels())
        .map(labels -> labels.get(Fingerprint.LABEL));
  }

  /// Builds an image, and removes the previous one of the same name. The context is sent
  /// uncompressed, because compressing it takes longer than the build.
  ///
  /// @param files the file or folder for each path in the build context
  void build(
      String name,
      String dockerfile,
      String fingerprint,
      Map<String, Path> files,
      Map<String, String> arguments)
      throws IOException {
    Optional<String> previousId = id(name);
    Path folder = new TemporaryFolders().create("context");
    try {
      Path context = folder.resolve("context.tar");
      try (TarArchiveOutputStream out =
          new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(context)))) {
        out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        out.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        Transferable.of(dockerfile).transferTo(out, "Dockerfile");
        files.forEach((path, file) -> MountableFile.forHostPath(file).transferTo(out, path));
      }
      try (InputStream in = Files.newInputStream(context)) {
        BuildImageCmd command =
            engine.client().buildImageCmd(in).withLabels(Map.of(Fingerprint.LABEL, fingerprint));
        arguments.forEach(command::withBuildArg);
        Engine.callWithOwnTimeout("build the image " + name, () -> await(command, name));
      }
    } finally {
      FileTrees.delete(folder);
    }
    if (!previousId.equals(id(name))) {
      previousId.ifPresent(this::remove);
    }
  }

  private Optional<String> id(String name) throws IOException {
    return inspect(name).map(InspectImageResponse::getId);
  }

  private static String await(BuildImageCmd build, String name) {
    return build
        .withTags(Set.of(name))
        .withForcerm(true)
        .start()
        .awaitImageId(BUILD_HOURS, TimeUnit.HOURS);
  }

  private void remove(String id) {
    try {
      Engine.call("remove the image " + id, engine.client().removeImageCmd(id)::exec);
    } catch (IOException e) {
      // A container still uses the old image, so leave it.
      return;
    }
  }

  static String resource(String name) throws IOException {
    try (InputStream in = ImageBuild.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("the resource %s is missing".formatted(name));
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
