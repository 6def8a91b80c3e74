package dev.labrys.simulator.jvm;

import com.sun.net.httpserver.HttpServer;
import dev.labrys.simulator.jvm.conformance.Conformance;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Linker;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Logger;

/// The programs that the tests simulate.
final class Programs {
  private static final int PORT = 6000;
  private static final int NUMBERS = 200_000;

  private Programs() {}

  // Loading a library is the point of one program.
  @SuppressWarnings("restricted")
  public static void main(String[] args) throws Throwable {
    switch (args[0]) {
      case "conformance" -> {
        Conformance.run(args[1], Path.of("").toAbsolutePath());
        System.out.println("passed " + args[1]);
      }
      case "files" -> files();
      case "failed-sync" -> syncUntilFailure(() -> System.exit(0));
      case "native-after-failed-sync" -> syncUntilFailure(() -> System.loadLibrary("rocksdbjni"));
      case "stream" -> stream();
      case "flood" -> flood();
      case "race" -> race();
      case "late-signals" -> lateSignals();
      case "deadlock" -> deadlock();
      case "exception" -> throw new IllegalStateException("broken");
      case "native" -> System.loadLibrary("rocksdbjni");
      case "foreign" -> System.out.println(Linker.nativeLinker());
      case "child" -> child();
      case "fallback" -> failAfterFallback();
      case "log-file" -> new FileHandler("log").close();
      case "join-self" -> Thread.currentThread().join();
      case "jvm-state" -> jvmState();
      case "real-file" -> Files.writeString(Path.of(args[1]), "harm");
      case "real-block" -> Files.readString(Path.of(args[1]));
      default -> throw new IllegalArgumentException(args[0]);
    }
    new CountDownLatch(1).await();
  }

  /// Writes files in several ways at the first start, and then lists those that are intact.
  private static void files() throws IOException {
    if (Files.notExists(Path.of("synced"))) {
      RandomAccessFile cut = new RandomAccessFile("cut", "rw");
      cut.writeBytes("--");
      cut.getFD().sync();
      cut.seek(0);
      cut.write('x');
      cut.setLength(1);
      Files.writeString(Path.of("unsynced"), "x");
      Files.writeString(Path.of("synced"), "x", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
      RandomAccessFile mapped = new RandomAccessFile("mapped", "rw");
      FileChannel.open(Path.of(".")).force(true);
      Files.writeString(
          Path.of("unlinked"), "x", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
      mapped.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 1).put((byte) 'x');
    }
    List<String> intact = new ArrayList<>();
    for (String name : new File(".").list()) {
      if (Files.readString(Path.of(name)).equals("x")) {
        intact.add(name);
      }
    }
    System.out.println("files " + String.join(" ", intact));
  }

  private static void syncUntilFailure(Runnable reaction) throws InterruptedException {
    try (RandomAccessFile file = new RandomAccessFile("log", "rw")) {
      while (true) {
        file.write('x');
        file.getChannel().force(false);
        System.out.println("synced");
      }
    } catch (IOException e) {
      System.out.println("failed " + e.getMessage());
      // In virtual time, so that the test can see the process survive the error.
      Thread.sleep(1_000);
      reaction.run();
    }
  }

  /// n2 writes to n1, which never reads.
  private static void flood() throws IOException, InterruptedException {
    if (Integer.getInteger("node") == 1) {
      System.out.println("accepted " + new ServerSocket(PORT).accept());
      return;
    }
    // In virtual time, n1 is certain to listen by then.
    Thread.sleep(1_000);
    new Socket("n1", PORT).getOutputStream().write(new byte[1 << 20]);
  }

  /// n1 sends numbers to n2, which then waits for the connection to end, and reconnects.
  private static void stream() throws IOException, InterruptedException {
    if (Integer.getInteger("node") == 1) {
      DataOutputStream out =
          new DataOutputStream(
              new BufferedOutputStream(new ServerSocket(PORT).accept().getOutputStream()));
      for (int i = 0; i < NUMBERS; i++) {
        out.writeInt(i);
      }
      out.flush();
      return;
    }
    // In virtual time, n1 is certain to listen by then.
    Thread.sleep(1_000);
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(new Socket("n1", PORT).getInputStream()));
    int next = 0;
    while (next < NUMBERS && in.readInt() == next) {
      next++;
    }
    System.out.println("complete " + (next == NUMBERS));
    System.out.println("end " + in.read());
    new Socket("n1", PORT).close();
  }

  private static void race() throws InterruptedException {
    StringBuffer order = new StringBuffer();
    try (ExecutorService pool = Executors.newFixedThreadPool(4)) {
      pool.invokeAll(
          Set.of("a", "b", "c", "d", "e", "f").stream()
              .<Callable<Object>>map(name -> () -> order.append(name))
              .toList());
    }
    System.out.println("order " + order);
    System.out.println(
        "values "
            + List.of(
                UUID.randomUUID(),
                Instant.now(),
                new Random().nextLong(),
                ThreadLocalRandom.current().nextLong(),
                new Object()));
  }

  private static void deadlock() {
    Object monitor = new Object();
    ReentrantLock lock = new ReentrantLock();
    Phaser bothLocked = new Phaser(2);
    Thread.ofPlatform()
        .name("other")
        .start(() -> {
          synchronized (monitor) {
            bothLocked.arriveAndAwaitAdvance();
            lock.lock();
          }
        });
    lock.lock();
    bothLocked.arriveAndAwaitAdvance();
    synchronized (monitor) {
      lock.unlock();
    }
  }

  private static void child() {
    try {
      new ProcessBuilder("hostname").start();
    } catch (IOException _) {
      Runtime.getRuntime().halt(1);
    }
  }

  private static void failAfterFallback() {
    try {
      new ProcessBuilder("hostname").start();
    } catch (IOException _) {
      throw new IllegalStateException("its own words, which the simulation does not support");
    }
  }

  /// Prints what an earlier process in the same JVM could have changed.
  private static void jvmState() throws IOException {
    Logger.getGlobal().addHandler(new ConsoleHandler());
    System.out.println(Logger.getGlobal().getHandlers().length);
    System.out.println(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    try {
      // Only the classes of the tests are on the simulated class path.
      System.out.println(JvmBootParameters.class);
    } catch (NoClassDefFoundError e) {
      e.printStackTrace(System.out);
    }
    HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
    server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
    server.start();
    URI.create("http://n1:" + PORT + "/").toURL().openStream().close();
    System.out.println("done");
  }

  /// Counts the timeouts of a thread for which each of 100 signals is a millisecond late.
  private static void lateSignals() throws InterruptedException {
    Semaphore signals = new Semaphore(0);
    ScheduledFuture<?> _ =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleAtFixedRate(signals::release, 101, 101, TimeUnit.MILLISECONDS);
    int timeouts = 0;
    for (int i = 0; i < 100; i++) {
      if (!signals.tryAcquire(100, TimeUnit.MILLISECONDS)) {
        timeouts++;
        signals.acquire();
      }
    }
    System.out.println("timeouts " + timeouts);
  }
}
