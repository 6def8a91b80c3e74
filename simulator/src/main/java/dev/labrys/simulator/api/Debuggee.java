package dev.labrys.simulator.api;

/// A process that is about to perform a step, and the debugger for its language.
public record Debuggee(Debugger debugger, long pid) {
  /// The environment variable with the loopback port on which JDWP and pdb listen.
  public static final String PORT_VARIABLE = "LABRYS_DEBUG_PORT";

  /// A way to debug a process.
  public enum Debugger {
    DELVE,
    GDB,
    JDWP,
    PDB
  }
}
