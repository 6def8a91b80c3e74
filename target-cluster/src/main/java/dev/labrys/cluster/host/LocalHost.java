package dev.labrys.cluster.host;

import java.util.List;

/// This machine.
record LocalHost() implements ShellHost {
  @Override
  public String name() {
    return "this machine";
  }

  @Override
  public ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = ExternalCommand.builder(ProcessGuard.inNewSession(command));
    // What undoes a fault, and a server that it starts, must outlive the run.
    builder.environment().remove(RunTag.VARIABLE);
    return builder;
  }
}
