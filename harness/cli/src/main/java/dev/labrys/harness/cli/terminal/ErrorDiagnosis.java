package dev.labrys.harness.cli.terminal;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.spec.MalformedRunException;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.history.IllFormedHistoryException;
import dev.labrys.history.io.MalformedHistoryException;
import dev.labrys.history.record.DamagedRecordException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/// The exit code and the message for a failure. The message names the cause and, if known, the fix.
public record ErrorDiagnosis(ExitCode exitCode, String message) {

  /// Returns the message for the file `name`, adding the name unless the message already contains
  /// it.
  public String line(String name) {
    String prefix = message.contains(name) ? "" : TerminalEscaper.line(name) + ": ";
    return "labrys: %s%s%n".formatted(prefix, message);
  }

  public static ErrorDiagnosis of(Throwable error) {
    Optional<StackTraceElement> line = UserJavaCode.frameIn(error.getStackTrace());
    if (line.isPresent()) {
      return usage(
          "the test is at fault, not the system: %s:%d threw %s"
              .formatted(line.get().getFileName(), line.get().getLineNumber(), describe(error)));
    }
    return switch (error) {
      case CommandFailure failure -> new ErrorDiagnosis(failure.exitCode(), messageOf(failure));
      case InvalidInputException invalid -> usage(messageOf(invalid));
      case IllFormedHistoryException malformed -> usage(messageOf(malformed));
      case MalformedHistoryException malformed -> usage(messageOf(malformed));
      case MalformedRunException malformed -> usage(messageOf(malformed));
      case DamagedRecordException damaged -> usage(messageOf(damaged));
      case NoSuchFileException missing -> usage("no such file: " + missing.getFile());
      case AccessDeniedException denied -> unavailable("permission denied: " + denied.getFile());
      case FileSystemException failure -> unavailable(fileMessage(failure));
      case SystemMissingException missing -> unavailable(messageOf(missing));
      case IOException failure -> unavailable(messageOf(failure));
      case UncheckedIOException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
      case CompletionException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
      case OutOfMemoryError _ ->
          unavailable(
              "out of memory; increase the heap, for example with JAVA_TOOL_OPTIONS=-Xmx8g");
      default -> new ErrorDiagnosis(ExitCode.INTERNAL, "internal error: " + describe(error));
    };
  }

  private static ErrorDiagnosis usage(String message) {
    return new ErrorDiagnosis(ExitCode.USAGE, message);
  }

  private static ErrorDiagnosis unavailable(String message) {
    return new ErrorDiagnosis(ExitCode.UNAVAILABLE, message);
  }

  private static String fileMessage(FileSystemException failure) {
    String reason = Optional.ofNullable(failure.getReason()).orElse(describe(failure));
    return "%s: %s".formatted(reason, failure.getFile());
  }

  public static String messageOf(Throwable error) {
    return Optional.ofNullable(error.getMessage()).orElse(error.getClass().getSimpleName());
  }

  private static String describe(Throwable error) {
    String name = error.getClass().getSimpleName();
    return error.getMessage() == null ? name : name + ": " + error.getMessage();
  }
}
