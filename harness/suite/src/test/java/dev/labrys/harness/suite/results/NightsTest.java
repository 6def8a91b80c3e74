package dev.labrys.harness.suite.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class NightsTest {
  @TempDir private Path out;

  @Test
  void prunesUnstartedRunEvenBelowSizeLimit() throws IOException {
    ResultsFolder night =
        new ResultsFolder(out.resolve("nightly/first"), CampaignOrigin.Kind.SUITE);
    Path unstarted = RunFolder.create(night.runs(), "killed", Instant.EPOCH).path();
    Files.setLastModifiedTime(unstarted, FileTime.from(Instant.EPOCH));
    Path results = Files.createFile(night.path().resolve(Results.FILE));

    Nights.prune(out, "nightly", Long.MAX_VALUE);

    assertThat(unstarted).doesNotExist();
    assertThat(results).exists();
  }
}
