package dev.labrys.simulator.linux;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.Inode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletableFuture;

/// A system call, from its trap to its result.
final class Call {
  /// The result of an attempt that must be repeated later.
  static final long BLOCKED = Long.MIN_VALUE;

  /// The maximum size of a transfer. A longer one is cut short.
  static final int MAX_BYTES = 256 << 20;

  private static final int MAX_STRING_BYTES = 128 << 10;
  private static final int STRING_CHUNK_BYTES = 256;
  private static final long SECOND = 1_000_000_000;

  final SimProcess process;
  final Machine machine;
  final Guest guest;
  final int thread;
  final int number;

  private final long[] arguments;
  private Handler handler = CallTable::perform;
  private Guest.Wait wait = Guest.Wait.INTERRUPTIBLE;
  private long deadlineNanos = Clock.NEVER;
  private long timeoutResult;

  /// Performs a call, and returns its result or [#BLOCKED].
  @FunctionalInterface
  interface Handler {
    long perform(Call call) throws IOException;
  }

  /// Takes the pending request of a process.
  Call(SimProcess process) {
    this.process = process;
    this.machine = process.machine;
    this.guest = process.guest();
    this.thread = (int) guest.get(Guest.Field.THREAD);
    this.number = (int) guest.get(Guest.Field.NUMBER);
    this.arguments = guest.arguments();
  }

  /// Returns whether the call has ended.
  boolean attempt() {
    long result;
    try {
      result = handler.perform(this);
    } catch (SystemError e) {
      result = -e.errno().number();
    } catch (NoSuchFileException _) {
      result = -Errno.ENOENT.number();
    } catch (FileSystemException _) {
      result = -Errno.EACCES.number();
    } catch (IOException e) {
      throw new AdapterException("can't read a real file for a simulated process: " + e);
    }
    if (result == BLOCKED) {
      guest.setThread(thread, deadlineNanos, timeoutResult, wait);
    } else if (process.runs(guest)) {
      guest.setThread(thread, 0, result, Guest.Wait.NONE);
    }
    return result != BLOCKED;
  }

  /// Returns whether the thread still waits for this call. A timeout or a signal may have ended it
  /// in the stub.
  boolean isAwaited() {
    return guest.waits(thread, wait);
  }

  /// Continues with `next`, which is repeated while it blocks.
  long then(Handler next) throws IOException {
    handler = next;
    return next.perform(this);
  }

  /// Like [#then], for a call that has had an effect, and that a signal therefore must not end.
  long finish(Handler next) throws IOException {
    wait = Guest.Wait.UNINTERRUPTIBLE;
    return then(next);
  }

  /// Blocks a call on a socket with a timeout, or with 0 for none.
  long blockFor(long timeoutNanos) {
    return blockFor(timeoutNanos, 0);
  }

  /// @param transferred the bytes that the call returns if it times out
  long blockFor(long timeoutNanos, long transferred) {
    if (timeoutNanos > 0) {
      deadlineNanos = Math.min(deadlineNanos, machine.clock().nowNanos() + timeoutNanos);
      timeoutResult = transferred > 0 ? transferred : -Errno.EAGAIN.number();
      wait = Guest.Wait.INTERRUPTIBLE;
    }
    return BLOCKED;
  }

  /// Waits until `count` is positive, or returns 0 after a timeout, which is negative for none.
  long poll(long timeoutNanos, Handler count) throws IOException {
    deadlineNanos =
        timeoutNanos < 0
            ? Clock.NEVER
            : Math.min(Clock.NEVER, machine.clock().nowNanos() + timeoutNanos);
    return then(_ -> {
      long result = count.perform(this);
      return result == 0 && timeoutNanos != 0 ? BLOCKED : result;
    });
  }

  /// Waits until a file is durable, and continues with `next`.
  long sync(Inode inode, Handler next) throws IOException {
    return sync(inode, false, next);
  }

