// Threads whose stacks are large enough to evaluate specifications.
//
//   LargeStackThread thread([&] { exit = RunVerb(); }, 1);     // the destructor waits for it
//
// The evaluator ends a recursion with its own error after 6 MiB. The rest of the stack is for code that recurses over
// deeply nested values and terms. A thread that still overflows its stack ends the process.
#pragma once

#include <pthread.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <system_error>

namespace kelpie::os {

// The system has no room for another thread.
class ThreadStartError : public std::system_error {
 public:
  explicit ThreadStartError(int reason) : std::system_error(reason, std::generic_category(), "cannot start a thread") {}
};

class LargeStackThread {
 public:
  // `thread_count`: the number of threads that share the address space. Throws ThreadStartError.
  LargeStackThread(std::function<void()> body, std::size_t thread_count);
  LargeStackThread(const LargeStackThread&) = delete;
  LargeStackThread& operator=(const LargeStackThread&) = delete;
  ~LargeStackThread();

 private:
  static void* Run(void* self);

  std::function<void()> body_;
  pthread_t thread_{};
};

// Runs `body` on this thread if it is a LargeStackThread, else on a new one. Throws what `body` throws, and
// ThreadStartError.
void RunOnLargeStack(const std::function<void()>& body);

// From now on, each LargeStackThread and RunOnLargeStack has at least this much more stack than usual.
void AddStackBytes(std::size_t bytes);

// From now on, a stack overflow in a LargeStackThread prints an error and ends the process with exit code 3. Installs a
// handler of SIGSEGV, so it is for programs to call, not for libraries.
void ExitOnStackOverflow();

// The memory of the machine or its container, or the limit of `ulimit -v` if that is lower.
[[nodiscard]] std::uint64_t MemoryBytesMax();

}  // namespace kelpie::os
