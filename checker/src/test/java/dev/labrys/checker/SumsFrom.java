package dev.labrys.checker;

import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A minimal model of sums with given initial totals, in which every change is allowed.
record SumsFrom(Model<?> model, Shape.Sums sums, Map<Value, Long> initial)
    implements Model<Map<Value, Long>> {

  /// Returns one model for each initial state that explains some read after a subset of the
  /// changes.
  static Set<SumsFrom> allOf(Model<?> model, Shape.Sums sums, List<Operation> operations) {
    List<Map<Value, Long>> changes = new ArrayList<>();
    List<Map<Value, Long>> reads = new ArrayList<>();
    for (Operation operation : operations) {
      switch (sums.interpret().apply(Call.of(operation))) {
        case Shape.Sums.Change change -> changes.add(change.deltas());
        case Shape.Sums.Read read -> reads.add(read.totals());
        default -> {
          // Independent of the initial totals.
        }
      }
    }
    Set<SumsFrom> starts = new HashSet<>();
    for (Map<Value, Long> read : reads) {
      for (int subset = 0; subset < 1 << changes.size(); subset++) {
        Map<Value, Long> start = new HashMap<>(read);
        for (int i = 0; i < changes.size(); i++) {
          if ((subset >> i & 1) != 0) {
            changes.get(i).forEach((key, delta) -> start.merge(key, -delta, Long::sum));
          }
        }
        starts.add(new SumsFrom(model, sums, start));
      }
    }
    return starts;
  }

  @Override
  public String name() {
    return model.name() + " starting from " + initial;
  }

  @Override
  public Set<String> functions() {
    return model.functions();
  }

  @Override
  public List<Map<Value, Long>> step(Map<Value, Long> state, Call call) {
    return switch (sums.interpret().apply(call)) {
      case Shape.Sums.Change(Map<Value, Long> deltas) -> {
        Map<Value, Long> next = new HashMap<>(state);
        deltas.forEach((key, delta) -> next.merge(key, delta, Long::sum));
        yield List.of(next);
      }
      case Shape.Sums.Read(Map<Value, Long> totals) ->
          totals.entrySet().stream()
                  .allMatch(each -> each.getValue().equals(state.getOrDefault(each.getKey(), 0L)))
              ? List.of(state)
              : List.of();
      case Shape.Sums.Nothing nothing -> List.of(state);
      case Shape.Sums.Other other -> throw new IllegalArgumentException("no sum: " + call);
    };
  }

  @Override
  public boolean isKeyed() {
    return model.isKeyed();
  }
}
