package dev.labrys.nemesis.toxiproxy.toxic;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Tests each toxic deterministically, with a manual clock.
final class StageTest {
  private static final long MILLI = 1_000_000;
  private static final long AMPLE = 1L << 40;

  private final Pipe in = new Pipe();
  private final Outlet out = new Outlet(new Pipe(), AMPLE);

  private static Stage stage(ToxicType type, Object... attributes) {
    Map<String, Long> values = new LinkedHashMap<>(type.defaultAttributes().values());
    for (int i = 0; i < attributes.length; i += 2) {
      values.put((String) attributes[i], ((Integer) attributes[i + 1]).longValue());
    }
    return type.stage(
        new Attributes(values, type.defaultAttributes().strings()), new SplittableRandom(1));
  }

  private void feed(String text, long atMillis) {
    in.put(Chunk.copyOf(StandardCharsets.UTF_8.encode(text), atMillis * MILLI));
  }

  /// Returns the output so far, with a bar between chunks and a period for EOF.
  private String output() {
    StringBuilder text = new StringBuilder();
    while (!out.pipe().isEmpty()) {
      text.append(text.isEmpty() ? "" : "|");
      text.append(StandardCharsets.UTF_8.decode(out.pipe().take().bytes()));
    }
    return text.append(out.pipe().isEnded() ? "." : "").toString();
  }

  @Test
  void latencyPreservesChunkSpacing() {
    Stage latency = stage(ToxicType.LATENCY, "latency", 10);
    feed("a", 0);
    feed("b", 7);
    in.end(7 * MILLI);

    long first = latency.flow(in, out, 9 * MILLI);
    String early = output();
    long second = latency.flow(in, out, 10 * MILLI);
    String then = output();
    latency.flow(in, out, 17 * MILLI);

    assertThat(first).isEqualTo(10 * MILLI);
    assertThat(early).isEmpty();
    assertThat(second).isEqualTo(17 * MILLI);
    assertThat(then).isEqualTo("a");
    assertThat(output()).isEqualTo("b.");
  }

  @Test
  void latenciesAddUpEvenIfPolledLate() {
    Stage first = stage(ToxicType.LATENCY, "latency", 10);
    Stage second = stage(ToxicType.LATENCY, "latency", 20);
    Pipe between = new Pipe();
    feed("a", 0);

    first.flow(in, new Outlet(between, AMPLE), 13 * MILLI);

    assertThat(second.flow(between, out, 13 * MILLI)).isEqualTo(30 * MILLI);
  }

  @Test
  void jitterStaysWithinItsBoundsAndVaries() {
    LinkedHashMap<Long, Boolean> deadlines = new LinkedHashMap<>();
    for (int seed = 0; seed < 100; seed++) {
      Attributes attributes = new Attributes(Map.of("latency", 10L, "jitter", 4L), Map.of());
      Pipe pipe = new Pipe();
      pipe.put(Chunk.copyOf(StandardCharsets.UTF_8.encode("x"), 0));
      deadlines.put(new Latency(attributes, new SplittableRandom(seed)).flow(pipe, out, 0), true);
    }

    assertThat(deadlines.keySet()).hasSizeGreaterThan(50).allMatch(due -> due >= 6 * MILLI);
    assertThat(deadlines.keySet())
        .allMatch(due -> due < 14 * MILLI)
        .anyMatch(due -> due < 8 * MILLI);
  }

  @Test
  void treatsNegativeLatencyAsZero() {
    feed("a", 5);

    stage(ToxicType.LATENCY, "latency", -10).flow(in, out, 5 * MILLI);

    assertThat(output()).isEqualTo("a");
  }

  @Test
  void updateReleasesCurrentChunk() {
    Stage latency = stage(ToxicType.LATENCY, "latency", 10);
    feed("a", 0);
    feed("b", 0);
    latency.flow(in, out, 0);

    latency.beforeUpdate(in, out);

    assertThat(output()).isEqualTo("a");
    assertThat(in.isEmpty()).isFalse();
  }

  @Test
  void delayAppliesToClose() {
    Stage delay = stage(ToxicType.DELAY, "delay", 10);
    feed("a", 0);
    in.end(7 * MILLI);

    delay.flow(in, out, 10 * MILLI);
    String then = output();
    long end = delay.flow(in, out, 16 * MILLI);
    delay.flow(in, out, 17 * MILLI);

    assertThat(then).isEqualTo("a");
    assertThat(end).isEqualTo(17 * MILLI);
    assertThat(output()).isEqualTo(".");
  }

