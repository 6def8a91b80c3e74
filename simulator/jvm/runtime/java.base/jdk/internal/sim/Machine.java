package jdk.internal.sim;

import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Devices;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.Kernel;
import dev.labrys.simulator.os.SharedMemory;
import dev.labrys.simulator.os.file.Volume;
import dev.labrys.simulator.os.net.Network;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import sun.net.ConnectionResetException;
import sun.nio.ch.MemoryHooks;

/// One process with its operating system. All that it owns is reachable only from here, so a kill
/// needs no cooperation from the program.
public final class Machine implements Kernel {
  private static final int FIRST_DESCRIPTOR = 1 << 30;
  private static final int MAX_LINE_BYTES = 2_000;

  public final int host;
  public final long seed;
  public final Hardware hardware;
  public final Scheduler scheduler;
  public final Clock clock;
  public final Network network;
  public final Volume volume;

  /// The randomness of the program. The scheduler and the network have their own.
  public final SplittableRandom random;

  public final Properties properties = new Properties();
  public final Map<String, String> environment = new TreeMap<>();

  /// The numbers of the descriptors in non-blocking mode.
  public final Set<Integer> nonBlocking = new HashSet<>();

  final Monitors monitors = new Monitors();
  final Statics.Table statics;

  /// See [Hardware#refused]. Programs and failed class initializers may pass on only the message of
  /// an exception.
  final Set<String> refusals = new HashSet<>();

  private final List<Descriptor> descriptors = new ArrayList<>();
  private final Map<Object, Object> globals = new HashMap<>();
  private final List<Object> retained = new ArrayList<>();
  private final List<Runnable> releases = new ArrayList<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private boolean hasMainFailed;

  /// @param classes the number of the program's classes that have static state
  public Machine(int host, long seed, long nowNanos, int classes, Hardware hardware) {
    this.host = host;
    this.seed = seed;
    this.hardware = hardware;
    this.random = new SplittableRandom(seed);
    this.scheduler = new Scheduler(random.split(), nowNanos);
    this.clock = scheduler.clock;
    this.network = new Network(this, random.split());
    this.volume = new Volume(this);
    this.statics = new Statics.Table(classes);
  }

  /// Returns the machine of the calling thread, which must be simulated.
  public static Machine current() {
    return Calls.current.machine;
  }

  /// Creates the main thread.
  public void start(Runnable main) {
    new Task(new Thread(null, main, "main", 0, false), this).start();
  }

  /// Returns whether a path belongs to the volume of the calling thread, as all relative ones do.
  public static boolean isSimulated(Object path) {
    return Calls.isSimulated()
        && (!path.toString().startsWith("/") || (path + "/").startsWith(Volume.MOUNT_POINT + "/"));
  }

  @Override
  public int number() {
    return host;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Devices devices() {
    return hardware.devices();
  }

  @Override
  public void markBusy() {
    Task.markBusy();
  }

  @Override
  public SharedMemory share() throws IOException {
    return new Mapping(MemoryHooks.reserve(SharedMemory.MAX_BYTES));
  }

  /// Returns what the native code of the JDK would throw.
  @Override
  public IOException failure(Errno errno) {
    return switch (errno) {
      case ECONNRESET -> new ConnectionResetException(errno.message());
      case ECONNREFUSED -> new PortUnreachableException();
      case EADDRINUSE, EADDRNOTAVAIL -> new BindException(errno.message());
      case ENETUNREACH, EMSGSIZE -> new SocketException(errno.message());
      default -> new IOException(errno.message());
    };
  }

  @Override
  public void unsupported(String feature) {
    Calls.unsupported(feature);
  }

  @Override
  public void flush() {
    volume.saveMappings();
    network.flush();
  }

  public void print(byte[] text, int offset, int length) {
    for (int start = offset, end = offset; start < offset + length; start = ++end) {
      while (end < offset + length && text[end] != '\n') {
        end++;
      }
      line.write(text, start, Math.min(end - start, MAX_LINE_BYTES - line.size()));
      if (end < offset + length) {
        hardware.print(line.toString(StandardCharsets.UTF_8));
        line.reset();
      }
    }
  }

  /// Returns a new file descriptor. Numbers are not reused, and are beyond those of real files.
  public int open(Descriptor descriptor) {
    descriptors.add(descriptor);
    return firstDescriptor() + descriptors.size() - 1;
  }

  /// It differs between processes, which exposes a descriptor that a cache of the JDK has leaked.
  private int firstDescriptor() {
    return FIRST_DESCRIPTOR + Math.floorMod(seed, FIRST_DESCRIPTOR / 2);
  }

  public static boolean isDescriptor(long number) {
    return number >= FIRST_DESCRIPTOR && number <= Integer.MAX_VALUE && Calls.isSimulated();
  }

  public static Descriptor descriptor(int number) {
    int index = number - current().firstDescriptor();
    if (index < 0 || index >= current().descriptors.size()) {
      Calls.unsupported("a file or socket that the JDK has cached for another node");
    }
    return current().descriptors.get(index);
  }

  /// Returns this process's copy of something that the JDK has once per JVM.
  // Each key is used with one type.
  @SuppressWarnings("unchecked")
  public <T> T global(Object key, Supplier<T> initial) {
    if (!globals.containsKey(key)) {
      globals.put(key, initial.get());
    }
    return (T) globals.get(key);
  }

  /// Keeps an object from the garbage collector, whose timing must not be observable.
  public void retain(Object object) {
    retained.add(object);
  }

  /// Registers the release of a real resource.
  public void onKill(Runnable release) {
    releases.add(release);
  }

  /// Exits like a JVM, once only daemon threads are left.
  void ended(Task task, boolean hasFailed) {
    hasMainFailed |= hasFailed && task.id == 1;
    if (!task.thread.isDaemon()
        && scheduler.tasks.stream().allMatch(each -> each.thread.isDaemon())) {
      exit(hasMainFailed ? 1 : 0);
    }
  }

  public void exit(int code) {
    flush();
    scheduler.halt();
    hardware.exit(code);
  }

  /// Releases the memory of the process, even if a cache of the JDK still refers to a part of it.
  public void kill() {
    releases.forEach(Runnable::run);
    scheduler.clear();
    statics.clear();
    globals.clear();
    List.of(descriptors, retained, releases).forEach(List::clear);
  }
}
