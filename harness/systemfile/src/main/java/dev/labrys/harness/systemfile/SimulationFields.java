package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import dev.labrys.sdk.node.Output;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The fields of a system file that only the simulator uses.
record SimulationFields(
    @Doc(
            "Starts the adapter: a process that hosts all nodes of a run, and speaks [the"
                + " simulator protocol](simulator-protocol.md). Later runs reuse it.")
        @Accepts(Scope.PATHS)
        Optional<Template> simulate,
    @Doc(
            "A regular expression for the start of the names of the adapter's functions. A crash"
                + " in one of them is inconclusive, and not blamed on the library.")
        Optional<AdapterFunctions> adapterFunctions,
    @Doc("Whether commands simulate the server unless `--deploy` says otherwise.")
        boolean preferSimulation,
    @Doc(
            "The parts that the server replaces if the system property `labrys.simulated` is set,"
                + " such as native code. Summaries list them as not tested.")
        List<String> replacedInSimulation,
    @Doc(
            "The text of further system files for a simulated binary, by their absolute paths,"
                + " such as those in `/proc` and `/sys`.")
        Map<String, String> simulatedFiles,
    @Doc(
            "The system calls that a simulated binary can do without. If the model lacks one, it"
                + " fails with `ENOSYS` instead of ending the run.")
        List<String> refusedCalls) {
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
}
