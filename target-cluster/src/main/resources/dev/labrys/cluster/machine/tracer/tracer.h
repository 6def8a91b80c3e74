// The tracer injects clock and disk faults into running, unmodified x86-64 programs, with ptrace.
//
// Whatever it does must be safe to abandon, because it may be killed at any time. The kernel then
// releases the threads that it holds, and the skew of their clocks expires.
#pragma once
#include <errno.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <sys/user.h>
#include <time.h>

constexpr long MILLION = 1'000'000;
constexpr long MILLISECOND = 1'000'000;
constexpr long SECOND = 1'000'000'000;

// The faults in force. Times are in nanoseconds, and drifts in parts per million.
extern struct faults {
  long clock_offset, clock_drift, strobe, strobe_period;
  long timer_drift; // -MILLION is a stall. Never positive: a monotonic clock can't be set back.
  long sync_delay;
  enum disk { HEALTHY, STALLED, FAILING, READ_ONLY } disk;
} faults;

// A system call with a timeout.
struct wait {
  const struct timed_call *call; // Null if the thread is in no such call.
  clockid_t clock;
  bool is_absolute, is_repeated, is_interrupted;
  long deadline;     // On the skewed clock. That of a relative wait is 0 until it has timed out.
  long initial_skew; // Of the clock, when the wait began.
  // The arguments that the kernel overwrites.
  struct buffer {
    uintptr_t address;
    size_t size;
    char bytes[128];
  } buffers[4];
};

struct thread {
  pid_t id;
  enum { RUNNING, IN_CALL, SUSPENDED, AT_ENTRY, AT_EXIT, AT_EVENT, AT_SUSPENSION } state;
  bool is_in_call; // Also while it is stopped for an event of that call.
  int signal;      // To be delivered when it continues.
  struct user_regs_struct registers;
  long entry_time;
  struct wait wait;
  enum access { NO_DISK_ACCESS, WRITE, SYNC, NONBLOCKING_SYNC } access;
  int error; // The result that the tracer has chosen for the call, or 0.
  unsigned long long first_argument;
};

// main.c

// Heals all faults, and exits with a message once all threads are detached.
[[gnu::format(printf, 1, 2)]] void give_up(const char *format, ...);
// Reports, once for each change of the faults, that they have had an effect.
enum effect { ON_CLOCK, ON_DISK };
void report(enum effect effect);

// thread.c

long argument(const struct thread *thread, int index);
void store_registers(const struct thread *thread);
void set_result(struct thread *thread, long result);
bool read_memory(const struct thread *thread, uintptr_t address, void *bytes, size_t size);
bool write_memory(const struct thread *thread, uintptr_t address, const void *bytes, size_t size);
// Returns a number from a file of the thread in /proc, or -1.
long read_field(pid_t thread, const char *file, const char *name, int base);

// clock.c

long true_time(clockid_t clock);
// Returns how far a clock is ahead of the true time.
long skew_of(clockid_t clock);
// Adds the process of a thread, unless it is known. `is_replaced` is true after an exec.
void add_process(pid_t thread, bool is_replaced);
// Applies the current faults. No thread may run meanwhile, or it could see time go backward.
void skew_clocks();
void renew_skew();
void adjust_clock_call(struct thread *thread);

// timers.c

void begin_wait(struct thread *thread);
// Returns whether a thread must be interrupted, because the kernel does not know that it is due.
bool is_overdue(const struct thread *thread);
// Returns false as long as the thread must be held at the exit of its call.
bool end_wait(struct thread *thread);

// disk.c

void set_data_folder(pid_t process, const char *path);
void classify_access(struct thread *thread);
// Returns false as long as the thread must be held at the entry of its call.
bool begin_access(struct thread *thread);
void end_access(struct thread *thread);
