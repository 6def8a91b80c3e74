// Replaces the vDSO, so that reading the virtual clock costs no trap.
#include "mailbox.h"
#include <sys/syscall.h>

int __vdso_clock_gettime(int clock, struct timespec *out) {
  if (box->now > box->slice_end) { // The thread may be spinning on the clock.
    long number = SYS_sched_yield;
    __asm__ volatile("syscall" : "+a"(number) : : "rcx", "r11", "memory");
  }
  int64_t nanos = read_clock(clock);
  *out = (struct timespec){nanos / SECOND, nanos % SECOND};
  return 0;
}
