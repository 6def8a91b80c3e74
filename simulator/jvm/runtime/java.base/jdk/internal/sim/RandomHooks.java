package jdk.internal.sim;

import static jdk.internal.sim.Hook.Kind.OVERRIDE;
import static jdk.internal.sim.Hook.Kind.RESULT;
import static jdk.internal.sim.Hook.Kind.STATIC_FIELD;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import jdk.internal.access.SharedSecrets;

/// Derives all randomness from the seed, and fixes the orders that differ between JVMs.
public final class RandomHooks {
  private static final String SECURE = "java.security.SecureRandom";
  private static final String THREAD_LOCAL = "java.util.concurrent.ThreadLocalRandom";
  private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

  private RandomHooks() {}

  public static boolean always() {
    return true;
  }

  public static boolean isRepeatable() {
    return Calls.isRepeatable();
  }

  @Hook(value = "java.util.Random", when = "isRepeatable")
  public static long seedUniquifier() {
    return Machine.current().random.nextLong();
  }

  @Hook(value = SECURE, when = "isRepeatable")
  public static void nextBytes(Object generator, byte[] bytes) {
    Machine.current().random.nextBytes(bytes);
  }

  @Hook(value = SECURE, when = "isRepeatable")
  public static byte[] generateSeed(Object generator, int length) {
    byte[] bytes = new byte[length];
    nextBytes(generator, bytes);
    return bytes;
  }

  @Hook({"java.lang.Math", "java.lang.StrictMath"})
  public static double random() {
    return Machine.current().random.nextDouble();
  }

  @Hook("java.util.Collections")
  public static void shuffle(List<?> list) {
    Collections.shuffle(list, Machine.current().random);
  }

  /// This draws nothing, because the JDK also takes a seed for the real thread, once per JVM.
  @Hook(value = THREAD_LOCAL, kind = STATIC_FIELD)
  public static Object seeder(Object real) {
    return Calls.isSimulated()
        ? new AtomicLong(Machine.current().seed + Task.current().id * GOLDEN_GAMMA)
        : real;
  }

  @Hook(THREAD_LOCAL)
  public static int getProbe() {
    return (int) (Task.current().id * GOLDEN_GAMMA);
  }

  @Hook(
      value = {"java.util.SplittableRandom", "jdk.internal.random.L32X64MixRandom"},
      kind = STATIC_FIELD)
  public static Object defaultGen(Object real) {
    return isRepeatable() ? new AtomicLong(seedUniquifier()) : real;
  }

  /// Fixes the iteration order of `Set.of` and `Map.of`.
  @Hook(value = "jdk.internal.misc.CDS", when = "always")
  public static long getRandomSeedForDumping() {
    return GOLDEN_GAMMA;
  }

  /// All identity hash codes are 1, which would make the JDK's tables of classes slow.
  @Hook(value = "java.lang.Class", kind = OVERRIDE)
  public static int hashCode(Class<?> type) {
    return type.isHidden() ? 1 : type.getName().hashCode();
  }

  /// Hashing a class initializes `ArraysSupport` so early in the boot that this field stays null.
  @Hook(value = "jdk.internal.util.ArraysSupport", name = "JLA", kind = STATIC_FIELD)
  public static Object langAccess(Object unset) {
    return SharedSecrets.getJavaLangAccess();
  }

  @Hook(value = "java.lang.Enum", when = "always")
  public static int hashCode(Enum<?> constant) {
    return constant.name().hashCode();
  }

  /// HotSpot orders methods by the addresses of their names.
  @Hook(
      value = "java.lang.Class",
      name = {"getDeclaredMethods0", "getDeclaredConstructors0"},
      kind = RESULT)
  public static Object sorted(Object methods) {
    if (Calls.isSimulated()) {
      Arrays.sort((Executable[]) methods, new BySignature());
    }
    return methods;
  }

  /// Not a lambda, because linking one uses reflection.
  private static final class BySignature implements Comparator<Executable> {
    @Override
    public int compare(Executable first, Executable second) {
      int byName = first.getName().compareTo(second.getName());
      return byName != 0 ? byName : signature(first).compareTo(signature(second));
    }

    private static String signature(Executable member) {
      return Arrays.toString(member.getParameterTypes())
          + (member instanceof Method method ? method.getReturnType() : "");
    }
  }
}
