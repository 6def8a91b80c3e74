// This code runs in the traced process, so it must refer to nothing outside its own section.
#include "stub.h"

#define STUB [[gnu::section("stub"), gnu::noipa]]

STUB int stub_clock_gettime(clockid_t clock, struct timespec *time) {
  auto skew = (const volatile struct skew *)((uintptr_t)__start_stub - sizeof(struct skew));
  long generation, nanos;
  // The tracer may stop this thread anywhere, and change the skew.
  do {
    generation = skew->generation;
    int result = skew->true_clock_gettime(clock, time);
    if (result != 0 || !is_skewed_clock(clock)) return result;
    long true_nanos = time->tv_sec * SECOND + time->tv_nsec;
    nanos = apply(skew, clock, true_nanos);
    if (skew->is_watched && true_nanos - skew->since[clock] < skew->lifetime) {
      long call = SYS_clock_gettime;
      __asm__ volatile("syscall" : "+a"(call) : "D"(clock), "S"(time) : "rcx", "r11", "memory");
      return call;
    }
  } while (generation != skew->generation);
  *time = (struct timespec){nanos / SECOND, nanos % SECOND};
  return 0;
}

STUB int stub_gettimeofday(struct timeval *time, struct timezone *zone) {
  struct timespec now;
  stub_clock_gettime(CLOCK_REALTIME, &now);
  if (time) *time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
  if (zone) *zone = (struct timezone){};
  return 0;
}

STUB time_t stub_time(time_t *seconds) {
  struct timespec now;
  stub_clock_gettime(CLOCK_REALTIME, &now);
  if (seconds) *seconds = now.tv_sec;
  return now.tv_sec;
}
