package dev.labrys.cluster.host;

import java.util.List;

/// This machine. Labrys never gains privileges on it.
public final class LocalHost implements ShellHost {
  public static final LocalHost INSTANCE = new LocalHost();

  private LocalHost() {}

  @Override
  public String name() {
    return "this machine";
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = ExternalCommand.builder(ProcessGuard.inNewSession(command));
    // What undoes a fault, and a server that it starts, must outlive the run.
    builder.environment().remove(OwnerTag.VARIABLE);
    return builder;
  }
}
