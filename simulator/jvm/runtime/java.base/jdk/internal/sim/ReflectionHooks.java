package jdk.internal.sim;

import static jdk.internal.sim.Hook.Kind.CALL;
import static jdk.internal.sim.Hook.Kind.RESULT;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.internal.misc.MethodFinder;
import jdk.internal.misc.Unsafe;
import jdk.internal.reflect.FieldAccessor;
import jdk.internal.reflect.ReflectionFactory;

/// Directs reflection to the [Statics] of the running process.
public final class ReflectionHooks {
  /// The name of the class loader for the code of Labrys.
  public static final String HOST_LOADER = "labrys";

  private static final String CLASS = "java.lang.Class";
  private static final String UNSAFE = "jdk.internal.misc.Unsafe";
  private static final String LOOKUP = "java.lang.invoke.MethodHandles$Lookup";

  /// What is the same for all processes.
  private static final class Cache {
    private static final Map<Class<?>, Optional<Method>> GETTERS = new HashMap<>();
    private static final Map<Class<?>, Method> ENUM_VALUES = new HashMap<>();
    private static final Map<Field, Optional<Field>> MOVED_FIELDS = new HashMap<>();
  }

  private ReflectionHooks() {}

  /// Calls the main method of the class that the first word names, like the launcher.
  public static void runMain(List<String> words) {
    try {
      Class<?> type = forName(words.getFirst());
      Method main = Objects.requireNonNull(MethodFinder.findMainMethod(type), "no main method");
      main.setAccessible(true);
      Object receiver = null;
      if (!Modifier.isStatic(main.getModifiers())) {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        receiver = constructor.newInstance();
      }
      Object[] arguments = {words.stream().skip(1).toArray(String[]::new)};
      call(main, receiver, Arrays.copyOf(arguments, main.getParameterCount()));
    } catch (Throwable e) {
      Memory.UNSAFE.throwException(e);
    }
  }

  public static boolean isForeign(URLClassLoader loader) {
    return Calls.isSimulated() && !HOST_LOADER.equals(loader.getName());
  }

  /// Such a class would not be rewritten.
  @Hook(value = "java.net.URLClassLoader", when = "isForeign")
  public static Class<?> defineClass(URLClassLoader loader, String name, Object resource) {
    throw Task.current()
        .abort("loads " + name + " with its own class loader; put it on the class path");
  }

  public static boolean isInProgram(Class<?> type) {
    return Calls.isSimulated()
        && !type.getModule().isNamed()
        && type.getClassLoader() == ClassLoader.getSystemClassLoader();
  }

  private static Optional<Method> getter(Class<?> type) throws NoSuchMethodException {
    if (!Cache.GETTERS.containsKey(type)) {
      Class<?> holder = Class.forName(type.getModule(), type.getName() + "$$Statics");
      Cache.GETTERS.put(type, Optional.ofNullable(holder == null ? null : holder.getMethod("get")));
    }
    return Cache.GETTERS.get(type);
  }

  /// Initializes a class, and returns its static fields; null if it has none.
  private static Object statics(Class<?> type) throws Throwable {
    return isInProgram(type) && getter(type).isPresent() ? call(getter(type).get(), null) : null;
  }

