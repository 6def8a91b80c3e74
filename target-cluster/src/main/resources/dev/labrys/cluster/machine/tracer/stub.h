// The stub is code that the tracer copies into a process, right after a `struct skew`. It takes the
// place of the clock functions of the vDSO. It stays there, but has no effect once the skew expires.
#pragma once
#include "tracer.h"
#include <sys/time.h>

constexpr int CLOCKS = CLOCK_BOOTTIME + 1;
constexpr int SLOPE_BITS = 20;

enum function { CLOCK_GETTIME, GETTIMEOFDAY, TIME, FUNCTIONS };

// The difference between a process's clocks and the true ones.
struct skew {
  long since[CLOCKS], offset[CLOCKS];
  long wall_slope, monotonic_slope; // Fractions of 1 << SLOPE_BITS.
  long strobe, strobe_period;
  long generation;
  long lifetime;   // Counted from `since`.
  long is_watched; // Whether to make a system call, which shows the tracer that the stub is in use.
  int (*true_clock_gettime)(clockid_t, struct timespec *);
};

[[gnu::visibility("hidden")]] extern const char __start_stub[];
[[gnu::visibility("hidden")]] extern const char __stop_stub[];

int stub_clock_gettime(clockid_t clock, struct timespec *time);
int stub_gettimeofday(struct timeval *time, struct timezone *zone);
time_t stub_time(time_t *seconds);

[[gnu::always_inline]] static inline bool is_wall_clock(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
}

[[gnu::always_inline]] static inline bool is_skewed_clock(clockid_t clock) {
  return clock >= 0 && clock < CLOCKS && clock != CLOCK_PROCESS_CPUTIME_ID &&
         clock != CLOCK_THREAD_CPUTIME_ID;
}

// Returns what a clock shows at a true time.
[[gnu::always_inline]] static inline long apply(const volatile struct skew *skew, clockid_t clock,
                                                long time) {
  long elapsed = time > skew->since[clock] ? time - skew->since[clock] : 0;
  if (elapsed >= skew->lifetime) return time;
  long slope = is_wall_clock(clock) ? skew->wall_slope : skew->monotonic_slope;
  time += skew->offset[clock] + (long)((__int128)elapsed * slope >> SLOPE_BITS);
  long period = is_wall_clock(clock) ? skew->strobe_period : 0;
  if (period > 0 && elapsed % period >= period / 2) time += skew->strobe;
  // The kernel accepts no time before 1970 either.
  return time > 0 ? time : 0;
}
