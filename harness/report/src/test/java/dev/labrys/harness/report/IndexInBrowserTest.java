package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("night-pages")
final class IndexInBrowserTest {
  @Test
  void filtersTestsAndNoticesOneThatWasKilled(@TempDir Path folder) throws IOException {
    SequencedMap<Path, IndexListing> listings = new LinkedHashMap<>();
    listings.put(
        folder.resolve("a"),
        new IndexListing(
            IndexListing.Kind.HUNT,
            "hunt in etcd",
            0,
            0,
            true,
            Optional.empty(),
            List.of(),
            List.of()));
    listings.put(
        folder.resolve("b"),
        new IndexListing(
            IndexListing.Kind.RUN,
            "queue",
            0,
            0,
            false,
            Optional.of(Status.VALID),
            List.of(VerdictPageTest.HOSTILE),
            List.of()));
    try (PageDriver driver = PageDriver.in(folder)) {
      driver.open(new IndexPage(folder, listings)::write);
      driver.read("document.querySelector('input').focus()");
      List.of("e", "t", "c", "d").forEach(driver.browser()::press);

      assertThat(driver.text("#count")).isEqualTo("1 of 2 tests");
      assertThat(driver.text("tbody tr:not([hidden])"))
          .contains("inconclusive", "may have been killed");
      assertThat(driver.number("document.images.length")).isZero();
      driver.assertNoErrors();
    }
  }
}
