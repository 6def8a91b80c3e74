package dev.labrys.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.raft.RaftOptions.Fsync;
import dev.labrys.raft.RaftOptions.Reads;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RaftOptionsTest {

  @Test
  void defaultsAreSane() {
    assertThat(RaftOptions.DEFAULTS.warnings()).isEmpty();
    assertThat(RaftOptions.parse(List.of())).isEqualTo(RaftOptions.DEFAULTS);
  }

  @Test
  void printsEveryOptionAsGiven() {
    assertThat(RaftOptions.DEFAULTS.text())
        .isEqualTo(
            "heartbeat=100ms election-min=400ms election-max=800ms pre-vote=true check-quorum=true"
                + " no-op=true reads=index batch-entries=1000 batch-bytes=1m pipeline=64"
                + " snapshot-entries=10000 snapshot-chunk=64k waiting-requests=10000"
                + " lease-permille=900 fsync=always");
  }

  @Test
  void parsesEveryPrintedOption() {
    RaftOptions others =
        new RaftOptions(
            1_500_000,
            7_000_000_001L,
            120_000_000_000L,
            false,
            true,
            true,
            Reads.LEASE,
            2,
            3,
            4,
            0,
            5 << 20,
            6,
            7,
            Fsync.NEVER);

    assertThat(RaftOptions.parse(others.keyValues())).isEqualTo(others);
    assertThat(others.text())
        .startsWith("heartbeat=1500us election-min=7000000001ns election-max=120s pre-vote=false")
        .contains(" batch-bytes=3 ", " snapshot-chunk=5m ", " snapshot-entries=0 ");
  }

  @Test
  void validatesCombinationAfterAllOptionsAreSet() {
    RaftOptions slow =
        RaftOptions.parse(List.of("heartbeat=1s", "election-max=10s", "election-min=4s"));

    assertThat(slow.heartbeatNanos()).isEqualTo(1_000_000_000L);
    assertThat(slow.electionMinNanos()).isEqualTo(4_000_000_000L);
    assertThat(slow.electionMaxNanos()).isEqualTo(10_000_000_000L);
  }

  @Test
  void lastValueForKeyWins() {
    assertThat(RaftOptions.parse(List.of("pipeline=1", "pipeline=2")).pipeline()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "heartbeat, 50ms, heartbeat=50ms",
    "heartbeat, 000050MS, heartbeat=50ms",
    "election-max, 1m, election-max=60s",
    "election-max, 1500ms, election-max=1500ms",
    "batch-bytes, 4096, batch-bytes=4k",
    "batch-bytes, 1M, batch-bytes=1m",
    "snapshot-chunk, 100, snapshot-chunk=100",
    "reads, Lease, reads=lease",
    "pre-vote, FALSE, pre-vote=false",
    "waiting-requests, 1, waiting-requests=1",
  })
  void parsesHumanReadableValues(String key, String value, String printed) {
    assertThat(RaftOptions.DEFAULTS.with(key, value).keyValues()).contains(printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "heartbeat=100 | invalid value heartbeat=100; expected a duration such as 50ms or 1s",
        "heartbeat= | invalid value heartbeat=; expected a duration such as 50ms or 1s",
        "heartbeat=-1ms | invalid value heartbeat=-1ms; expected a duration such as 50ms or 1s",
        "heartbeat=1ns | heartbeat=1ns is out of range; it must be between 1us and 3600s",
        "election-max=2000000m | is out of range; it must be between 1us and 3600s",
        "pipeline=0 | pipeline=0 is out of range; it must be between 1 and 10000",
        "pipeline=1k | invalid value pipeline=1k; expected a number from 1 to 10000",
        "lease-permille=1000 | lease-permille=1000 is out of range; it must be between 1 and 999",
        "batch-bytes=1g | invalid value batch-bytes=1g; expected a size up to 64m such as 4096, 64k"
            + " or 1m",
        "batch-bytes=99m | batch-bytes=99m is out of range; it must be between 1 and 64m",
        "batch-bytes=999999999999m | is out of range; it must be between 1 and 64m",
        "pre-vote=yes | invalid value pre-vote=yes; expected false or true",
        "reads=stale | invalid value reads=stale; expected index, lease, log or local",
        "fsync | 'fsync' must have the form key=value, for example heartbeat=100ms",
        "x=1 | unknown option 'x'. Valid options: heartbeat, election-min, election-max, pre-vote",
      })
  void invalidOptionsAreExplained(String keyValue, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RaftOptions.parse(List.of(keyValue)))
        .withMessageContaining(message)
        .satisfies(failure -> assertThat(failure.getMessage()).hasLineCount(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "heartbeat=400ms | heartbeat=400ms must be shorter than election-min=400ms, or elections"
            + " start",
        "election-min=900ms | election-min=900ms must not be longer than election-max=800ms",
        "no-op=false | reads=index requires no-op=true, because a leader does not know",
        "check-quorum=false reads=lease | reads=lease requires check-quorum=true, because",
        "no-op=false reads=lease | reads=lease requires no-op=true",
      })
  void conflictingOptionsAreExplained(String keyValues, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RaftOptions.parse(List.of(keyValues.split(" ", -1))))
        .withMessageContaining(message)
        .satisfies(failure -> assertThat(failure.getMessage()).hasLineCount(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"reads=local", "fsync=never"})
  void unsafeOptionsProduceWarnings(String keyValue) {
    RaftOptions options = RaftOptions.parse(List.of(keyValue));

    assertThat(options.warnings()).singleElement().asString().startsWith(keyValue + " is unsafe");
  }

  @ParameterizedTest
  @CsvSource({
    "heartbeat=250ms, election-min=400ms is less than twice heartbeat=250ms",
    "election-max=420ms, election-max=420ms is too close to election-min=400ms",
    "no-op=false reads=log, no-op=false: entries from earlier terms stay uncommitted",
  })
  void riskyOptionsProduceWarnings(String keyValues, String warning) {
    RaftOptions options = RaftOptions.parse(List.of(keyValues.split(" ", -1)));

    assertThat(options.warnings()).singleElement().asString().startsWith(warning);
  }
}
