// Makes timeouts follow the skewed clocks, although the kernel has the true time. A wait that times out
// too early is repeated or held, and one that would time out too late is interrupted.
#include "tracer.h"
#include <linux/futex.h>
#include <sys/timerfd.h>

// The results with which the kernel marks a call for a restart. They are not in its public headers.
constexpr int ERESTARTSYS = 512;
constexpr int ERESTART_RESTARTBLOCK = 516;
constexpr int SYSCALL_INSTRUCTION_SIZE = 2;
// Shorter sleeps are no timers: runtimes use them to wait for another thread.
constexpr long MIN_TIMEOUT = MILLISECOND;

static const struct timed_call {
  long number;
  int timeout_argument;
  enum { MILLISECONDS, TIMESPEC, TIMEVAL } format;
  long timeout_result;
} calls[] = {
    {SYS_futex, 3, TIMESPEC, -ETIMEDOUT},
    {SYS_nanosleep, 0, TIMESPEC, 0},
    {SYS_clock_nanosleep, 2, TIMESPEC, 0},
    {SYS_epoll_wait, 3, MILLISECONDS, 0},
    {SYS_epoll_pwait, 3, MILLISECONDS, 0},
    {SYS_epoll_pwait2, 3, TIMESPEC, 0},
    {SYS_poll, 2, MILLISECONDS, 0},
    {SYS_ppoll, 2, TIMESPEC, 0},
    {SYS_select, 4, TIMEVAL, 0},
    {SYS_pselect6, 4, TIMESPEC, 0},
    {SYS_rt_sigtimedwait, 2, TIMESPEC, -EAGAIN},
    {SYS_semtimedop, 3, TIMESPEC, -EAGAIN},
};

// Returns a time in nanoseconds, or -1 if there is none or it is centuries away.
static long read_time(const struct thread *thread, uintptr_t address, long nanos_per_fraction) {
  long time[2];
  bool is_valid = address != 0 && read_memory(thread, address, time, sizeof time) && time[0] >= 0 &&
                  time[0] < INT64_MAX / SECOND - 1;
  return is_valid ? time[0] * SECOND + time[1] % SECOND * nanos_per_fraction : -1;
}

// Returns whether a call gives the kernel a deadline on the wall clock that can't be corrected.
static bool sets_wall_clock_timer(const struct thread *thread) {
  // A monotonic clock counts from the boot, so it never shows 30 years.
  constexpr long MIN_WALL_TIME = SECOND * SECOND;
  switch (thread->registers.orig_rax) {
  case SYS_timerfd_settime:
  case SYS_timer_settime:
    return argument(thread, 1) & TFD_TIMER_ABSTIME &&
           read_time(thread, argument(thread, 2) + sizeof(struct timespec), 1) > MIN_WALL_TIME;
  case SYS_mq_timedsend:
  case SYS_mq_timedreceive: return argument(thread, 4) != 0;
  case SYS_futex: return (argument(thread, 1) & FUTEX_CMD_MASK) == FUTEX_LOCK_PI && argument(thread, 3) != 0;
  default: return false;
  }
}

static void save_buffers(struct thread *thread) {
  struct wait *wait = &thread->wait;
  bool is_select = wait->call->number == SYS_select || wait->call->number == SYS_pselect6;
  if (!is_select && wait->call->number != SYS_ppoll) return;
  wait->buffers[0].address = argument(thread, wait->call->timeout_argument);
  wait->buffers[0].size = sizeof(struct timespec);
  for (int i = 1; is_select && i < 4; i++) {
    wait->buffers[i].address = argument(thread, i);
    wait->buffers[i].size = argument(thread, i) ? ((unsigned)argument(thread, 0) + 63ul) / 64 * 8 : 0;
  }
  for (struct buffer *buffer = wait->buffers; buffer < wait->buffers + 4; buffer++) {
    if (buffer->size > sizeof buffer->bytes ||
        !read_memory(thread, buffer->address, buffer->bytes, buffer->size)) {
      wait->call = nullptr;
    }
  }
}

