package dev.labrys.harness.cli.scaffold;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.EnumArgument;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys systems new`: creates a system file and an example node.
@Command(
    name = "new",
    header = "Create a system file and an example node.",
    description =
        "Creates a directory with a system file and a small, working node to replace with your own"
            + " code. By default, the node is a server that implements the line protocol. With"
            + " --simulated, it is an adapter for a library; inside a project, it uses the working"
            + " tree of that project.",
    footer = {
      "  # Connect the library in this repository to the simulator",
      "  labrys systems new labrys --simulated",
      "  # Start from a server written in Go",
      "  labrys systems new mystore --language go",
      "  # Connect a server through its Python driver",
      "  labrys systems new mystore --gateway"
    })
public final class NewSystemCommand implements Callable<Integer> {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,40}");

  private final Terminal terminal;

  @Parameters(
      paramLabel = "NAME",
      description = "Name of the system and of the directory to create.")
  private String name = "";

  @Option(
      names = {"-l", "--language"},
      paramLabel = "LANGUAGE",
      description =
          "Language of the node: python, go, java or, with --simulated, c or rust. Default: that of"
              + " the style or the project, or else python.")
  private @Nullable Language language;

  @Option(names = "--simulated", description = "Create a node that runs in the simulator.")
  private boolean isSimulated;

  @Option(
      names = "--style",
      paramLabel = "STYLE",
      description =
          "How the simulator runs your code: stepped, for a library without threads or I/O;"
              + " goroutines; tokio; or threads, for Java with its own threads, sockets and files."
              + " Implies --simulated. Default: stepped.")
  private @Nullable NodeStyle style;

  @Option(
      names = "--gateway",
      description =
          "Create a gateway to an existing server with its own protocol, in python, go or java. You"
              + " write only its handlers. For HTTP, you need none: see docs/how-to/http.md.")
  private boolean isGateway;

  public NewSystemCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!NAME.matcher(name).matches()) {
      throw CommandFailure.usage(
          "invalid name '%s': use a lowercase letter and up to 40 more letters, digits and hyphens, such as my-store"
              .formatted(name));
    }
    Path directory = terminal.path(".").toRealPath().resolve(name);
    if (Files.exists(directory)) {
      throw CommandFailure.usage(name + " already exists; choose another name");
    }
    Scaffold scaffold = new Scaffold(directory);
    String file = "%1$s/%1$s.yaml".formatted(name);
    String next;
    if (isGateway) {
      addGateway(scaffold);
      next = "run " + file + " --nodes 3";
    } else if (isSimulated || style != null) {
      addAdapter(
          scaffold, language(directory), Objects.requireNonNullElse(style, NodeStyle.STEPPED));
      next = "hunt " + file;
    } else {
      addServer(scaffold, language(directory));
      // The placeholder has no traffic between its nodes, so network faults would test nothing.
      next = "run " + file + " --nodes 3 --faults kill,pause";
    }

    scaffold.note("Try it:\n  labrys systems check %s\n  labrys %s".formatted(file, next));
    scaffold.write(terminal);
    return ExitCode.SUCCESS.code();
  }

  private Language language(Path directory) {
    Optional<Language> required = Optional.ofNullable(style).flatMap(NodeStyle::language);
    if (language == null) {
      return required.or(() -> Language.detect(directory)).orElse(Language.PYTHON);
    }
    if (required.isPresent() && required.get() != language) {
      throw CommandFailure.usage(
          "this --style requires --language " + EnumArgument.name(required.get()));
    }
    return language;
  }

  private static void addAdapter(Scaffold scaffold, Language language, NodeStyle style)
      throws IOException, InterruptedException {
    switch (language) {
      case GO -> new GoScaffold(scaffold).create(style);
      case RUST -> new RustScaffold(scaffold).create(style);
      case JAVA -> new JavaScaffold(scaffold, style).create();
      case PYTHON -> PythonScaffold.create(scaffold);
      case C -> scaffold.addTemplate("c", Map.of());
    }
  }

  private void addGateway(Scaffold scaffold) throws IOException {
    Language chosen = Objects.requireNonNullElse(language, Language.PYTHON);
    if (isSimulated || style != null || chosen == Language.C || chosen == Language.RUST) {
      throw CommandFailure.usage(
          "--gateway takes --language python, go or java, and neither --simulated nor --style");
    }
    String template = "templates/gateway/" + EnumArgument.name(chosen);
    scaffold.addTemplate(template, Map.of());
    if (chosen == Language.GO) {
      scaffold.add(
          "gateway/gateway.go", scaffold.render("../systems/_build/gateway/gateway.go", Map.of()));
    }
    scaffold.add(
        scaffold.name() + ".yaml",
        scaffold.render(
            "templates/gateway/system.yaml",
            Map.of("COMMANDS", scaffold.render(template + ".txt", Map.of()))));
    scaffold.note("Fill in 'start' in the system file, and the three handlers of the gateway.");
  }

  private static void addServer(Scaffold scaffold, Language language) throws IOException {
    switch (language) {
      case PYTHON -> addSingleFileServer(scaffold, language, "node.py");
      case GO -> addSingleFileServer(scaffold, language, "node.go");
      case JAVA -> new JavaScaffold(scaffold, NodeStyle.THREADS).create();
      case C, RUST ->
          throw CommandFailure.usage(
              "there is no example server in %s; add --simulated, or choose another --language"
                  .formatted(EnumArgument.name(language)));
    }
  }

  private static void addSingleFileServer(Scaffold scaffold, Language language, String file)
      throws IOException {
    String template = "templates/server/";
    String commands = scaffold.render(template + EnumArgument.name(language) + ".txt", Map.of());
    scaffold.add(file, scaffold.render(template + file, Map.of()));
    scaffold.add(
        scaffold.name() + ".yaml",
        scaffold.render(template + "system.yaml", Map.of("COMMANDS", commands)));
  }
}
