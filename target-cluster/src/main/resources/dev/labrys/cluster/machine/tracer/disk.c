// Delays, holds or fails the system calls that wait for the disk.
#include "tracer.h"
#include <fcntl.h>
#include <limits.h>
#include <linux/aio_abi.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

// As the links in /proc show it, with a slash at the end.
static char data_folder[PATH_MAX + 1];

void set_data_folder(pid_t process, const char *path) {
  char link[PATH_MAX];
  snprintf(link, sizeof link, "/proc/%d/root/%s", process, path);
  int folder = open(link, O_PATH);
  snprintf(link, sizeof link, "/proc/self/fd/%d", folder);
  ssize_t length = readlink(link, data_folder, PATH_MAX - 1);
  if (length > 1) data_folder[length] = '/';
  close(folder);
}

// Classifies a write. Those to sockets, logs and other files outside the data are left alone.
static enum access classify_write(const struct thread *thread, int file, int flags) {
  char link[64], path[PATH_MAX] = {};
  snprintf(link, sizeof link, "/proc/%d/fd/%d", thread->id, file);
  struct stat status;
  if (file <= STDERR_FILENO || stat(link, &status) != 0 || !S_ISREG(status.st_mode)) return NO_DISK_ACCESS;
  char info[32];
  snprintf(info, sizeof info, "fdinfo/%d", file);
  if (flags & (RWF_DSYNC | RWF_SYNC) || read_field(thread->id, info, "flags", 8) & O_DSYNC) {
    return flags & RWF_NOWAIT ? NONBLOCKING_SYNC : SYNC;
  }
  bool is_data = readlink(link, path, sizeof path - 1) > 0 && strncmp(path, data_folder, strlen(data_folder)) == 0;
  return is_data ? WRITE : NO_DISK_ACCESS;
}

// Classifies a batch of asynchronous requests by the first, which decides whether the call fails.
static enum access classify_request(const struct thread *thread) {
  uintptr_t address;
  struct iocb request;
  if (argument(thread, 1) < 1 || !read_memory(thread, argument(thread, 2), &address, sizeof address) ||
      !read_memory(thread, address, &request, sizeof request)) {
    return NO_DISK_ACCESS;
  }
  switch (request.aio_lio_opcode) {
  case IOCB_CMD_FSYNC:
  case IOCB_CMD_FDSYNC: return SYNC;
  case IOCB_CMD_PWRITE:
  case IOCB_CMD_PWRITEV: return classify_write(thread, request.aio_fildes, request.aio_rw_flags);
  default: return NO_DISK_ACCESS;
  }
}

static enum access classify(const struct thread *thread) {
  switch (thread->registers.orig_rax) {
  case SYS_fsync:
  case SYS_fdatasync:
  case SYS_syncfs: return SYNC;
  case SYS_sync_file_range: return argument(thread, 3) & SYNC_FILE_RANGE_WAIT_AFTER ? SYNC : NO_DISK_ACCESS;
  case SYS_msync: return argument(thread, 2) & MS_SYNC ? SYNC : NO_DISK_ACCESS;
  case SYS_write:
  case SYS_writev:
  case SYS_pwrite64:
  case SYS_pwritev:
  case SYS_ftruncate:
  case SYS_fallocate: return classify_write(thread, argument(thread, 0), 0);
  case SYS_pwritev2: return classify_write(thread, argument(thread, 0), argument(thread, 5));
  case SYS_io_submit: return classify_request(thread);
  default: return NO_DISK_ACCESS;
  }
}

void classify_access(struct thread *thread) {
  thread->access = faults.disk != HEALTHY || faults.sync_delay > 0 ? classify(thread) : NO_DISK_ACCESS;
  thread->entry_time = true_time(CLOCK_MONOTONIC);
}

// Makes a call fail without an effect. Its first argument is a descriptor, an address or a context,
// and -1 is none of them.
static bool fail(struct thread *thread, int error) {
  thread->error = error;
  thread->first_argument = thread->registers.rdi;
  thread->registers.rdi = -1;
  store_registers(thread);
  return true;
}

bool begin_access(struct thread *thread) {
  bool is_slow = faults.disk == STALLED || true_time(CLOCK_MONOTONIC) - thread->entry_time < faults.sync_delay;
  if (thread->access == NO_DISK_ACCESS || (thread->access == WRITE && faults.disk != READ_ONLY) ||
      (faults.disk == HEALTHY && !is_slow)) {
    return true;
  }
  report(ON_DISK);
  if (faults.disk == READ_ONLY) return fail(thread, EROFS);
  // The program then makes the call again where it may block.
  if (thread->access == NONBLOCKING_SYNC) return fail(thread, EAGAIN);
  return !is_slow && fail(thread, EIO);
}

void end_access(struct thread *thread) {
  if (thread->error == 0) return;
  thread->registers.rdi = thread->first_argument;
  set_result(thread, -thread->error);
  thread->error = 0;
}
