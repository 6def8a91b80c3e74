// Usage: tracer LEASE DATA PID...
//
// Each line of the input has all faults, as the numbers of `struct faults`. The tracer prints "applied"
// once they are in force, and "clock" or "disk" when they first have such an effect. It heals them and
// exits at the end of its input, on a signal, when the file LEASE disappears, or with its processes.
#include "tracer.h"
#include <dirent.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ptrace.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

constexpr int MAX_THREADS = 8192;
constexpr int OPTIONS = PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK |
                        PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC;
constexpr int SYSCALL_STOP = SIGTRAP | 0x80;
constexpr int CODE_SEGMENT_64 = 0x33;

struct faults faults;

static struct thread threads[MAX_THREADS];
static int thread_count;
static struct faults requested;
// While the faults change, a thread that stops is not continued.
static enum { STARTING, TRACING, CHANGING, FAILED, ENDING } phase;
static bool is_reported[ON_DISK + 1];
static int exit_code;
static volatile sig_atomic_t has_ticked, is_terminated;

void give_up(const char *format, ...) {
  if (exit_code != 0) return;
  va_list arguments;
  va_start(arguments);
  vfprintf(stderr, format, arguments);
  va_end(arguments);
  fputc('\n', stderr);
  exit_code = 1;
  if (phase != ENDING) phase = FAILED;
}

void report(enum effect effect) {
  if (!is_reported[effect]) puts(effect == ON_CLOCK ? "clock" : "disk");
  is_reported[effect] = true;
}

static struct thread *find(pid_t id) {
  for (int i = 0; i < thread_count; i++) {
    if (threads[i].id == id) return &threads[i];
  }
  return nullptr;
}

static struct thread *add(pid_t id) {
  if (thread_count == MAX_THREADS) {
    fputs("the node has too many threads\n", stderr);
    exit(1);
  }
  threads[thread_count] = (struct thread){.id = id};
  return &threads[thread_count++];
}

static void forget(struct thread *thread) {
  if (thread) *thread = threads[--thread_count];
}

static bool is_stopped(const struct thread *thread) { return thread->state >= AT_ENTRY; }

// Returns whether it has found new threads, which may have started others meanwhile.
static bool attach(pid_t process) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/task", process);
  DIR *tasks = opendir(path);
  if (!tasks) return false;
  int known = thread_count;
  for (struct dirent *task; (task = readdir(tasks));) {
    pid_t id = atoi(task->d_name);
    if (id == 0 || find(id)) continue;
    if (ptrace(PTRACE_SEIZE, id, 0, OPTIONS) == 0) {
      ptrace(PTRACE_INTERRUPT, add(id)->id, 0, 0);
    } else if (read_field(id, "status", "VmSize", 10) > 0) {
      // It has not exited. The child of a traced thread is traced already.
      pid_t tracer = read_field(id, "status", "TracerPid", 10);
      if (tracer == 0) give_up("the kernel does not allow this user to trace process %d", process);
      if (tracer > 0 && tracer != getpid()) give_up("process %d is already traced by %d", process, tracer);
    }
  }
  closedir(tasks);
  return thread_count > known;
}

// Continues a stopped thread, unless a fault holds it.
static void proceed(struct thread *thread) {
  if (phase != TRACING && phase != ENDING) return;
  if (thread->state == AT_ENTRY && !begin_access(thread)) return;
  if (thread->state == AT_EXIT && !end_wait(thread) && phase != ENDING) return;
  if (thread->state == AT_EXIT) adjust_clock_call(thread);
  if (phase == ENDING) {
    // This fails if the thread was killed, and its exit must then be collected.
    thread->state = RUNNING;
    if (ptrace(PTRACE_DETACH, thread->id, 0, thread->signal) == 0) forget(thread);
  } else if (thread->state == AT_SUSPENSION) {
    thread->state = SUSPENDED;
    ptrace(PTRACE_LISTEN, thread->id, 0, 0);
  } else {
    thread->state = thread->is_in_call ? IN_CALL : RUNNING;
    ptrace(PTRACE_SYSCALL, thread->id, 0, thread->signal);
  }
}

