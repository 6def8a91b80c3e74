package dev.labrys.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.ServerId;
import dev.labrys.sdk.node.Output;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the recovery of a log whose second record crosses a sector boundary.
final class StorageTest {
  private static final Entry FIRST = entry(1);
  private static final Entry SECOND = entry(2);

  private final Map<String, byte[]> files = new HashMap<>();
  private byte[] log = {};

  private static Entry entry(long index) {
    return new Entry(index, 1, new Content.Command(Bytes.of("x".repeat(300))));
  }

  @BeforeEach
  void writeTwoEntries() throws WireFormatException {
    List<Output> writes = new ArrayList<>();
    new Storage(files, Configuration.NONE, _ -> {})
        .write(
            new Effect.Persist(new HardState(1, ServerId.NONE), List.of(FIRST, SECOND)),
            writes::add);
    files.put("vote", ((Output.Replace) writes.getFirst()).data());
    log = ((Output.Append) writes.getLast()).data();
  }

  private List<Entry> recover(byte[] data) throws WireFormatException {
    files.put("log", data);
    return new Storage(files, Configuration.NONE, _ -> {}).stored().entries();
  }

  @Test
  void discardsRecordThatIsCutAnywhere() throws WireFormatException {
    for (int length = log.length / 2; length < log.length; length++) {
      assertThat(recover(Arrays.copyOf(log, length))).containsExactly(FIRST);
    }
  }

  @Test
  void discardsGarbageThatIsShorterThanAnyRecord() throws WireFormatException {
    byte[] torn = Arrays.copyOf(log, log.length + 13);
    Arrays.fill(torn, log.length, torn.length, (byte) 0xa5);

    assertThat(recover(torn)).containsExactly(FIRST, SECOND);
  }

  @Test
  void discardsTailThatWasNeverWritten() throws WireFormatException {
    assertThat(recover(Arrays.copyOf(log, 4096))).containsExactly(FIRST, SECOND);
    assertThat(recover(Arrays.copyOf(Arrays.copyOf(log, 512), log.length))).containsExactly(FIRST);
  }

  @Test
  void rejectsAnyFlippedByte() {
    for (int i = 0; i < log.length; i++) {
      byte[] flipped = log.clone();
      flipped[i] ^= 1;
      assertThatThrownBy(() -> recover(flipped)).hasMessageContaining("checksum mismatch");
    }
  }
}
