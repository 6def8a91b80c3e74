package dev.labrys.cli.history;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.CountArgument;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Printable;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.Seed;
import dev.labrys.history.io.HistoryFormat;
import dev.labrys.synthetic.Adversary;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// `labrys gen`: generates histories whose verdict is known by construction.
@Command(
    name = "gen",
    header = "Generate a synthetic history with a known verdict.",
    description =
        "Simulates concurrent clients of a linearizable object, which yields a valid"
            + " history. Use --corrupt to insert a single anomaly that makes it invalid, or"
            + " --adversary to generate a short history that is expensive to check. The same"
            + " options and seed always produce the same history.",
    footer = {
      "  # Generate a valid register history",
      "  labrys gen --model register -o run.jsonl",
      "",
      "  # Generate a large history with some unknown outcomes",
      "  labrys gen --model kv --ops 100k --clients 30 --keys 1000 --crash 0.01 -o run.jsonl.gz",
      "",
      "  # Generate an invalid history",
      "  labrys gen --model queue --corrupt double-dequeue --seed 7 -o bad.edn",
      "",
      "  # Generate a history that is hard to check",
      "  labrys gen --adversary aba --size 30 -o hard.jsonl",
      "",
      "  # Pipe a history into the checker",
      "  labrys gen --model set | labrys check -"
    })
public final class GenCommand implements Callable<Integer> {
  private static final int DEFAULT_ADVERSARY_SIZE = 16;

  private final Terminal terminal;

  @Option(
      names = {"-m", "--model"},
      paramLabel = "KIND",
      description = "Type of object to simulate; see --list.")
  private @Nullable String kind;

  @Option(
      names = {"-n", "--ops"},
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Number of operations, such as 1000, 100k or 2M. Default: 1000.")
  private long operations = 1000;

  @Option(
      names = {"-c", "--clients"},
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Number of concurrent clients. Default: 5.")
  private long clients = 5;

  @Option(
      names = "--keys",
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Number of keys. Default: 1, or 5 for transactional models.")
  private @Nullable Long keys;

  @Option(
      names = "--key-skew",
      paramLabel = "X",
      description = "Skew of the key distribution: 0 is uniform, 1 is Zipfian. Default: 0.")
  private double keySkew;

  @Option(
      names = "--crash",
      paramLabel = "FRACTION",
      description = "Fraction of operations whose outcome is unknown. Default: 0.")
  private double crashFraction;

  @Option(
      names = "--fail",
      paramLabel = "FRACTION",
      description = "Fraction of operations that fail without taking effect. Default: 0.")
  private double failFraction;

  @Option(
      names = "--reads",
      paramLabel = "FRACTION",
      description =
          "Fraction of operations that read or remove an element. Default: depends on the"
              + " model.")
  private @Nullable Double readFraction;

  @Option(
      names = "--values",
      paramLabel = "unique|N",
      converter = ValuesArgument.class,
      description =
          "Number of distinct values to write, or 'unique' to never repeat a value."
              + " Default: unique.")
  private int distinctValues = Recipe.UNIQUE;

  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description = "Seed for all random choices. Default: a random seed, which is printed.")
  private @Nullable Long seed;

  @Option(
      names = "--corrupt",
      paramLabel = "KIND",
      description = "Insert an anomaly, such as stale-read or lost-update; see --list.")
  private @Nullable String corruption;

  @Option(
      names = "--adversary",
      paramLabel = "KIND",
      description = "Generate a worst-case history of this kind; see --list.")
  private @Nullable String adversary;

  @Option(
      names = "--size",
      paramLabel = "K",
      description = "Number of concurrent operations for --adversary. Default: 16.")
  private @Nullable Integer size;

  @Option(
      names = {"-f", "--format"},
      paramLabel = "FORMAT",
      description =
          "Output format: jsonl, edn, etcd-log or kv-log. Default: inferred from the file"
              + " extension, or jsonl.")
  private @Nullable HistoryFormat format;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "FILE",
      description = "Output file; compressed if its name ends in .gz. Default: standard output.")
  private String output = HistoryOutput.STANDARD_OUTPUT;

  @Option(
      names = "--list",
      description = "List the values of --model, --corrupt and --adversary, then exit.")
  private boolean list;

  public GenCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    if (list) {
      terminal.print(SyntheticKinds.list());
      return ExitCode.SUCCESS.code();
    }
    GeneratedHistory history;
    try {
      history = make(seed == null ? Seed.random() : new Seed(seed));
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
    HistoryOutput target = new HistoryOutput(terminal, output, format);
    target.write(writer -> history.writeTo(writer, target.format()));
    if (target.isStandardOutput()) {
      terminal.warn(history.summary());
    } else {
      terminal.print("%s: %s".formatted(Printable.line(output), history.summary()));
    }
    return ExitCode.SUCCESS.code();
  }

  private GeneratedHistory make(Seed rootSeed) {
    if (adversary != null) {
      requireAbsent("--model", kind);
      requireAbsent("--corrupt", corruption);
      return GeneratedHistory.of(
          Adversary.named(adversary), size == null ? DEFAULT_ADVERSARY_SIZE : size, rootSeed);
    }
    requireAbsent("--size", size);
    if (kind == null) {
      throw CommandFailure.usage("either --model or --adversary is required; see --list");
    }
    Recipe recipe = recipe(ObjectKind.named(kind)).withSeed(rootSeed);
    return corruption == null
        ? GeneratedHistory.of(recipe)
        : GeneratedHistory.of(recipe, Corruption.named(corruption));
  }

  private void requireAbsent(String option, @Nullable Object value) {
    if (value != null) {
      throw CommandFailure.usage(
          option
              + (adversary == null
                  ? " requires --adversary"
                  : " cannot be combined with --adversary"));
    }
  }

  private Recipe recipe(ObjectKind objectKind) {
    Recipe recipe =
        Recipe.of(objectKind)
            .withOperations(operations)
            .withClients(clamp(clients))
            .withKeySkew(keySkew)
            .withCrashFraction(crashFraction)
            .withFailFraction(failFraction)
            .withDistinctValues(distinctValues);
    recipe = keys == null ? recipe : recipe.withKeys(clamp(keys));
    return readFraction == null ? recipe : recipe.withReadFraction(readFraction);
  }

  /// Clamps a number to the int range; the recipe then rejects it if it is too large.
  private static int clamp(long number) {
    return (int) Math.min(number, Integer.MAX_VALUE);
  }

  private static final class ValuesArgument implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (text.equals("unique")) {
        return Recipe.UNIQUE;
      }
      try {
        int values = Integer.parseInt(text);
        if (values > 0) {
          return values;
        }
      } catch (NumberFormatException e) {
        // Reported below, like any other invalid value.
      }
      throw new TypeConversionException(
          "expected 'unique' or a positive number, not '%s'".formatted(text));
    }
  }
}
