// The memory that a simulated process shares with the kernel model. Guest.java has the same layout.
#pragma once
#include <stdint.h>
#include <time.h>

#define NEVER (INT64_C(1) << 60)
#define SECOND INT64_C(1000000000)

enum { MAX_THREADS = 1024, CLOCK_READ_NANOS = 100 };
enum { STUB_TURN, KERNEL_TURN };
enum { NO_THREAD = -1, ALL_THREADS = -2 };

// Requests that are not system calls.
enum { REQUEST_DIE = -5, REQUEST_SPIN, REQUEST_FORKED, REQUEST_FAIL, REQUEST_IDLE };

// Whether a thread waits for the kernel model, and whether a signal ends that wait.
enum { NO_CALL, INTERRUPTIBLE_CALL, UNINTERRUPTIBLE_CALL };

struct slot {
  int64_t wake_at; // 0 if the thread is runnable, and otherwise its timeout.
  int64_t result;  // Of its system call.
  int64_t call;
};

struct mailbox {
  int64_t turn;      // A futex. Either side touches the rest only in its own turn.
  int64_t now;       // The monotonic clock.
  int64_t epoch;     // The wall clock at its zero.
  int64_t horizon;   // An idle process may skip time up to here.
  int64_t limit;     // A busy one may run up to here.
  int64_t slice_end; // A thread that reads the clock after this time is preempted.
  uint64_t seed;
  int64_t pid;
  int64_t max_preemption;          // In nanoseconds.
  int64_t stalled;                 // The thread whose timeouts don't expire.
  int64_t quiet_epoll, drained_fd; // Descriptors that are known to have nothing, or -1.
  uint64_t signals;                // Those that are pending for the process.
  int64_t faulted_at;              // When a handler was last called for a fault or an abort.
  int64_t thread_count;
  int64_t thread, number, args[6]; // The request.
  char text[4096];                 // A real path from the model, or the reason for a failure.
  struct slot slots[MAX_THREADS];
};

#define box ((struct mailbox *)0x6f000000)

static inline int64_t origin_of(int clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ? box->epoch : 0;
}

// Takes time, so that a loop that waits for the clock ends.
static inline int64_t read_clock(int clock) {
  box->now += CLOCK_READ_NANOS;
  return box->now + origin_of(clock);
}
