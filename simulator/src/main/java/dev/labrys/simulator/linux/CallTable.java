package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Errno;
import java.io.IOException;
import java.util.Arrays;

/// The handlers of all system calls that the stub forwards.
final class CallTable {
  private static final CallTable ALL = new CallTable();

  private final Call.Handler[] handlers = new Call.Handler[CallNames.COUNT];

  /// A call that succeeds with 0.
  @FunctionalInterface
  interface Command {
    void perform(Call call) throws IOException;
  }

  private CallTable() {
    Arrays.fill(handlers, (Call.Handler) Call::unsupported);
    ProcessCalls.register(this);
    TransferCalls.register(this);
    PathCalls.register(this);
    FileCalls.register(this);
    SocketCalls.register(this);
    PollCalls.register(this);
    // C libraries and runtimes hide the lack of these.
    on(
        "clone3 rseq statx membarrier faccessat2 fchmodat2 pidfd_open epoll_pwait2 close_range"
            + " get_mempolicy mbind",
        _ -> -Errno.ENOSYS.number());
    // Most programs have a fallback for these, because older kernels and sandboxes lack them.
    refuse(
        "io_uring_setup copy_file_range openat2 recvmmsg sendmmsg preadv2 pwritev2"
            + " landlock_create_ruleset seccomp bpf perf_event_open userfaultfd memfd_create",
        Errno.ENOSYS);
    refuse("sendfile splice", Errno.EINVAL);
    refuse(
        "getxattr lgetxattr fgetxattr listxattr llistxattr flistxattr fsetxattr", Errno.EOPNOTSUPP);
  }

  static long perform(Call call) throws IOException {
    return call.number < CallNames.COUNT && call.number >= 0
        ? ALL.handlers[call.number].perform(call)
        : call.unsupported();
  }

  /// @param names the names of system calls, separated by spaces
  void on(String names, Call.Handler handler) {
    CallNames.split(names).forEach(name -> handlers[CallNames.number(name)] = handler);
  }

  void command(String names, Command command) {
    on(
        names,
        call -> {
          command.perform(call);
          return 0;
        });
  }

  void ignore(String names) {
    on(names, _ -> 0);
  }

  private void refuse(String names, Errno errno) {
    command(names, call -> call.refuseIf(true, errno));
  }
}
