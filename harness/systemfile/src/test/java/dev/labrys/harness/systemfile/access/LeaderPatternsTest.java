package dev.labrys.harness.systemfile.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.record.NodeStatus;
import java.io.IOException;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaderPatternsTest {
  @ParameterizedTest
  @CsvSource({
    "leader term 3, leader term 3, true, 3",
    "leader term 4, follower term 4, false, 4",
    "leader term 3, leader term 4, false, 4",
    "follower term 3, , false, 3",
    "leader, , true, -1",
    "starting, , false, -1"
  })
  void claimToLeadATermMustBeRepeated(String first, String second, boolean isLeader, long term)
      throws IOException {
    Iterator<String> texts = Stream.of(first, second).filter(Objects::nonNull).iterator();
    LeaderPatterns patterns =
        new LeaderPatterns(Pattern.compile("^leader"), Optional.of(Pattern.compile("term (\\d+)")));

    assertThat(patterns.status(texts::next)).isEqualTo(new NodeStatus(isLeader, term, -1));
  }
}
