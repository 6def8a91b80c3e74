package dev.labrys.harness.cli.run;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.StoryText;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Input;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Stack;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// The option that says where a replay waits for a debugger.
final class DebugOptions {
  private static final Pattern PLACE = Pattern.compile("n([1-9]\\d?)@(\\d{1,9}(?:\\.\\d{1,9})?)s?");

  private static final String MESSAGE = "message@";
  private static final Pattern AGENT_PORT =
      Pattern.compile("-agentlib:jdwp=\\S*:(\\d{1,5}),onthrow=");

  /// The trace rounds its times to microseconds.
  private static final long ROUNDING_NANOS = 500;

  @Option(
      names = "--debug",
      arity = "0..1",
      paramLabel = "STEP",
      preprocessor = AttachedValueOnly.class,
      description =
          "Stop before the violating step, and wait for Delve, gdb, a JDWP debugger or pdb. Prints"
              + " how to attach. --debug=7 stops before step 7 of the story, and --debug=n2@1.25s"
              + " before the first step of n2 from that time on. --debug=message@7 stops where the"
              + " message of step 7 was produced. Simulation only.")
  private @Nullable String step;

  /// Keeps `--debug RUN` from taking the run for a step.
  static final class AttachedValueOnly implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (" ".equals(info.get("separator"))) {
        arguments.push("");
      }
      return false;
    }
  }

  boolean isEnabled() {
    return step != null;
  }

  /// Returns the session for a replay of `run`.
  DebugSession session(RunFolder run, Terminal terminal) throws IOException {
    String chosen = Objects.requireNonNull(step);
    Matcher place = PLACE.matcher(chosen);
    DebugSession.Stop stop =
        place.matches()
            ? new DebugSession.Stop(
                Integer.parseInt(place.group(1)),
                new BigDecimal(place.group(2)).movePointRight(9).longValue() - ROUNDING_NANOS,
                0,
                "")
            : inStory(chosen, run, terminal);
    if (stop.node() > run.readExperiment().cluster().nodes()) {
      throw CommandFailure.usage("--debug: this run has no node n" + stop.node());
    }
    if (stop.node() == 0) {
      terminal.warn(
          "labrys: no node takes this step, so the replay stops at the nearest step of any node; to"
              + " choose one, use --debug=n2@1.25s\n");
    }
    return new DebugSession(terminal, stop, port());
  }

  /// Returns the port of this JVM's own agent if it has one, and otherwise a free one.
  private static int port() throws IOException {
    Matcher agent =
        AGENT_PORT.matcher(
            String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments()));
    if (agent.find()) {
      return Integer.parseInt(agent.group(1));
    }
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  /// Returns the stop that `argument` names in the story of `run`, and prints that story.
  static DebugSession.Stop inStory(String argument, RunFolder run, Terminal terminal)
      throws IOException {
    boolean wantsOrigin = argument.startsWith(MESSAGE);
    String step = wantsOrigin ? argument.substring(MESSAGE.length()) : argument;
    Optional<Violation.Id> target = run.readTarget();
    Story story =
        ReportWriter.explain(run, RunResult.of(run)).stories().stream()
            .min(Comparator.comparing(each -> !target.equals(Optional.of(each.violation().id()))))
            .orElseThrow(() ->
                CommandFailure.usage(
                    "this run has no violation; choose a step, as in --debug=n2@1.25s"));
    terminal.warn(StoryText.of(story) + "\n");
    List<Story.Step> steps = story.withoutContext().steps();
    if (!step.isEmpty() && !(step.matches("[1-9]\\d?") && Integer.parseInt(step) <= steps.size())) {
      throw CommandFailure.usage(
          "--debug takes a number from 1 to %d, or a node and a time such as n2@1.25s"
              .formatted(steps.size()));
    }
    // An outage has no violating step, but its cycle shows what goes wrong.
    Optional<Story.Step> chosen =
        !step.isEmpty()
            ? Optional.of(steps.get(Integer.parseInt(step) - 1))
            : Stream.of(Story.Kind.VIOLATION, Story.Kind.REPEATED)
                .flatMap(
                    kind -> steps.stream().filter(each -> each.kind() == kind && each.input() > 0))
                .findFirst();
    // If the violating step only sends a queued reply, the faulty code has run before it.
    Optional<Story.Origin> origin =
        chosen.flatMap(each ->
            each.origin()
                .filter(
                    earlier -> wantsOrigin || (step.isEmpty() && earlier.node() == each.node())));
    if (origin.isPresent()) {
      return new DebugSession.Stop(
          origin.get().node(),
          origin.get().nanos(),
          origin.get().input(),
          "This is the first step that can have produced the message of step %d.\n"
              .formatted(steps.indexOf(chosen.orElseThrow()) + 1));
    }
    if (wantsOrigin) {
      throw CommandFailure.usage(
          "--debug: that step has no message that an earlier step has produced");
    }
    return chosen
        .map(each ->
            each.input() > 0
                ? new DebugSession.Stop(
                    each.node(),
                    each.nanos(),
                    each.input(),
                    "Step %d: %s\n".formatted(steps.indexOf(each) + 1, each.text()))
                : new DebugSession.Stop(0, each.nanos(), 0, ""))
        .orElse(new DebugSession.Stop(0, 0, lastInput(run, story.violation()), ""));
  }

  /// Returns the position of the last input up to a violation.
  private static long lastInput(RunFolder run, Violation violation) throws IOException {
    AtomicLong count = new AtomicLong();
    RunRecord.read(run.files())
        .replay(
            violation.timeNanos(),
            _ ->
                new Observer() {
                  @Override
                  public void input(long nanos, int node, Input input) {
                    count.incrementAndGet();
                  }
                });
    return count.get();
  }
}
