package dev.labrys.checker.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A map of lists, initially empty, with transactions that atomically read and append to several of
/// them. A history is valid if it is strictly serializable.
record ListAppend() implements Model<ValueMap<PersistentList>> {
  @Override
  public String name() {
    return "list-append";
  }

  @Override
  public Set<String> functions() {
    return Set.of("txn");
  }

  @Override
  public boolean isKeyed() {
    return false;
  }

  @Override
  public ValueMap<PersistentList> initial() {
    return ValueMap.empty();
  }

  @Override
  public List<ValueMap<PersistentList>> step(ValueMap<PersistentList> state, Call call) {
    ValueMap<PersistentList> next = state;
    for (MicroOperation step : steps(call)) {
      PersistentList list = next.find(step.key(), PersistentList.EMPTY);
      if (!step.isRead()) {
        next = next.with(step.key(), list.with(step.value()));
      } else if (step.hasResult() && !list.contentEquals(Arguments.list(call, step.value()))) {
        return List.of();
      }
    }
    return List.of(next);
  }

  private List<MicroOperation> steps(Call call) {
    if (!call.function().equals("txn")) {
      throw Arguments.unknownFunction(this, call);
    }
    return MicroOperation.of(call, "append");
  }

  @Override
  public boolean isReadOnly(Call call) {
    return steps(call).stream().allMatch(MicroOperation::isRead);
  }

  /// Lists are append-only, so their current contents are a prefix of every later read, even a read
  /// that follows the transaction's own appends.
  @Override
  public boolean mayLeadTo(ValueMap<PersistentList> state, Call call) {
    for (MicroOperation step : steps(call)) {
      boolean isContradicted =
          step.hasResult()
              && !state
                  .find(step.key(), PersistentList.EMPTY)
                  .isPrefixOf(Arguments.list(call, step.value()));
      if (isContradicted) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Shape shape() {
    return new Shape.AppendOnlyLists(this::toShapeSteps);
  }

  private List<Shape.AppendOnlyLists.Step> toShapeSteps(Call call) {
    List<Shape.AppendOnlyLists.Step> result = new ArrayList<>();
    for (MicroOperation step : steps(call)) {
      if (!step.isRead()) {
        result.add(new Shape.AppendOnlyLists.Append(step.key(), step.value()));
      } else if (step.hasResult()) {
        result.add(
            new Shape.AppendOnlyLists.ReadAll(step.key(), Arguments.list(call, step.value())));
      }
    }
    return result;
  }
}
