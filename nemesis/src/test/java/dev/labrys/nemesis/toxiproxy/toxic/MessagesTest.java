package dev.labrys.nemesis.toxiproxy.toxic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.nemesis.toxiproxy.internal.Limits;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests message toxics deterministically, with a manual clock.
final class MessagesTest {
  private static final long MILLI = 1_000_000;
  private static final int ALWAYS = 1_000_000;

  private final Pipe in = new Pipe();
  private final Outlet out = new Outlet(new Pipe(), 1L << 40);

  private static Messages messages(String framing, Object... attributes) {
    Map<String, Long> values = new HashMap<>(ToxicType.MESSAGES.defaultAttributes().values());
    for (int i = 0; i < attributes.length; i += 2) {
      values.put((String) attributes[i], ((Integer) attributes[i + 1]).longValue());
    }
    return new Messages(
        new Attributes(values, Map.of("framing", framing)), new SplittableRandom(1));
  }

  private void feed(String text, long atMillis) {
    in.put(Chunk.copyOf(StandardCharsets.ISO_8859_1.encode(text), atMillis * MILLI));
  }

  private void feed(byte[] bytes) {
    in.put(Chunk.copyOf(ByteBuffer.wrap(bytes), 0));
  }

  /// Returns the output so far, with a period for EOF.
  private String output() {
    StringBuilder text = new StringBuilder();
    while (!out.pipe().isEmpty()) {
      text.append(StandardCharsets.ISO_8859_1.decode(out.pipe().take().bytes()));
    }
    return text.append(out.pipe().isEnded() ? "." : "").toString();
  }

  private byte[] outputBytes() {
    List<Byte> bytes = new ArrayList<>();
    while (!out.pipe().isEmpty()) {
      ByteBuffer chunk = out.pipe().take().bytes();
      while (chunk.hasRemaining()) {
        bytes.add(chunk.get());
      }
    }
    byte[] array = new byte[bytes.size()];
    for (int i = 0; i < array.length; i++) {
      array[i] = bytes.get(i);
    }
    return array;
  }

  private static String lines(int from, int to) {
    StringBuilder text = new StringBuilder();
    for (int i = from; i < to; i++) {
      text.append(i).append('\n');
    }
    return text.toString();
  }

  @Test
  void passesEverythingAtZeroProbability() {
    byte[] stream =
        FramingTest.join(
            FramingTest.frame(1, 2, 3),
            FramingTest.frame(4, 1, 3, 5),
            FramingTest.frame(5),
            FramingTest.frame(4, 1, 4));
    for (int size = 1; size <= stream.length; size++) {
      Messages messages = messages("labrys");
      for (int at = 0; at < stream.length; at += size) {
        feed(Arrays.copyOfRange(stream, at, Math.min(stream.length, at + size)));
        messages.flow(in, out, 0);
      }

      assertThat(outputBytes()).as("%d at a time", size).isEqualTo(stream);
    }
  }

  @Test
  void dropsAllMessagesButHandshakes() {
    byte[] hello = FramingTest.frame(1, 2, 3);
    byte[] ping = FramingTest.frame(5);
    byte[] stream =
        FramingTest.join(hello, FramingTest.frame(4, 1, 3), ping, FramingTest.frame(4, 1, 1));
    for (int size = 1; size <= stream.length; size++) {
      Messages messages = messages("labrys", "drop", ALWAYS);
      for (int at = 0; at < stream.length; at += size) {
        feed(Arrays.copyOfRange(stream, at, Math.min(stream.length, at + size)));
        messages.flow(in, out, 0);
      }

      assertThat(outputBytes()).as("%d at a time", size).isEqualTo(FramingTest.join(hello, ping));
    }
  }

