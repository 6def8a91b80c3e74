package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.systemfile.settings.Setting;
import dev.labrys.sdk.internal.FixSwitches;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The value of the setting `fixes`: the known bugs of a library whose fixes are switched on.
/// Without that setting, the library is not patched at all.
///
/// @param startNanos for each of those bugs, the time on each node's clock from which its fix is
///   on; empty if it always is
public record EnabledFixes(SortedMap<String, List<Long>> startNanos) {
  public static final String SETTING = FixSwitches.SETTING;
  public static final String ALL = "all";
  public static final String ALL_BUT = "all-but:";

  /// Like [#ALL], but nodes report a probe whenever they ask whether a bug is fixed. A run without
  /// a bug's probe would therefore be the same without its fix.
  public static final String WATCHED = FixSwitches.WATCHED;

  private static final String NONE = "none";

  static final Setting DECLARATION =
      new Setting(
          SETTING,
          Setting.Type.TEXT,
          List.of(),
          "",
          false,
          "The known bugs to patch: all, all-but:BUG+BUG, BUG+BUG, or none for the probes alone");

  public EnabledFixes {
    startNanos = Collections.unmodifiableSortedMap(new TreeMap<>(startNanos));
  }

  /// Returns the fixes that `settings` select.
  ///
  /// @throws InvalidInputException if they name a bug that has no fix
  public static EnabledFixes of(Settings settings, List<BugFolder> bugs) {
    List<String> available = bugs.stream().filter(BugFolder::hasFix).map(BugFolder::name).toList();
    String text = settings.values().getOrDefault(SETTING, NONE);
    SortedMap<String, List<Long>> fixes = new TreeMap<>();
    boolean isAll = text.equals(ALL) || text.equals(WATCHED);
    if (isAll || text.startsWith(ALL_BUT)) {
      available.forEach(bug -> fixes.put(bug, List.of()));
    }
    if (text.startsWith(ALL_BUT)) {
      fixes.keySet().removeAll(parseList(text.substring(ALL_BUT.length()), available).keySet());
    } else if (!isAll && !text.equals(NONE)) {
      fixes.putAll(parseList(text, available));
    }
    return new EnabledFixes(fixes);
  }

  private static Map<String, List<Long>> parseList(String text, List<String> available) {
    Map<String, List<Long>> fixes = new TreeMap<>();
    for (String fix : text.split("\\+", -1)) {
      List<String> fields = List.of(fix.split("@", -1));
      if (!available.contains(fields.getFirst()) || !fix.matches("[^@]+(@\\d{1,18})*")) {
        throw new InvalidInputException(
            "there is no fix '%s'; expected fixes=all, or one of %s"
                .formatted(fix, String.join(", ", available)));
      }
      fixes.put(fields.getFirst(), fields.stream().skip(1).map(Long::valueOf).toList());
    }
    return fixes;
  }

  public boolean has(String bug) {
    return startNanos.containsKey(bug);
  }

  public EnabledFixes with(String bug, List<Long> clockNanos) {
    SortedMap<String, List<Long>> all = new TreeMap<>(startNanos);
    all.put(bug, List.copyOf(clockNanos));
    return new EnabledFixes(all);
  }

  /// Returns the form that the SDKs parse, such as `async-term+sole-voter@100@250@170`.
  @Override
  public String toString() {
    StringJoiner text = new StringJoiner("+").setEmptyValue(NONE);
    startNanos.forEach((bug, times) ->
        text.add(bug + times.stream().map(time -> "@" + time).collect(Collectors.joining())));
    return text.toString();
  }
}
