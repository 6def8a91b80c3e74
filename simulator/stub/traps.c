// The handlers through which Linux reports system calls, faults and reads of the time stamp counter.
#include "stub.h"
#include <linux/prctl.h>
#include <sched.h>
#include <sys/time.h>

enum { CALL_NANOS = 1000, MAX_SPIN_SECONDS = 5, FIXED_BREAK = 0x6e000000, RESTORER = 0x04000000 };

ucontext_t *trapped;
static volatile int seconds_since_trap;

static long tell_time(int clock, long *out, long unit_nanos) {
  int64_t nanos = read_clock(clock);
  if (!out) return 0;
  out[0] = nanos / SECOND;
  out[1] = nanos % SECOND / unit_nanos;
  return 0;
}

static long open_named_file(long flags) {
  long fd = real(open, (long)box->text, flags);
  require(fd >= 0, "can't open a file of the kernel model");
  return fd;
}

static long map_file(const long a[6]) {
  long error = forward(SYS_mmap, a);
  if (error) return error;
  long fd = open_named_file((a[2] & PROT_WRITE) && (a[3] & MAP_SHARED) ? O_RDWR : O_RDONLY);
  long result = map(a[0], a[1], a[2], a[3], fd, a[5]);
  real(close, fd);
  return result;
}

// The child never shares memory, and its real parent is Labrys.
static long start_process(long flags, long stack, int *child_id) {
  forward(SYS_fork, (long[6]){0});
  long mailbox_fd = open_named_file(O_RDWR), pid = real(clone, CLONE_PARENT | SIGCHLD);
  require(pid >= 0, "needs more processes than this machine allows");
  if (pid) {
    real(close, mailbox_fd);
    return forward(REQUEST_FORKED, (long[6]){pid});
  }
  attach(mailbox_fd);
  install_traps();
  if (stack) REGISTER(RSP) = stack;
  if (flags & CLONE_CHILD_SETTID) *child_id = box->pid;
  return 0;
}

static long system_call(long number, const long a[6]) {
  switch (number) {
  case SYS_futex: return futex(a);
  case SYS_nanosleep:
    current->remainder = (void *)a[1];
    return sleep_for((void *)a[0], false, CLOCK_MONOTONIC);
  case SYS_clock_nanosleep:
    if (!(a[1] & TIMER_ABSTIME)) current->remainder = (void *)a[3];
    return sleep_for((void *)a[2], a[1] & TIMER_ABSTIME, a[0]);
  case SYS_sched_yield: return yield();
  case SYS_clone:
    return a[0] & CLONE_THREAD ? start_thread(a[0], a[1], (int *)a[2], (int *)a[3], a[4])
                               : start_process(a[0], a[1], (int *)a[3]);
  case SYS_fork:
  case SYS_vfork: return start_process(0, 0, nullptr);
  case SYS_exit: return box->thread_count == 1 ? forward(SYS_exit_group, a) : end_thread();
  case SYS_set_tid_address: current->clear_on_exit = (int *)a[0]; return THREAD_ID(current);
  case SYS_gettid: return THREAD_ID(current);
  case SYS_getpid: return box->pid;

  // Go makes these calls all the time, and mostly in vain.
  case SYS_prctl: return 0;
  case SYS_epoll_wait:
  case SYS_epoll_pwait:
    return (int)a[0] == box->quiet_epoll && !(int)a[3] ? 0 : signal_call(number, a);
  case SYS_read: return (unsigned)a[0] == box->drained_fd && a[2] ? -EAGAIN : forward(number, a);

  case SYS_clock_gettime: return tell_time(a[0], (long *)a[1], 1);
  case SYS_gettimeofday: return tell_time(CLOCK_REALTIME, (long *)a[0], 1000);
  case SYS_time: {
    long seconds = read_clock(CLOCK_REALTIME) / SECOND;
    if (a[0]) *(long *)a[0] = seconds;
    return seconds;
  }
  case SYS_getrandom:
    for (long i = 0; i < a[1]; i++) ((char *)a[0])[i] = random_word();
    return a[1];

  case SYS_mmap: return a[3] & MAP_ANONYMOUS ? map(a[0], a[1], a[2], a[3], -1, 0) : map_file(a);
  case SYS_mremap:
    if (a[3] != MREMAP_MAYMOVE) return real_call(number, a);
    return real(mremap, a[0], a[1], a[2], MREMAP_MAYMOVE | MREMAP_FIXED, take_addresses(a[2]));
  case SYS_brk: return FIXED_BREAK; // malloc then falls back to mmap.
  case SYS_madvise:                 // The effect of MADV_FREE would depend on memory pressure.
    return a[2] == MADV_DONTNEED ? real_call(number, a) : 0;
  case SYS_mprotect: {
    long result = real_call(number, a);
    require(result != -EACCES, "makes a mapped file writable with mprotect");
    return result;
  }
  case SYS_munmap:
  case SYS_arch_prctl: return real_call(number, a);
  default: return signal_call(number, a);
  }
}

