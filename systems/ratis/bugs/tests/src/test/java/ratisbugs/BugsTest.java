package ratisbugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test asserts the correct behavior, so the bug tests fail and the controls pass. In most bug
/// tests, entry 2 is still queued when the next request arrives. See
/// docs/findings/ratis/queued-appends.md.
final class BugsTest {
  private Follower follower;

  @BeforeEach
  void start(@TempDir File folder) throws IOException {
    // Each entry gets its own segment.
    follower = new Follower(folder, "10");
    assertTrue(follower.append(command(1, 0)).join());
  }

  @AfterEach
  void stop() throws IOException {
    follower.server.close();
  }

  private static LogEntryProto command(long term, long index) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder().setClientId(ClientId.randomId().toByteString()))
        .build();
  }

  private CompletableFuture<Boolean> stall(LogEntryProto... entries) throws IOException {
    CompletableFuture<Boolean> append = follower.append(entries);
    follower.flushStarted.orTimeout(5, TimeUnit.SECONDS).join();
    return append;
  }

  private CompletableFuture<Boolean> queue(LogEntryProto entry) throws IOException {
    stall(command(1, 1));
    return follower.append(entry);
  }

  private boolean finish(CompletableFuture<Boolean> append) {
    follower.flushEnded.complete(null);
    return append.join();
  }

  private CompletableFuture<Boolean> store(LogEntryProto entry) throws IOException {
    CompletableFuture<Boolean> append = queue(entry);
    assertTrue(finish(append));
    return append;
  }

  @Nested
  final class Snapshot {
    @Test
    void bug() throws IOException {
      continuesAfterSnapshot(queue(command(1, 2)));
    }

    @Test
    void bugWithDroppedWrites() throws IOException {
      continuesAfterSnapshot(stall(command(1, 1), command(1, 2)));
    }

    @Test
    void bugWithMetadata() throws IOException {
      continuesAfterSnapshot(
          queue(command(1, 2).toBuilder().setMetadataEntry(MetadataProto.newBuilder()).build()));
    }

    @Test
    void control() throws IOException {
      continuesAfterSnapshot(store(command(1, 2)));
    }

    private void continuesAfterSnapshot(CompletableFuture<Boolean> append) throws IOException {
      assertTrue(follower.installSnapshot(10));
      finish(append);
      assertTrue(follower.division().getInfo().isAlive(), "BUG: the server has shut down");
      assertTrue(follower.append(command(1, 11)).join(), "BUG: the entry after the snapshot fails");
    }
  }

  @Nested
  final class Restart {
    private static final String SEGMENT_SIZE = "32MB";

    @TempDir Path folder;
    @TempDir Path copy;

    @BeforeEach
    void installSnapshotDuringFlush() throws IOException {
      stop();
      follower = new Follower(folder.toFile(), SEGMENT_SIZE);
      assertTrue(follower.append(command(1, 0)).join());
      stall(command(1, 1));
      assertTrue(follower.installSnapshot(10));
    }

    @Test
    void bug() throws IOException {
      restart();
      assertTrue(follower.append(command(1, 11)).join(), "BUG: the entry after the restart fails");
    }

    @Test
    void control() throws IOException {
      assertTrue(finish(follower.append(command(1, 11))));
      restart();
      assertTrue(follower.append(command(1, 12)).join());
    }

    /// Continues with the files that a kill would leave.
    private void restart() throws IOException {
      Path image = copy.resolve("data");
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.toList()) {
          Files.copy(file, image.resolve(folder.relativize(file)));
        }
      }
      follower.flushEnded.complete(null);
      stop();
      follower = new Follower(image.toFile(), SEGMENT_SIZE);
    }
  }

  @Nested
  final class Vote {
    @Test
    void bug() throws IOException {
      votesOrAcknowledges(queue(command(1, 2)));
    }

    @Test
    void control() throws IOException {
      votesOrAcknowledges(store(command(1, 2)));
    }

    private void votesOrAcknowledges(CompletableFuture<Boolean> append) throws IOException {
      boolean hasVoted = follower.requestVote(1);
      assertFalse(
          finish(append) && hasVoted, "BUG: acknowledged entry 2, and voted for a log without it");
    }
  }

  @Nested
  final class Conflict {
    @Test
    void bug() throws IOException {
      queue(command(1, 2));
      replacesEntry();
    }

    @Test
    void control() throws IOException {
      store(command(1, 2));
      replacesEntry();
    }

    private void replacesEntry() throws IOException {
      assertTrue(finish(follower.append(command(2, 2))));
      long term = follower.division().getRaftLog().getTermIndex(2).getTerm();
      assertEquals(2, term, "BUG: acknowledged entry 2 of term 2, but stored that of term " + term);
    }
  }
}
