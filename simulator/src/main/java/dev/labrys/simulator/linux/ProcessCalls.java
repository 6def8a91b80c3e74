package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The calls that create and end processes, and that describe the machine.
final class ProcessCalls {
  static final int USER = 1000;
  static final long MEMORY_BYTES = 8L << 30;

  private static final int RLIMIT_STACK = 3;
  private static final int RLIMIT_NOFILE = 7;
  private static final int ITIMER_REAL = 0;
  private static final int WNOHANG = 1;
  private static final int WNOWAIT = 1 << 24;
  private static final int NAME_BYTES = 65;
  private static final int MAX_ARGUMENTS = 10_000;

  private ProcessCalls() {}

  static void register(CallTable table) {
    table.on("fork", call -> call.process.fork());
    table.command(
        "execve",
        call ->
            call.process.execute(
                call.process.directory.resolve(call.string(call.word(0))),
                strings(call, 1),
                strings(call, 2)));
    table.command("exit_group", call -> call.process.exit(call.integer(0) & 0xff));
    table.command(
        "kill",
        call ->
            call.machine.processes.stream()
                .filter(each -> each.pid == Math.abs(call.integer(0)))
                .findAny()
                .orElseThrow(() -> new SystemError(Errno.ESRCH))
                .signal(call.integer(1)));
    table.on("wait4", ProcessCalls::wait4);
    // Go only waits with this call, and then gets the status from wait4.
    table.on(
        "waitid",
        call ->
            call.has(3, WNOWAIT) && !call.has(3, WNOHANG)
                ? exited(call, 1).map(_ -> 0L).orElse(Call.BLOCKED)
                : call.unsupported());
    table.command(
        "alarm", call -> call.process.setAlarm(TimeUnit.SECONDS.toNanos(call.integer(0)), 0));
    table.on("setitimer", ProcessCalls::setTimer);
    registerMachine(table);
  }

  private static void registerMachine(CallTable table) {
    table.on("uname", ProcessCalls::uname);
    table.on("getrlimit", call -> limit(call, call.integer(0), call.word(1)));
    table.on("prlimit64", call -> limit(call, call.integer(1), call.word(3)));
    table.on(
        "sysinfo",
        call ->
            call.putLongs(
                call.word(0), 1, 0, 0, 0, MEMORY_BYTES, MEMORY_BYTES, 0, 0, 0, 0, 1, 0, 0, 1));
    table.on("getrusage", call -> call.putLongs(call.word(1), new long[18]));
    table.on("times", call -> call.putLongs(call.word(0), new long[4]));
    table.on("clock_getres", call -> call.putLongs(call.word(1), 0, 1));
    table.on("getcpu", call -> call.putInt(call.word(0), 0) + call.putInt(call.word(1), 0));
    // With more processors, runtimes spin while they wait for another thread.
    table.on("sched_getaffinity", call -> call.putLongs(call.word(2), 1) + Long.BYTES);
    table.on("getuid geteuid getgid getegid", _ -> USER);
    table.on("getppid", call -> call.process.parent().map(parent -> parent.pid).orElse(1));
    table.on("getpgrp getpgid getsid setsid", _ -> 1);
    table.ignore(
        "set_robust_list setrlimit umask mlock munlock mlockall setpgid getgroups getpriority"
            + " setpriority sched_setaffinity sched_getscheduler sched_getparam");
  }

  private static List<String> strings(Call call, int index) throws SystemError {
    List<String> strings = new ArrayList<>();
    for (long entry = call.word(index);
        entry != 0 && strings.size() < MAX_ARGUMENTS;
        entry += Long.BYTES) {
      long address = call.get(entry, Long.BYTES).getLong();
      if (address == 0) {
        break;
      }
      strings.add(call.string(address));
    }
    return strings;
  }

  private static Optional<SimProcess> exited(Call call, int index) throws SystemError {
    int pid = call.integer(index);
    List<SimProcess> children =
        call.process.children.stream().filter(child -> pid <= 0 || child.pid == pid).toList();
    Errno.ECHILD.failIf(children.isEmpty());
    return children.stream().filter(child -> child.onExit().isDone()).findFirst();
  }

  private static long wait4(Call call) throws SystemError {
    SimProcess child = exited(call, 0).orElse(null);
    if (child == null) {
      return call.has(2, WNOHANG) ? 0 : Call.BLOCKED;
    }
    call.process.children.remove(child);
    call.putInt(call.word(1), child.waitStatus());
    return child.pid;
  }

  /// The timers of CPU time never expire.
  private static long setTimer(Call call) throws SystemError {
    if (call.integer(0) == ITIMER_REAL) {
      call.process.setAlarm(
          call.nanos(call.word(1) + 2 * Long.BYTES, 1000), call.nanos(call.word(1), 1000));
    }
    return call.putLongs(call.word(2), new long[4]);
  }

  private static long uname(Call call) throws SystemError {
    List<String> names = List.of("Linux", "n" + call.machine.number(), "6.1.0", "1", "x86_64", "");
    ByteBuffer out = Call.struct(names.size() * NAME_BYTES);
    names.forEach(
        name -> out.put(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), NAME_BYTES)));
    return call.put(call.word(0), out);
  }

  private static long limit(Call call, int resource, long address) throws SystemError {
    long limit =
        switch (resource) {
          case RLIMIT_STACK -> 8 << 20;
          case RLIMIT_NOFILE -> DescriptorTable.LIMIT;
          default -> -1;
        };
    return call.putLongs(address, limit, limit);
  }
}