  @Test
  void dropsWholeMessagesAtConfiguredRate() {
    feed(lines(0, 10_000), 0);
    in.end(0);

    messages("lines", "drop", ALWAYS / 10).flow(in, out, 0);

    List<String> left = output().lines().toList();
    assertThat(left).hasSizeBetween(8_800, 9_200).last().isEqualTo(".");
    List<Integer> numbers =
        left.subList(0, left.size() - 1).stream().map(Integer::valueOf).toList();
    assertThat(numbers).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void duplicatesMessages() {
    feed("a\nb\n", 0);
    in.end(0);

    messages("lines", "duplicate", ALWAYS).flow(in, out, 0);

    assertThat(output()).isEqualTo("a\na\nb\nb\n.");
  }

  @Test
  void reordersMessages() {
    feed(lines(0, 1_000), 0);
    in.end(0);

    messages("lines", "reorder", ALWAYS / 5).flow(in, out, 0);

    List<String> left = output().lines().filter(line -> !line.equals(".")).toList();
    List<Integer> numbers = left.stream().map(Integer::valueOf).toList();
    assertThat(numbers)
        .hasSize(1_000)
        .doesNotHaveDuplicates()
        .isNotEqualTo(numbers.stream().sorted().toList());
    for (int place = 0; place < numbers.size(); place++) {
      assertThat(Math.abs(numbers.get(place) - place)).isLessThanOrEqualTo(12);
    }
  }

  @Test
  void eventuallyDeliversMessageHeldForReordering() {
    Messages messages = messages("lines", "reorder", ALWAYS);
    feed("a\n", 0);

    long wake = messages.flow(in, out, 0);
    String early = output();
    messages.flow(in, out, 100 * MILLI);

    assertThat(wake).isEqualTo(100 * MILLI);
    assertThat(early).isEmpty();
    assertThat(output()).isEqualTo("a\n");
  }

  @Test
  void delaysMessagesIndependentlyAndClosesLast() {
    Messages messages = messages("lines", "delay", 10, "delay_max", 20);
    feed(lines(0, 100), 5);
    in.end(5 * MILLI);

    long wake = messages.flow(in, out, 14 * MILLI);
    String before = output();
    messages.flow(in, out, 18 * MILLI);
    String some = output();
    messages.flow(in, out, 25 * MILLI);
    String rest = output();

    assertThat(wake).isBetween(15 * MILLI, 18 * MILLI);
    assertThat(before).isEmpty();
    assertThat(some.lines()).hasSizeBetween(5, 60);
    assertThat(rest).endsWith(".");
    List<String> all = (some + rest).lines().filter(line -> !line.equals(".")).toList();
    assertThat(all).hasSize(100).doesNotHaveDuplicates();
    assertThat(all).isNotEqualTo(lines(0, 100).lines().toList());
  }

  @Test
  @Tag("gate")
  void blocksSenderIfTooManyMessagesAreDelayed() {
    Messages messages = messages("lines", "delay", 1_000);
    String line = "x".repeat(1 << 20) + "\n";
    for (int i = 0; i < 40; i++) {
      feed(line, 0);
    }

    messages.flow(in, out, 0);

    assertThat(in.isEmpty()).isFalse();
    assertThat(output()).isEmpty();
  }

  @Test
  void passesThroughAfterMalformedData() {
    Messages messages = messages("length:8:big", "drop", ALWAYS);
    feed("\u00ffnonsense", 0);
    feed(" more", 0);

    messages.flow(in, out, 0);

    assertThat(output()).isEqualTo("\u00ffnonsense more");
  }

  @Test
  void decodingResumesAfterAnOversizedMessage() {
    Messages messages = messages("length:4:big", "drop", ALWAYS);
    int length = Limits.MESSAGE + 1;
    ByteBuffer large = ByteBuffer.allocate(4 + length).putInt(length).rewind();
    ByteBuffer small = ByteBuffer.allocate(5).putInt(1).rewind();
    in.put(Chunk.copyOf(large.slice(0, 1_000), 0));
    messages.flow(in, out, 0);
    int atOnce = outputBytes().length;
    in.put(Chunk.copyOf(large.slice(1_000, 3 + length - 1_000), 0));
    in.put(Chunk.copyOf(large.slice(3 + length, 1), 0));
    in.put(Chunk.copyOf(small, 0));

    messages.flow(in, out, 0);

    assertThat(atOnce).isEqualTo(1_000);
    assertThat(outputBytes()).hasSize(4 + length - 1_000);
  }

  @Test
  void passesUnterminatedLine() {
    Messages messages = messages("lines", "drop", ALWAYS);
    feed("x".repeat(Limits.MESSAGE + 1), 0);
    feed("y\n", 0);

    messages.flow(in, out, 0);

    assertThat(output()).hasSize(Limits.MESSAGE + 3);
  }

  @Test
  void incompleteMessageTimesOut() {
    Messages messages = messages("lines", "drop", ALWAYS);
    feed("lost\nhal", 0);

    long wake = messages.flow(in, out, 0);
    String early = output();
    messages.flow(in, out, wake);
    String then = output();
    feed("f\nlost too\n", 2_000);
    messages.flow(in, out, 2_000 * MILLI);

    assertThat(wake).isEqualTo(1_000 * MILLI);
    assertThat(early).isEmpty();
    assertThat(then).isEqualTo("hal");
    assertThat(output()).isEqualTo("f\n");
  }

  @Test
  void flushesPartialMessageOnClose() {
    feed("lost\nhal", 0);
    in.end(0);

    messages("lines", "drop", ALWAYS).flow(in, out, 0);

    assertThat(output()).isEqualTo("hal.");
  }

  @Test
  void updateFlushesInOrderAndResumesMidMessage() {
    Messages before = messages("lines", "delay", 1_000, "delay_max", 9_000);
    feed(lines(0, 20) + "2", 0);
    before.flow(in, out, 0);

    before.beforeUpdate(in, out);
    Messages after = messages("lines", "drop", ALWAYS);
    after.inheritState(before);
    feed("0\n21\n", 0);
    after.flow(in, out, 0);

    assertThat(output()).isEqualTo(lines(0, 20));
  }
}
