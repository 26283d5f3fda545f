#include "checker/os/stack.h"

#include <sys/resource.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstdint>
#include <exception>
#include <memory>
#include <mutex>
#include <string_view>
#include <utility>

#include "checker/os/cgroup.h"
#include "trace/io/program.h"

namespace kelpie::os {

namespace {

constexpr std::size_t kMebibyte = std::size_t{1} << 20U;
constexpr std::size_t kStackBytesMin = 16 * kMebibyte;
// Symbolic evaluation takes 2 to 6 KiB for each of at most 20,000 nested operators.
constexpr std::size_t kStackBytesDefault = 256 * kMebibyte;
constexpr std::size_t kGuardBytes = kMebibyte;  // larger than any frame, so that no frame skips it

std::atomic<std::size_t> added_stack_bytes = 0;
thread_local std::size_t own_added_bytes = 0;  // when this thread began
thread_local bool has_large_stack = false;
thread_local std::uintptr_t stack_end = 0;  // the lowest address of this thread's stack
thread_local std::uintptr_t stack_top = 0;  // an address in its first frames
struct sigaction earlier_segmentation_action;
struct sigaction earlier_bus_action;

// The limit of `ulimit -v`; SIZE_MAX if there is none.
std::size_t AddressSpaceBytesMax() {
  rlimit limit{};
  return getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY ? limit.rlim_cur : SIZE_MAX;
}

// The limit of `ulimit -s` raises the size; that of `ulimit -v` lowers it, so that the stacks take an eighth.
std::size_t StackBytesFor(std::size_t thread_count) {
  const std::size_t share = AddressSpaceBytesMax() / 8 / thread_count / kMebibyte * kMebibyte;
  const std::size_t size = std::clamp(share, kStackBytesMin, kStackBytesDefault);
  rlimit limit{};
  const bool is_limited = getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY;
  return is_limited ? std::max<std::size_t>(size, limit.rlim_cur) : size;
}

void OnMemoryFault(int signal, siginfo_t* info, void* /*context*/) {
  const auto address = reinterpret_cast<std::uintptr_t>(info->si_addr);
  const bool is_fault = info->si_code > 0 && info->si_code != SI_USER && info->si_code != SI_QUEUE;  // not sent
  if (!is_fault || stack_end == 0 || address >= stack_top || address < stack_end - kGuardBytes) {
    // The instruction runs again, and faults again.
    sigaction(signal, signal == SIGBUS ? &earlier_bus_action : &earlier_segmentation_action, nullptr);
    if (!is_fault) std::raise(signal);
    return;
  }
  constexpr std::string_view kMessage =
      "error[evaluation-max-depth]: the stack is used up by a recursion or by a deeply nested value\n"
      "  hint: lower --max-depth to see where, or raise the size of the stack, as with `ulimit -s 1000000`\n";
  trace::io::ExitAtOnce(3, kMessage);
}

void LimitArenas() {
#if defined(__GLIBC__) && !defined(KELPIE_POSIX_FALLBACKS)
  // malloc reserves 64 MiB of address space for the arena of each thread.
  if (const std::size_t limit = AddressSpaceBytesMax(); limit != SIZE_MAX) {
    mallopt(M_ARENA_MAX, static_cast<int>(std::clamp<std::size_t>(limit / (512 * kMebibyte), 1, 256)));
  }
#endif
}

// Returns 0 or an errno value.
int StartThread(pthread_t& thread, std::size_t stack_bytes, void* (*run)(void*), void* argument) {
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setguardsize(&attributes, kGuardBytes);
  int reason = pthread_attr_setstacksize(&attributes, stack_bytes);
  if (reason == 0) reason = pthread_create(&thread, &attributes, run, argument);
  pthread_attr_destroy(&attributes);
  return reason;
}

// Without a call that knows the end, it is estimated: too low by what the thread has used before its first frames.
std::uintptr_t EndOfOwnStack([[maybe_unused]] std::size_t stack_bytes) {
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  pthread_attr_t attributes;
  if (pthread_getattr_np(pthread_self(), &attributes) != 0) return 0;
  void* end = nullptr;
  std::size_t size = 0;
  pthread_attr_getstack(&attributes, &end, &size);
  pthread_attr_destroy(&attributes);
  return reinterpret_cast<std::uintptr_t>(end);
#else
  return stack_top - stack_bytes;
#endif
}

// Of the machine, or of the container that this runs in.
std::uint64_t MemoryOfMachine() {
  static const std::uint64_t container_max = CgroupMemoryBytesMax();
  const long pages = sysconf(_SC_PHYS_PAGES);
  const long page_bytes = sysconf(_SC_PAGESIZE);
  if (pages <= 0 || page_bytes <= 0) return container_max;
  return std::min(container_max, static_cast<std::uint64_t>(pages) * static_cast<std::uint64_t>(page_bytes));
}

}  // namespace

LargeStackThread::LargeStackThread(std::function<void()> body, std::size_t thread_count) {
  static std::once_flag once;
  std::call_once(once, LimitArenas);
  const auto shared_body = std::make_shared<std::function<void()>>(std::move(body));
  int reason = 0;
  for (std::size_t size = StackBytesFor(thread_count) + added_stack_bytes; size >= kStackBytesMin; size /= 2) {
    body_ = [shared_body, size] {
      stack_top = reinterpret_cast<std::uintptr_t>(__builtin_frame_address(0));
      stack_end = EndOfOwnStack(size);
      (*shared_body)();
    };
    reason = StartThread(thread_, size, Run, this);
    if (reason == 0) return;
  }
  throw ThreadStartError(reason);
}

LargeStackThread::~LargeStackThread() { pthread_join(thread_, nullptr); }

void* LargeStackThread::Run(void* self) {
  // The handler of an overflow needs a stack of its own. An allocation could fail here, where nothing catches that.
  std::array<char, std::size_t{64} << 10U> signal_stack{};
  stack_t own{};
  own.ss_sp = signal_stack.data();
  own.ss_size = signal_stack.size();
  stack_t earlier{};
  sigaltstack(&own, &earlier);
  has_large_stack = true;
  own_added_bytes = added_stack_bytes;
  static_cast<LargeStackThread*>(self)->body_();
  sigaltstack(&earlier, nullptr);
  return nullptr;
}

void RunOnLargeStack(const std::function<void()>& body) {
  if (has_large_stack && own_added_bytes == added_stack_bytes) return body();
  std::exception_ptr thrown;
  const auto run = [&] {
    try {
      body();
    } catch (...) {
      thrown = std::current_exception();
    }
  };
  { const LargeStackThread thread(run, 1); }
  if (thrown) std::rethrow_exception(thrown);
}

void AddStackBytes(std::size_t bytes) { added_stack_bytes = std::max(added_stack_bytes.load(), bytes); }

void ExitOnStackOverflow() {
  static std::once_flag once;
  std::call_once(once, [] {
    struct sigaction action {};
    action.sa_sigaction = OnMemoryFault;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    sigaction(SIGSEGV, &action, &earlier_segmentation_action);
    sigaction(SIGBUS, &action, &earlier_bus_action);  // what a guard page raises on macOS
  });
}

std::uint64_t MemoryBytesMax() { return std::min<std::uint64_t>(MemoryOfMachine(), AddressSpaceBytesMax()); }

}  // namespace kelpie::os
