package dev.labrys.harness.cli.run;

import picocli.CommandLine.Command;

/// `labrys repro`: reproduces known failure scenarios.
@Command(
    name = "repro",
    header = "Reproduce a known failure scenario.",
    synopsisSubcommandLabel = "SCENARIO",
    commandListHeading = "%nScenarios:%n")
public final class ReproCommand {}
