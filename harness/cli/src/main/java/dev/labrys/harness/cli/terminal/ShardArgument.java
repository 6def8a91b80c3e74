package dev.labrys.harness.cli.terminal;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.search.campaign.Shard;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a shard, such as `2/8`.
public final class ShardArgument implements ITypeConverter<Shard> {
  @Override
  public Shard convert(String text) {
    try {
      return Shard.parse(text);
    } catch (InvalidInputException e) {
      throw new TypeConversionException(ErrorDiagnosis.messageOf(e));
    }
  }
}