  @Test
  void delayUsesTheConfiguredBufferSize() {
    assertThat(stage(ToxicType.DELAY, "buffer", 5).capacity()).isEqualTo(5);
    assertThat(stage(ToxicType.DELAY).capacity()).isEqualTo(1 << 26);
  }

  @Test
  void bandwidthDelaysChunkByTransmissionTime() {
    Stage bandwidth = stage(ToxicType.BANDWIDTH, "rate", 2);
    feed("0123456789", 0);

    long due = bandwidth.flow(in, out, 3 * MILLI);
    bandwidth.flow(in, out, 8 * MILLI);

    assertThat(due).isEqualTo(8 * MILLI);
    assertThat(output()).isEqualTo("0123456789");
  }

  @Test
  void bandwidthTrickles() {
    Stage bandwidth = stage(ToxicType.BANDWIDTH, "rate", 1);
    feed("x".repeat(250), 0);
    in.end(0);

    bandwidth.flow(in, out, 0);
    bandwidth.flow(in, out, 100 * MILLI);
    String first = output();
    bandwidth.flow(in, out, 200 * MILLI);
    String second = output();
    bandwidth.flow(in, out, 250 * MILLI);

    assertThat(first).hasSize(100);
    assertThat(second).hasSize(100);
    assertThat(output()).isEqualTo("x".repeat(50) + ".");
  }

  @Test
  void bandwidthCompensatesForLateWakeups() {
    Stage bandwidth = stage(ToxicType.BANDWIDTH, "rate", 1);
    feed("x".repeat(20), 0);
    feed("y".repeat(20), 0);
    bandwidth.flow(in, out, 0);

    long second = bandwidth.flow(in, out, 25 * MILLI);

    assertThat(second).isEqualTo(40 * MILLI);
  }

  @Test
  void zeroBandwidthRetainsDataAcrossUpdate() {
    for (int rate : new int[] {0, -5}) {
      Stage bandwidth = stage(ToxicType.BANDWIDTH, "rate", rate);
      feed("a", 0);
      in.end(0);

      long due = bandwidth.flow(in, out, 1000 * MILLI);
      bandwidth.beforeUpdate(in, out);

      assertThat(due).isEqualTo(Stage.NEVER);
      assertThat(output()).isEmpty();
    }
  }

  @Test
  void slowCloseDelaysOnlyClose() {
    Stage slow = stage(ToxicType.SLOW_CLOSE, "delay", 10);
    feed("a", 0);

    slow.flow(in, out, 0);
    String before = output();
    in.end(5 * MILLI);
    long due = slow.flow(in, out, 5 * MILLI);
    slow.flow(in, out, 14 * MILLI);
    String early = output();
    slow.flow(in, out, 15 * MILLI);

    assertThat(before).isEqualTo("a");
    assertThat(due).isEqualTo(15 * MILLI);
    assertThat(early).isEmpty();
    assertThat(output()).isEqualTo(".");
  }

  @Test
  void timeoutRestartsOnDiscardedData() {
    Stage timeout = stage(ToxicType.TIMEOUT, "timeout", 10);

    long first = timeout.flow(in, out, 0);
    feed("a", 4);
    long second = timeout.flow(in, out, 4 * MILLI);
    long third = timeout.flow(in, out, 13 * MILLI);
    String early = output();
    timeout.flow(in, out, 14 * MILLI);

    assertThat(first).isEqualTo(10 * MILLI);
    assertThat(second).isEqualTo(14 * MILLI);
    assertThat(third).isEqualTo(14 * MILLI);
    assertThat(early).isEmpty();
    assertThat(output()).isEqualTo(".");
  }

  @Test
  void zeroTimeoutNeverExpires() {
    Stage timeout = stage(ToxicType.TIMEOUT);
    feed("a", 0);

    assertThat(timeout.flow(in, out, 0)).isEqualTo(Stage.NEVER);
    assertThat(output()).isEmpty();
    in.end(0);
    timeout.flow(in, out, 0);
    assertThat(output()).isEqualTo(".");
  }

  @Test
  void slicerBoundsChunkSize() {
    Stage slicer = stage(ToxicType.SLICER, "average_size", 4, "size_variation", 1);
    feed("abcdefghijklmnopqrstuvwxyz", 0);
    feed("short", 0);

    slicer.flow(in, out, 0);

    String pieces = output();
    assertThat(pieces.replace("|", "")).isEqualTo("abcdefghijklmnopqrstuvwxyzshort");
    assertThat(pieces.split("\\|", -1)).allMatch(piece -> piece.length() <= 5);
    assertThat(pieces).endsWith("|short");
  }

