package dev.labrys.harness.cli.run;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The options of a command that are derived from the table of [TestSetting]s.
final class SettingOptions {
  private final Map<TestSetting<?>, OptionSpec> options = new HashMap<>();

  /// Adds all settings to `labrys run`, with their defaults.
  void addAllTo(CommandSpec command, String heading) {
    ArgGroupSpec.Builder group = ArgGroupSpec.builder().validate(false).order(2).heading(heading);
    for (TestSetting<?> setting : TestSetting.ALL) {
      String[] names =
          Stream.concat(setting.shortOption().stream(), Stream.of("--" + setting.name()))
              .toArray(String[]::new);
      group.addArg(option(setting, names, setting.description() + " " + setting.describeDefault()));
    }
    command.addArgGroup(group.build());
  }

  /// Adds the settings that apply to all runs of a command.
  void addSharedTo(CommandSpec command, String heading) {
    ArgGroupSpec.Builder group = ArgGroupSpec.builder().validate(false).order(2).heading(heading);
    TestSetting.SHARED.forEach(setting ->
        group.addArg(option(setting, new String[] {"--" + setting.name()}, setting.description())));
    command.addArgGroup(group.build());
  }

  private OptionSpec option(TestSetting<?> setting, String[] names, String description) {
    OptionSpec option =
        OptionSpec.builder(names)
            .type(String.class)
            .paramLabel(setting.type().label())
            .description(description)
            .hidden(setting.scope() == TestSetting.Scope.RUN_UNLISTED)
            .build();
    options.put(setting, option);
    return option;
  }

  /// Returns the values that were given.
  ///
  /// @throws InvalidInputException if one is invalid
  TestSettings values() {
    Map<String, String> texts = new HashMap<>();
    options.forEach((setting, option) ->
        option.originalStringValues().forEach(text -> texts.put(setting.name(), text)));
    return TestSettings.parse(texts);
  }
}
