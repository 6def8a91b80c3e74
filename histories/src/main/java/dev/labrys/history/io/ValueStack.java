package dev.labrys.history.io;

import dev.labrys.history.Value;
import java.util.Arrays;
import java.util.List;

/// The items of the sequences that a parser has begun. Most sequences are short, and a list for
/// each would cost more than parsing it.
final class ValueStack {
  private Value[] items = new Value[64];
  private int size;

  int size() {
    return size;
  }

  void push(Value item) {
    if (size == items.length) {
      items = Arrays.copyOf(items, 2 * size);
    }
    items[size++] = item;
  }

  /// Removes and returns the items that were pushed since the stack had the size `from`.
  List<Value> popFrom(int from) {
    int to = size;
    size = from;
    // These factories don't copy their arguments again.
    return switch (to - from) {
      case 0 -> List.of();
      case 1 -> List.of(items[from]);
      case 2 -> List.of(items[from], items[from + 1]);
      case 3 -> List.of(items[from], items[from + 1], items[from + 2]);
      default -> List.of(Arrays.copyOfRange(items, from, to));
    };
  }
}