  @Test
  void slicerPausesAfterEachChunk() {
    Stage slicer = stage(ToxicType.SLICER, "average_size", 2, "delay", 7);
    feed("abcd", 0);
    in.end(0);

    long first = slicer.flow(in, out, 0);
    String one = output();
    long second = slicer.flow(in, out, 7_000);
    String two = output();
    slicer.flow(in, out, 14_000);

    assertThat(first).isEqualTo(7_000);
    assertThat(one).isEqualTo("ab");
    assertThat(second).isEqualTo(14_000);
    assertThat(two).isEqualTo("cd");
    assertThat(output()).isEqualTo(".");
  }

  @Test
  void slicerAcceptsAnyAttributeValues() {
    int[][] numbers = {
      {0, 0}, {-1, -1}, {10, 100}, {1, Integer.MAX_VALUE}, {Integer.MAX_VALUE, Integer.MAX_VALUE}
    };
    for (int[] number : numbers) {
      Stage slicer =
          stage(ToxicType.SLICER, "average_size", number[0], "size_variation", number[1]);
      feed("x".repeat(1000), 0);

      slicer.flow(in, out, 0);

      assertThat(output().replace("|", "")).hasSize(1000);
    }
  }

  @Test
  void limitDataClosesAtExactByteCount() {
    Stage limit = stage(ToxicType.LIMIT_DATA, "bytes", 5);
    feed("abc", 0);
    feed("defg", 0);

    limit.flow(in, out, 0);

    assertThat(output()).isEqualTo("abc|de.");
    assertThat(in.isEmpty()).isTrue();
  }

  @Test
  void zeroDataLimitClosesOnFirstData() {
    Stage limit = stage(ToxicType.LIMIT_DATA);

    limit.flow(in, out, 0);
    String before = output();
    feed("a", 0);
    limit.flow(in, out, 0);

    assertThat(before).isEmpty();
    assertThat(output()).isEqualTo(".");
  }

  @Test
  void limitDataKeepsCountAfterUpdate() {
    Stage limit = stage(ToxicType.LIMIT_DATA, "bytes", 5);
    feed("abc", 0);
    limit.flow(in, out, 0);
    Stage updated = stage(ToxicType.LIMIT_DATA, "bytes", 4);
    updated.inheritState(limit);
    feed("def", 0);

    updated.flow(in, out, 0);

    assertThat(output()).isEqualTo("abc|d.");
  }

  @Test
  void resetPeerWaitsForTheFirstData() {
    Stage reset = stage(ToxicType.RESET_PEER, "timeout", 10);

    long before = reset.flow(in, out, 0);
    feed("a", 5);
    long due = reset.flow(in, out, 5 * MILLI);
    boolean early = out.pipe().isReset();
    reset.flow(in, out, 15 * MILLI);

    assertThat(before).isEqualTo(Stage.NEVER);
    assertThat(due).isEqualTo(15 * MILLI);
    assertThat(early).isFalse();
    assertThat(out.pipe().isReset()).isTrue();
  }

  @Test
  void holdBuffersDataAndClose() {
    Stage hold = stage(ToxicType.HOLD);
    feed("a", 0);
    in.end(0);

    assertThat(hold.flow(in, out, 1000 * MILLI)).isEqualTo(Stage.NEVER);
    assertThat(output()).isEmpty();
    assertThat(in.isEmpty()).isFalse();
    assertThat(in.isFull(hold.capacity())).isTrue();
  }

  @Test
  void blackholeDiscardsDataAndClose() {
    Stage blackhole = stage(ToxicType.BLACKHOLE);
    feed("a", 0);
    in.end(0);

    blackhole.flow(in, out, 0);

    assertThat(output()).isEmpty();
    assertThat(in.isEmpty()).isTrue();
    assertThat(blackhole.hasDroppedData()).isTrue();
  }

  @Test
  void waitsForDownstreamCapacity() {
    for (ToxicType type : ToxicType.values()) {
      Pipe narrow = new Pipe();
      narrow.put(Chunk.copyOf(StandardCharsets.UTF_8.encode("full"), 0));
      Pipe full = new Pipe();
      full.put(Chunk.copyOf(StandardCharsets.UTF_8.encode("a"), 0));

      stage(type).flow(full, new Outlet(narrow, Stage.ONE_CHUNK), 0);

      assertThat(narrow.take().size()).as(type.word()).isEqualTo(4);
      assertThat(narrow.isEmpty()).as(type.word()).isTrue();
    }
  }

  @Test
  void overflowingDelayNeverExpires() {
    assertThat(Stage.after(5, Long.MAX_VALUE)).isEqualTo(Stage.NEVER);
    assertThat(Stage.after(5, -1)).isEqualTo(5);
    assertThat(Stage.after(5, 1)).isEqualTo(1_000_005);
  }
}
