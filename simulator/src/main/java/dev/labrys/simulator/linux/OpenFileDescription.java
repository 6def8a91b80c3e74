package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.OpenFile;
import org.jspecify.annotations.Nullable;

/// An open file description, which duplicated and inherited descriptors share.
final class OpenFileDescription {
  static final int O_WRONLY = 1;
  static final int O_RDWR = 2;
  static final int O_APPEND = 0x400;
  static final int O_NONBLOCK = 0x800;

  static final int O_CLOEXEC = 0x80000;

  final Descriptor target;
  int flags;
  int references;
  boolean isUnixSocket;

  /// The timeouts of a blocking socket; 0 for none.
  long receiveTimeoutNanos;

  long sendTimeoutNanos;

  /// The last name that a listing of this directory has returned.
  String lastListed = "";

  /// The next expiry of this `timerfd`.
  Clock.@Nullable Alarm alarm;

  OpenFileDescription(Descriptor target, int flags) {
    this.target = target;
    this.flags = flags & ~O_CLOEXEC;
  }

  <T> T as(Class<T> type, Errno otherwise) throws SystemError {
    otherwise.failIf(!type.isInstance(target));
    return type.cast(target);
  }

  boolean isBlocking() {
    return (flags & O_NONBLOCK) == 0;
  }

  void setBlocking(boolean isBlocking) {
    flags = isBlocking ? flags & ~O_NONBLOCK : flags | O_NONBLOCK;
  }

  /// Sets the flags that `fcntl` can change.
  void setFlags(int next) {
    flags = (flags & ~(O_APPEND | O_NONBLOCK)) | (next & (O_APPEND | O_NONBLOCK));
    if (target instanceof OpenFile file) {
      file.setAppending((flags & O_APPEND) != 0);
    }
  }
}
