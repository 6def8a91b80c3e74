package jdk.internal.sim.file;

import java.io.IOException;

/// The failure of a system call.
public final class FileError extends IOException {
  private static final long serialVersionUID = 1;

  public final int errno;

  /// The error codes of Linux.
  enum Code {
    EPERM(1, "Operation not permitted"),
    ENOENT(2, "No such file or directory"),
    EIO(5, "Input/output error"),
    EBADF(9, "Bad file descriptor"),
    EEXIST(17, "File exists"),
    ENOTDIR(20, "Not a directory"),
    EISDIR(21, "Is a directory"),
    EINVAL(22, "Invalid argument"),
    ENOTEMPTY(39, "Directory not empty");

    private final int errno;
    private final String message;

    Code(int errno, String message) {
      this.errno = errno;
      this.message = message;
    }

    /// Fails as the JDK does for a call on an open file.
    void failTransferIf(boolean condition) throws IOException {
      if (condition) {
        throw new IOException(message);
      }
    }

    void failIf(boolean condition) throws FileError {
      if (condition) {
        throw new FileError(this);
      }
    }
  }

  private FileError(Code code) {
    super(code.message);
    this.errno = code.errno;
  }
}
