package dev.labrys.checker.run.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class CrashPlaceTest {
  /// Returns crashes in which `#` stands for a number that differs between runs or versions.
  static List<Arguments> crashes() {
    return List.of(
        Arguments.of(
            "panic: tocommit(#) is out of range [lastIndex(#)]\tat"
                + " raft.(*Logger).Panicf(logger.go:#)\tat raft.(*raftLog).commitTo(log.go:#)\tat"
                + " raft.step.func#(raft.go:#)",
            "raft.(*raftLog).commitTo < raft.step: tocommit is out of range"),
        Arguments.of(
            "started #\npanic: no peer n#\n\ngoroutine # [running]:\nexample.com/raft.send(0x#)\n"
                + "\t/src#/raft.go:# +0x1d\n",
            "raft.send: no peer"),
        Arguments.of(
            "Exception in thread \"t-#\" java.lang.RuntimeException: failed\n"
                + "\tat a.Main.run(Main.java:#)\n"
                + "Caused by: java.io.IOException: gap at #\n"
                + "\tat java.base/java.util.List.get(List.java:#)\n"
                + "\tat a.Log.lambda$open$#(Log.java:#)",
            "a.Log.lambda$open: IOException gap at"),
        Arguments.of(
            "Traceback (most recent call last):\n  File \"a.py\", line #, in main\n    vote()\n"
                + "  File \"a.py\", line #, in vote\n    votes[n]\nKeyError: #",
            "vote < main: KeyError"),
        Arguments.of(
            "node: src/log.c:#: logGet: Assertion `index > 0' failed.",
            "logGet: Assertion index failed"),
        Arguments.of(
            "thread 'main' panicked at src/log.rs:#:9:\nindex # is compacted",
            "log.rs: index is compacted"),
        Arguments.of(
            "{\"level\":\"fatal\",\"ts\":#,\"msg\":\"failed to open WAL\"}", "failed to open WAL"),
        Arguments.of("Error: empty ID\nUsage:\n  -v  verbose logging", "Error empty ID"),
        Arguments.of("[ERROR] no node ID\n[INFO] exit code #", "no node ID"),
        Arguments.of("[ERROR] peer lost\n" + "serving\n".repeat(20) + "bad log", "bad log"),
        Arguments.of("listening\ncannot read /data/n#/log", "cannot read"));
  }

  @ParameterizedTest
  @MethodSource("crashes")
  void ignoresLineNumbersAndValues(String output, String place) {
    assertThat(CrashPlace.ofOutput(output.replace("#", "1"))).isEqualTo(place);
    assertThat(CrashPlace.ofOutput(output.replace("#", "27"))).isEqualTo(place);
  }

  @Test
  void distinguishesFunctionsAndMessages() {
    assertThat(
            Stream.of(
                    "panic: bad term\tat step(a.go:1)",
                    "panic: bad index\tat step(a.go:1)",
                    "panic: bad term\tat tick(a.go:1)")
                .map(CrashPlace::of))
        .doesNotHaveDuplicates();
  }
}
