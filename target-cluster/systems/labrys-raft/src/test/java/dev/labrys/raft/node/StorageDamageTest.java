package dev.labrys.raft.node;

import static dev.labrys.raft.node.SampleFolder.LOG;
import static dev.labrys.raft.node.SampleFolder.STATE;
import static dev.labrys.raft.node.SampleFolder.bytes;
import static dev.labrys.raft.node.SampleFolder.entry;
import static dev.labrys.raft.node.SampleFolder.file;
import static dev.labrys.raft.node.SampleFolder.found;
import static dev.labrys.raft.node.SampleFolder.repairs;
import static dev.labrys.raft.node.SampleFolder.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.PersistentState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests corrupted files: damage from a power loss is repaired, and any other damage is rejected.
final class StorageDamageTest {
  private final Map<Path, byte[]> killed = SampleFolder.make(SampleFolder.Ending.KILLED);
  private final Map<Path, byte[]> stopped = SampleFolder.make(SampleFolder.Ending.STOPPED);
  private final PersistentState whole = found(killed);

  /// The state without the last pair of entries.
  private final PersistentState shorter =
      new PersistentState(whole.state(), whole.snapshot(), whole.entries().subList(0, 7));

  /// The start and end offsets of the last pair.
  private final int start;

  private final int end;

  StorageDamageTest() throws IOException, StorageException {
    List<Integer> offsets = SampleFolder.offsets(killed);
    start = offsets.get(offsets.size() - 3);
    end = offsets.getLast();
  }

  @Test
  void sampleHasExpectedLayout() throws Exception {
    assertThat(killed.keySet())
        .containsExactly(file("identity"), LOG, file("snapshot"), file("state"));
    assertThat(SampleFolder.offsets(killed)).hasSizeGreaterThan(5);
    assertThat(whole.state()).isEqualTo(STATE);
    assertThat(whole.snapshot().last()).isEqualTo(new LogPosition(3, 4));
    assertThat(whole.entries()).hasSize(9);
    assertThat(found(stopped)).isEqualTo(whole);
    assertThat(bytes(killed, LOG).length).isGreaterThan(end);
  }

  @Test
  void intactLogNeedsNoRepair() throws Exception {
    assertThat(repairs(killed)).isEmpty();
    assertThat(repairs(stopped)).isEmpty();
  }

  /// Corruption in the last write is indistinguishable from a torn write.
  @Test
  void detectsBitFlipExceptInLastWrite() throws Exception {
    for (Path path : killed.keySet()) {
      for (int bit = 0; bit < 8 * bytes(killed, path).length; bit++) {
        boolean isLastWrite = path.equals(LOG) && bit >= 8 * start && bit < 8 * end;
        boolean isUnused = path.equals(LOG) && bit >= 8 * end;
        String expected = isLastWrite ? shorter + "" : isUnused ? whole + "" : "refused";
        assertThat(withFlipped(killed, path, bit))
            .as("bit %d of %s", bit, path)
            .isEqualTo(expected);
      }
    }
  }

  @Test
  void detectsAnyBitFlipAfterCleanShutdown() throws Exception {
    for (Path path : stopped.keySet()) {
      for (int bit = 0; bit < 8 * bytes(stopped, path).length; bit++) {
        String expected = path.equals(LOG) && bit >= 8 * end ? whole + "" : "refused";
        assertThat(withFlipped(stopped, path, bit))
            .as("bit %d of %s", bit, path)
            .isEqualTo(expected);
      }
    }
  }

  private static String withFlipped(Map<Path, byte[]> files, Path path, int bit)
      throws IOException {
    Map<Path, byte[]> damaged =
        with(files, path, bytes -> bytes[bit / 8] ^= (byte) (1 << (bit % 8)));
    try {
      return found(damaged) + "";
    } catch (StorageException refused) {
      assertThat(refused).hasMessageStartingWith(path + " is corrupt at offset ");
      assertThat(refused)
          .hasMessageEndingWith("clear its data directory, and add it back as a new member.");
      return "refused";
    }
  }

  @Test
  void recoversFromTruncationInLastWrite() throws Exception {
    for (int length = start; length < end; length++) {
      Map<Path, byte[]> torn = with(killed, LOG, Arrays.copyOf(bytes(killed, LOG), length));
      assertThat(found(torn)).as("%d bytes", length).isEqualTo(shorter);
      assertThat(repairs(torn)).hasSize(length < start + 4 ? 0 : 1);
    }
  }

  @Test
  void recoversFromZeroedTailInLastWrite() throws Exception {
    for (int length = start; length < end; length++) {
      byte[] page = Arrays.copyOf(Arrays.copyOf(bytes(killed, LOG), length), 4_096);
      Map<Path, byte[]> torn = with(killed, LOG, page);
      assertThat(found(torn)).as("%d bytes", length).isEqualTo(shorter);
      assertThat(repairs(torn)).hasSize(length < start + 4 ? 0 : 1);
    }
  }

  /// Pages of one write reach the disk in any order.
  @Test
  void recoversFromLossOfAnyPartOfLastWrite() throws Exception {
    for (int from = start; from < end; from++) {
      for (int to = from + 12; to <= end; to += 9) {
        int first = from;
        int last = to;
        Map<Path, byte[]> torn =
            with(killed, LOG, bytes -> Arrays.fill(bytes, first, last, (byte) 0));
        assertThat(found(torn)).as("without %d to %d", from, to).isEqualTo(shorter);
      }
    }
  }

  @Test
  void rejectsCorruptionFollowedByLaterRecord() {
    Map<Path, byte[]> damaged = with(killed, LOG, bytes -> bytes[start - 1]++);

    assertThatThrownBy(() -> found(damaged))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("a later record at offset %d shows that it was synced", start);
  }

  /// The records have equal lengths, so an old record starts exactly where the new one ends.
  @Test
  void truncatedEntriesDoNotReappear() throws Exception {
    Map<Path, byte[]> torn =
        with(killed, LOG, bytes -> Arrays.fill(bytes, start, start + 20, (byte) 0));
    Persist write = new Persist(STATE, List.of(entry(11, 1)));
    List<LogPosition> written = new ArrayList<>(positions(shorter));
    written.add(new LogPosition(11, STATE.term()));

    MemoryFiles files = SampleFolder.disk(torn, 1);
    Storage storage = SampleFolder.open(files);
    storage.write(write);
    storage.sync();
    files.losePower();

    assertThat(positions(SampleFolder.open(files).stored())).isEqualTo(written);
  }

  @Test
  void truncatedEntriesDoNotReappearAfterATornWrite() throws Exception {
    Map<Path, byte[]> torn =
        with(killed, LOG, bytes -> Arrays.fill(bytes, start, start + 20, (byte) 0));
    Set<String> outcomes = new TreeSet<>();

    for (int seed = 0; seed < 300; seed++) {
      MemoryFiles files = SampleFolder.disk(torn, seed);
      Storage storage = SampleFolder.open(files);
      storage.write(new Persist(STATE, List.of(entry(11, 1))));
      files.failForceAfter(0);
      assertThatThrownBy(storage::sync).isInstanceOf(IOException.class);
      files.losePower();
      outcomes.add(SampleFolder.open(files).stored().entries().size() + " entries");
    }

    assertThat(outcomes).containsExactly("7 entries", "8 entries");
  }

  private static List<LogPosition> positions(PersistentState stored) {
    return stored.entries().stream().map(each -> each.position()).toList();
  }
}
