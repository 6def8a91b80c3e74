// Prints its wall clock in seconds after each wait of 20 ms. The argument selects how it waits.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/timerfd.h>
#include <unistd.h>

constexpr long PERIOD = 20'000'000;
constexpr long SECOND = 1'000'000'000;

static struct timespec deadline(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return (struct timespec){now.tv_sec + (now.tv_nsec + PERIOD) / SECOND, (now.tv_nsec + PERIOD) % SECOND};
}

static void await_condition(clockid_t clock) {
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
  struct timespec end = deadline(clock);
  pthread_mutex_lock(&mutex);
  while (pthread_cond_clockwait(&condition, &mutex, clock, &end) != ETIMEDOUT) {}
}

int main(int, char **arguments) {
  const char *mode = arguments[1];
  int events = epoll_create1(0), timer = timerfd_create(CLOCK_REALTIME, 0);
  int file = open("data", O_WRONLY | O_CREAT | (strcmp(mode, "dsync") == 0 ? O_DSYNC : 0), 0600);
  for (;;) {
    bool has_failed = false;
    if (strcmp(mode, "select") == 0) {
      fd_set input = {};
      FD_SET(STDIN_FILENO, &input);
      // Input ends the wait, however often it was repeated.
      if (select(1, &input, nullptr, nullptr, &(struct timeval){0, PERIOD / 1000}) > 0) getchar();
    } else if (strcmp(mode, "epoll") == 0) {
      while (epoll_wait(events, &(struct epoll_event){}, 1, PERIOD / 1'000'000) < 0) {}
    } else if (strcmp(mode, "monotonic") == 0 || strcmp(mode, "wall") == 0) {
      await_condition(strcmp(mode, "wall") == 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC);
    } else if (strcmp(mode, "timerfd") == 0) {
      timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){{}, deadline(CLOCK_REALTIME)}, nullptr);
      poll(&(struct pollfd){.fd = timer, .events = POLLIN}, 1, -1);
    } else {
      usleep(PERIOD / 1000);
      if (strcmp(mode, "sleep") != 0) has_failed = pwrite(file, "x", 1, 0) != 1;
      if (strcmp(mode, "fsync") == 0) has_failed = has_failed || fsync(file) != 0;
    }
    has_failed ? printf("%s\n", strerrorname_np(errno)) : printf("%ld\n", time(nullptr));
    fflush(stdout);
  }
}
