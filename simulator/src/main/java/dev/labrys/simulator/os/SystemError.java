package dev.labrys.simulator.os;

import java.io.IOException;

/// The failure of a system call.
public final class SystemError extends IOException {
  private static final long serialVersionUID = 1;

  private final Errno errno;

  public SystemError(Errno errno) {
    super(errno.message());
    this.errno = errno;
  }

  public Errno errno() {
    return errno;
  }
}
