package dev.labrys.harness.cli.terminal;

import dev.labrys.cluster.Address;
import dev.labrys.harness.engine.spec.LinkPlan;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses the address of a Toxiproxy server, such as `http://127.0.0.1:8474`.
public final class ToxiproxyArgument implements ITypeConverter<Address> {
  @Override
  public Address convert(String text) {
    try {
      return LinkPlan.Server.of(text).api();
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
