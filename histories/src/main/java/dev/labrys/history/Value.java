package dev.labrys.history;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An immutable argument, result or key in a history. Values cover the data types of both EDN and
/// JSON, so a history can be converted between the two without loss.
///
/// Equality is structural and involves no coercion: an integer never equals a floating-point
/// number, and a string never equals a keyword.
@PublicApi
public sealed interface Value {

  /// Returns a string for display, in which the middle of long sequences is elided.
  default String brief() {
    return toString();
  }

  /// The absence of a value: EDN `nil`, JSON `null`.
  record Nil() implements Value {
    private static final Nil NIL = new Nil();

    @Override
    public String toString() {
      return "nil";
    }
  }

  /// A boolean.
  record Bool(boolean truth) implements Value {
    private static final Bool TRUE = new Bool(true);
    private static final Bool FALSE = new Bool(false);

    @Override
    public String toString() {
      return Boolean.toString(truth);
    }
  }

  /// A 64-bit integer.
  record Int(long number) implements Value {
    private static final int CACHE_SIZE = 1024;
    private static final Int[] CACHE = new Int[CACHE_SIZE];

    static {
      Arrays.setAll(CACHE, Int::new);
    }

    @Override
    public int hashCode() {
      return Hash.of(number);
    }

    @Override
    public String toString() {
      return Long.toString(number);
    }
  }

  /// A floating-point number.
  record Real(double number) implements Value {
    @Override
    public int hashCode() {
      return Hash.of(Double.doubleToLongBits(number));
    }

    @Override
    public String toString() {
      return Double.toString(number);
    }
  }

  /// The literal of a number that neither `long` nor `double` can represent exactly, such as `1/3`,
  /// `10N` or `1.50M`.
  record Exact(String literal) implements Value {
    @Override
    public int hashCode() {
      return Hash.of(literal);
    }

    @Override
    public String toString() {
      return literal;
    }
  }

  /// A string.
  record Text(String text) implements Value {
    @Override
    public int hashCode() {
      return Hash.of(text);
    }

    @Override
    public String toString() {
      return '"' + text + '"';
    }
  }

  /// A single character (EDN `\a`), as its code point.
  record Char(int codePoint) implements Value {
    @Override
    public String toString() {
      return "\\" + Character.toString(codePoint);
    }
  }

  /// An EDN keyword, without its colon.
  record Keyword(String name) implements Value {
    @Override
    public int hashCode() {
      return Hash.of(name);
    }

    @Override
    public String toString() {
      return ":" + name;
    }
  }

  /// An EDN symbol.
  record Symbol(String name) implements Value {
    @Override
    public int hashCode() {
      return Hash.of(name);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /// An ordered collection: EDN vector or list, JSON array.
  record Sequence(List<Value> items) implements Value {
    public Sequence {
      items = List.copyOf(items);
    }

    public int size() {
      return items.size();
    }

    public Value item(int index) {
      return items.get(index);
    }

    @Override
    public int hashCode() {
      int hash = 0;
      for (Value item : items) {
        hash = Hash.of(hash, item.hashCode());
      }
      return hash;
    }

    @Override
    public String brief() {
      int first = 3;
      int last = 7;
      if (size() <= 2 * last) {
        return items.stream().map(Value::brief).toList().toString();
      }
      return Stream.of(
              items.subList(0, first).stream().map(Value::brief),
              Stream.of("... %,d more ...".formatted(size() - first - last)),
              items.subList(size() - last, size()).stream().map(Value::brief))
          .flatMap(part -> part)
          .collect(Collectors.joining(", ", "[", "]"));
    }

    @Override
    public String toString() {
      return items.toString();
    }
  }

  /// A set. Insertion order is preserved, but does not affect equality.
  record SetOf(Set<Value> items) implements Value {
    public SetOf {
      items = Collections.unmodifiableSet(new LinkedHashSet<>(items));
    }

    @Override
    public String toString() {
      String elementList = items.toString();
      return "#{" + elementList.substring(1, elementList.length() - 1) + "}";
    }
  }

  /// A map. Insertion order is preserved, but does not affect equality.
  record MapOf(Map<Value, Value> entries) implements Value {
    private static final MapOf EMPTY = new MapOf(Map.of());

    public MapOf {
      entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    public static MapOf empty() {
      return EMPTY;
    }

    @Override
    public int hashCode() {
      int hash = 0;
      for (Map.Entry<Value, Value> entry : entries.entrySet()) {
        hash += Hash.of(entry.getKey().hashCode(), entry.getValue().hashCode());
      }
      return hash;
    }

    @Override
    public String toString() {
      return entries.toString();
    }
  }

  /// A tagged literal: `#inst "…"`, `#jepsen.history.Op{…}`.
  record Tagged(String tag, Value value) implements Value {
    @Override
    public int hashCode() {
      return Hash.of(Hash.of(tag), value.hashCode());
    }

    @Override
    public String toString() {
      return "#" + tag + " " + value;
    }
  }

  static Nil nil() {
    return Nil.NIL;
  }

  static Bool of(boolean truth) {
    return truth ? Bool.TRUE : Bool.FALSE;
  }

  static Int of(long number) {
    return number >= 0 && number < Int.CACHE_SIZE ? Int.CACHE[(int) number] : new Int(number);
  }

  static Text of(String text) {
    return new Text(text);
  }

  static Keyword keyword(String name) {
    return new Keyword(name);
  }

  static Sequence sequence(Value... items) {
    return new Sequence(Arrays.asList(items));
  }

  /// Returns a map with strings as keys, like a JSON object, from alternating names and values.
  static MapOf object(Object... namesAndValues) {
    Map<Value, Value> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(of((String) namesAndValues[i]), (Value) namesAndValues[i + 1]);
    }
    return new MapOf(fields);
  }

  static SetOf set(Collection<? extends Value> items) {
    return new SetOf(new LinkedHashSet<>(items));
  }

  default boolean isNil() {
    return this instanceof Nil;
  }

  /// Returns this value as a `long`.
  ///
  /// @throws TypeMismatchException if this is not an integer
  default long asLong() {
    if (this instanceof Int(long number)) {
      return number;
    }
    throw typeMismatch("an integer");
  }

  /// Returns this value as a string.
  ///
  /// @throws TypeMismatchException if this is not a string
  default String asText() {
    if (this instanceof Text(String text)) {
      return text;
    }
    throw typeMismatch("a string");
  }

  /// Returns this value as a list.
  ///
  /// @throws TypeMismatchException if this is not a sequence
  default List<Value> asList() {
    if (this instanceof Sequence(List<Value> items)) {
      return items;
    }
    throw typeMismatch("a sequence");
  }

  /// Returns this value as a `boolean`.
  ///
  /// @throws TypeMismatchException if this is not a boolean
  default boolean asBoolean() {
    if (this instanceof Bool(boolean truth)) {
      return truth;
    }
    throw typeMismatch("a boolean");
  }

  /// Returns a field of an [object][#object], or nil if it is missing.
  ///
  /// @throws TypeMismatchException if this is not a map
  default Value field(String name) {
    if (this instanceof MapOf(Map<Value, Value> entries)) {
      return entries.getOrDefault(of(name), nil());
    }
    throw typeMismatch("an object");
  }

  private TypeMismatchException typeMismatch(String expected) {
    return new TypeMismatchException("%s is not %s".formatted(brief(), expected));
  }

  /// Thrown when a value does not have the expected type.
  final class TypeMismatchException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private TypeMismatchException(String message) {
      super(message);
    }
  }
}
