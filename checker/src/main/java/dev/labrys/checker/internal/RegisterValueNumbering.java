package dev.labrys.checker.internal;

import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Shape;
import dev.labrys.checker.model.Shape.Registers.Transaction;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Assigns numbers to the registers and values of a history. A *fact* is a pair of a register and a
/// value.
public final class RegisterValueNumbering {
  public static final int NONE = -1;
  public static final int ANY = -2;
  private static final int[] NO_FACTS = {};

  public final Transaction[] accesses;

  /// The facts that each call class observes and establishes.
  public final int[][] observed;

  public final int[][] established;

  /// The register of each fact, and the next fact of the same register.
  public final int[] registerOf;

  public final int[] nextFact;

  /// For each register, the head of its list of facts, and the fact that it holds nil.
  public final int[] firstFact;

  public final int[] initial;

  private final List<Value> valueOf = new ArrayList<>();
  private final List<Value> registers = new ArrayList<>();
  private final ValueInterner registerNumbers;
  private final ValueInterner factNumbers;

  private RegisterValueNumbering(Transaction[] accesses) {
    this.accesses = accesses;
    int max = 0;
    for (Transaction access : accesses) {
      max += access.written().size() + (access.isFullRead() ? 0 : access.observed().size());
    }
    registerOf = new int[2 * max];
    nextFact = new int[2 * max];
    firstFact = new int[max];
    Arrays.fill(firstFact, NONE);
    observed = new int[accesses.length][];
    established = new int[accesses.length][];
    registerNumbers = new ValueInterner(accesses.length);
    factNumbers = new ValueInterner(accesses.length);
    for (int i = 0; i < accesses.length; i++) {
      established[i] = facts(accesses[i].written());
      observed[i] = accesses[i].isFullRead() ? NO_FACTS : facts(accesses[i].observed());
    }
    initial = new int[registers.size()];
    for (int register = 0; register < initial.length; register++) {
      initial[register] = fact(register, Value.nil());
    }
  }

  /// Returns the facts of all calls, or null if some call does not fit.
  public static @Nullable RegisterValueNumbering of(Shape.Registers shape, Call[] classes) {
    Transaction[] accesses = new Transaction[classes.length];
    for (int i = 0; i < accesses.length; i++) {
      if (!(shape.interpret().apply(classes[i]) instanceof Transaction access)) {
        return null;
      }
      accesses[i] = access;
    }
    return new RegisterValueNumbering(accesses);
  }

  private int[] facts(Map<Value, Value> contents) {
    int[] facts = new int[contents.size()];
    int count = 0;
    for (Map.Entry<Value, Value> entry : contents.entrySet()) {
      int register = registerNumbers.number(entry.getKey());
      if (register == registers.size()) {
        registers.add(entry.getKey());
      }
      facts[count++] = fact(register, entry.getValue());
    }
    return facts;
  }

  private int fact(int register, Value value) {
    int fact = factNumbers.number(Value.sequence(Value.of(register), value));
    if (fact == valueOf.size()) {
      valueOf.add(value);
      registerOf[fact] = register;
      nextFact[fact] = firstFact[register];
      firstFact[register] = fact;
    }
    return fact;
  }

  Value key(int fact) {
    return registers.get(registerOf[fact]);
  }

  Value value(int fact) {
    return valueOf.get(fact);
  }

  /// Returns for each fact the operations that establish it, in order.
  ///
  /// @param callClass the call class of each operation
  public int[][] providers(int[] callClass) {
    int[] counts = new int[size()];
    for (int number : callClass) {
      for (int fact : established[number]) {
        counts[fact]++;
      }
    }
    int[][] providers = Arrays.stream(counts).mapToObj(int[]::new).toArray(int[][]::new);
    for (int operation = callClass.length - 1; operation >= 0; operation--) {
      for (int fact : established[callClass[operation]]) {
        providers[fact][--counts[fact]] = operation;
      }
    }
    return providers;
  }

  public int size() {
    return valueOf.size();
  }

  /// Returns the fact that a call class observes in `register`; [#ANY] if it does not matter, and
  /// [#NONE] if that never holds.
  public int observedIn(int register, int callClass) {
    if (!accesses[callClass].isFullRead()) {
      for (int fact : observed[callClass]) {
        if (registerOf[fact] == register) {
          return fact;
        }
      }
      return ANY;
    }
    return find(
        register,
        accesses[callClass].observed().getOrDefault(registers.get(register), Value.nil()));
  }

  /// Returns the fact that the register `key` holds `value`; [#NONE] if no call names it.
  int find(Value key, Value value) {
    int register = registerNumbers.number(key);
    return register < registers.size() ? find(register, value) : NONE;
  }

  private int find(int register, Value observed) {
    int fact = firstFact[register];
    while (fact != NONE && !valueOf.get(fact).equals(observed)) {
      fact = nextFact[fact];
    }
    return fact;
  }
}
