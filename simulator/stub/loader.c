// Usage: stub MAILBOX VDSO PROGRAM NAME ARGUMENT...
//
// Loads a program as execve would, but chooses all addresses, so that ASLR can stay on.
#include "stub.h"
#include <elf.h>

enum { OWN_ARGUMENTS = 4, STACK_BYTES = 8 << 20, ARGUMENT_BYTES = 2 << 20, USER = 1000 };

// Linux puts the real stack and vDSO at random addresses above this one.
static const long RANDOMIZED = 0x6f0000000000;
static long next_address = 0x500000000000;

long take_addresses(long bytes) {
  long start = next_address;
  next_address += PAGE_UP(bytes);
  require(next_address < RANDOMIZED, "has used up its address space");
  return start;
}

long map(long address, long bytes, long protection, long flags, long fd, long offset) {
  if (flags & (MAP_FIXED | MAP_FIXED_NOREPLACE))
    return real(mmap, address, bytes, protection, flags, fd, offset);
  long result = -EEXIST;
  for (; result == -EEXIST; address = 0) {
    if (address <= 0 || address + bytes >= RANDOMIZED) address = take_addresses(bytes);
    result = real(mmap, PAGE_UP(address), bytes, protection, flags | MAP_FIXED_NOREPLACE, fd, offset);
  }
  return result;
}

struct image {
  long base, entry, headers, header_count;
  const char *interpreter;
};

static void load_segment(long fd, long base, const Elf64_Phdr *p) {
  int protection =
      PROT_READ | (p->p_flags & PF_W ? PROT_WRITE : 0) | (p->p_flags & PF_X ? PROT_EXEC : 0);
  long start = base + p->p_vaddr, page = start & -PAGE, data_end = start + p->p_filesz;
  int flags = MAP_PRIVATE | MAP_FIXED;
  map(page, start + p->p_memsz - page, protection, flags | MAP_ANONYMOUS, -1, 0);
  if (p->p_filesz) map(page, data_end - page, protection, flags, fd, p->p_offset & -PAGE);
  if (p->p_memsz > p->p_filesz) memset((void *)data_end, 0, PAGE_UP(data_end) - data_end);
}

static struct image load(const char *path) {
  Elf64_Ehdr elf;
  Elf64_Phdr headers[32];
  long fd = real(open, (long)path, O_RDONLY);
  require(real(read, fd, (long)&elf, sizeof elf) == sizeof elf && elf.e_machine == EM_X86_64 &&
              elf.e_phnum <= 32,
          "is not an x86-64 ELF file");
  real(pread64, fd, (long)headers, sizeof headers, elf.e_phoff);
  long base = elf.e_type == ET_DYN ? take_addresses(1l << 32) : 0;
  struct image image = {base, base + elf.e_entry, 0, elf.e_phnum, nullptr};
  for (Elf64_Phdr *p = headers; p < headers + elf.e_phnum; p++) {
    if (p->p_type == PT_INTERP) image.interpreter = (char *)base + p->p_vaddr;
    if (p->p_type == PT_LOAD && !p->p_offset) image.headers = base + p->p_vaddr + elf.e_phoff;
    if (p->p_type == PT_LOAD) load_segment(fd, base, p);
  }
  real(close, fd);
  return image;
}

static char *push(char **top, const void *data, size_t bytes) {
  return memcpy(*top -= bytes, data, bytes);
}

// Copies the arguments and the environment to a new stack, and enters the program.
__attribute__((used)) static void boot(long *initial) {
  char **argv = (char **)initial + 1;
  real(setpgid, 0, 0); // Ctrl-C is for Labrys.
  current->signal_stack.ss_flags = SS_DISABLE;
  attach(real(open, (long)argv[1], O_RDWR));
  struct image vdso = load(argv[2]), program = load(argv[3]);
  struct image linker = program.interpreter ? load(program.interpreter) : (struct image){0};

  long bottom = map(0, STACK_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  char *strings = (char *)bottom + STACK_BYTES;
  long *stack = (long *)(strings - ARGUMENT_BYTES), *word = stack;
  *word++ = initial[0] - OWN_ARGUMENTS;
  argv += OWN_ARGUMENTS;
  for (int lists = 0; lists < 2; argv++) {
    *word++ = *argv ? (long)push(&strings, *argv, strlen(*argv) + 1) : 0;
    lists += !*argv;
  }
  uint64_t seed[2] = {random_word()};
  seed[1] = random_word();
  long auxiliary[][2] = {
      {AT_PHDR, program.headers}, {AT_PHNUM, program.header_count}, {AT_PHENT, sizeof(Elf64_Phdr)},
      {AT_ENTRY, program.entry},  {AT_BASE, linker.base},           {AT_SYSINFO_EHDR, vdso.base},
      {AT_EXECFN, stack[1]},      {AT_PAGESZ, PAGE},                {AT_CLKTCK, 100},
      {AT_UID, USER},             {AT_EUID, USER},                  {AT_SECURE, 0},
      {AT_GID, USER},             {AT_EGID, USER},
      {AT_RANDOM, (long)push(&strings, seed, sizeof seed)},         {AT_NULL, 0}};
  memcpy(word, auxiliary, sizeof auxiliary);
  install_traps();
  __asm__ volatile("mov %0, %%rsp\n"
                   ".irp r,rbx,rcx,rdx,rsi,rdi,rbp,r8,r9,r10,r11,r12,r13,r14,r15\n"
                   "xor %%\\r, %%\\r\n" // They may hold randomized addresses.
                   ".endr\n"
                   "jmp *%1"
                   :
                   : "c"(stack), "a"(program.interpreter ? linker.entry : program.entry)
                   : "memory");
}

__asm__(".text\n.globl _start\n_start: mov %rsp, %rdi; call boot");
