// The scheduler. All threads of a simulated process share one thread of the host, so that the seed
// decides their order.
//
// Threads switch only in traps. A trap arrives as a signal, with the registers of the thread in its
// context. To switch, finish_trap saves those registers and writes another thread's in their place,
// so the handler returns into that thread.
//
// A blocking call does not block. It notes in the thread's slot when to wake it, and with which
// result. For example, a futex wait of 10 ms sets wake_at, and returns ETIMEDOUT. If another thread
// wakes the futex first, wake_thread replaces that result with 0. If no thread can run, the clock
// jumps to the earliest wake_at, unless the simulator may have an input for the process before that.
#include "stub.h"
#include <linux/futex.h>
#include <sched.h>

enum { SLICE_NANOS = 200000, SLACK_NANOS = 50000, YIELD_NANOS = 5000, MAX_YIELD_FACTOR = 400 };
enum { TRAPS_PER_PREEMPTION = 50, PREEMPTION_SCALES = 16 };

struct thread threads[MAX_THREADS], *current = threads;
static char fpu_areas[MAX_THREADS][FPU_BYTES] __attribute__((aligned(64)));

size_t fpu_bytes(void) {
  enum { SOFTWARE_BYTES_OFFSET = 464 };
  struct _fpx_sw_bytes *frame = (void *)((char *)trapped->uc_mcontext.fpregs + SOFTWARE_BYTES_OFFSET);
  require(frame->extended_size <= FPU_BYTES, "uses matrix registers");
  return frame->extended_size;
}

static void save(struct thread *t) {
  memcpy(t->registers, trapped->uc_mcontext.gregs, sizeof(gregset_t));
  memcpy(fpu_areas[t - threads], trapped->uc_mcontext.fpregs, fpu_bytes());
  __asm__ volatile("rdfsbase %0" : "=r"(t->fs_base));
}

static void restore(const struct thread *t) {
  memcpy(trapped->uc_mcontext.gregs, t->registers, sizeof(gregset_t));
  memcpy(trapped->uc_mcontext.fpregs, fpu_areas[t - threads], fpu_bytes());
  __asm__ volatile("wrfsbase %0" : : "r"(t->fs_base));
}

void become_only_thread(void) {
  threads[0] = *current;
  current = threads;
  current->exists = true;
  box->thread_count = 1;
}

long start_thread(long flags, long stack, int *parent_id, int *child_id, long tls) {
  struct thread *t = threads;
  while (t < threads + box->thread_count && t->exists) t++;
  require(t < threads + MAX_THREADS, "has more than 1024 threads");
  if (t == threads + box->thread_count) box->thread_count++;
  *t = (struct thread){.exists = true,
                       .blocked_signals = current->blocked_signals,
                       .signal_stack.ss_flags = SS_DISABLE};
  save(t);
  t->registers[REG_RSP] = stack;
  if (flags & CLONE_SETTLS) t->fs_base = tls;
  if (flags & CLONE_PARENT_SETTID) *parent_id = THREAD_ID(t);
  if (flags & CLONE_CHILD_CLEARTID) t->clear_on_exit = child_id;
  wake_thread(t, 0);
  return THREAD_ID(t);
}

void wake_thread(struct thread *t, long result) {
  *SLOT(t) = (struct slot){.result = result};
  t->futex = nullptr;
  t->awaited_signals = 0;
}

static long wake_waiters(const int *word, int limit) {
  int woken = 0, first = random_word() % box->thread_count;
  for (int i = 0; i < box->thread_count && woken < limit; i++) {
    struct thread *t = &threads[(first + i) % box->thread_count];
    if (t->futex == word) {
      wake_thread(t, 0);
      woken++;
    }
  }
  return woken;
}

long end_thread(void) {
  current->exists = false;
  SLOT(current)->wake_at = NEVER;
  if (!current->clear_on_exit) return 0;
  *current->clear_on_exit = 0;
  return wake_waiters(current->clear_on_exit, 1);
}

// Makes the thread wait when its trap ends. Without a time, it waits until it is woken.
long sleep_for(const struct timespec *time, bool is_absolute, int clock) {
  int64_t end = NEVER;
  if (time && time->tv_sec < UINT32_MAX)
    end = (is_absolute ? -origin_of(clock) : box->now) + time->tv_sec * SECOND + time->tv_nsec;
  SLOT(current)->wake_at = end >= NEVER ? NEVER : (end < box->now ? box->now : end) + SLACK_NANOS;
  current->yields = 0;
  return 0;
}

// Unlike a sleep, this is not visible to the program, so no signal ends it.
static void preempt(int64_t nanos) {
  SLOT(current)->wake_at = box->now + nanos;
  SLOT(current)->call = UNINTERRUPTIBLE_CALL;
}

// A thread that keeps yielding is polling, so it loses more and more time.
long yield(void) {
  if (current->yields < MAX_YIELD_FACTOR) current->yields++;
  preempt(current->yields * YIELD_NANOS);
  return 0;
}

long futex(const long a[6]) {
  int *word = (int *)a[0], command = a[1] & FUTEX_CMD_MASK, value = a[2];
  if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) return wake_waiters(word, value);
  // Spurious wakeups are allowed, so nothing has to be requeued.
  if (command == FUTEX_REQUEUE || command == FUTEX_CMP_REQUEUE) return wake_waiters(word, MAX_THREADS);
  require(command == FUTEX_WAIT || command == FUTEX_WAIT_BITSET, "uses an unusual futex operation");
  if (*word != value) return -EAGAIN;
  int clock = a[1] & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  sleep_for((void *)a[3], command == FUTEX_WAIT_BITSET, clock);
  current->futex = word;
  return -ETIMEDOUT;
}

static int64_t wake_time(const struct thread *t) {
  bool is_stalled = box->stalled == ALL_THREADS || box->stalled == t - threads;
  bool is_waiting = SLOT(t)->wake_at && SLOT(t)->call != UNINTERRUPTIBLE_CALL;
  return is_stalled && is_waiting ? NEVER : SLOT(t)->wake_at;
}

// Returns a random runnable thread. Time passes until there is one.
static struct thread *choose_thread(void) {
  for (;;) {
    route_signals();
    struct thread *chosen = nullptr;
    int64_t next = NEVER, runnable = 0;
    FOR_THREADS(t) {
      int64_t time = wake_time(t);
      if (time < next) next = time;
      if (time <= box->now && random_word() % ++runnable == 0) chosen = t;
    }
    if (chosen && box->now <= box->limit) return chosen;
    if (!chosen && next <= box->horizon) box->now = next;
    else ask_kernel(REQUEST_IDLE, (long[6]){0});
  }
}

// Continues this thread or another, with the result of its call.
void finish_trap(void) {
  if (!SLOT(current)->wake_at && box->max_preemption && random_word() % TRAPS_PER_PREEMPTION == 0)
    preempt(box->max_preemption >> random_word() % PREEMPTION_SCALES);
  if (SLOT(current)->wake_at || box->now > box->slice_end || box->signals) {
    struct thread *next = choose_thread();
    if (next != current) {
      save(current);
      restore(current = next);
    }
    wake_thread(current, SLOT(current)->result);
    box->slice_end = box->now + SLICE_NANOS;
  }
  REGISTER(RAX) = SLOT(current)->result;
  deliver_pending_signal();
}
