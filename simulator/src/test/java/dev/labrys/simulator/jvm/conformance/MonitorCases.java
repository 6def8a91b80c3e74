package dev.labrys.simulator.jvm.conformance;

import static dev.labrys.simulator.jvm.conformance.Expect.expect;
import static dev.labrys.simulator.jvm.conformance.Expect.expectEventually;
import static dev.labrys.simulator.jvm.conformance.Expect.expectThrows;
import static java.lang.Thread.State.BLOCKED;
import static java.lang.Thread.State.WAITING;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;

/// Threads, monitors and `java.util.concurrent`.
final class MonitorCases {
  private MonitorCases() {}

  @Case
  static void monitorIsReentrant(Path folder) throws Exception {
    var lock = new Object();
    synchronized (lock) {
      synchronized (lock) {
        expect(true, Thread.holdsLock(lock));
      }
      expect(true, Thread.holdsLock(lock));
      Task.start(() -> expect(false, Thread.holdsLock(lock))).join();
    }
    expect(false, Thread.holdsLock(lock));
  }

  @Case
  static void exceptionReleasesMonitor(Path folder) throws Exception {
    expectThrows(IOException.class, () -> failWhileSynchronized());
    expect(false, Thread.holdsLock(MonitorCases.class));
    Task.start(() -> expectThrows(IOException.class, () -> failWhileSynchronized())).join();
  }

  @Case
  static void monitorEntryIgnoresInterrupt(Path folder) throws Exception {
    var lock = new Object();
    Task task;
    synchronized (lock) {
      task =
          Task.start(() -> {
            synchronized (lock) {
              expect(true, Thread.interrupted());
            }
          });
      task.await(BLOCKED);
      task.thread().interrupt();
      expect(false, task.thread().join(Duration.ofMillis(10)));
    }
    task.join();
  }

  /// An exception holds its monitor while it is serialized, which may block.
  @Case
  static void monitorExcludesMethodsOfAnException(Path folder) throws Exception {
    var failure = new IOException();
    Task task;
    synchronized (failure) {
      task = Task.start(() -> failure.addSuppressed(new IOException()));
      task.await(BLOCKED);
    }
    task.join();
  }

  @Case
  static void monitorExcludesJdkCode(Path folder) throws Exception {
    List<String> list = Collections.synchronizedList(new ArrayList<>());
    Task task;
    synchronized (list) {
      task = Task.start(() -> list.add("second"));
      task.await(BLOCKED);
      list.add("first");
    }
    task.join();
    expect(List.of("first", "second"), list);
  }

  @Case
  static void mapComputationExcludesOtherWriters(Path folder) throws Exception {
    var map = new ConcurrentHashMap<String, Integer>();
    var release = new CompletableFuture<Integer>();
    Task first = Task.start(() -> map.computeIfAbsent("key", _ -> release.join()));
    first.await(WAITING);
    Task second = Task.start(() -> expect(1, map.put("key", 2)));
    second.await(BLOCKED);
    release.complete(1);
    first.join();
    second.join();
  }

  @Case
  static void waitReleasesAndRestoresEveryHold(Path folder) throws Exception {
    var gate = new Gate();
    Task task =
        Task.start(() -> {
          synchronized (gate) {
            gate.pass();
            expect(true, Thread.holdsLock(gate));
          }
        });
    task.await(WAITING);
    synchronized (gate) {
      gate.open = true;
      gate.notify();
      task.await(BLOCKED);
    }
    task.join();
  }

  @Case
  static void notifyAllWakesEveryWaiter(Path folder) throws Exception {
    var gate = new Gate();
    Task first = Task.start(gate::pass);
    Task second = Task.start(gate::pass);
    first.await(WAITING);
    second.await(WAITING);
    gate.open();
    first.join();
    second.join();
  }

  @Case
  static void interruptedWaitReacquiresMonitor(Path folder) throws Exception {
    var gate = new Gate();
    Task task =
        Task.start(() -> {
          expectThrows(InterruptedException.class, () -> gate.pass());
          expect(false, Thread.interrupted());
        });
    task.await(WAITING);
    synchronized (gate) {
      task.thread().interrupt();
      task.await(BLOCKED);
    }
    task.join();
  }

  @Case
  static void pendingInterruptPreventsBlocking(Path folder) throws Exception {
    // Even an empty sleep checks for an interrupt.
    Action sleep = () -> Thread.sleep(0);
    Thread self = Thread.currentThread();
    for (Action action :
        List.<Action>of(new Gate()::pass, self::join, sleep, new Semaphore(0)::acquire)) {
      self.interrupt();
      expectThrows(InterruptedException.class, action);
      expect(false, self.isInterrupted());
    }
  }

