package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.watch.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("night-clusters")
@Timeout(120)
@Isolated("It looks for containers of other tests, too.")
final class FailedStartTest {
  private static final Readiness NEVER = new Readiness.Line("what nobody says");

  @TempDir private Path folder;
  private Engine engine;
  private Image image;

  @BeforeEach
  void setUp() throws IOException {
    engine = Engine.find();
    image = TestImage.ensure(engine);
  }

  /// A program that exits immediately.
  static final class Broken {

    private Broken() {}

    public static void main(String... arguments) {
      System.out.println("no disk space");
      System.exit(3);
    }
  }

  @Test
  void reportsFailedNodeWithLastOutput() {
    assertThatThrownBy(() ->
            ContainerCluster.start(
                engine,
                image,
                ClusterOptions.of(folder, 2),
                TestProgram.of(Broken.class, "-Xmx64m", NEVER)))
        .isInstanceOf(IOException.class)
        .hasMessageMatching("(?s)n[12] exited with code 3 during startup.*")
        .hasMessageContaining("no disk space");
    nothingIsLeft();
  }

  @Test
  void doesNotWaitForOthersOnceNodeFails() {
    Program program = new OneFails();

    assertThatThrownBy(() ->
            ContainerCluster.start(
                engine,
                image,
                ClusterOptions.of(folder, 2).withStartTimeout(Duration.ofDays(1)),
                program))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("n2 exited with code 3");
    nothingIsLeft();
  }

  /// The first node waits, and the second fails.
  private static final class OneFails implements Program {
    private static final TestProgram WAITS =
        TestProgram.of(RecordingServer.class, "-Xmx64m", NEVER);
    private static final TestProgram FAILS = TestProgram.of(Broken.class, "-Xmx64m", NEVER);

    @Override
    public String name() {
      return "one of two";
    }

    @Override
    public List<String> ports() {
      return WAITS.ports();
    }

    @Override
    public Launch launch(NodeSetup site) {
      return (site.node().equals(NodeId.numbered(1)) ? WAITS : FAILS).launch(site);
    }
  }

  @Test
  void timesOutOnSilentNode() {
    ClusterOptions shortTimeout =
        ClusterOptions.of(folder, 1).withStartTimeout(Duration.ofMillis(100));

    assertThatThrownBy(() ->
            ContainerCluster.start(
                engine,
                image,
                shortTimeout,
                TestProgram.of(RecordingServer.class, "-Xmx64m", NEVER)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("n1 did not start within 100ms");
    nothingIsLeft();
  }

  @Test
  void reportsProgramMissingFromImage() {
    TestProgram missing = new TestProgram(List.of("no-such-program"), NEVER);

    assertThatThrownBy(
            () -> ContainerCluster.start(engine, image, ClusterOptions.of(folder, 1), missing))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("can't start n1")
        .hasMessageContaining("no-such-program");
    nothingIsLeft();
  }

  @Test
  void neverPullsLocallyBuiltImage() {
    Image absent = Image.of("localhost/labrys-test:absent");

    assertThatThrownBy(() ->
            ContainerCluster.start(
                engine, absent, ClusterOptions.of(folder, 1), TestProgram.RECORDING_SERVER))
        .isInstanceOf(ContainersUnavailable.class)
        .hasMessageContaining("has no image localhost/labrys-test:absent")
        .hasMessageContaining("build it first");
    nothingIsLeft();
  }

  private void nothingIsLeft() {
    assertThat(RunResources.runsOf(engine, ProcessHandle.current().pid())).isEmpty();
  }
}
