package dev.labrys.raft.mutant;

import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.store.RaftVariant;
import java.util.ArrayList;
import java.util.List;

/// The Raft options and variant that a cluster runs.
public record RaftSetup(RaftOptions options, RaftVariant variant) {
  private static final String MUTANT = "mutant=";

  /// Parses options of the form `KEY=VALUE`: those of [RaftOptions], and `mutant=NAME`, which
  /// plants a bug.
  ///
  /// @throws IllegalArgumentException if an option is invalid
  public static RaftSetup parse(List<String> texts) {
    List<String> options = new ArrayList<>(texts);
    RaftVariant variant = RaftVariant.CORRECT;
    for (String text : texts) {
      if (text.startsWith(MUTANT)) {
        Mutant mutant = Mutant.named(text.substring(MUTANT.length()));
        options.remove(text);
        options.addAll(mutant.options());
        variant = mutant.variant();
      }
    }
    return new RaftSetup(RaftOptions.parse(options), variant);
  }
}
