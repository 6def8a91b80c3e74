package jgroupsbugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.nio.file.Path;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.Log;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test asserts the correct behavior, so the bug tests fail and the controls pass.
final class BugsTest {
  @TempDir private Path directory;
  private Log log;

  @BeforeEach
  void open() throws Exception {
    log = new FileBasedLog();
    log.init(directory.toString(), null);
  }

  @AfterEach
  void close() throws Exception {
    log.close();
  }

  private void restart() throws Exception {
    close();
    open();
  }

  private void append(long term) throws Exception {
    log.append(log.lastAppended() + 1, LogEntries.create(new LogEntry(term, new byte[1])));
  }

  /// See docs/findings/jgroups-raft/stored-term.md.
  @Nested
  final class StoredTerm {
    @Test
    void bug() throws Exception {
      appendInTermThree(1);
    }

    @Test
    void control() throws Exception {
      appendInTermThree(3);
    }

    private void appendInTermThree(long entryTerm) throws Exception {
      log.currentTerm(3);
      append(entryTerm);
      restart();
      assertEquals(3, log.currentTerm(), "BUG: the term is " + log.currentTerm());
    }
  }

  /// See docs/findings/jgroups-raft/installed-snapshot.md.
  @Nested
  final class InstalledSnapshot {
    @Test
    void bug() throws Exception {
      log.reinitializeTo(1, new LogEntry(1, null));
      appendAndRestart();
    }

    @Test
    void control() throws Exception {
      append(1);
      appendAndRestart();
    }

    private void appendAndRestart() throws Exception {
      append(1);
      restart();
      assertEquals(2, log.lastAppended(), "BUG: the last index is " + log.lastAppended());
    }
  }

  /// See docs/findings/jgroups-raft/early-snapshot.md.
  @Nested
  final class EarlySnapshot {
    @Test
    void bug() throws Exception {
      compactAt(0);
    }

    @Test
    void control() throws Exception {
      compactAt(1);
    }

    private void compactAt(long commitIndex) throws Exception {
      append(1);
      append(1);
      log.commitIndex(commitIndex);
      log.truncate(commitIndex);
      assertNotNull(log.get(2), "BUG: entry 2 is missing");
    }
  }
}
