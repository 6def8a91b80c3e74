package dev.labrys.sdk.internal;

/// Suspends a JVM that has the [#agent], until a debugger attaches and resumes it.
public final class Breakpoint extends Exception {
  /// Precedes an input that the simulator announces for debugging.
  public static final String KEYWORD = "debug";

  private static final long serialVersionUID = 1;

  private Breakpoint() {}

  /// Returns the JVM option for a JDWP agent that starts to listen at the first [#hit].
  public static String agent(int port) {
    return "-agentlib:jdwp=transport=dt_socket,server=y,quiet=y,address=127.0.0.1:%d,onthrow=%s,launch=true"
        .formatted(port, Breakpoint.class.getName());
  }

  public static void hit() {
    try {
      throw new Breakpoint();
    } catch (Breakpoint expected) {
      // The debugger has resumed the JVM.
    }
  }
}
