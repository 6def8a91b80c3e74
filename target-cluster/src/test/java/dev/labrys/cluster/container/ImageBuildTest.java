package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.ContainerConfig;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.host.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("night-clusters")
@Timeout(120)
final class ImageBuildTest {
  private static final String NAME = "localhost/labrys-test:build";

  @TempDir private Path folder;

  @Test
  void rebuildsImageAfterChange() throws IOException {
    Engine engine = Engine.find();
    ImageBuild images = new ImageBuild(engine);
    Path classes = Files.createDirectory(folder.resolve("classes"));
    Path jar = Files.writeString(folder.resolve("a.jar"), "first");
    Files.writeString(classes.resolve("A.class"), "first");
    List<Path> classPath = List.of(jar, classes);
    try {
      String first = ensure(engine, images, classPath);
      assertThat(ensure(engine, images, classPath)).isEqualTo(first);

      Files.writeString(classes.resolve("A.class"), "other");
      String other = ensure(engine, images, classPath);

      assertThat(other).isNotEqualTo(first);
      assertThat(Engine.hasImage(engine.client(), first)).isFalse();
      assertThat(engine.client().inspectImageCmd(NAME).exec().getConfig())
          .extracting(ContainerConfig::getEnv)
          .asInstanceOf(InstanceOfAssertFactories.ARRAY)
          .contains("CLASSPATH=/app/0-a.jar:/app/1-classes");
    } finally {
      engine.client().removeImageCmd(NAME).exec();
    }
  }

  private static String ensure(Engine engine, ImageBuild images, List<Path> classPath)
      throws IOException {
    return id(engine, images.ensure(NAME, ImageBuild.LOCAL_BASE, classPath));
  }

  private static String id(Engine engine, Image image) {
    return String.valueOf(engine.client().inspectImageCmd(image.name()).exec().getId());
  }

  @Test
  void neverPullsLocallyBuiltBase() throws IOException {
    ImageBuild images = new ImageBuild(Engine.find());

    assertThatThrownBy(() -> images.ensure(NAME, "localhost/labrys-test:absent", List.of()))
        .isInstanceOf(ContainersUnavailable.class)
        .hasMessageContaining("build it first, or use " + ImageBuild.LOCAL_BASE);
    assertThatThrownBy(() -> images.ensure("labrys-test", ImageBuild.LOCAL_BASE, List.of()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void defaultBaseNeedsNoPull() throws IOException {
    Engine engine = Engine.find();

    String base = new ImageBuild(engine).base();

    assertThat(base.equals(ImageBuild.LOCAL_BASE) || engine.hasImage(base)).isTrue();
  }

  @Test
  void buildsADockerfileThatNeedsBuildKit(@TempDir Path folder) throws IOException {
    Path dockerfile =
        Files.writeString(
            folder.resolve("Dockerfile"), "FROM scratch\nCOPY --chmod=755 Dockerfile /\n");

    Image image = new ImageBuild(Engine.find()).ensure(new ImageRecipe.Dockerfile(dockerfile));

    assertThat(ExternalCommand.run("docker", "image", "rm", image.name())).contains("Untagged");
  }
}
