package dev.labrys.harness.cli.history;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.cli.terminal.TerminalEscaper;
import dev.labrys.history.JournalRules;
import dev.labrys.history.io.HistoryFormat;
import dev.labrys.history.io.HistoryReader;
import dev.labrys.history.io.HistoryWriter;
import dev.labrys.history.io.KeyLocation;
import dev.labrys.history.io.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys convert`: converts a history to another format. Events are streamed, so the history need
/// not fit in memory.
@Command(
    name = "convert",
    hidden = true,
    header = "Convert a history to another format.",
    description =
        "The supported formats are jsonl (.jsonl), Jepsen's edn (.edn), etcd-log (.log)"
            + " and kv-log (.txt). Files ending in .gz are compressed. If the target format"
            + " cannot represent an event, the conversion fails rather than dropping it.",
    footer = {
      "  # Convert a Jepsen history to compressed JSON Lines",
      "  labrys convert store/history.edn run.jsonl.gz",
      "",
      "  # Write EDN to standard output",
      "  labrys convert run.jsonl - --to edn | less",
      "",
      "  # Extract the keys from the values of a Jepsen workload with independent keys",
      "  labrys convert history.edn run.jsonl --keys tuple"
    })
public final class ConvertCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Parameters(index = "0", paramLabel = "IN", description = "Input file, or - for standard input.")
  private String in = "";

  @Parameters(
      index = "1",
      paramLabel = "OUT",
      description = "Output file, or - for standard output.")
  private String out = "";

  @Option(
      names = "--from",
      paramLabel = "FORMAT",
      description = "Input format. Default: detected from the content.")
  private @Nullable HistoryFormat from;

  @Option(
      names = "--to",
      paramLabel = "FORMAT",
      description = "Output format. Default: inferred from the file extension, or jsonl.")
  private @Nullable HistoryFormat to;

  @Option(
      names = "--keys",
      paramLabel = "WHERE",
      description =
          "Where to find the keys in the input: field, tuple ([key value] pairs) or none."
              + " Default: ${DEFAULT-VALUE}.",
      defaultValue = "field")
  private KeyLocation keys = KeyLocation.FIELD;

  public ConvertCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    requireDistinctFiles();
    ReadOptions options = ReadOptions.standard().withKeys(keys);
    HistoryInput input =
        new HistoryInput(terminal, from == null ? options : options.withFormat(from));
    HistoryOutput output = new HistoryOutput(terminal, out, to);
    try (HistoryReader reader = input.open(in)) {
      output.write(writer -> printSummary(copy(input, reader, writer), reader, output));
    }
    return ExitCode.SUCCESS.code();
  }

  private void requireDistinctFiles() throws IOException {
    Path source = terminal.path(in);
    Path target = terminal.path(out);
    if (Files.exists(source) && Files.exists(target) && Files.isSameFile(source, target)) {
      throw CommandFailure.usage(in + ": input and output are the same file");
    }
  }

  private long copy(HistoryInput input, HistoryReader reader, HistoryWriter writer)
      throws IOException {
    JournalRules rules = new JournalRules(in);
    long events = 0;
    while (reader.advance()) {
      rules.admit(reader.event(), reader.line());
      input.warnIfTorn(in, reader.event());
      writer.write(reader.event());
      events++;
    }
    return events;
  }

  private void printSummary(long events, HistoryReader reader, HistoryOutput output) {
    if (!output.isStandardOutput()) {
      terminal.print(
          String.format(
              Locale.ROOT,
              "%s: %,d events, from %s to %s%n",
              TerminalEscaper.line(out),
              events,
              reader.format().title(),
              output.format().title()));
    }
  }
}