  @Case
  static void waitAndNotifyRequireOwnership(Path folder) throws Exception {
    var lock = new Object();
    expectThrows(IllegalMonitorStateException.class, () -> lock.wait(1));
    expectThrows(IllegalMonitorStateException.class, () -> lock.notify());
    expectThrows(IllegalMonitorStateException.class, () -> lock.notifyAll());
  }

  @Case
  static void threadSubclassGoesThroughItsStates(Path folder) throws Exception {
    var release = new Semaphore(0);
    var current = new AtomicReference<Thread>();
    Thread thread =
        new Thread("subclass") {
          @Override
          public void run() {
            current.set(Thread.currentThread());
            release.acquireUninterruptibly();
          }
        };
    thread.setDaemon(true);
    expect(Thread.State.NEW, thread.getState());
    thread.start();
    expect(true, thread.isAlive());
    expectEventually(WAITING, thread::getState);
    release.release();
    thread.join();
    expect(thread, current.get());
    expect(Thread.State.TERMINATED, thread.getState());
    expect(false, thread.isAlive());
    expectThrows(IllegalThreadStateException.class, () -> thread.start());
  }

  @Case
  static void spinningThreadLetsOthersRun(Path folder) throws Exception {
    var done = new AtomicBoolean();
    Task task = Task.start(() -> done.set(true));
    while (!done.get()) {
      Thread.onSpinWait();
    }
    task.join();
  }

  @Case
  static void conditionHandsOverLock(Path folder) throws Exception {
    var lock = new ReentrantLock();
    Condition signal = lock.newCondition();
    lock.lock();
    Task task =
        Task.start(() -> {
          lock.lock();
          signal.signal();
          lock.unlock();
        });
    expectEventually(1, lock::getQueueLength);
    expect(true, signal.await(30, SECONDS));
    expect(1, lock.getHoldCount());
    lock.unlock();
    task.join();
  }

  @Case
  static void writerWaitsForReader(Path folder) throws Exception {
    var lock = new ReentrantReadWriteLock();
    lock.readLock().lock();
    Task writer = Task.start(lock.writeLock()::lock);
    writer.await(WAITING);
    lock.readLock().unlock();
    writer.join();
    expect(false, lock.readLock().tryLock());
  }

  @Case
  static void executorFinishesTasksInOrder(Path folder) throws Exception {
    var order = new ArrayList<Integer>();
    try (ExecutorService executor = Executors.newSingleThreadExecutor()) {
      List.of(1, 2, 3).forEach(number -> executor.execute(() -> order.add(number)));
    }
    expect(List.of(1, 2, 3), order);
  }

  @Case
  static void shutdownNowInterruptsWorkers(Path folder) throws Exception {
    try (ExecutorService executor = Executors.newCachedThreadPool()) {
      Future<?> result = executor.submit(new SynchronousQueue<>()::take);
      executor.shutdownNow();
      expect(
          InterruptedException.class,
          expectThrows(ExecutionException.class, () -> result.get()).getCause().getClass());
    }
  }

  @Case
  static void commonPoolRunsFuturesAndStreams(Path folder) throws Exception {
    expect(
        42,
        CompletableFuture.supplyAsync(() -> 6)
            .thenCombineAsync(CompletableFuture.supplyAsync(() -> 7), (a, b) -> a * b)
            .get());
    expect(4950, IntStream.range(0, 100).parallel().sum());
  }

  @Case
  static void virtualThreadWaitsOnMonitor(Path folder) throws Exception {
    var gate = new Gate();
    Task task = Task.start(Thread.ofVirtual(), gate::pass);
    expect(true, task.thread().isVirtual());
    task.await(WAITING);
    gate.open();
    task.join();
  }

  @Case
  static void threadLocalsAreSeparate(Path folder) throws Exception {
    var plain = new ThreadLocal<String>();
    var inherited = new InheritableThreadLocal<String>();
    plain.set("parent");
    inherited.set("parent");
    Task.start(
            () -> {
              expect(null, plain.get());
              expect("parent", inherited.get());
              inherited.set("child");
            })
        .join();
    expect("parent", inherited.get());
  }

  @Case
  static void uncaughtHandlerRunsBeforeJoinReturns(Path folder) throws Exception {
    var failure = new IllegalStateException();
    var caught = new AtomicReference<Throwable>();
    Thread.ofPlatform()
        .name("failing")
        .uncaughtExceptionHandler((_, e) -> caught.set(e))
        .start(() -> {
          throw failure;
        })
        .join();
    expect(failure, caught.get());
  }

  private static synchronized void failWhileSynchronized() throws IOException {
    expect(true, Thread.holdsLock(MonitorCases.class));
    throw new IOException();
  }

  private static final class Gate {
    private boolean open;

    synchronized void pass() throws InterruptedException {
      while (!open) {
        wait();
      }
    }

    synchronized void open() {
      open = true;
      notifyAll();
    }
  }
}
