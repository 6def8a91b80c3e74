package dev.labrys.checker;

import dev.labrys.checker.evidence.NarrowedPartition;
import dev.labrys.checker.internal.Decision;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import dev.labrys.checker.special.SpecializedAlgorithm;
import dev.labrys.checker.wgl.BlockSearch;
import dev.labrys.checker.wgl.CellSearchGuide;
import dev.labrys.checker.wgl.CellTransitions;
import dev.labrys.checker.wgl.FrontierSearch;
import dev.labrys.checker.wgl.ModelTransitions;
import dev.labrys.checker.wgl.Search;
import dev.labrys.checker.wgl.SearchGuide;
import dev.labrys.checker.wgl.SearchPortfolio;
import dev.labrys.checker.wgl.SearchSpace;
import dev.labrys.checker.wgl.Transitions;
import dev.labrys.checker.wgl.WglSearch;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks one partition: tries the specialized algorithm for the model's shape, then the searches.
///
/// @param <S> the state of the model
final class PartitionChecker<S> {
  /// The number of configurations per operation that suffices for most histories.
  private static final int TYPICAL_CONFIGURATIONS = 8;

  private final Model<S> model;
  private final Shape shape;
  private final Algorithm algorithm;
  private final @Nullable SpecializedAlgorithm procedure;
  private final IdentityHashMap<Operation, String> evidence;

  /// @param evidence additional evidence on operations of unknown outcome
  PartitionChecker(
      Model<S> model, Algorithm algorithm, IdentityHashMap<Operation, String> evidence) {
    this(model, model.shape(), algorithm, evidence);
  }

  private PartitionChecker(
      Model<S> model,
      Shape shape,
      Algorithm algorithm,
      IdentityHashMap<Operation, String> evidence) {
    this.model = model;
    this.shape = shape;
    this.algorithm = algorithm;
    this.evidence = evidence;
    this.procedure = SpecializedAlgorithm.of(shape, model);
  }

  /// Returns the same checker for cells with another initial value, or null if the model is not a
  /// cell.
  @Nullable PartitionChecker<S> startingFrom(Value value) {
    return shape instanceof Shape.Cell cell
        ? new PartitionChecker<>(
            model, new Shape.Cell(value, cell.interpret()), algorithm, evidence)
        : null;
  }

  Shape shape() {
    return shape;
  }

  Model<S> model() {
    return model;
  }

  /// Returns the reason from the additional evidence on an operation, or empty if there is none.
  String evidence(Operation operation) {
    return evidence.getOrDefault(operation, "");
  }

  Decision decide(Partition partition, SearchLimits limits) {
    return decide(partition, limits, Long.MAX_VALUE);
  }

  /// Returns the result, or [SearchAnswer.Undecided] after about `maxConfigurations`
  /// configurations.
  Decision decide(Partition partition, SearchLimits limits, long maxConfigurations) {
    boolean triesProcedure = algorithm == Algorithm.AUTO || algorithm == Algorithm.SPECIALIZED;
    if (triesProcedure && procedure != null) {
      SearchAnswer answer = procedure.decide(partition, limits);
      if (answer != null) {
        return new Decision(answer, procedure.name(), 0, 0);
      }
      if (partition.size() >= SearchLimits.STRIDE && limits.isReached()) {
        return new Decision(new SearchAnswer.Aborted(limits.reason()), procedure.name(), 0, 0);
      }
    }
    if (algorithm == Algorithm.SPECIALIZED) {
      return new Decision(new SearchAnswer.Aborted("no special procedure applies"), "none", 0, 0);
    }
    // Only the searches need this: special procedures derive the same evidence themselves.
    NarrowedPartition narrowing = NarrowedPartition.of(partition, model, shape);
    try {
      return narrowing.translate(search(narrowing.partition(), limits, maxConfigurations));
    } catch (OutOfMemoryError e) {
      // States can be larger than the tables estimate. The searches are unreachable here, so their
      // memory can be reclaimed.
      return new Decision(new SearchAnswer.Aborted(SearchAnswer.Aborted.MEMORY), "searches", 0, 0);
    }
  }

  /// Runs the searches. A search that gets stuck late in a long history would backtrack through
  /// every order of the earlier operations. The conflict is usually local, so for registers the
  /// operations near that point are first checked on their own.
  private Decision search(Partition partition, SearchLimits limits, long maxConfigurations) {
    SearchPortfolio competition =
        new SearchPortfolio(searches(partition, limits.memoryBytes()), limits);
    long typicalEffort = (long) TYPICAL_CONFIGURATIONS * partition.size();
    if (shape instanceof Shape.Registers
        && partition.size() > Explainer.MAX_BISECTED
        && maxConfigurations == Long.MAX_VALUE) {
      Decision first = competition.run(typicalEffort);
      if (first.answer() instanceof SearchAnswer.Linearizable) {
        return first;
      }
      int[] near = new Minimizer<>(this, limits).findNear(partition, first.established());
      if (near.length > 0) {
        return first.withAnswer(
            new SearchAnswer.Contradiction(
                "no order of the operations is consistent with their results", near));
      }
      if (!(first.answer() instanceof SearchAnswer.Undecided)) {
        return first;
      }
    }
    return competition.run(maxConfigurations);
  }

  /// Returns whether a search without a [SearchGuide] finds `minimal` non-linearizable as well.
  ///
  /// [dev.labrys.checker.wgl.RegisterSearchGuide] prunes aggressively, and a bug in its rules must
  /// not cause a false alarm.
  boolean confirms(Partition minimal, SearchLimits limits) {
    if (!(shape instanceof Shape.Registers)) {
      return true;
    }
    SearchSpace space = new SearchSpace(minimal, model);
    Transitions transitions = new ModelTransitions<>(model, space.classes);
    long share = limits.memoryBytes() / 2;
    List<Search> searches =
        List.of(
            new WglSearch(space, transitions, new SearchGuide(), share),
            new FrontierSearch(space, transitions, share));
    return new SearchPortfolio(searches, limits).run(Long.MAX_VALUE).answer()
        instanceof SearchAnswer.Contradiction;
  }

  private List<Search> searches(Partition partition, long memoryBytes) {
    SearchSpace space = new SearchSpace(partition, model);
    CellTransitions cell =
        shape instanceof Shape.Cell cellShape ? CellTransitions.of(cellShape, space.classes) : null;
    Transitions transitions = cell != null ? cell : new ModelTransitions<>(model, space.classes);
    SearchGuide guide =
        cell != null ? new CellSearchGuide(space, cell) : SearchGuide.of(shape, space);
    long share = memoryBytes / 3;
    return switch (algorithm) {
      case DEPTH_FIRST -> List.of(new WglSearch(space, transitions, guide, memoryBytes));
      case FRONTIER -> List.of(new FrontierSearch(space, transitions, memoryBytes));
      case AUTO, GENERIC, SPECIALIZED -> {
        List<Search> searches = new ArrayList<>();
        if (cell != null && BlockSearch.applies(cell)) {
          searches.add(new BlockSearch(space, cell, share));
        }
        searches.add(new WglSearch(space, transitions, guide, share));
        searches.add(new FrontierSearch(space, transitions, share));
        yield searches;
      }
    };
  }
}
