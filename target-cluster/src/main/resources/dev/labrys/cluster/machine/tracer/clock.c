// Skews the clocks of processes. Programs read the time through pointers to the functions of the vDSO,
// which this redirects to the stub. Those that make the system call get its result adjusted.
#include "stub.h"
#include <elf.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <unistd.h>

constexpr int MAX_PROCESSES = 256;
constexpr int MAX_STUB_SIZE = 1024;
// How long the skew outlasts a tracer that was killed.
constexpr long GRACE = 5 * SECOND;
// Runtimes spin until the clock has advanced by some microseconds, so it must never stand still.
constexpr long MIN_SLOPE = -(1 << SLOPE_BITS) + (1 << SLOPE_BITS) / 1000;

static struct process {
  pid_t id;
  int memory;
  uintptr_t vdso, home; // `home` is the address of its skew, or 0 until it has one.
} processes[MAX_PROCESSES];
static int process_count;
static struct skew skew;

struct mapping {
  uintptr_t start, end;
  char mode[5], name[256];
  unsigned long inode;
};

long true_time(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * SECOND + time.tv_nsec;
}

long skew_of(clockid_t clock) {
  long now = true_time(clock);
  return apply(&skew, clock, now) - now;
}

static bool next_mapping(FILE *maps, struct mapping *mapping) {
  char line[8192];
  *mapping = (struct mapping){};
  return fgets(line, sizeof line, maps) &&
         sscanf(line, "%lx-%lx %4s %*x %*s %lu %255[^\n]", &mapping->start, &mapping->end,
                mapping->mode, &mapping->inode, mapping->name) >= 4;
}

static bool poke(const struct process *process, uintptr_t address, const void *bytes, size_t size) {
  return pwrite(process->memory, bytes, size, address) == (ssize_t)size;
}

// Finds room for the stub in the padding after code that is never unloaded, or the stub of an earlier
// tracer.
static void find_home(struct process *process, FILE *maps) {
  static const char zeros[MAX_STUB_SIZE];
  size_t code_size = __stop_stub - __start_stub;
  size_t size = (sizeof skew + code_size + 15) & -16;
  unsigned long program = 0;
  for (struct mapping mapping; next_mapping(maps, &mapping);) {
    if (program == 0) program = mapping.inode;
    bool is_vdso = strcmp(mapping.name, "[vdso]") == 0;
    if (is_vdso) process->vdso = mapping.start;
    bool is_permanent = is_vdso || (mapping.inode != 0 && mapping.inode == program) ||
                        strstr(mapping.name, "/ld-") || strstr(mapping.name, "/libc.so");
    char tail[MAX_STUB_SIZE];
    if (is_permanent && strcmp(mapping.mode, "r-xp") == 0 && size <= sizeof tail &&
        pread(process->memory, tail, size, mapping.end - size) == (ssize_t)size &&
        (memcmp(tail + sizeof skew, __start_stub, code_size) == 0 ||
         (process->home == 0 && memcmp(tail, zeros, size) == 0))) {
      process->home = mapping.end - size;
    }
  }
}

static uintptr_t replacement(const struct process *process, enum function function) {
  const char *code[] = {(char *)stub_clock_gettime, (char *)stub_gettimeofday, (char *)stub_time};
  return process->home + sizeof skew + (code[function] - __start_stub);
}

// Returns the function that a symbol of the vDSO names, or FUNCTIONS.
static enum function function_of(const char *symbol) {
  static const char *const names[] = {"clock_gettime", "gettimeofday", "time"};
  if (strncmp(symbol, "__vdso_", 7) == 0) symbol += 7;
  enum function function = 0;
  while (function < FUNCTIONS && strcmp(symbol, names[function]) != 0) function++;
  return function;
}

