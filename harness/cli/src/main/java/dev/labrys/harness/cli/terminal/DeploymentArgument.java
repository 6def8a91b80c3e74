package dev.labrys.harness.cli.terminal;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.config.InvalidInputException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses the value of `--deploy`.
public final class DeploymentArgument implements ITypeConverter<Deployment> {
  @Override
  public Deployment convert(String text) {
    try {
      return Deployment.parse(text);
    } catch (InvalidInputException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
