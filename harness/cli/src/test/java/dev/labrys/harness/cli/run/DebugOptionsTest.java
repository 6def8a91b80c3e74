package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.report.Story;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DebugOptionsTest {
  @TempDir private Path folder;

  @Test
  void stopsAtTheSenderOfAMessage() throws Exception {
    RunFolder run =
        new RunFolder(
            Path.of(
                "../explain/src/test/resources/dev/labrys/harness/explain/story/commits-old-terms"));
    List<Story.Step> steps =
        ReportWriter.explain(run, RunResult.of(run)).stories().getFirst().withoutContext().steps();
    int receipt =
        numberOf(
            steps, step -> step.origin().filter(from -> from.node() != step.node()).isPresent());
    int fault = numberOf(steps, step -> step.kind() == Story.Kind.FAULT);

    DebugSession.Stop atReceiver = stop("" + receipt, run);
    DebugSession.Stop atSender = stop("message@" + receipt, run);

    assertThat(atSender.input()).isLessThan(atReceiver.input());
    assertThat(atSender.nanos()).isLessThan(atReceiver.nanos());
    assertThat(atSender.node()).isNotEqualTo(atReceiver.node());
    assertThat(steps.get(receipt - 1).text()).contains("n" + atSender.node());
    assertThatThrownBy(() -> stop("message@" + fault, run)).hasMessageContaining("has no message");
  }

  private static int numberOf(List<Story.Step> steps, Predicate<Story.Step> isWanted) {
    return steps.indexOf(steps.stream().filter(isWanted).findFirst().orElseThrow()) + 1;
  }

  private DebugSession.Stop stop(String argument, RunFolder run) throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Terminal terminal = CommandLineResult.terminal(folder, "", output, output);
    return DebugOptions.inStory(argument, run, terminal);
  }
}