// Finds the offsets of the functions in the vDSO, which is the same in the tracer. If a process is
// given, this redirects its symbols, for the libraries that it has yet to link.
static void visit_symbols(uintptr_t offsets[FUNCTIONS], const struct process *process) {
  auto image = (const char *)getauxval(AT_SYSINFO_EHDR);
  auto header = (const Elf64_Ehdr *)image;
  auto sections = (const Elf64_Shdr *)(image + header->e_shoff);
  for (auto table = sections; table < sections + header->e_shnum; table++) {
    for (size_t at = 0; table->sh_type == SHT_DYNSYM && at < table->sh_size; at += sizeof(Elf64_Sym)) {
      auto symbol = (const Elf64_Sym *)(image + table->sh_offset + at);
      enum function function = function_of(image + sections[table->sh_link].sh_offset + symbol->st_name);
      if (function == FUNCTIONS) continue;
      offsets[function] = symbol->st_value;
      if (process) {
        uintptr_t value = replacement(process, function) - process->vdso;
        poke(process, process->vdso + ((char *)&symbol->st_value - image), &value, sizeof value);
      }
    }
  }
}

static void redirect_range(const struct process *process, const uintptr_t offsets[FUNCTIONS],
                           uintptr_t start, uintptr_t end) {
  uintptr_t words[4096];
  for (ssize_t size; start < end; start += size) {
    size = pread(process->memory, words, end - start < sizeof words ? end - start : sizeof words, start);
    if (size <= 0) return;
    for (size_t i = 0; i < size / sizeof *words; i++) {
      for (enum function function = 0; function < FUNCTIONS; function++) {
        if (words[i] == process->vdso + offsets[function]) {
          uintptr_t target = replacement(process, function);
          poke(process, start + i * sizeof *words, &target, sizeof target);
        }
      }
    }
  }
}

// Redirects the pointers in the variables of the program and its libraries. Those are the last
// read-only mapping after the code of each file, its writable ones, and the one right after them.
static void redirect_pointers(const struct process *process, const uintptr_t offsets[FUNCTIONS],
                              FILE *maps) {
  constexpr size_t MAX_UNINITIALIZED_DATA = 64 << 20;
  unsigned long library = 0;
  struct mapping previous = {};
  for (struct mapping mapping; next_mapping(maps, &mapping); previous = mapping) {
    if (mapping.mode[2] == 'x') library = mapping.inode;
    if (library == 0 || strcmp(mapping.mode, "rw-p") != 0) continue;
    if (mapping.inode == library) {
      if (previous.inode == library && strcmp(previous.mode, "r--p") == 0) {
        redirect_range(process, offsets, previous.start, previous.end);
      }
      redirect_range(process, offsets, mapping.start, mapping.end);
    } else if (mapping.inode == 0 && previous.inode == library && previous.end == mapping.start) {
      uintptr_t limit = mapping.start + MAX_UNINITIALIZED_DATA;
      redirect_range(process, offsets, mapping.start, mapping.end < limit ? mapping.end : limit);
    }
  }
}

// Copies the stub into a process, where it has no effect yet.
static void install(struct process *process) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/maps", process->id);
  FILE *maps = fopen(path, "re");
  if (!maps) return;
  find_home(process, maps);
  // Without a vDSO, a process makes system calls, or has exited.
  if (process->vdso == 0) {
    process->home = 0;
  } else if (process->home == 0) {
    give_up("process %d has no room for the code that changes its clock", process->id);
  } else {
    uintptr_t offsets[FUNCTIONS];
    visit_symbols(offsets, nullptr);
    uintptr_t original = process->vdso + offsets[CLOCK_GETTIME];
    if (poke(process, process->home + offsetof(struct skew, true_clock_gettime), &original, sizeof original) &&
        poke(process, process->home + sizeof skew, __start_stub, __stop_stub - __start_stub)) {
      visit_symbols(offsets, process);
      rewind(maps);
      redirect_pointers(process, offsets, maps);
    } else {
      give_up("the kernel forbids changing the code of process %d: %m", process->id);
    }
  }
  fclose(maps);
}

static void remove_process(struct process *process) {
  close(process->memory);
  *process = processes[--process_count];
}

// Copies a range of the skew to all processes, and forgets those that have exited.
static void publish(size_t start, size_t end) {
  for (int i = process_count - 1; i >= 0; i--) {
    struct process *process = &processes[i];
    if (process->home != 0 && !poke(process, process->home + start, (char *)&skew + start, end - start)) {
      remove_process(process);
    }
  }
}

