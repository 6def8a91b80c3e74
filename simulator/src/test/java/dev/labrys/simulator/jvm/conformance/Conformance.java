package dev.labrys.simulator.jvm.conformance;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Behavior of the JDK on Linux that the simulated operating system must reproduce.
///
/// The suite runs as the simulated program, so it uses only the JDK. Cases of static state expect
/// freshly initialized classes: run each case at most once per process.
public final class Conformance {
  private static final List<Class<?>> GROUPS =
      List.of(
          ClassCases.class,
          FileCases.class,
          LibraryCases.class,
          MonitorCases.class,
          SocketCases.class,
          TimerCases.class);

  private Conformance() {}

  /// Runs the case `NAME` in the empty directory `FOLDER`, and prints `passed`.
  public static void main(String[] args) throws Throwable {
    if (args.length != 2) {
      throw new IllegalArgumentException("usage: Conformance NAME DIR");
    }
    run(args[0], Path.of(args[1]));
    System.out.println("passed");
  }

  /// Returns the sorted names of the cases, such as `FileCases.renameReplacesTarget`.
  public static List<String> names() {
    return List.copyOf(cases().keySet());
  }

  /// Runs a case in an empty directory, and throws its failure.
  public static void run(String name, Path folder) throws Throwable {
    Method method = cases().get(name);
    if (method == null) {
      throw new IllegalArgumentException("unknown case: " + name);
    }
    try {
      method.invoke(null, folder);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private static Map<String, Method> cases() {
    var cases = new TreeMap<String, Method>();
    for (Class<?> group : GROUPS) {
      for (Method method : group.getDeclaredMethods()) {
        if (method.isAnnotationPresent(Case.class)) {
          cases.put(group.getSimpleName() + "." + method.getName(), method);
        }
      }
    }
    return cases;
  }
}
