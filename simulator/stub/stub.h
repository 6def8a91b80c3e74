// The stub loads an unmodified x86-64 program into its own process, and traps the program's system
// calls with syscall user dispatch. It handles threads, futexes, sleep, signals and addresses, and
// passes all other calls to the kernel model. It has no libc: the program owns the thread pointer.
#pragma once
#include "mailbox.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <ucontext.h>

enum { PAGE = 4096, FPU_BYTES = 4096 };

// A thread of the program. All of them share one real thread.
struct thread {
  bool exists;
  int yields; // Since it last waited for something.
  int *futex, *clear_on_exit;
  long number; // Of its latest system call.
  uint64_t blocked_signals, awaited_signals, pending_signals;
  uint64_t unblocked_signals; // By its latest system call, for the time of that call.
  siginfo_t *awaited_info;
  struct timespec *remainder; // Of its sleep.
  stack_t signal_stack;
  uint64_t fs_base;
  gregset_t registers;
};

// The argument of rt_sigaction.
struct action {
  void *handler;
  uint64_t flags;
  void *restorer;
  uint64_t mask;
};

extern struct thread threads[MAX_THREADS], *current;
extern ucontext_t *trapped; // The context to which the running signal handler returns.

#define FOR_THREADS(t) for (struct thread *t = threads; t < threads + box->thread_count; t++)
#define SLOT(t) (&box->slots[(t) - threads])
#define THREAD_ID(t) (box->pid + ((t) - threads))
#define REGISTER(name) (trapped->uc_mcontext.gregs[REG_##name])
#define PAGE_UP(n) (((n) + PAGE - 1) & -(long)PAGE)
#define real(name, ...) real_call(SYS_##name, (long[6]){__VA_ARGS__})

// kernel.c
long real_call(long number, const long args[6]);
uint64_t random_word(void);
void attach(long mailbox_fd);
void ask_kernel(long number, const long args[6]);
long forward(long number, const long args[6]);
void require(bool condition, const char *problem);

// threads.c
size_t fpu_bytes(void);
void become_only_thread(void);
long start_thread(long flags, long stack, int *parent_id, int *child_id, long tls);
long end_thread(void);
void wake_thread(struct thread *t, long result);
long sleep_for(const struct timespec *time, bool is_absolute, int clock);
long yield(void);
long futex(const long args[6]);
void finish_trap(void);

// signals.c
long signal_call(long number, const long args[6]);
void route_signals(void);
void deliver_pending_signal(void);
void deliver(const siginfo_t *info);

// loader.c
long take_addresses(long bytes);
long map(long address, long bytes, long protection, long flags, long fd, long offset);

// traps.c
void install_traps(void);
