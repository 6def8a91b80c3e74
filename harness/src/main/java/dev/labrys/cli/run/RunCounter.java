package dev.labrys.cli.run;

import dev.labrys.cli.terminal.ProgressLine;
import dev.labrys.cli.terminal.Terminal;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/// Shows how many runs have finished: updated in place on a terminal, otherwise as periodic log
/// lines.
final class RunCounter implements Runnable, AutoCloseable {
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Terminal terminal;
  private final ProgressLine line;
  private final IntFunction<String> text;
  private long lastLogNanos = System.nanoTime();
  private int runs;

  RunCounter(Terminal terminal, IntFunction<String> text) {
    this.terminal = terminal;
    this.line = new ProgressLine(terminal);
    this.text = text;
  }

  /// Counts a run.
  @Override
  public synchronized void run() {
    line.show(text.apply(++runs));
    if (!terminal.showsProgress() && System.nanoTime() - lastLogNanos >= LOG_INTERVAL_NANOS) {
      lastLogNanos = System.nanoTime();
      terminal.warn("labrys: " + text.apply(runs) + "\n");
    }
  }

  @Override
  public void close() {
    line.clear();
  }
}
