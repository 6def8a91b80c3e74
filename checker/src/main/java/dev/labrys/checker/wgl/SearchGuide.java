package dev.labrys.checker.wgl;

import dev.labrys.checker.model.Shape;

/// Model-specific pruning rules for [WglSearch]. This base class prunes nothing; see
/// [CellSearchGuide] and [RegisterSearchGuide].
///
/// The search reports every change to its configuration, so that a guide can maintain counts
/// incrementally.

public class SearchGuide {
  /// Returns the guide for the operations of a shape; this base class if there is none.
  public static SearchGuide of(Shape shape, SearchSpace space) {
    SearchGuide guide =
        switch (shape) {
          case Shape.Registers registers -> RegisterSearchGuide.of(registers, space);
          case Shape.Opaque none -> null;
          case Shape.Cell none -> null;
          case Shape.Sum none -> null;
          case Shape.Sequence none -> null;
          case Shape.AppendOnlyLists none -> null;
        };
    return guide == null ? new SearchGuide() : guide;
  }

  /// Called when `operation` becomes a candidate, because it was called before the front returns.
  void opened(int operation) {}

  /// Undoes [#opened].
  void closed(int operation) {}

  /// Called when `operation` is linearized.
  void linearized(int operation) {}

  /// Undoes [#linearized].
  void restored(int operation) {}

  /// Returns whether the remaining operations definitely cannot be linearized.
  boolean isDeadEnd(int state) {
    return false;
  }

  /// Returns whether linearizing `operation` now cannot rule out any linearization.
  boolean isFree(int operation, int state) {
    return false;
  }

  /// Returns whether `operation` may be possible now. Returning `true` is always correct.
  boolean isPossible(int operation) {
    return true;
  }

  /// Returns whether linearizing `operation` now can be useful.
  ///
  /// @param isFront whether it is the operation that must be linearized next to proceed
  boolean isUseful(int operation, boolean isFront) {
    return true;
  }

  /// Returns a number that is equal for states that no remaining operation can distinguish.
  int canonical(int state) {
    return state;
  }
}