static void publish_lifetime() {
  publish(offsetof(struct skew, lifetime), offsetof(struct skew, true_clock_gettime));
}

void add_process(pid_t thread, bool is_replaced) {
  pid_t id = read_field(thread, "status", "Tgid", 10);
  for (int i = process_count - 1; i >= 0; i--) {
    char byte;
    // Reading at address 0 fails, but finds an end of file if the memory is gone.
    bool is_gone = pread(processes[i].memory, &byte, 1, 0) == 0;
    if (is_gone || (processes[i].id == id && is_replaced)) {
      remove_process(&processes[i]);
    } else if (processes[i].id == id) {
      return;
    }
  }
  if (process_count == MAX_PROCESSES) return give_up("the node has too many processes");
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", thread);
  int memory = open(path, O_RDWR | O_CLOEXEC);
  if (memory < 0) return;
  struct process *process = &processes[process_count++];
  *process = (struct process){.id = id, .memory = memory};
  if (skew.lifetime > 0) {
    install(process);
    poke(process, process->home, &skew, process->home ? offsetof(struct skew, true_clock_gettime) : 0);
  }
}

static long slope(long drift) {
  long slope = drift * (1 << SLOPE_BITS) / MILLION;
  return slope < MIN_SLOPE ? MIN_SLOPE : slope;
}

void skew_clocks() {
  static struct faults previous;
  if (!faults.clock_offset && !faults.clock_drift && !faults.strobe && !faults.timer_drift) {
    previous = faults;
    skew.lifetime = 0;
    return publish_lifetime();
  }
  for (int i = 0; i < process_count; i++) {
    if (processes[i].home == 0) install(&processes[i]);
  }
  bool keeps_wall_skew = faults.clock_offset == previous.clock_offset &&
                         faults.clock_drift == previous.clock_drift && faults.strobe == 0 &&
                         previous.strobe == 0;
  for (clockid_t clock = 0; clock < CLOCKS; clock++) {
    long now = true_time(clock), accumulated = apply(&skew, clock, now) - now;
    if (is_wall_clock(clock)) {
      skew.offset[clock] = keeps_wall_skew ? accumulated : faults.clock_offset;
    } else {
      skew.offset[clock] = faults.timer_drift != 0 ? accumulated : 0;
    }
    skew.since[clock] = now;
  }
  skew.wall_slope = slope(faults.clock_drift);
  skew.monotonic_slope = slope(faults.timer_drift);
  skew.strobe = faults.strobe;
  skew.strobe_period = faults.strobe_period;
  skew.generation = skew.since[CLOCK_MONOTONIC];
  skew.lifetime = GRACE;
  skew.is_watched = true;
  previous = faults;
  publish(0, offsetof(struct skew, true_clock_gettime));
}

void renew_skew() {
  long elapsed = true_time(CLOCK_MONOTONIC) - skew.since[CLOCK_MONOTONIC];
  if (skew.lifetime == 0 || skew.lifetime - elapsed > GRACE - SECOND / 4) return;
  // To renew a skew that has expired would set the monotonic clock back.
  if (skew.lifetime - elapsed < SECOND) return give_up("the host was too busy to keep the clock skewed");
  skew.lifetime = elapsed + GRACE;
  publish_lifetime();
}

void adjust_clock_call(struct thread *thread) {
  long call = thread->registers.orig_rax;
  clockid_t clock = call == SYS_clock_gettime ? argument(thread, 0) : CLOCK_REALTIME;
  if (skew.lifetime == 0 || (long)thread->registers.rax < 0 || !is_skewed_clock(clock) ||
      (call != SYS_clock_gettime && call != SYS_gettimeofday && call != SYS_time)) {
    return;
  }
  long now = apply(&skew, clock, true_time(clock));
  long time[] = {now / SECOND, call == SYS_gettimeofday ? now % SECOND / 1000 : now % SECOND};
  write_memory(thread, argument(thread, call == SYS_clock_gettime ? 1 : 0), time,
               call == SYS_time ? sizeof *time : sizeof time);
  if (call == SYS_time) set_result(thread, time[0]);
  if (skew.is_watched) {
    skew.is_watched = false;
    publish_lifetime();
  }
  report(ON_CLOCK);
}
