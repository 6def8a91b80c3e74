package dev.labrys.simulator.linux;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A real process that runs the stub, and its mailbox. Either it runs or the model does, never
/// both.
// The order of the constants is the layout in mailbox.h.
@SuppressWarnings("EnumOrdinal")
final class Guest implements AutoCloseable {
  static final int NO_THREAD = -1;
  static final int ALL_THREADS = -2;

  static final int REQUEST_IDLE = -1;
  static final int REQUEST_FAIL = -2;
  static final int REQUEST_FORKED = -3;
  static final int REQUEST_SPIN = -4;
  static final int REQUEST_DIE = -5;

  static final int MAX_THREADS = 1024;

  private static final int ARGUMENT_COUNT = 6;
  private static final int TEXT = Long.BYTES * (Field.ARGUMENTS.ordinal() + ARGUMENT_COUNT);
  private static final int SLOTS = TEXT + 4096;
  private static final int SLOT_BYTES = 3 * Long.BYTES;

  // The rest of the file is for the arguments of our own calls.
  private static final int TIMEOUT = SLOTS + MAX_THREADS * SLOT_BYTES;
  private static final int LOCAL_VECTOR = TIMEOUT + 2 * Long.BYTES;
  private static final int REMOTE_VECTOR = LOCAL_VECTOR + 2 * Long.BYTES;
  private static final int BUFFER = REMOTE_VECTOR + 2 * Long.BYTES;
  private static final int BUFFER_BYTES = 1 << 16;

  private static final int STUB_TURN = 0;
  private static final int FUTEX_WAIT = 0;
  private static final int FUTEX_WAKE = 1;
  private static final int WNOHANG = 1;
  private static final Pattern SHARED_MAPPING =
      Pattern.compile("(?<start>\\w+)-(?<end>\\w+) ...s \\S+ \\S+ (?<inode>\\d+)");

  private final MemoryFile file = new MemoryFile(BUFFER + BUFFER_BYTES);
  private final ByteBuffer box = file.bytes.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
  private final long address = file.bytes.address();

  /// The real ID; 0 if there is no process.
  private long pid;

  enum Field {
    TURN,
    NOW,
    EPOCH,
    HORIZON,
    LIMIT,
    SLICE_END,
    SEED,
    PID,
    MAX_PREEMPTION,
    STALLED,
    QUIET_EPOLL,
    DRAINED_FD,
    SIGNALS,
    FAULTED_AT,
    THREAD_COUNT,
    THREAD,
    NUMBER,
    ARGUMENTS
  }

  /// How a thread waits for the model.
  enum Wait {
    NONE,
    INTERRUPTIBLE,
    UNINTERRUPTIBLE
  }

  Guest() {
    file.resize(box.capacity());
    box.putLong(TIMEOUT, 1);
    set(Field.ARGUMENTS, ProcessHandle.current().pid());

    set(Field.STALLED, NO_THREAD);
  }

  Path mailbox() {
    return file.path();
  }

  /// Takes over a child of this JVM that has been told the [#mailbox].
  void adopt(long child) {
    pid = child;
    awaitRequest();
  }

  /// Runs the process until its next request.
  void resume() {
    VarHandle.releaseFence();
    set(Field.TURN, STUB_TURN);
    HostSyscall.FUTEX.call(address, FUTEX_WAKE, 1);
    awaitRequest();
  }

  /// The stub limits the CPU time until its next request, and never blocks.
  private void awaitRequest() {
    while (get(Field.TURN) == STUB_TURN) {
      HostSyscall.FUTEX.attempt(address, FUTEX_WAIT, STUB_TURN, address + TIMEOUT);
      if (get(Field.TURN) == STUB_TURN && HostSyscall.WAIT4.attempt(pid, 0, WNOHANG) != 0) {
        pid = 0;
        throw new AdapterException(
            "a simulated process was killed from outside, perhaps for lack of memory");
      }
    }
    VarHandle.acquireFence();
  }

  long get(Field field) {
    return box.getLong(Long.BYTES * field.ordinal());
  }

