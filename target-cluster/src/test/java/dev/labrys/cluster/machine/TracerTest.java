package dev.labrys.cluster.machine;

import static dev.labrys.cluster.NodeConditions.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeConditions.Disk;
import dev.labrys.cluster.NodeConditions.Timers;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.Script;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Injects faults into a small C program, which waits in each of the ways that runtimes use.
@Tag("gate")
@Timeout(120)
// The fields are set by `start`.
@SuppressWarnings("NullAway.Init")
final class TracerTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration OBSERVATION = Duration.ofMillis(400);
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir private static Path folder;

  private final HostLease lease = HostLease.local();
  private final BlockingQueue<String> ticks = new LinkedBlockingQueue<>();
  private Process ticker;
  private Tracer tracer;

  @BeforeAll
  static void compile() throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("ticker.c"), Script.of(TracerTest.class, "ticker.c").text());
    ExternalCommand.run(
        "cc", "-std=gnu23", "-o", folder.resolve("ticker").toString(), source.toString());
  }

  private void start(String mode) throws IOException {
    ticker =
        new ProcessBuilder(folder.resolve("ticker").toString(), mode)
            .directory(folder.toFile())
            .start();
    Thread.ofPlatform().daemon().start(this::collectTicks);
    tracer =
        new Tracer(
            TracerProgram.probe(new NodeHostLocation(lease, folder)),
            () -> new MachineNode.Tracee(ticker.pid(), folder));
    awaitOffset(Duration.ZERO);
  }

  private void collectTicks() {
    try {
      ticker.inputReader().lines().forEach(ticks::add);
    } catch (UncheckedIOException _) {
      // The test has ended.
    }
  }

  @AfterEach
  void stop() throws IOException {
    ticker.destroyForcibly();
    lease.close();
  }

  private void apply(NodeConditions conditions) throws IOException {
    tracer.apply(Tracer.Request.of(conditions));
  }

  private void awaitTick(Predicate<String> test) {
    ticks.clear();
    assertThat(
            Await.untilUninterruptibly(
                LIMIT,
                () -> Stream.generate(ticks::poll).takeWhile(Objects::nonNull).anyMatch(test)))
        .isTrue();
  }

  private void awaitOffset(Duration offset) {
    awaitTick(line ->
        line.matches("\\d+")
            && Duration.between(
                        Instant.now().plus(offset), Instant.ofEpochSecond(Long.parseLong(line)))
                    .abs()
                    .compareTo(LIMIT)
                < 0);
  }

  private int countTicks() {
    ticks.clear();
    Await.sleep(OBSERVATION);
    return ticks.size();
  }

  /// The tick that was under way may arrive late.
  private void assertThatTicksHaveStopped() {
    assertThat(Await.untilUninterruptibly(LIMIT, () -> countTicks() == 0)).isTrue();
    assertThat(countTicks()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sleep", "select", "epoll", "monotonic", "wall"})
  void stallsTimersUntilHealed(String mode) throws IOException {
    start(mode);

    apply(DEFAULT.with(Timers.STALLED));
    assertThatTicksHaveStopped();

    apply(DEFAULT);
    awaitOffset(Duration.ZERO);
  }

  @Test
  void stalledProcessStillReceivesInput() throws IOException {
    start("select");
    apply(DEFAULT.with(Timers.STALLED));
    assertThatTicksHaveStopped();

    ticker.getOutputStream().write('x');
    ticker.getOutputStream().flush();

    assertThat(Await.untilUninterruptibly(LIMIT, () -> !ticks.isEmpty())).isTrue();
  }

  /// The kernel has the true time, by which each deadline would be an hour away.
  @Test
  void deadlinesFollowAClockThatIsAhead() throws IOException {
    start("wall");

    apply(DEFAULT.with(WallClock.ahead(HOUR.toNanos())));

    for (int i = 0; i < 3; i++) {
      awaitOffset(HOUR);
    }
  }

  /// By the true time, each deadline would have passed at once.
  @Test
  void deadlinesFollowAClockThatIsBehind() throws IOException {
    start("wall");
    Duration offset = Duration.ofSeconds(-1);
    apply(DEFAULT.with(WallClock.ahead(offset.toNanos())));
    awaitOffset(offset);

    long start = System.nanoTime();
    int count = countTicks();

    assertThat(count)
        .isLessThan((int) (Duration.ofNanos(System.nanoTime() - start).toMillis() / 20) + 50);
  }

  @Test
  void givesUpIfADeadlineCannotBeCorrected() throws IOException {
    start("timerfd");

    assertThatThrownBy(
            () -> {
              apply(DEFAULT.with(WallClock.ahead(-HOUR.toNanos())));
              Await.untilUninterruptibly(LIMIT, () -> tracers().findAny().isEmpty());
              apply(DEFAULT);
            })
        .hasMessageContaining("sets a kernel timer by the wall clock");
    awaitOffset(Duration.ZERO);
  }

  @Test
  void faultsHealIfTheTracerIsKilled() throws IOException {
    start("sleep");
    apply(DEFAULT.with(WallClock.ahead(HOUR.toNanos())).with(Timers.STALLED));

    assertThat(tracers().filter(ProcessHandle::destroyForcibly)).hasSize(1);

    awaitOffset(Duration.ZERO);
  }

  @Test
  void faultsHealWithTheLease() throws IOException {
    start("sleep");
    apply(DEFAULT.with(Timers.STALLED));
    assertThatTicksHaveStopped();

    lease.close();

    awaitOffset(Duration.ZERO);
  }

  private Stream<ProcessHandle> tracers() {
    return ProcessHandle.current()
        .descendants()
        .filter(process ->
            process
                .info()
                .command()
                .filter(path -> Path.of(path).startsWith(lease.folder()))
                .isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"fsync", "dsync"})
  void holdsAndFailsSyncs(String mode) throws IOException {
    start(mode);

    apply(DEFAULT.with(Disk.STALLED));
    assertThatTicksHaveStopped();
    apply(DEFAULT.with(Disk.FAILING));
    awaitTick("EIO"::equals);
    apply(DEFAULT);

    awaitOffset(Duration.ZERO);
    assertThat(tracer.takeDiskEffect()).isTrue();
  }

  @Test
  void onlyAReadOnlyDiskAffectsAProgramThatNeverSyncs() throws IOException {
    start("write");

    apply(DEFAULT.with(Disk.FAILING));
    awaitOffset(Duration.ZERO);
    assertThat(tracer.takeDiskEffect()).isFalse();

    apply(DEFAULT.with(Disk.READ_ONLY));
    awaitTick("EROFS"::equals);
    assertThat(tracer.takeDiskEffect()).isTrue();
  }
}
