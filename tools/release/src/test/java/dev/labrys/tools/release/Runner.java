package dev.labrys.tools.release;

import dev.labrys.tools.release.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Runs the steps of a GitHub Actions job. Scripts and local actions run as they are; GitHub's own
/// actions are replaced by copies between directories.
final class Runner {
  static final String UNLESS_CANCELLED = "${{ !cancelled() }}";
  private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (.*?) }}");

  private final Path root;

  /// Creates a fresh machine. Only `repository` and `artifacts` in `root` outlive a job.
  Runner(Path root) {
    this.root = root;
    Shell.in(root)
        .output(
            "rm -rf workspace temp; mkdir -p workspace temp artifacts; touch temp/{path,summary}");
  }

  static JsonNode parse(Path file) throws IOException {
    Load yaml = new Load(LoadSettings.builder().build());
    return new ObjectMapper().valueToTree(yaml.loadFromString(Files.readString(file)));
  }

  /// Runs a job. `context` has the values of expressions, such as `github.run_id`.
  Result runJob(JsonNode workflow, String job, Map<String, String> context) throws IOException {
    Map<String, String> extended = new HashMap<>(context);
    expand(workflow.path("env"), context)
        .forEach((name, value) -> extended.put("env." + name, value));
    return runSteps(workflow.required("jobs").required(job).required("steps"), extended);
  }

  Result runAction(Path directory, Map<String, String> inputs) throws IOException {
    Map<String, String> context = new HashMap<>();
    inputs.forEach((name, value) -> context.put("inputs." + name, value));
    return runSteps(parse(directory.resolve("action.yml")).requiredAt("/runs/steps"), context);
  }

  String summary() throws IOException {
    return Files.readString(root.resolve("temp/summary"));
  }

  /// Returns the shell of the next step.
  Shell shell(String workingDirectory) throws IOException {
    Shell shell = Archive.shellWithoutJdk(root.resolve("workspace").resolve(workingDirectory));
    String added = Files.readString(root.resolve("temp/path")).replace('\n', ':');
    String archive = Archive.FILE.getFileName().toString();
    return shell.with(
        Map.of(
            "PATH",
            added + shell.environment().get("PATH"),
            "GITHUB_ACTIONS",
            "true",
            "GITHUB_PATH",
            root.resolve("temp/path").toString(),
            "GITHUB_STEP_SUMMARY",
            root.resolve("temp/summary").toString(),
            "GITHUB_WORKSPACE",
            root.resolve("workspace").toString(),
            "RUNNER_TEMP",
            root.resolve("temp").toString(),
            "RUNNER_OS",
            archive.contains("macos") ? "macOS" : "Linux",
            "RUNNER_ARCH",
            archive.contains("arm64") ? "ARM64" : "X64"));
  }

  private Result runSteps(JsonNode steps, Map<String, String> context) throws IOException {
    int exitCode = 0;
    StringBuilder output = new StringBuilder();
    for (JsonNode step : steps) {
      if (exitCode == 0 || step.path("if").asString().equals(UNLESS_CANCELLED)) {
        Result result = runStep(step, context);
        output.append(result.output());
        exitCode = exitCode == 0 ? result.exitCode() : exitCode;
      }
    }
    return new Result(exitCode, output.toString());
  }

  private Result runStep(JsonNode step, Map<String, String> context) throws IOException {
    Shell shell =
        shell(step.path("working-directory").asString()).with(expand(step.path("env"), context));
    if (step.has("run")) {
      return shell.run(expand(step.get("run").asString(), context));
    }
    String action = step.required("uses").asString().replaceAll("@.*", "");
    Map<String, String> inputs = expand(step.path("with"), context);
    return action.startsWith("./")
        ? runAction(shell.directory().resolve(action), inputs)
        : shell.with(inputs).run(substitute(action));
  }

  private static String substitute(String action) {
    return switch (action) {
      case "actions/checkout" -> "git clone --quiet ../repository .";
      case "actions/setup-go" -> "go version";
      case "actions/upload-artifact" ->
          "rm -rf ../artifacts/$name; [ ! -e $path ] || cp -RL $path ../artifacts/$name";
      case "actions/download-artifact" -> "mkdir -p $path; cp -R ../artifacts/$pattern $path";
      default -> throw new IllegalArgumentException("no substitute for " + action);
    };
  }

  private static Map<String, String> expand(JsonNode mapping, Map<String, String> context) {
    Map<String, String> values = new HashMap<>();
    mapping.forEachEntry((name, value) -> values.put(name, expand(value.asString(), context)));
    return values;
  }

  private static String expand(String text, Map<String, String> context) {
    return EXPRESSION
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(evaluate(match.group(1), context)));
  }

  private static String evaluate(String expression, Map<String, String> context) {
    return Arrays.stream(expression.split(" \\|\\| "))
        .map(name -> Objects.requireNonNull(context.get(name), name))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }
}
