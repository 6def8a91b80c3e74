// Calls of the real kernel and of its model.
#include "stub.h"
#include <linux/futex.h>

static long labrys_pid;

long real_call(long number, const long a[6]) {
  register long r10 __asm__("r10") = a[3], r8 __asm__("r8") = a[4], r9 __asm__("r9") = a[5];
  __asm__ volatile("syscall"
                   : "+a"(number)
                   : "D"(a[0]), "S"(a[1]), "d"(a[2]), "r"(r10), "r"(r8), "r"(r9)
                   : "rcx", "r11", "memory");
  return number;
}

void *memcpy(void *to, const void *from, size_t n) {
  void *start = to;
  __asm__ volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(n) : : "memory");
  return start;
}

void *memset(void *to, int byte, size_t n) {
  void *start = to;
  __asm__ volatile("rep stosb" : "+D"(to), "+c"(n) : "a"(byte) : "memory");
  return start;
}

size_t strlen(const char *text) {
  size_t n = 0;
  while (text[n]) n++;
  return n;
}

uint64_t random_word(void) { // SplitMix64
  uint64_t z = box->seed += 0x9e3779b97f4a7c15;
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
  z = (z ^ z >> 27) * 0x94d049bb133111eb;
  return z ^ z >> 31;
}

// Maps the mailbox of a new process, and waits for its first turn.
void attach(long mailbox_fd) {
  long flags = MAP_SHARED | MAP_FIXED;
  if (real(mmap, (long)box, sizeof *box, PROT_READ | PROT_WRITE, flags, mailbox_fd) < 0)
    real(exit_group, 1);
  real(close_range, 0, ~0u);
  labrys_pid = box->args[0];
  become_only_thread();
  ask_kernel(REQUEST_IDLE, (long[6]){0});
}

void ask_kernel(long number, const long args[6]) {
  box->thread = current - threads;
  box->number = number;
  for (int i = 0; i < 6; i++) box->args[i] = args[i];
  __atomic_store_n(&box->turn, KERNEL_TURN, __ATOMIC_RELEASE);
  real(futex, (long)&box->turn, FUTEX_WAKE, 1);
  while (__atomic_load_n(&box->turn, __ATOMIC_ACQUIRE) == KERNEL_TURN) {
    // PR_SET_PDEATHSIG would also fire when only the thread that started this process ends.
    struct timespec timeout = {.tv_sec = 1};
    if (real(futex, (long)&box->turn, FUTEX_WAIT, KERNEL_TURN, (long)&timeout) == -ETIMEDOUT &&
        real(getppid, 0) != labrys_pid)
      real(exit_group, 1);
  }
}

// Passes a system call to the model, which completes it now or later.
long forward(long number, const long args[6]) {
  current->yields = 0;
  ask_kernel(number, args);
  return SLOT(current)->result;
}

// Unless a condition holds, ends the run without a verdict.
void require(bool condition, const char *problem) {
  if (condition) return;
  memcpy(box->text, problem, strlen(problem) + 1);
  ask_kernel(REQUEST_FAIL, (long[6]){0});
}
