package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Doc;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The fields of a system file that only the simulator uses.
record SimulationFields(
    @Doc(
            "Starts the adapter: a process that hosts all nodes of a run, and speaks [the"
                + " simulator protocol](simulator-protocol.md). Later runs reuse it.")
        @Placeholders(Scope.PATHS)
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
        List<String> refusedCalls) {}
