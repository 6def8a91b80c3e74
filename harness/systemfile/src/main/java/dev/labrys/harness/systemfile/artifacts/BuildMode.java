package dev.labrys.harness.systemfile.artifacts;

import dev.labrys.sdk.internal.Breakpoint;
import dev.labrys.simulator.api.Debuggee;
import java.util.Map;

/// What simulated systems are built for. Builds learn it from environment variables, some of which
/// compilers read themselves.
public sealed interface BuildMode {
  /// A build for fast runs.
  record Ordinary() implements BuildMode {}

  /// A build whose nodes report which code they run.
  record Profile() implements BuildMode {}

  /// A build for a debugger.
  ///
  /// @param port where nodes listen if their debugger uses a socket
  record Debug(int port) implements BuildMode {}

  /// Returns the additional environment of the build command.
  default Map<String, String> buildVariables() {
    return switch (this) {
      case Ordinary() -> Map.of();
      case Profile() -> Map.of("LABRYS_BUILD", "profile");
      case Debug _ ->
          Map.of(
              "LABRYS_BUILD", "debug",
              "CARGO_PROFILE_DEV_OPT_LEVEL", "0",
              "CARGO_PROFILE_DEV_DEBUG", "full",
              "CFLAGS", System.getenv().getOrDefault("CFLAGS", "") + " -O0 -g");
    };
  }

  /// Extends the additional environment of the nodes, and returns it.
  default Map<String, String> addNodeVariables(Map<String, String> environment) {
    if (this instanceof Debug(int port)) {
      environment.put(Debuggee.PORT_VARIABLE, Integer.toString(port));
      environment.merge(
          "JAVA_TOOL_OPTIONS", Breakpoint.agent(port), (own, agent) -> own + " " + agent);
    }
    return environment;
  }
}
