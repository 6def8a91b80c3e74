package dev.labrys.simulator.jvm.conformance;

import static dev.labrys.simulator.jvm.conformance.Expect.expect;
import static dev.labrys.simulator.jvm.conformance.Expect.expectAtLeast;
import static dev.labrys.simulator.jvm.conformance.Expect.expectThrows;
import static java.lang.Thread.State.WAITING;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Language and reflection semantics that rewriting of classes must preserve.
final class ClassCases {
  private static final ThreadLocal<List<String>> INITIALIZED =
      ThreadLocal.withInitial(ArrayList::new);

  private ClassCases() {}

  @Case
  static void supertypesInitializeFirstAndOnce(Path folder) throws Exception {
    interface Plain {
      int ID = log("plain");
    }
    interface WithDefault {
      int ID = log("default");

      default void run() {}
    }
    class Parent {
      static {
        log("parent");
      }
    }
    class Child extends Parent implements Plain, WithDefault {
      static {
        log("child");
      }
    }
    new Child().run();
    new Child().run();
    expectInitialized("parent", "default", "child");
    expect(1, Plain.ID);
    expectInitialized("plain");
  }

  @Case
  static void inheritedFieldInitializesOnlyItsOwner(Path folder) throws Exception {
    class Parent {
      static int value = log("parent");
    }
    class Child extends Parent {
      static {
        log("child");
      }

      static void touch() {}
    }
    Child.value = 7;
    expect(7, Parent.value);
    expectInitialized("parent");
    Child.touch();
    expectInitialized("child");
  }

  @Case
  static void forNameInitializesOnlyOnRequest(Path folder) throws Exception {
    class Lazy {
      static {
        log("lazy");
      }
    }
    Class.forName(Lazy.class.getName(), false, Lazy.class.getClassLoader());
    expectInitialized();
    Class.forName(Lazy.class.getName());
    expectInitialized("lazy");
  }

  @Case
  static void reflectiveConstructionInitializes(Path folder) throws Exception {
    record Lazy() {
      static {
        log("lazy");
      }
    }
    Lazy.class.getDeclaredConstructor().newInstance();
    expectInitialized("lazy");
  }

  @Case
  static void recursiveInitializationSeesDefaults(Path folder) throws Exception {
    class Cycle {
      static int early = peek();
      static int late = 7;

      static int peek() {
        return late;
      }
    }
    expect(0, Cycle.early);
    expect(7, Cycle.late);
  }

  @Case
  static void failedInitializerIsNotRetried(Path folder) throws Exception {
    class Broken {
      static int value = Integer.parseInt("broken");
    }
    Throwable failure = expectThrows(ExceptionInInitializerError.class, () -> Broken.value++);
    expect(NumberFormatException.class, failure.getCause().getClass());
    expectThrows(NoClassDefFoundError.class, () -> Broken.value++);
  }

  @Case
  static void otherThreadsWaitForInitializer(Path folder) throws Exception {
    class Input {
      static final CompletableFuture<Integer> VALUE = new CompletableFuture<>();
    }
    class Slow {
      static int value = Input.VALUE.join();
    }
    Task first = Task.start(() -> expect(7, Slow.value));
    first.await(WAITING);
    Task second = Task.startBlocked(() -> expect(7, Slow.value));
    Input.VALUE.complete(7);
    first.join();
    second.join();
  }

  @Case
  static void enumConstantsKeepIdentity(Path folder) throws Exception {
    expect(Role.LEADER, Role.valueOf("LEADER"));
    expect(List.of(Role.values()), List.of(Role.class.getEnumConstants()));
    expect(List.of(Role.values()), List.copyOf(EnumSet.allOf(Role.class)));
    expect(Role.LEADER, new EnumMap<>(Map.of(Role.LEADER, 1)).keySet().iterator().next());
  }

  @Case
  static void patternSwitchMatchesEnumConstant(Path folder) throws Exception {
    Object role = Role.LEADER;
    expect(
        2,
        switch (role) {
          case Role.FOLLOWER -> 1;
          case Role.LEADER -> 2;
          default -> 3;
        });
  }

  @Case
  static void annotationReturnsEnumConstant(Path folder) throws Exception {
    @Plays(Role.LEADER)
    class Server {}
    expect(Role.LEADER, Server.class.getAnnotation(Plays.class).value());
  }

  @Case
  static void reflectionReachesStaticFields(Path folder) throws Exception {
    class State {
      static final String NAME = "state";
      static long term = 1;
    }
    Field term = State.class.getDeclaredField("term");
    expect(1L, term.get(null));
    term.setLong(null, 2);
    expect(2L, State.term);
    State.term++;
    expect(3L, term.getLong(null));
    Field name = State.class.getDeclaredField("NAME");
    expect(State.NAME, name.get(null));
    expectThrows(IllegalAccessException.class, () -> name.set(null, "other"));
  }

  @Case
  static void varHandleReachesStaticField(Path folder) throws Exception {
    class State {
      static volatile int term = 1;
    }
    VarHandle term = MethodHandles.lookup().findStaticVarHandle(State.class, "term", int.class);
    expect(true, term.compareAndSet(1, 2));
    expect(2, State.term);
    State.term = 3;
    expect(3, (int) term.getVolatile());
  }

  @Case
  static void methodReferencesReadSameClocks(Path folder) throws Exception {
    LongSupplier nanos = System::nanoTime;
    LongSupplier millis = System::currentTimeMillis;
    expectAtLeast(System.nanoTime(), nanos.getAsLong());
    expectAtLeast(nanos.getAsLong(), System.nanoTime());
    expectAtLeast(System.currentTimeMillis(), millis.getAsLong());
    expectAtLeast(millis.getAsLong(), System.currentTimeMillis());
  }

  @Case
  static void methodReferencesSeeSameMonitors(Path folder) throws Exception {
    var lock = new Object();
    Consumer<Object> notifyAll = Object::notifyAll;
    Runnable notify = lock::notify;
    Predicate<Object> holdsLock = Thread::holdsLock;
    synchronized (lock) {
      notifyAll.accept(lock);
      notify.run();
      expect(true, holdsLock.test(lock));
    }
    expectThrows(IllegalMonitorStateException.class, () -> notifyAll.accept(lock));
  }

  @Case
  static void proxyDispatchesToHandler(Path folder) throws Exception {
    interface Service {
      String greet(String name);
    }
    var service =
        (Service)
            Proxy.newProxyInstance(
                Service.class.getClassLoader(),
                new Class<?>[] {Service.class},
                (_, method, args) -> method.getName() + " " + args[0]);
    expect("greet peer", service.greet("peer"));
  }

  @Case
  static void serializationKeepsEnumsAndVersion(Path folder) throws Exception {
    record Vote(long term, Role role) implements Serializable {
      private static final long serialVersionUID = 42;
    }
    var vote = new Vote(7, Role.LEADER);
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(vote);
    }
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      expect(vote, in.readObject());
    }
    expect(42L, ObjectStreamClass.lookup(Vote.class).getSerialVersionUID());
  }

  private static int log(String name) {
    INITIALIZED.get().add(name);
    return INITIALIZED.get().size();
  }

  /// Checks the initializers that ran since the last call.
  private static void expectInitialized(String... names) {
    List<String> actual = INITIALIZED.get();
    INITIALIZED.remove();
    expect(List.of(names), actual);
  }

  private enum Role {
    FOLLOWER,
    LEADER
  }

  @Retention(RetentionPolicy.RUNTIME)
  private @interface Plays {
    Role value();
  }
}