static void on_stop(pid_t id, int signal, int event) {
  unsigned long other = 0;
  if (event != 0 && event != PTRACE_EVENT_STOP) ptrace(PTRACE_GETEVENTMSG, id, 0, &other);
  // A thread that replaces its program takes the ID of the process.
  if (event == PTRACE_EVENT_EXEC && (pid_t)other != id) forget(find(other));
  struct thread *thread = find(id) ?: add(id);
  bool is_new = thread->registers.cs == 0;
  if (ptrace(PTRACE_GETREGS, id, 0, &thread->registers) != 0) return;
  if (thread->registers.cs != CODE_SEGMENT_64) give_up("process %d is not a 64-bit program", id);
  if (is_new || event == PTRACE_EVENT_EXEC) add_process(id, event == PTRACE_EVENT_EXEC);
  thread->signal = 0;
  thread->state = AT_EVENT;
  if (signal == SYSCALL_STOP) {
    thread->is_in_call = !thread->is_in_call;
    thread->state = thread->is_in_call ? AT_ENTRY : AT_EXIT;
    if (thread->is_in_call) {
      begin_wait(thread);
      classify_access(thread);
    } else {
      end_access(thread);
    }
  } else if (event == PTRACE_EVENT_STOP) {
    // The call that attaching has interrupted is about to be restarted.
    if (is_new) begin_wait(thread);
    if (signal != SIGTRAP) thread->state = AT_SUSPENSION;
  } else if (event == 0) {
    thread->signal = signal;
  } else {
    thread->is_in_call = true;
  }
  proceed(thread);
}

static void end() {
  phase = ENDING;
  faults = (struct faults){};
  skew_clocks();
  for (int i = 0; i < thread_count; i++) {
    if (!is_stopped(&threads[i])) ptrace(PTRACE_INTERRUPT, threads[i].id, 0, 0);
  }
}

static void read_request() {
  if (poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, 0) < 1) return;
  char line[256];
  if (!fgets(line, sizeof line, stdin) ||
      sscanf(line, "%ld %ld %ld %ld %ld %ld %u", &requested.clock_offset, &requested.clock_drift,
             &requested.strobe, &requested.strobe_period, &requested.timer_drift, &requested.sync_delay,
             &requested.disk) != 7) {
    return end();
  }
  phase = CHANGING;
  for (int i = 0; i < thread_count; i++) {
    if (threads[i].state == RUNNING) ptrace(PTRACE_INTERRUPT, threads[i].id, 0, 0);
  }
}

// Applies the requested faults, once no thread can be running its own code.
static void try_change() {
  for (int i = 0; i < thread_count; i++) {
    if (threads[i].state == RUNNING) return;
  }
  faults = requested;
  skew_clocks();
  if (phase != CHANGING) return;
  for (int i = 0; i < thread_count; i++) {
    if (threads[i].state == AT_ENTRY && threads[i].access == NO_DISK_ACCESS) classify_access(&threads[i]);
  }
  phase = TRACING;
  is_reported[ON_CLOCK] = is_reported[ON_DISK] = false;
  puts("applied");
}

static void tick(const char *lease) {
  if (phase != ENDING && (phase == FAILED || is_terminated || access(lease, F_OK) != 0)) end();
  if (phase == STARTING || phase == TRACING) read_request();
  if (phase == CHANGING) try_change();
  renew_skew();
  for (int i = thread_count - 1; i >= 0; i--) {
    struct thread *thread = &threads[i];
    if (is_stopped(thread)) {
      proceed(thread);
    } else if (thread->state == IN_CALL && is_overdue(thread)) {
      thread->wait.is_interrupted = true;
      ptrace(PTRACE_INTERRUPT, thread->id, 0, 0);
    }
  }
}

static void on_signal(int signal) { *(signal == SIGALRM ? &has_ticked : &is_terminated) = true; }

int main(int count, char **arguments) {
  if (count < 4) {
    fputs("usage: tracer LEASE DATA PID...\n", stderr);
    return 64;
  }
  setvbuf(stdin, nullptr, _IONBF, 0);
  setvbuf(stdout, nullptr, _IOLBF, 0);
  // A suspended tracer would suspend the node.
  signal(SIGTSTP, SIG_IGN);
  const int signals[] = {SIGALRM, SIGHUP, SIGINT, SIGPIPE, SIGTERM};
  for (size_t i = 0; i < sizeof signals / sizeof *signals; i++) {
    sigaction(signals[i], &(struct sigaction){.sa_handler = on_signal}, nullptr);
  }
  set_data_folder(atoi(arguments[3]), arguments[2]);
  // The threads stop as they are attached, so the first request must not be long in coming.
  poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, -1);
  for (int i = 3; i < count; i++) {
    while (attach(atoi(arguments[i]))) {}
  }
  struct timeval period = {0, MILLISECOND / 1000};
  setitimer(ITIMER_REAL, &(struct itimerval){period, period}, nullptr);
  for (;;) {
    int status;
    pid_t id = waitpid(-1, &status, __WALL);
    if (id < 0 && errno == ECHILD) return exit_code;
    if (id > 0 && WIFSTOPPED(status)) {
      on_stop(id, WSTOPSIG(status), status >> 16);
    } else if (id > 0) {
      forget(find(id));
    }
    if (has_ticked) {
      has_ticked = false;
      tick(arguments[1]);
    }
  }
}