// Restores the buffers for another attempt, or clears them as a timeout does.
static void write_buffers(const struct thread *thread, bool is_timeout) {
  static const struct buffer empty;
  for (auto buffer = thread->wait.buffers; buffer < thread->wait.buffers + 4; buffer++) {
    write_memory(thread, buffer->address, is_timeout ? empty.bytes : buffer->bytes, buffer->size);
  }
}

void begin_wait(struct thread *thread) {
  struct wait *wait = &thread->wait;
  long number = thread->registers.orig_rax;
  bool continues = number == SYS_restart_syscall || (wait->is_repeated && number == wait->call->number);
  wait->is_repeated = wait->is_interrupted = false;
  if (continues) return;
  wait->call = nullptr;
  if ((faults.clock_offset || faults.clock_drift || faults.strobe) && sets_wall_clock_timer(thread)) {
    return give_up("the server sets a kernel timer by the wall clock, which would follow the true time");
  }
  const struct timed_call *call = calls, *end = calls + sizeof calls / sizeof *calls;
  while (call < end && call->number != number) call++;
  if (call == end) return;

  clockid_t clock = CLOCK_MONOTONIC;
  bool is_absolute = false;
  if (number == SYS_futex) {
    int operation = argument(thread, 1);
    is_absolute = (operation & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET;
    if (!is_absolute && (operation & FUTEX_CMD_MASK) != FUTEX_WAIT) return;
    if (is_absolute && operation & FUTEX_CLOCK_REALTIME) clock = CLOCK_REALTIME;
  } else if (number == SYS_clock_nanosleep) {
    clockid_t own = argument(thread, 0);
    if (own != CLOCK_REALTIME && own != CLOCK_MONOTONIC && own != CLOCK_BOOTTIME) return;
    is_absolute = argument(thread, 1) & TIMER_ABSTIME;
    if (is_absolute) clock = own;
  }
  long value = argument(thread, call->timeout_argument);
  long timeout = call->format == MILLISECONDS ? (int)value * MILLISECOND
                                              : read_time(thread, value, call->format == TIMEVAL ? 1000 : 1);
  if (timeout < MIN_TIMEOUT) return;
  *wait = (struct wait){.call = call, .clock = clock, .is_absolute = is_absolute};
  wait->deadline = is_absolute ? timeout : 0;
  wait->initial_skew = skew_of(clock);
  save_buffers(thread);
}

static bool is_due(const struct wait *wait) {
  // A stall also affects the timers on the wall clock, although that keeps running.
  return wait->deadline != 0 && faults.timer_drift > -MILLION &&
         true_time(wait->clock) + skew_of(wait->clock) >= wait->deadline;
}

bool is_overdue(const struct thread *thread) {
  const struct wait *wait = &thread->wait;
  return wait->call && !wait->is_interrupted && is_due(wait);
}

bool end_wait(struct thread *thread) {
  struct wait *wait = &thread->wait;
  if (!wait->call) return true;
  long result = thread->registers.rax;
  if (result == -EINTR || (result <= -ERESTARTSYS && result >= -ERESTART_RESTARTBLOCK)) {
    if (is_due(wait)) {
      write_buffers(thread, true);
      set_result(thread, wait->call->timeout_result);
    }
    return true;
  }
  if (result != wait->call->timeout_result) return true;
  if (wait->deadline == 0) wait->deadline = true_time(wait->clock) + wait->initial_skew;
  if (is_due(wait)) return true;

  report(ON_CLOCK);
  if (!wait->is_absolute) {
    write_buffers(thread, false);
    wait->is_repeated = true;
    thread->registers.rip -= SYSCALL_INSTRUCTION_SIZE;
    set_result(thread, wait->call->number);
    return true;
  }
  // The kernel would end another attempt at once, so the tracer watches the futex in its place.
  int word;
  bool is_woken = wait->call->number == SYS_futex &&
                  (!read_memory(thread, argument(thread, 0), &word, sizeof word) ||
                   word != (int)argument(thread, 2));
  if (is_woken) set_result(thread, 0);
  return is_woken;
}
