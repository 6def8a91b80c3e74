package dev.labrys.sim.linux;

import dev.labrys.sim.os.Errno;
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
    // Programs have a fallback for these, because older kernels and sandboxes lack them.
    refuse(
        "clone3 rseq statx io_uring_setup membarrier copy_file_range faccessat2 fchmodat2 openat2"
            + " pidfd_open epoll_pwait2 close_range get_mempolicy mbind sendmmsg preadv2 pwritev2",
        Errno.ENOSYS);
    refuse(
        "landlock_create_ruleset seccomp bpf perf_event_open userfaultfd memfd_create",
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

  /// @param names those of calls, separated by spaces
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
    on(names, _ -> -errno.number());
  }
}
