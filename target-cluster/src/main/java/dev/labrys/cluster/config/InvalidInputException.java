package dev.labrys.cluster.config;

import java.io.Serial;

/// Thrown when user input, such as an option or a configuration file, is invalid.
///
/// The message is shown to the user as is, so it should name the cause and the fix. The command
/// line reports this exception as a usage error, and any other [IllegalArgumentException] as a bug.
public final class InvalidInputException extends IllegalArgumentException {
  @Serial private static final long serialVersionUID = 1;

  public InvalidInputException(String message) {
    super(message);
  }

  public InvalidInputException(String message, Throwable cause) {
    super(message, cause);
  }

  /// Wraps an exception with which a library rejected user input, keeping its message.
  public InvalidInputException(IllegalArgumentException cause) {
    super(cause.getMessage(), cause);
  }

  /// Prefixes the message of `cause` with the location of the input, such as a file or an option.
  public static InvalidInputException in(Object location, IllegalArgumentException cause) {
    return new InvalidInputException(location + ": " + cause.getMessage(), cause);
  }

  /// Throws this exception with `message`, unless the condition holds.
  public static void require(boolean condition, String message) {
    if (!condition) {
      throw new InvalidInputException(message);
    }
  }
}
