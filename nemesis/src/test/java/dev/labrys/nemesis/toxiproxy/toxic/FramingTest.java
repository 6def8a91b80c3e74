package dev.labrys.nemesis.toxiproxy.toxic;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that streams are split into the same messages however their bytes are chunked.
final class FramingTest {
  private static Framing framing(String name) {
    return Framing.named(name).orElseThrow();
  }

  private static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /// Returns a frame of the labrys-raft protocol.
  static byte[] frame(int... payload) {
    byte[] bytes = new byte[payload.length];
    for (int i = 0; i < payload.length; i++) {
      bytes[i] = (byte) payload[i];
    }
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return ByteBuffer.allocate(8 + bytes.length)
        .putInt(bytes.length)
        .putInt((int) crc.getValue())
        .put(bytes)
        .array();
  }

  static byte[] join(byte[]... parts) {
    java.io.ByteArrayOutputStream all = new java.io.ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  private static byte[] lengths(Framing framing) {
    LengthFraming length = (LengthFraming) framing;
    ByteBuffer all = ByteBuffer.allocate(1_000).order(length.order());
    for (int body : new int[] {0, 1, 77}) {
      switch (length.width()) {
        case 1 -> all.put((byte) body);
        case 2 -> all.putShort((short) body);
        case 4 -> all.putInt(body);
        default -> all.putLong(body);
      }
      all.position(all.position() + body + length.extra());
    }
    byte[] bytes = new byte[all.position()];
    all.get(0, bytes);
    return bytes;
  }

  /// Feeds a stream to the decoder in chunks of the given size, and returns the messages as text.
  private static List<String> cut(Framing.Decoder cutter, byte[] stream, int first, int others) {
    List<String> cuts = new ArrayList<>();
    int start = 0;
    int there = Math.min(first, stream.length);
    while (start < stream.length) {
      if (there == start) {
        there = Math.min(there + others, stream.length);
      }
      Framing.Frame cut = cutter.next(ByteBuffer.wrap(stream, start, there - start).slice());
      switch (cut) {
        case Framing.Pending.MORE -> {
          if (there == stream.length) {
            cuts.add("more");
            return cuts;
          }
          there = Math.min(there + others, stream.length);
        }
        case Framing.Pending.MALFORMED -> {
          cuts.add("nonsense");
          return cuts;
        }
        case Framing.Plain(long length) -> {
          cuts.add("plain " + length);
          start += (int) length;
        }
        case Framing.Message(long length) -> {
          cuts.add("message " + length);
          start += (int) length;
        }
      }
      there = Math.max(there, Math.min(start, stream.length));
    }
    return cuts;
  }

  private static void isCut(String framing, byte[] stream, String... cuts) {
    for (int first = 0; first <= stream.length; first++) {
      for (int others : new int[] {1, 7, stream.length}) {
        assertThat(cut(framing(framing).fromStart(), stream, first, others))
            .as("%d bytes and then %d at a time", first, others)
            .containsExactly(cuts);
      }
    }
  }

  @Test
  void splitsNativeProtocolIntoFrames() {
    byte[] hello = frame(1, 'h', 'i');
    byte[] vote = frame(4, 1, 1, 9, 9, 9);
    byte[] accepted = frame(4, 1, 4, 7);
    byte[] later = frame(4, 1, 99);

    isCut(
        "labrys",
        join(hello, vote, frame(5), accepted, later, frame(6), new byte[9]),
        "plain 11",
        "message 14",
        "plain 9",
        "message 12",
        "message 11",
        "plain 9",
        "nonsense");
  }

  @Test
  void splitsLines() {
    isCut(
        "lines",
        "{\"type\":\"a\"}\n\n{\"src\":[{\"type\":1}],\"body\":{\"n\":1,\"type\":\"b\"}}\r\nno json\n{\"ty"
            .getBytes(StandardCharsets.UTF_8),
        "message 13",
        "message 1",
        "message 48",
        "message 8",
        "more");
  }

  @ParameterizedTest
  @CsvSource({
    "length:1:big,1,2,78",
    "length:2:little,2,3,79",
    "length:4:big,4,5,81",
    "length:8:little,8,9,85",
    "length:4:big:8,12,13,89"
  })
  void splitsLengthPrefixedMessages(String name, String first, String second, String third) {
    isCut(
        name, lengths(framing(name)), "message " + first, "message " + second, "message " + third);
  }

  @Test
  void supportsLengthThatIncludesPrefix() {
    isCut("length:2:big:-2", new byte[] {0, 3, 'x', 0, 2}, "message 3", "message 2");
    isCut("length:2:big:-2", new byte[] {0, 1}, "nonsense");
    isCut("length:8:big", new byte[] {-1, 0, 0, 0, 0, 0, 0, 0}, "nonsense");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "labrys2", "length", "length:3:big", "length:4:mixed", "length:4:big:x"})
  void rejectsUnknownFraming(String name) {
    assertThat(Framing.named(name)).isEmpty();
  }

  @Test
  void joinsNativeProtocolMidStreamWithoutBuffering() {
    byte[] stream =
        join(frame(4, 1, 3, 0, 0, 0, 0, 0, 0, 1), frame(4, 1, 1, 9), frame(5), frame(4, 1, 2, 9));
    byte[] after = join(frame(4, 1, 5), frame(4, 1, 6));
    for (int missed = 1; missed < 18; missed++) {
      byte[] rest =
          java.util.Arrays.copyOfRange(join(stream, after), missed, 18 + 12 + 9 + 12 + 22);
      for (int others : new int[] {1, 3, 50}) {
        List<String> cuts = cut(framing("labrys").midStream().orElseThrow(), rest, 40, others);

        assertThat(cuts).as("without %d", missed).endsWith("message 11");
        assertThat(cuts).doesNotContain("more", "nonsense");
      }
    }
  }

  @Test
  void joinsLinesAtNextLine() {
    byte[] stream = latin("est\n{\"type\":\"a\"}\n");
    for (int first = 1; first < stream.length; first++) {
      assertThat(cut(framing("lines").midStream().orElseThrow(), stream, first, 1))
          .endsWith("message 13")
          .filteredOn(cut -> !cut.startsWith("plain"))
          .hasSize(1);
    }
  }

  @Test
  void framingWithoutMarkersCannotStartMidStream() {
    assertThat(framing("length:4:big").midStream()).isEmpty();
  }
}