  void set(Field field, long value) {
    box.putLong(Long.BYTES * field.ordinal(), value);
  }

  long[] arguments() {
    long[] arguments = new long[ARGUMENT_COUNT];
    Arrays.setAll(arguments, i -> box.getLong(Long.BYTES * (Field.ARGUMENTS.ordinal() + i)));
    return arguments;
  }

  String text() {
    return file.bytes.getString(TEXT);
  }

  /// Names the real file that the stub must open to complete its request.
  void pass(Path path) {
    file.bytes.asSlice(TEXT, SLOTS - TEXT).setString(0, path.toString());
  }

  /// @param wakeNanos 0 to make the thread runnable, and otherwise its timeout
  void setThread(int thread, long wakeNanos, long result, Wait wait) {
    box.putLong(slot(thread), wakeNanos)
        .putLong(slot(thread) + Long.BYTES, result)
        .putLong(slot(thread) + 2 * Long.BYTES, wait.ordinal());
  }

  boolean waits(int thread, Wait wait) {
    return box.getLong(slot(thread) + 2 * Long.BYTES) == wait.ordinal();
  }

  /// Returns whether a thread sleeps, or waits for something with a timeout.
  boolean hasTimeout(int thread) {
    long wakeNanos = box.getLong(slot(thread));
    return wakeNanos > 0 && wakeNanos < Clock.NEVER && !waits(thread, Wait.UNINTERRUPTIBLE);
  }

  /// Returns when a thread can run next.
  long nextNanos() {
    long next = get(Field.SIGNALS) == 0 ? Clock.NEVER : 0;
    long stalled = get(Field.STALLED);
    for (int thread = (int) get(Field.THREAD_COUNT) - 1; thread >= 0 && next > 0; thread--) {
      if (!((stalled == ALL_THREADS || stalled == thread) && hasTimeout(thread))) {
        next = Math.min(next, box.getLong(slot(thread)));
      }
    }
    return next;
  }

  private static int slot(int thread) {
    return SLOTS + SLOT_BYTES * thread;
  }

  /// Returns the real inode of the shared mapping that contains an address, if there is one.
  Optional<Long> mappedInode(long inside) throws IOException {
    for (String line :
        Files.readAllLines(Path.of("/proc/" + pid + "/maps"), StandardCharsets.ISO_8859_1)) {
      Matcher mapping = SHARED_MAPPING.matcher(line);
      if (mapping.lookingAt()
          && Long.parseLong(mapping.group("start"), 16) <= inside
          && inside < Long.parseLong(mapping.group("end"), 16)) {
        return Optional.of(Long.parseLong(mapping.group("inode")));
      }
    }
    return Optional.empty();
  }

  byte[] read(long from, int length) throws SystemError {
    byte[] data = new byte[length];
    for (int done = 0; done < length; done += BUFFER_BYTES) {
      int count = Math.min(length - done, BUFFER_BYTES);
      transfer(HostSyscall.PROCESS_VM_READV, from + done, count);
      box.get(BUFFER, data, done, count);
    }
    return data;
  }

  void write(long to, byte[] data, int offset, int length) throws SystemError {
    for (int done = 0; done < length; done += BUFFER_BYTES) {
      int count = Math.min(length - done, BUFFER_BYTES);
      box.put(BUFFER, data, offset + done, count);
      transfer(HostSyscall.PROCESS_VM_WRITEV, to + done, count);
    }
  }

  private void transfer(HostSyscall call, long remote, int length) throws SystemError {
    box.putLong(LOCAL_VECTOR, address + BUFFER).putLong(LOCAL_VECTOR + Long.BYTES, length);
    box.putLong(REMOTE_VECTOR, remote).putLong(REMOTE_VECTOR + Long.BYTES, length);
    Errno.EFAULT.failIf(
        call.attempt(pid, address + LOCAL_VECTOR, 1, address + REMOTE_VECTOR, 1) != length);
  }

  @Override
  public void close() {
    if (pid > 0) {
      HostSyscall.KILL.attempt(pid, SimProcess.SIGKILL);
      HostSyscall.WAIT4.attempt(pid);
    }
    file.close();
  }
}
