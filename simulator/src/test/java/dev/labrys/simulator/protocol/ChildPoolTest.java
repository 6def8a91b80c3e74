package dev.labrys.simulator.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.host.Await;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.history.record.node.RunawayLimit;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Nodes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("night-languages")
final class ChildPoolTest {
  private static final Duration GENEROUS_TIMEOUT = Duration.ofMinutes(1);
  private static final Input TIMER = new Input.Timer(7);
  private static final String COUNT =
      "count = globals().get('count', 0) + 1; send('sync %d' % count)";
  private static final String PRINT_PID = "send('print %d' % os.getpid())";

  /// Returns a child that executes `statement` for every timer.
  private static List<String> child(String hello, String statement) {
    return List.of(
        "python3",
        "-uS",
        "-c",
        """
        import os, sys, time
        inputs = open(os.environ['LABRYS_INPUT'])
        outputs = open(os.environ['LABRYS_OUTPUT'], 'wb', buffering=0)
        def send(line): outputs.write(line.encode() + b'\\n')
        send('%s')
        for line in inputs:
          if ' timer ' in line:
            %s
          send('done')
        """
            .formatted(hello, statement));
  }

  private static ChildPool pool(String statement) {
    return new ChildPool(child("labrys 1 state log", statement), Map.of(), GENEROUS_TIMEOUT);
  }

  private static List<Output> step(Nodes nodes, Input input) {
    List<Output> outputs = new ArrayList<>();
    nodes.step(2, 100, input, outputs::add);
    return outputs;
  }

  private static long pid(Nodes nodes) {
    long pid = Long.parseLong(((Output.Print) step(nodes, TIMER).getFirst()).text());
    step(nodes, new Input.Stop());
    return pid;
  }

  @Test
  void childrenAreReusedButNeverShared() throws IOException {
    try (ChildPool pool = pool(PRINT_PID)) {
      List<Long> pids;
      try (Nodes first = pool.open();
          Nodes second = pool.open()) {
        pids = List.of(pid(first), pid(second));
      }

      try (Nodes third = pool.open()) {
        assertThat(pids).doesNotHaveDuplicates().contains(pid(third));
      }
      assertThat(pool.features()).containsExactly(Feature.STATE, Feature.LOG);
    }
  }

  @Test
  void childExitsOnlyOnceThePoolIsIdle() throws IOException {
    List<Runnable> timeouts = new ArrayList<>();
    try (ChildPool pool =
        new ChildPool(child("labrys 1", PRINT_PID), Map.of(), GENEROUS_TIMEOUT, timeouts::add)) {
      long first = pidOfNextRun(pool);
      pidOfNextRun(pool);

      timeouts.getFirst().run();
      try (Nodes busy = pool.open()) {
        timeouts.getLast().run();
        assertThat(pid(busy)).isEqualTo(first);
      }
      timeouts.getLast().run();

      assertThat(ProcessHandle.of(first)).isEmpty();
      assertThat(pidOfNextRun(pool)).isNotEqualTo(first);
    }
  }

  private static long pidOfNextRun(ChildPool pool) throws IOException {
    try (Nodes nodes = pool.open()) {
      return pid(nodes);
    }
  }

