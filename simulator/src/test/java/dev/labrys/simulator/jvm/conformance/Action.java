package dev.labrys.simulator.jvm.conformance;

/// A block of code that may throw.
@FunctionalInterface
interface Action {
  void run() throws Exception;
}
