"""Keeps the result of a test independent of the load of the machine."""

import functools
import os
import resource
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

# With the macro TICKS, the steady clock shows the size of that file, at 10 ms a byte. Otherwise it shows the CPU time.
CLOCK = """
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#ifdef TICKS
__attribute__((constructor)) static void leave_children_alone(void) { unsetenv("LD_PRELOAD"); }
#endif

int clock_gettime(clockid_t clock, struct timespec* now) {
#ifdef TICKS
  struct stat file;
  if (clock == CLOCK_MONOTONIC && stat(TICKS, &file) == 0) {
    *now = (struct timespec){1 + file.st_size / 100, file.st_size % 100 * 10000000};
    return 0;
  }
#endif
  return syscall(SYS_clock_gettime, clock == CLOCK_MONOTONIC ? CLOCK_PROCESS_CPUTIME_ID : clock, now);
}

// It waits for the time that is left. If the process was not busy all that time, the caller sees a spurious wake-up.
int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const struct timespec* end) {
  const long long second = 1000000000, least = second / 100;
  struct timespec now;
  clock_gettime(clock, &now);
  const long long left = (end->tv_sec - now.tv_sec) * second + end->tv_nsec - now.tv_nsec;
  if (left <= 0) return ETIMEDOUT;
  clock_gettime(CLOCK_REALTIME, &now);
  const long long wake = now.tv_sec * second + now.tv_nsec + (left < least ? least : left);
  pthread_cond_timedwait(condition, mutex, &(struct timespec){wake / second, wake % second});
  return 0;
}
"""

# Shell commands for an adapter under `on_adapter_clock`. It must have read a request that it has not yet answered.
TENTH_OF_A_SECOND = 'printf %10s >>"$ADAPTER_TICKS"'
HANG = 'while :; do printf %1000s >>"$ADAPTER_TICKS"; sleep 0.01; done'

needs_preload = unittest.skipUnless(sys.platform == "linux", "the clock needs LD_PRELOAD")


def build_clock(folder, *options):
    """Returns the variables with which a program uses it."""
    library = os.path.join(folder, "clock.so")
    subprocess.run(["cc", "-shared", "-fPIC", *options, "-o", library, "-xc", "-"], input=CLOCK, text=True, check=True)
    # The address sanitizer refuses to start behind another library, unless it has this option.
    return {"LD_PRELOAD": library, "ASAN_OPTIONS": "verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")}


def on_cpu_clock(seconds):
    """For a test of --seconds, which takes the limit as an argument.

    The steady clock of each program that the test starts advances only while that program computes.
    """
    def decorate(test):
        @needs_preload
        @functools.wraps(test)
        def run(self):
            with tempfile.TemporaryDirectory() as folder, mock.patch.dict(os.environ, build_clock(folder)):
                test(self, str(seconds))
        return run
    return decorate


def on_adapter_clock(test):
    """For a DriveTest of --timeout: the checker's steady clock stands still, except when the adapter advances it."""
    @needs_preload
    @functools.wraps(test)
    def run(self):
        with tempfile.NamedTemporaryFile() as ticks, tempfile.TemporaryDirectory() as folder:
            self.environment.update(build_clock(folder, f'-DTICKS="{ticks.name}"'), ADAPTER_TICKS=ticks.name)
            test(self)
    return run


def limit_cpu(seconds):
    """A preexec_fn: the process is killed when it has used this CPU time."""
    return lambda: resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
