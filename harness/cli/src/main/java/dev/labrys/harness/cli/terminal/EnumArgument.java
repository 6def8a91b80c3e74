package dev.labrys.harness.cli.terminal;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/// Parses enum constants as written by users: `depth-first` is `DEPTH_FIRST`.
public final class EnumArgument {
  private EnumArgument() {}

  public static String name(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Makes `command` parse the options of an enum type by their command-line names.
  public static <T> void register(CommandLine command, Class<T> type) {
    Enum<?>[] values = (Enum<?>[]) type.getEnumConstants();
    command.registerConverter(type, text -> type.cast(parse(values, text)));
  }

  /// Returns the constant in `values` whose command-line name is `text`.
  public static <E extends Enum<?>> E parse(E[] values, String text) {
    for (E value : values) {
      if (name(value).equals(text.toLowerCase(Locale.ROOT))) {
        return value;
      }
    }
    List<String> names = Arrays.stream(values).map(EnumArgument::name).toList();
    throw new TypeConversionException(
        "'%s' is not one of %s".formatted(text, String.join(", ", names)));
  }
}