  long sync(Inode inode, boolean isDataSync, Handler next) throws IOException {
    CompletableFuture<Boolean> isDurable = new CompletableFuture<>();
    machine.volume.sync(inode, isDataSync, isDurable::complete);
    return finish(_ -> {
      Errno.EIO.failIf(!isDurable.getNow(true));
      return isDurable.isDone() ? then(next) : BLOCKED;
    });
  }

  long word(int index) {
    return arguments[index];
  }

  int integer(int index) {
    return (int) arguments[index];
  }

  boolean has(int index, int flag) {
    return (arguments[index] & flag) != 0;
  }

  OpenFileDescription description(int index) throws SystemError {
    return process.descriptors.get(integer(index));
  }

  long open(Descriptor descriptor, int flags) throws SystemError {
    return process.descriptors.open(descriptor, flags);
  }

  String string(long address) throws SystemError {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    while (text.size() < MAX_STRING_BYTES) {
      long next = address + text.size();
      for (byte each :
          guest.read(next, STRING_CHUNK_BYTES - Math.floorMod(next, STRING_CHUNK_BYTES))) {
        if (each == 0) {
          return text.toString(StandardCharsets.UTF_8);
        }
        text.write(each);
      }
    }
    throw new SystemError(Errno.EINVAL);
  }

  /// Reads a time of seconds and fractions, or returns -1 for a null pointer.
  long nanos(long address, long unitNanos) throws SystemError {
    if (address == 0) {
      return -1;
    }
    ByteBuffer time = get(address, 2 * Long.BYTES);
    return Math.min(time.getLong(), Clock.NEVER / SECOND) * SECOND + time.getLong() * unitNanos;
  }

  ByteBuffer get(long address, long length) throws SystemError {
    Errno.EINVAL.failIf(length < 0 || length > MAX_BYTES);
    return ByteBuffer.wrap(guest.read(address, (int) length)).order(ByteOrder.LITTLE_ENDIAN);
  }

  static ByteBuffer struct(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /// Stores a whole buffer unless the address is null, and returns 0.
  long put(long address, ByteBuffer data) throws SystemError {
    byte[] bytes = new byte[address == 0 ? 0 : data.limit()];
    data.get(0, bytes);
    guest.write(address, bytes, 0, bytes.length);
    return 0;
  }

  long putLongs(long address, long... values) throws SystemError {
    ByteBuffer data = struct(values.length * Long.BYTES);
    data.asLongBuffer().put(values);
    return put(address, data);
  }

  long putInt(long address, long value) throws SystemError {
    return put(address, struct(Integer.BYTES).putInt((int) value));
  }

  /// Stores as much of `data` as fits, and returns that length.
  long putBytes(long address, long capacity, byte[] data) throws SystemError {
    int length = Math.clamp(capacity, 0, data.length);
    guest.write(address, data, 0, length);
    return length;
  }

  /// Fails a call that Linux would perform. An exit soon afterward is then not the program's fault,
  /// unless the user has chosen to let the call fail.
  void refuseIf(boolean condition, Errno errno) throws SystemError {
    String name = CallNames.name(number);
    if (condition && !machine.installation.refusedCalls().contains(name) && !process.isCrashing()) {
      machine.files.addGap("a call of " + name);
    }
    errno.failIf(condition);
  }

  /// Ends the run, so that a gap in the model does not look like a bug in the program, unless the
  /// user has chosen to let the call fail.
  long unsupported() throws SystemError {
    String name = CallNames.name(number);
    Errno.ENOSYS.failIf(machine.installation.refusedCalls().contains(name));
    String call = "%s(0x%x, 0x%x, 0x%x, ...)".formatted(name, word(0), word(1), word(2));
    if (machine.installation.missingCalls().isPresent()) {
      machine.installation.missingCalls().get().putIfAbsent(name, call);
      throw new SystemError(Errno.ENOSYS);
    }
    throw new AdapterException(
        "n%d makes the system call %s, which is not simulated; if the server can do without it, list it in the field 'refused-calls'"
            .formatted(machine.number(), call));
  }
}