  private static Object call(Method method, Object receiver, Object... arguments) throws Throwable {
    try {
      return method.invoke(receiver, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  @Hook(value = CLASS, kind = CALL)
  public static Class<?> forName(String name) throws Throwable {
    return forName(name, true, ClassLoader.getSystemClassLoader());
  }

  @Hook(value = CLASS, kind = CALL)
  public static Class<?> forName(String name, boolean initializes, ClassLoader loader)
      throws Throwable {
    Class<?> type = Class.forName(name, initializes, loader);
    if (initializes) {
      statics(type);
    }
    return type;
  }

  @Hook(value = LOOKUP, kind = RESULT)
  public static Object ensureInitialized(Object type) throws Throwable {
    statics((Class<?>) type);
    return type;
  }

  static Optional<Field> moved(Field field) throws NoSuchMethodException {
    Optional<Method> getter = getter(field.getDeclaringClass());
    return Cache.MOVED_FIELDS.computeIfAbsent(
        field,
        _ ->
            getter.stream()
                .flatMap(method -> Stream.of(method.getReturnType().getFields()))
                .filter(each -> each.getName().equals(field.getName()))
                .findAny());
  }

  public static boolean isMoved(Field field) throws NoSuchMethodException {
    return Modifier.isStatic(field.getModifiers())
        && isInProgram(field.getDeclaringClass())
        && moved(field).isPresent();
  }

  public static boolean takesMoved(Object receiver, Field field) throws NoSuchMethodException {
    return isMoved(field);
  }

  /// The JDK caches the accessor, so that looks up the process at each access.
  @Hook(value = "jdk.internal.reflect.ReflectionFactory", when = "takesMoved")
  public static Object newFieldAccessor(ReflectionFactory factory, Field field, boolean overrides)
      throws NoSuchMethodException {
    FieldAccessor accessor = factory.newFieldAccessor(moved(field).orElseThrow(), overrides);
    return Proxy.newProxyInstance(
        null,
        new Class<?>[] {FieldAccessor.class},
        (_, method, arguments) -> {
          boolean isWrite = arguments.length > 1;
          if (isWrite && Modifier.isFinal(field.getModifiers())) {
            throw new IllegalAccessException("Can not set " + field);
          }
          arguments[0] = statics(field.getDeclaringClass());
          return call(method, accessor, arguments);
        });
  }

  @Hook(value = UNSAFE, when = "takesMoved")
  public static Object staticFieldBase(Unsafe unsafe, Field field) throws Throwable {
    return statics(field.getDeclaringClass());
  }

  @Hook(value = UNSAFE, when = "takesMoved")
  public static long staticFieldOffset(Unsafe unsafe, Field field) throws NoSuchMethodException {
    return unsafe.objectFieldOffset(moved(field).orElseThrow());
  }

  @Hook(value = LOOKUP, when = "takesMoved")
  public static VarHandle unreflectVarHandle(MethodHandles.Lookup lookup, Field field)
      throws Throwable {
    return MethodHandles.insertCoordinates(
        lookup.unreflectVarHandle(moved(field).orElseThrow()),
        0,
        statics(field.getDeclaringClass()));
  }

  @Hook(value = LOOKUP, when = "takesMoved")
  public static MethodHandle unreflectGetter(MethodHandles.Lookup lookup, Field field)
      throws Throwable {
    return unreflectVarHandle(lookup, field).toMethodHandle(VarHandle.AccessMode.GET);
  }

  static Field field(Class<?> owner, String name) throws NoSuchFieldException {
    try {
      return owner.getDeclaredField(name);
    } catch (NoSuchFieldException _) {
      return owner.getField(name);
    }
  }

  public static boolean namesMoved(Object lookup, Class<?> owner, String name)
      throws ReflectiveOperationException {
    return isInProgram(owner) && isMoved(field(owner, name));
  }

  @Hook(value = LOOKUP, when = "namesMoved")
  public static VarHandle findStaticVarHandle(
      MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type) throws Throwable {
    return unreflectVarHandle(lookup, field(owner, name));
  }

  @Hook(value = LOOKUP, when = "namesMoved")
  public static MethodHandle findStaticGetter(
      MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type) throws Throwable {
    return findStaticVarHandle(lookup, owner, name, type).toMethodHandle(VarHandle.AccessMode.GET);
  }

  @Hook(value = LOOKUP, when = "namesMoved")
  public static MethodHandle findStaticSetter(
      MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type) throws Throwable {
    return findStaticVarHandle(lookup, owner, name, type).toMethodHandle(VarHandle.AccessMode.SET);
  }

  @Hook(value = CLASS, when = "isInProgram")
  public static Enum<?>[] getEnumConstantsShared(Class<?> type) throws Throwable {
    if (!type.isEnum()) {
      return null;
    }
    if (!Cache.ENUM_VALUES.containsKey(type)) {
      Cache.ENUM_VALUES.put(type, type.getMethod("values"));
      Cache.ENUM_VALUES.get(type).setAccessible(true);
    }
    return (Enum<?>[]) call(Cache.ENUM_VALUES.get(type), null);
  }

  @Hook(value = CLASS, when = "isInProgram")
  public static Map<String, Enum<?>> enumConstantDirectory(Class<Enum<?>> type) {
    return Machine.current()
        .global(
            type,
            () ->
                Stream.of(type.getEnumConstants())
                    .collect(Collectors.toMap(Enum::name, constant -> constant)));
  }

  /// The JDK caches annotations, with the enum constants of whichever process parsed them.
  @Hook(
      value = "sun.reflect.annotation.AnnotationInvocationHandler",
      name = "invoke",
      kind = RESULT)
  public static Object ownConstants(Object value) throws Throwable {
    if (value instanceof Enum<?>[] constants) {
      for (int i = 0; i < constants.length; i++) {
        constants[i] = (Enum<?>) ownConstants(constants[i]);
      }
    }
    return value instanceof Enum<?> constant && isInProgram(constant.getDeclaringClass())
        ? getEnumConstantsShared(constant.getDeclaringClass())[constant.ordinal()]
        : value;
  }

  /// A pattern switch caches its enum constants too.
  @Hook(value = "java.lang.runtime.SwitchBootstraps$ResolvedEnumLabels")
  public static boolean test(Object labels, Integer index, Object value) {
    Enum.EnumDesc<?>[] all =
        (Enum.EnumDesc<?>[])
            Memory.UNSAFE.getReference(
                labels, Memory.UNSAFE.objectFieldOffset(labels.getClass(), "enumDescs"));
    return value instanceof Enum<?> constant
        && constant.describeConstable().orElseThrow().equals(all[index]);
  }

  /// Each process creates its method handles again, and each customized one would be a new class.
  @Hook("java.lang.invoke.MethodHandle")
  public static void maybeCustomize(MethodHandle handle) {}
}
