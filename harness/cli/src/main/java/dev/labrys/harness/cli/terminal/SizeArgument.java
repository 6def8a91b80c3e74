package dev.labrys.harness.cli.terminal;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses an amount of memory: `512M`, `2G`, `1.5GiB`. Units are powers of 1024.
public final class SizeArgument implements ITypeConverter<Long> {
  private static final Pattern SIZE = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)([KMGT])(?:I?B)?");

  @Override
  public Long convert(String text) {
    Matcher size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
    if (!size.matches()) {
      throw new TypeConversionException(
          "'%s' is not a memory size; expected a value such as 512M or 2G".formatted(text));
    }
    int exponent = 1 + "KMGT".indexOf(size.group(2));
    return Math.round(Double.parseDouble(size.group(1)) * Math.pow(1024, exponent));
  }
}
