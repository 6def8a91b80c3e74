package dev.labrys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ValueTest {
  private static final int MANY = 1 << 12;

  /// For each kind of value, returns values that collide under the JDK's hash functions.
  private static List<IntFunction<Value>> collidingKinds() {
    return List.of(
        i -> Value.of(colliding(i)),
        i -> Value.keyword(colliding(i)),
        i -> new Value.Symbol(colliding(i)),
        i -> new Value.Exact(colliding(i)),
        i -> new Value.Tagged(colliding(i), Value.nil()),
        i -> Value.sequence(Value.of(colliding(i)), Value.nil()),
        i -> Value.set(List.of(Value.of(colliding(i)))),
        i -> new Value.MapOf(Map.of(Value.of(i), Value.of(i))),
        i -> Value.of(((long) i << 32) | i),
        i -> new Value.Real(Double.longBitsToDouble(((long) i << 32) | i)));
  }

  /// "Aa" and "BB" have the same hash.
  private static String colliding(int number) {
    StringBuilder text = new StringBuilder();
    for (int bit = 1; bit < MANY; bit <<= 1) {
      text.append((number & bit) == 0 ? "Aa" : "BB");
    }
    return text.toString();
  }

  @ParameterizedTest
  @MethodSource("collidingKinds")
  void craftedValuesDoNotCollide(IntFunction<Value> kind) {
    long hashes = IntStream.range(0, MANY).map(i -> kind.apply(i).hashCode()).distinct().count();

    assertThat(hashes).isGreaterThan(MANY - 10);
  }

  @Test
  void accessorsReturnConstructedValues() {
    assertThat(Value.of(7).asLong()).isEqualTo(7);
    assertThat(Value.of("a").asText()).isEqualTo("a");
    assertThat(Value.sequence(Value.of(7)).asList()).containsExactly(Value.of(7));
    assertThatThrownBy(() -> Value.of("a").asLong())
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("\"a\" is not an integer");
  }

  @Test
  void elidesMiddleOfLongSequences() {
    Value longOne =
        new Value.Sequence(LongStream.range(0, 100).<Value>mapToObj(Value::of).toList());

    assertThat(longOne.brief()).isEqualTo("[0, 1, 2, ... 90 more ..., 93, 94, 95, 96, 97, 98, 99]");
    assertThat(Value.sequence(Value.of(7)).brief()).isEqualTo("[7]");
    assertThat(Value.sequence(longOne).brief()).isEqualTo("[" + longOne.brief() + "]");
  }
}
