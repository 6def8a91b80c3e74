package dev.labrys.simulator.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Keeps a thread, and the threads and processes that it starts, on one processor. They take turns,
/// which costs several times as much across processors.
public final class ProcessorPin implements AutoCloseable {
  private static final int MASK_WORDS = 128;

  /// The processor of each pin in this JVM.
  private static final List<Integer> TAKEN = new ArrayList<>();

  private final BitSet allowed;
  private final int processor;

  public ProcessorPin() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mask = arena.allocate(JAVA_LONG, MASK_WORDS);
      MemorySegment current = arena.allocate(JAVA_LONG);
      HostSyscall.SCHED_GETAFFINITY.call(0, mask.byteSize(), mask.address());
      HostSyscall.GETCPU.call(current.address());
      allowed = BitSet.valueOf(mask.toArray(JAVA_LONG));
      synchronized (TAKEN) {
        processor =
            allowed.stream()
                .boxed()
                .min(
                    Comparator.<Integer>comparingInt(each -> Collections.frequency(TAKEN, each))
                        .thenComparing(each -> each != current.get(JAVA_LONG, 0)))
                .orElseThrow();
        TAKEN.add(processor);
      }
    }
    BitSet one = new BitSet();
    one.set(processor);
    apply(one);
  }

  private static void apply(BitSet processors) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mask = arena.allocateFrom(JAVA_LONG, processors.toLongArray());
      HostSyscall.SCHED_SETAFFINITY.attempt(0, mask.byteSize(), mask.address());
    }
  }

  @Override
  public void close() {
    apply(allowed);
    synchronized (TAKEN) {
      TAKEN.remove(/* element */ (Integer) processor);
    }
  }
}
