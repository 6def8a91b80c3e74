// Access to a thread that is stopped.
#include "tracer.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/uio.h>

long argument(const struct thread *thread, int index) {
  const struct user_regs_struct *all = &thread->registers;
  return (long[]){all->rdi, all->rsi, all->rdx, all->r10, all->r8, all->r9}[index];
}

void store_registers(const struct thread *thread) { ptrace(PTRACE_SETREGS, thread->id, 0, &thread->registers); }

void set_result(struct thread *thread, long result) {
  thread->registers.rax = result;
  store_registers(thread);
}

bool read_memory(const struct thread *thread, uintptr_t address, void *bytes, size_t size) {
  struct iovec local = {bytes, size}, remote = {(void *)address, size};
  return size == 0 || process_vm_readv(thread->id, &local, 1, &remote, 1, 0) == (ssize_t)size;
}

bool write_memory(const struct thread *thread, uintptr_t address, const void *bytes, size_t size) {
  struct iovec local = {(void *)bytes, size}, remote = {(void *)address, size};
  return size == 0 || process_vm_writev(thread->id, &local, 1, &remote, 1, 0) == (ssize_t)size;
}

long read_field(pid_t thread, const char *file, const char *name, int base) {
  char line[256];
  snprintf(line, sizeof line, "/proc/%d/%s", thread, file);
  FILE *input = fopen(line, "re");
  if (!input) return -1;
  long value = -1;
  size_t length = strlen(name);
  while (value < 0 && fgets(line, sizeof line, input)) {
    if (strncmp(line, name, length) == 0 && line[length] == ':') value = strtol(line + length + 1, nullptr, base);
  }
  fclose(input);
  return value;
}
