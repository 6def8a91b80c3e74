package dev.labrys.cluster;

import dev.labrys.history.record.FaultEffect;
import java.util.Optional;

/// The damage to the files of a node while it is down.
public sealed interface NodeFiles {

  /// Damage that affects all files.
  enum Whole implements NodeFiles {
    /// No damage.
    INTACT,
    /// All files are deleted, as if the disk had been replaced.
    WIPED,
    /// All files are reverted to their state at the node's last start, as if an old backup had been
    /// restored.
    ROLLED_BACK
  }

  /// Damage to one file.
  ///
  /// @param part selects the file
  record Damaged(Part part, DamageType damageType) implements NodeFiles {}

  /// A part of a node's persistent state.
  enum Part {
    LOG,
    SNAPSHOT,
    /// The term and the vote.
    VOTE
  }

  /// The kind of damage to a file.
  enum DamageType {
    /// One bit is flipped.
    BIT_FLIP,
    /// The file is truncated to half its length.
    TRUNCATE,
    /// An incomplete write that was never acknowledged is appended.
    TORN_WRITE
  }

  /// Returns the effect of this damage, if it changes a file.
  default FaultEffect effect() {
    return this instanceof Damaged damaged && damaged.damageType() != DamageType.TRUNCATE
        ? FaultEffect.CORRUPTS_DATA
        : FaultEffect.LOSES_DURABLE_DATA;
  }

  /// Returns the capability that this damage requires, if any.
  default Optional<Capability> need() {
    return switch (this) {
      case Whole whole ->
          switch (whole) {
            case INTACT -> Optional.empty();
            case WIPED -> Optional.of(Capability.WIPE_FILES);
            case ROLLED_BACK -> Optional.of(Capability.ROLL_BACK_FILES);
          };
      case Damaged _ -> Optional.of(Capability.DAMAGE_FILES);
    };
  }
}