  @Test
  void exitIsACrashWithTheLastOutput() throws IOException {
    try (ChildPool pool = pool("send('fsync'); print('x' * 10**7); sys.exit('out of range')")) {
      for (int run = 0; run < 2; run++) {
        try (Nodes nodes = pool.open()) {
          List<Output> outputs = step(nodes, TIMER);

          assertThat(outputs)
              .hasExactlyElementsOfTypes(
                  Output.Print.class, Output.Fsync.class, Output.Crash.class);
          assertThat(((Output.Crash) outputs.getLast()).reason())
              .startsWith("the program exited with code 1")
              .endsWith("out of range")
              .hasSizeLessThan(3_000);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          send('hello') | 'hello' (unknown output)
          send('timer 1') | 'timer 1' (an argument is missing)
          send('timer 1 2.5') | '2.5' is not a 64-bit integer
          send('fsync log now') | too many arguments
          send('state 1 0 king 0') | instead of 'king'
          send('send 1 !') | 'send 1 !'
          send('done\\nfsync') | more output after 'done'
          while True: outputs.write(b'x' * 99999) | the line is longer than
          os.kill(os.getpid(), 15) | killed by signal 15
          """)
  void misbehavingChildIsAnAdapterFailure(String statement, String message) throws IOException {
    try (ChildPool pool = pool(statement);
        Nodes nodes = pool.open()) {
      assertThatThrownBy(() -> step(nodes, TIMER))
          .isInstanceOf(AdapterException.class)
          .hasMessageContainingAll(message, "the input '2 100 timer 7'");
    }
  }

  private static ChildPool impatientPool(String statement) {
    return new ChildPool(child("labrys 1", statement), Map.of(), Duration.ofSeconds(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          time.sleep(999) | STEP_TIME
          while True: pass | STEP_TIME
          while True: send('fsync\\n' * 999 + 'fsync') | OUTPUTS
          os.kill(os.getpid(), 9) | RESOURCES
          raise MemoryError() | RESOURCES
          send('crash MemoryError()') | RESOURCES
          """)
  void failureThatRepeatsExceedsALimit(String statement, RunawayLimit limit) throws IOException {
    try (ChildPool pool = impatientPool(statement);
        Nodes nodes = pool.open()) {
      assertThatThrownBy(() -> step(nodes, TIMER))
          .isInstanceOfSatisfying(
              LimitException.class, e -> assertThat(e.limit()).isEqualTo(limit));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "goroutine 1 [running]:\\nraft.spin(0xc000123456, {0x1})\\n\\t/src/raft.src:7 +0x1f fp=0x1",
        "\"main\" #3 runnable\\n\\tat raft.spin(raft.src:7)",
        "Stack (most recent call first):\\nat raft.spin(raft.src:7)"
      })
  void hangShowsTheStackOfTheMainThread(String dump) throws IOException {
    String statement =
        "import signal; signal.signal(3, lambda *_: print('%s\\n\\nother thread')); time.sleep(999)"
            .formatted(dump);
    try (ChildPool pool = impatientPool(statement);
        Nodes nodes = pool.open()) {
      assertThatThrownBy(() -> step(nodes, TIMER)).hasMessageEndingWith("raft.spin(raft.src:7)");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"time.sleep(999)", "os.kill(os.getpid(), 9)", "sys.exit('Too many open files')"})
  void failureThatDoesNotRepeatLeavesNoTrace(String failure, @TempDir Path folder)
      throws IOException {
    String statement =
        "%s; once = '%s'; count < 3 or os.path.exists(once) or (os.mkdir(once), %s)"
            .formatted(COUNT, folder.resolve("once"), failure);
    try (ChildPool pool = impatientPool(statement);
        Nodes nodes = pool.open()) {
      for (int count = 1; count <= 4; count++) {
        assertThat(step(nodes, TIMER)).containsExactly(new Output.Sync(count));
      }
      assertThat(folder.resolve("once")).exists();
    }
  }

  @Test
  void slowStepThatGetsLittleProcessorTimeIsNotAHang() throws IOException {
    String statement =
        "for i in range(20):\n      time.sleep(0.1); end = time.process_time() + 0.02\n"
            + "      while time.process_time() < end: pass";
    try (ChildPool pool = impatientPool(statement);
        Nodes nodes = pool.open()) {
      assertThat(step(nodes, TIMER)).isEmpty();
    }
  }

  @Test
  void otherNodesSurviveAnExit() throws IOException {
    try (ChildPool pool = pool("line[0] == '1' and os._exit(1); " + COUNT);
        Nodes nodes = pool.open()) {
      List<Output> exit = new ArrayList<>();
      step(nodes, TIMER);
      nodes.step(1, 100, TIMER, exit::add);

      assertThat(exit).singleElement().isInstanceOf(Output.Crash.class);
      assertThat(step(nodes, TIMER)).containsExactly(new Output.Sync(2));
    }
  }

  @Test
  void nodeThatCannotBeRestoredIsNotBlamed() throws IOException {
    try (ChildPool pool = pool("line[0] == '1' and os._exit(1); send('sync %d' % os.getpid())");
        Nodes nodes = pool.open()) {
      step(nodes, TIMER);
      nodes.step(1, 100, TIMER, _ -> {});

      assertThatThrownBy(() -> step(nodes, TIMER))
          .isInstanceOf(AdapterException.class)
          .hasMessageContaining("did not repeat");
    }
  }

  @Test
  void explainsWhyChildCannotStart() {
    try (ChildPool missing = new ChildPool(List.of("no-such-program"), Map.of());
        ChildPool newer = new ChildPool(child("labrys 2", "pass"), Map.of())) {
      assertThatThrownBy(missing::open)
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll("exited before it wrote", "not found");
      assertThatThrownBy(newer::open)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("must be 'labrys 1'");
    }
  }

  @Test
  void spinningChildDoesNotOutliveAKilledRunner() throws Exception {
    Process runner =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Runner.class.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (BufferedReader lines = runner.inputReader()) {
      long pid = Long.parseLong(Objects.requireNonNull(lines.readLine()));
      ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
      assertThat(child.info().command()).isPresent();

      runner.destroyForcibly();

      // A zombie has no command, but counts as alive until it is reaped.
      boolean hasExited =
          Await.untilUninterruptibly(GENEROUS_TIMEOUT, () -> child.info().command().isEmpty());
      child.destroyForcibly();
      assertThat(hasExited).isTrue();
    } finally {
      runner.destroyForcibly();
    }
  }

  /// Prints the ID of a child that then spins.
  static final class Runner {
    private Runner() {}

    public static void main(String[] args) throws IOException {
      Child child =
          Child.start(
              child("labrys 1", PRINT_PID + "\n    while True: pass"), Map.of(), GENEROUS_TIMEOUT);
      child.step(1, 0, TIMER, 1, output -> System.out.println(((Output.Print) output).text()));
    }
  }

  @Test
  void hangIsNotConfirmedAgainWhenItsRunIsRepeated(@TempDir Path folder) throws IOException {
    Path attempts = folder.resolve("attempts");
    try (ChildPool pool =
        impatientPool("open('%s', 'ab', 0).write(b'x'); time.sleep(999)".formatted(attempts))) {
      for (String expected : List.of("xx", "xxx")) {
        try (Nodes nodes = pool.open()) {
          assertThatThrownBy(() -> step(nodes, TIMER)).isInstanceOf(LimitException.class);
        }
        assertThat(attempts).hasContent(expected);
      }
    }
  }
}
