// The program's signal handlers, masks and stacks, none of which reach Linux.
#include "stub.h"
#include <sys/socket.h>

#define BIT(signal) (UINT64_C(1) << ((signal) - 1))

enum { MAX_SIGNAL = 64, RED_ZONE_BYTES = 128, SYSCALL_BYTES = 2 };

struct signal_frame {
  void *restorer;
  ucontext_t context;
  siginfo_t info;
  char fpu[FPU_BYTES];
};

static struct action actions[MAX_SIGNAL + 1];

static long exchange(void *stored, long next, long previous, size_t bytes) {
  char before[sizeof(struct action)];
  memcpy(before, stored, bytes);
  if (next) memcpy(stored, (void *)next, bytes);
  if (previous) memcpy((void *)previous, before, bytes);
  return 0;
}

static long change_mask(int how, const uint64_t *set, uint64_t *previous) {
  uint64_t mask = current->blocked_signals;
  if (set && how == SIG_BLOCK) current->blocked_signals |= *set;
  else if (set) current->blocked_signals = how == SIG_UNBLOCK ? mask & ~*set : *set;
  if (previous) *previous = mask;
  return 0;
}

static bool is_ignored(int signal) {
  uint64_t by_default = BIT(SIGCHLD) | BIT(SIGCONT) | BIT(SIGWINCH);
  // Go preempts with SIGURG, but also by a flag.
  return signal == SIGURG || actions[signal].handler == SIG_IGN ||
         (actions[signal].handler == SIG_DFL && (BIT(signal) & by_default));
}

static bool accepts(const struct thread *t, int signal) {
  return t->exists &&
         (BIT(signal) & (~t->blocked_signals | t->unblocked_signals | t->awaited_signals));
}

static void interrupt(struct thread *t) {
  int64_t left = SLOT(t)->wake_at > box->now ? SLOT(t)->wake_at - box->now : 0;
  if (t->remainder) *t->remainder = (struct timespec){left / SECOND, left % SECOND};
  wake_thread(t, SLOT(t)->result > 0 ? SLOT(t)->result : -EINTR); // A write may be partial.
}

static long send_to(struct thread *t, int signal) {
  if (t < threads || t >= threads + box->thread_count || !t->exists) return -ESRCH;
  if (signal < 1 || signal > MAX_SIGNAL) return signal ? -EINVAL : 0;
  if (t->number == SYS_rt_sigtimedwait && (t->awaited_signals & BIT(signal))) {
    if (t->awaited_info) *t->awaited_info = (siginfo_t){.si_signo = signal};
    wake_thread(t, signal);
  } else if (!is_ignored(signal)) {
    t->pending_signals |= BIT(signal);
    if (accepts(t, signal) && SLOT(t)->wake_at && SLOT(t)->call != UNINTERRUPTIBLE_CALL)
      interrupt(t);
  }
  return 0;
}

// Passes each signal of the process to a thread that accepts it, or else to the first.
void route_signals(void) {
  for (; box->signals; box->signals &= box->signals - 1) {
    int signal = __builtin_ffsl(box->signals);
    struct thread *target = threads;
    FOR_THREADS(t) {
      if (accepts(t, signal) && !accepts(target, signal)) target = t;
    }
    send_to(target, signal);
  }
}

static bool is_restartable(long number) {
  return number == SYS_read || number == SYS_readv || number == SYS_recvfrom ||
         number == SYS_recvmsg || number == SYS_accept || number == SYS_accept4 ||
         number == SYS_wait4 || number == SYS_waitid || number == SYS_flock;
}

void deliver_pending_signal(void) {
  uint64_t blocked = current->blocked_signals & ~current->unblocked_signals;
  int signal = __builtin_ffsl(current->pending_signals & ~blocked);
  if (!signal) return;
  current->pending_signals &= ~BIT(signal);
  if (is_ignored(signal)) return;
  if (REGISTER(RAX) == -EINTR && (actions[signal].flags & SA_RESTART) &&
      is_restartable(current->number)) {
    REGISTER(RAX) = current->number;
    REGISTER(RIP) -= SYSCALL_BYTES;
  }
  deliver(&(siginfo_t){.si_signo = signal, .si_code = SI_TKILL, .si_pid = box->pid});
}

