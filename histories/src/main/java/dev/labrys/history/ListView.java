package dev.labrys.history;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// An immutable list that fetches each element when it is asked for.
///
/// The operations of a long run are kept in a file, and would not fit into memory as objects. The
/// methods here therefore replace `stream().filter(…).toList()` and the like: their results keep
/// only the positions of the elements, in four bytes each. Their source must not change.
public final class ListView<T> extends AbstractList<T> implements RandomAccess {
  private final int size;
  private final IntFunction<T> elements;

  private ListView(int size, IntFunction<T> elements) {
    this.size = size;
    this.elements = elements;
  }

  /// Returns a list that computes each element when it is read.
  ///
  /// @param elements returns an equal element whenever it gets the same position
  public static <T> List<T> of(int size, IntFunction<T> elements) {
    return new ListView<>(size, elements);
  }

  /// Like [List#copyOf], but leaves a view as it is.
  public static <T> List<T> copyOf(List<T> list) {
    return list instanceof ListView ? list : List.copyOf(list);
  }

  /// Returns the elements at `positions`, in that order.
  public static <T> List<T> select(List<T> source, int[] positions) {
    return of(positions.length, i -> source.get(positions[i]));
  }

  public static <T, R> List<R> map(List<T> source, Function<T, R> mapper) {
    return of(source.size(), i -> mapper.apply(source.get(i)));
  }

  public static <T> List<T> filter(List<T> source, Predicate<T> test) {
    return select(
        source, IntStream.range(0, source.size()).filter(i -> test.test(source.get(i))).toArray());
  }

  /// Returns the elements with each key, in the order in which the keys first occur.
  public static <T, K> SequencedMap<K, List<T>> groupBy(List<T> source, Function<T, K> key) {
    Map<K, IntStream.Builder> positions = new LinkedHashMap<>();
    for (int i = 0; i < source.size(); i++) {
      positions.computeIfAbsent(key.apply(source.get(i)), _ -> IntStream.builder()).add(i);
    }
    SequencedMap<K, List<T>> groups = new LinkedHashMap<>();
    positions.forEach((each, group) -> groups.put(each, select(source, group.build().toArray())));
    return groups;
  }

  /// Returns the elements in ascending order of their keys. The sort is stable.
  public static <T> List<T> sortBy(List<T> source, ToLongFunction<T> key) {
    long[] sorted = source.stream().mapToLong(key).toArray();
    Arrays.sort(sorted);
    int[] placed = new int[sorted.length];
    int[] positions = new int[sorted.length];
    for (int i = 0; i < sorted.length; i++) {
      int first = countBelow(sorted, key.applyAsLong(source.get(i)));
      positions[first + placed[first]++] = i;
    }
    return select(source, positions);
  }

  private static int countBelow(long[] sorted, long key) {
    int low = 0;
    int high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < key) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  @Override
  public T get(int index) {
    return elements.apply(Objects.checkIndex(index, size));
  }

  @Override
  public List<T> subList(int from, int to) {
    Objects.checkFromToIndex(from, to, size);
    return of(to - from, i -> get(from + i));
  }

  @Override
  public int size() {
    return size;
  }
}
