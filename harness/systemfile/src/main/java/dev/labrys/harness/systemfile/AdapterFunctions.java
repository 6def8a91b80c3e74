package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.sdk.node.Output;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The field `adapter-functions` of a system file, which tells the adapter from its library.
///
/// @param names matches the start of the adapter's functions
record AdapterFunctions(Pattern names) {
  /// Matches a frame of a crash. The SDKs of other languages omit their standard library.
  private static final Pattern FRAME = Pattern.compile("\tat (?!java\\.|jdk\\.)(\\S+)");

  static AdapterFunctions parse(Yaml yaml) {
    return new AdapterFunctions(YamlFields.parse(yaml, Pattern::compile));
  }

  /// Returns whether the innermost frame of a crash is the adapter's own code.
  boolean raised(Output.Crash crash) {
    Matcher frame = FRAME.matcher(crash.reason());
    return frame.find() && names.matcher(frame.group(1)).lookingAt();
  }
}