static void on_system_call(int signal, siginfo_t *info, void *context) {
  (void)signal;
  trapped = context;
  seconds_since_trap = 0;
  box->now += CALL_NANOS;
  current->number = info->si_syscall;
  current->unblocked_signals = 0;
  current->remainder = nullptr;
  long args[6] = {REGISTER(RDI), REGISTER(RSI), REGISTER(RDX),
                  REGISTER(R10), REGISTER(R8),  REGISTER(R9)};
  long result = system_call(current->number, args);
  SLOT(current)->result = result;
  finish_trap();
}

static void on_fault(int signal, siginfo_t *info, void *context) {
  extern const uint8_t __executable_start[], etext[];
  trapped = context;
  const uint8_t *code = (void *)REGISTER(RIP);
  require(code < __executable_start || code >= etext, "passes a bad address to a system call");
  bool is_privileged = signal == SIGSEGV && info->si_code == SI_KERNEL && code[0] == 0x0f;
  bool is_rdtscp = is_privileged && code[1] == 0x01 && code[2] == 0xf9;
  if (!is_rdtscp && !(is_privileged && code[1] == 0x31)) {
    deliver(info);
    return;
  }
  // Old Go runtimes seed their generators from this counter, so its low bits are random.
  uint64_t ticks = read_clock(CLOCK_MONOTONIC) * 3 + random_word() % 256;
  SLOT(current)->result = (uint32_t)ticks;
  REGISTER(RDX) = ticks >> 32;
  if (is_rdtscp) REGISTER(RCX) = 0;
  REGISTER(RIP) += is_rdtscp ? 3 : 2;
  finish_trap();
}

// Counts CPU time, so an overloaded machine does not look like a loop.
static void on_second(int signal, siginfo_t *info, void *context) {
  (void)signal, (void)info;
  long address = ((ucontext_t *)context)->uc_mcontext.gregs[REG_RIP];
  if (++seconds_since_trap > MAX_SPIN_SECONDS)
    ask_kernel(REQUEST_SPIN, (long[6]){MAX_SPIN_SECONDS, address});
}

static void handle(int signal, void (*handler)(int, siginfo_t *, void *)) {
  extern char return_from_trap[];
  uint64_t flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART | RESTORER;
  struct action action = {handler, flags, return_from_trap, 0};
  real(rt_sigaction, signal, (long)&action, 0, sizeof action.mask);
}

void install_traps(void) {
  extern const uint8_t __executable_start[], etext[];
  static char stack[1 << 16];
  real(sigaltstack, (long)&(stack_t){stack, 0, sizeof stack});
  int faults[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP};
  for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) handle(faults[i], on_fault);
  handle(SIGSYS, on_system_call);
  handle(SIGVTALRM, on_second);
  real(rt_sigprocmask, SIG_SETMASK, (long)&(uint64_t){0}, 0, sizeof(uint64_t));
  real(setitimer, ITIMER_VIRTUAL, (long)&(struct itimerval){{1, 0}, {1, 0}});
  require(!real(prctl, PR_SET_TSC, PR_TSC_SIGSEGV), "needs a kernel that can trap rdtsc");
  require(!real(prctl, PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_ON, (long)__executable_start,
                etext - __executable_start, 0),
          "needs a kernel with syscall user dispatch (Linux 5.11)");
}

__asm__(".text\nreturn_from_trap: mov $15, %eax; syscall; hlt"); // rt_sigreturn
