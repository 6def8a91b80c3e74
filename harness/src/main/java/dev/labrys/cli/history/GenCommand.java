package dev.labrys.cli.history;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.CountArgument;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Printable;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.Seed;
import dev.labrys.synthetic.Adversary;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `labrys gen`: generates histories whose verdict is known by construction.
@Command(
    name = "gen",
    hidden = true,
    header = "Generate a synthetic history with a known verdict.",
    description =
        "Simulates concurrent clients of a linearizable object, which yields a valid"
            + " history. Use --corrupt to insert a single anomaly that makes it invalid, or"
            + " an adversary to generate a short history that is expensive to check. The same"
            + " options and seed always produce the same history.",
    footer = {
      "  # Generate a valid register history",
      "  labrys gen register run.jsonl",
      "",
      "  # Generate a large history",
      "  labrys gen kv --ops 100k --clients 30 --keys 1000 run.jsonl.gz",
      "",
      "  # Generate an invalid history",
      "  labrys gen queue --corrupt double-dequeue --seed 7 bad.edn",
      "",
      "  # Generate a history that is hard to check",
      "  labrys gen aba --ops 30 hard.jsonl",
      "",
      "  # Pipe a history into the checker",
      "  labrys gen set | labrys check -"
    })
public final class GenCommand implements Callable<Integer> {
  private static final int DEFAULT_ADVERSARY_SIZE = 16;
  private static final int DEFAULT_OPERATIONS = 1000;

  private final Terminal terminal;

  @Parameters(index = "0", paramLabel = "KIND", description = "A model or an adversary.")
  private String kind = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "Output file, whose extension selects the format. Default: standard output.")
  private String output = HistoryOutput.STANDARD_OUTPUT;

  @Option(
      names = {"-n", "--ops"},
      paramLabel = "N",
      converter = CountArgument.class,
      description =
          "Number of operations, such as 100k. Default: "
              + DEFAULT_OPERATIONS
              + ". For an adversary, the number of concurrent ones. Default: "
              + DEFAULT_ADVERSARY_SIZE
              + ".")
  private @Nullable Long operations;

  @Option(
      names = {"-c", "--clients"},
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Number of concurrent clients. Default: ${DEFAULT-VALUE}.")
  private long clients = 5;

  @Option(
      names = "--keys",
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Number of keys. Default: 1, or 5 for transactional models.")
  private @Nullable Long keys;

  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description = "Seed for all random choices. Default: a random seed, which is printed.")
  private @Nullable Long seed;

  @Option(
      names = "--corrupt",
      paramLabel = "KIND",
      description = "Insert an anomaly, such as stale-read or lost-update.")
  private @Nullable String corruption;

  public GenCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  /// Appends the models and adversaries to the help.
  @Spec
  void describeKinds(CommandSpec spec) {
    List<String> lines = new ArrayList<>(List.of(spec.usageMessage().description()));
    lines.add("");
    lines.addAll(SyntheticKinds.list().lines().toList());
    spec.usageMessage().description(lines.toArray(String[]::new));
  }

  @Override
  public Integer call() throws IOException {

    GeneratedHistory history;
    try {
      history = make(seed == null ? Seed.random() : new Seed(seed));
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
    HistoryOutput target = new HistoryOutput(terminal, output, null);
    target.write(writer -> history.writeTo(writer, target.format()));
    if (target.isStandardOutput()) {
      terminal.warn(history.summary());
    } else {
      terminal.print("%s: %s".formatted(Printable.line(output), history.summary()));
    }
    return ExitCode.SUCCESS.code();
  }

  private GeneratedHistory make(Seed rootSeed) {
    if (Stream.of(Adversary.values()).anyMatch(adversary -> adversary.label().equals(kind))) {
      if (corruption != null) {
        throw CommandFailure.usage(
            "--corrupt applies to models, but %s is an adversary".formatted(kind));
      }
      return GeneratedHistory.of(
          Adversary.named(kind),
          operations == null ? DEFAULT_ADVERSARY_SIZE : clamp(operations),
          rootSeed);
    }
    Recipe recipe = recipe(ObjectKind.named(kind)).withSeed(rootSeed);
    return corruption == null
        ? GeneratedHistory.of(recipe)
        : GeneratedHistory.of(recipe, Corruption.named(corruption));
  }

  private Recipe recipe(ObjectKind objectKind) {
    Recipe recipe =
        Recipe.of(objectKind)
            .withOperations(operations == null ? DEFAULT_OPERATIONS : operations)
            .withClients(clamp(clients));
    return keys == null ? recipe : recipe.withKeys(clamp(keys));
  }

  /// Clamps a number to the int range; the recipe then rejects it if it is too large.
  private static int clamp(long number) {
    return (int) Math.min(number, Integer.MAX_VALUE);
  }
}
