package dev.labrys.harness.systemfile;

import static dev.labrys.cluster.config.InvalidFieldException.require;

import dev.labrys.cluster.Program;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The field `leader` of a system file.
record LeaderFields(
    @Doc(
            "A path on the client port, or `{admin}` and a path. The text is the status code of a"
                + " GET, a space, and the body.")
        Optional<Url> url,
    @Doc("A command as in `setup.run`. The text is its output.") @Accepts(Scope.START)
        Optional<Template> run,
    @Doc(
            "A pattern that is in the text of `url` or `run` only if that node leads. It may have"
                + " the placeholders of `start`.")
        Optional<Regex> is,
    @Doc("Such a pattern for the line that a node prints when it becomes the leader.")
        Optional<Regex> log,
    @Doc("Required with `log`: one for any other line that ends its leadership.")
        Optional<Regex> until,
    @Doc("A pattern whose group is the term in that text or line, if there is one.")
        Optional<Pattern> term,
    @Doc("With `log`, likewise for the name of the line's group.") Optional<Pattern> group) {
  record Url(String port, String path) {
    static Url parse(Yaml yaml) {
      Matcher url = Pattern.compile("(\\{admin})?(/\\S*)").matcher(YamlFields.text(yaml));
      if (!url.matches()) {
        throw yaml.error(
            "expected a path on the client port, such as /status, or '{admin}/status'");
      }
      return new Url(url.group(1) == null ? Program.CLIENT_PORT : Program.ADMIN_PORT, url.group(2));
    }
  }

  /// A regular expression that may have the placeholders of `start`.
  record Regex(String text) {
    static Regex parse(Yaml yaml, TemplateParser templates) {
      Template template = templates.parseText(yaml, Scope.START);
      Pattern _ = YamlFields.parse(yaml, _ -> Pattern.compile(template.text(Map.of())));
      return new Regex(YamlFields.text(yaml));
    }
  }

  LeaderFields {
    InvalidInputException.require(
        Stream.of(url, run, log).filter(Optional::isPresent).count() == 1,
        "expected one of 'url', 'run' and 'log'");
    require(log.isPresent() || is.isPresent(), "is", "the field 'is' is missing");
    require(log.isEmpty() || until.isPresent(), "until", "the field 'until' is missing");
    require(
        log.isPresent() || group.isEmpty(),
        "group",
        "'group' requires 'log'; otherwise set 'group-status'");
    require(captures(term), "term", "expected a group around the term, as in 'term (\\d+)'");
    require(captures(group), "group", "expected a group around the name, as in 'shard (\\w+)'");
  }

  private static boolean captures(Optional<Pattern> pattern) {
    return pattern.isEmpty() || pattern.get().matcher("").groupCount() > 0;
  }

  /// Returns the regular expression that shows a node to be the leader.
  String leads() {
    return log.or(() -> is).orElseThrow().text();
  }
}