// Makes the trap return into the program's handler. Without one, the process dies.
void deliver(const siginfo_t *info) {
  struct action *action = &actions[info->si_signo];
  if (action->handler == SIG_DFL || action->handler == SIG_IGN)
    ask_kernel(REQUEST_DIE, (long[6]){info->si_signo});
  if (info->si_code != SI_TKILL || info->si_signo == SIGABRT) box->faulted_at = box->now;
  stack_t *stack = &current->signal_stack;
  uint64_t top = REGISTER(RSP) - RED_ZONE_BYTES, base = (uint64_t)stack->ss_sp;
  if ((action->flags & SA_ONSTACK) && stack->ss_flags != SS_DISABLE && top - base > stack->ss_size)
    top = base + stack->ss_size;
  struct signal_frame *frame = (void *)(((top - sizeof *frame) & -16) - sizeof(void *));
  frame->restorer = action->restorer;
  frame->info = *info;
  frame->context.uc_mcontext = trapped->uc_mcontext;
  frame->context.uc_mcontext.fpregs = memcpy(frame->fpu, trapped->uc_mcontext.fpregs, fpu_bytes());
  change_mask(SIG_BLOCK, &action->mask, (uint64_t *)&frame->context.uc_sigmask);
  REGISTER(RSP) = (long)frame;
  REGISTER(RIP) = (long)action->handler;
  REGISTER(RDI) = info->si_signo;
  REGISTER(RSI) = (long)&frame->info;
  REGISTER(RDX) = (long)&frame->context;
  if (action->flags & SA_RESETHAND) action->handler = SIG_DFL;
}

static long return_from_handler(void) {
  struct signal_frame *frame = (void *)(REGISTER(RSP) - sizeof(void *));
  memcpy(trapped->uc_mcontext.gregs, frame->context.uc_mcontext.gregs, sizeof(gregset_t));
  memcpy(trapped->uc_mcontext.fpregs, frame->fpu, fpu_bytes());
  change_mask(SIG_SETMASK, (uint64_t *)&frame->context.uc_sigmask, nullptr);
  return REGISTER(RAX);
}

static long await_signal(uint64_t set, const struct timespec *timeout) {
  sleep_for(timeout, false, CLOCK_MONOTONIC);
  current->awaited_signals = set;
  box->signals |= current->pending_signals & set;
  current->pending_signals &= ~set;
  return -EAGAIN;
}

// Applies the mask of a call that waits, and returns whether a signal is already pending.
static bool unblock(long mask) {
  if (mask) current->unblocked_signals = ~*(uint64_t *)mask;
  return current->pending_signals & current->unblocked_signals;
}

static long write_or_signal(long number, const long a[6], int flags) {
  long result = forward(number, a);
  if (result == -EPIPE && !(flags & MSG_NOSIGNAL)) send_to(current, SIGPIPE);
  return result;
}

// Performs a call that concerns signals, and forwards any other.
long signal_call(long number, const long a[6]) {
  switch (number) {
  case SYS_rt_sigaction:
    if ((unsigned)a[0] > MAX_SIGNAL) return -EINVAL;
    return exchange(&actions[(int)a[0]], a[1], a[2], sizeof(struct action));
  case SYS_sigaltstack: return exchange(&current->signal_stack, a[0], a[1], sizeof(stack_t));
  case SYS_rt_sigprocmask: return change_mask(a[0], (void *)a[1], (void *)a[2]);
  case SYS_rt_sigreturn: return return_from_handler();
  case SYS_rt_sigsuspend: return unblock(a[0]) ? -EINTR : await_signal(0, nullptr);
  case SYS_ppoll: return unblock(a[3]) ? -EINTR : forward(number, a);
  case SYS_epoll_pwait: return unblock(a[4]) ? -EINTR : forward(number, a);
  case SYS_pselect6: return a[5] && unblock(*(long *)a[5]) ? -EINTR : forward(number, a);
  case SYS_write:
  case SYS_writev: return write_or_signal(number, a, 0);
  case SYS_sendmsg: return write_or_signal(number, a, a[2]);
  case SYS_sendto: return write_or_signal(number, a, a[3]);
  case SYS_rt_sigtimedwait:
    current->awaited_info = (void *)a[1];
    return await_signal(*(uint64_t *)a[0], (void *)a[2]);
  case SYS_pause: return await_signal(0, nullptr);
  case SYS_tkill: return send_to(threads + ((int)a[0] - box->pid), a[1]);
  case SYS_tgkill: return send_to(threads + ((int)a[1] - box->pid), a[2]);
  default: return forward(number, a);
  }
}
