package dev.labrys.harness.cli.terminal;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a positive duration.
public final class DurationArgument implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    long nanos;
    try {
      nanos = Durations.parse(text);
    } catch (InvalidInputException e) {
      throw new TypeConversionException(e.getMessage());
    }
    if (nanos <= 0) {
      throw new TypeConversionException("expected a positive duration, not '%s'".formatted(text));
    }
    return Duration.ofNanos(nanos);
  }
}
