#include "tests/support/seeds.h"

#include <gtest/gtest.h>
#include <sys/resource.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <stdexcept>
#include <string>
#include <string_view>

namespace kelpie::test {

namespace {

constexpr unsigned kSeedSecondsMax = 600;  // a seed takes seconds at most, so this is a hang
constexpr std::array kFatalSignals = {SIGABRT, SIGALRM, SIGBUS, SIGFPE, SIGILL, SIGSEGV};

std::string replay_line;  // of the current seed; a signal handler reads it

std::optional<std::uint64_t> NumberIn(const std::string& variable, std::uint64_t min) {
  const char* const value = std::getenv(variable.c_str());
  if (value == nullptr) return std::nullopt;
  const std::string_view text = value;
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
  if (error == std::errc() && end == text.end() && number >= min) return number;
  throw std::invalid_argument(variable + " is '" + value + "'; set it to a number of at least " + std::to_string(min));
}

double CpuSeconds() {
  double seconds = 0;
  for (const auto whose : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage usage{};
    getrusage(whose, &usage);
    for (const timeval& time : {usage.ru_utime, usage.ru_stime})
      seconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  }
  return seconds;
}

const testing::TestInfo& CurrentTest() { return *testing::UnitTest::GetInstance()->current_test_info(); }

int FailureCount() {
  const testing::TestResult& result = *CurrentTest().result();
  int count = 0;
  for (int i = 0; i < result.total_part_count(); ++i) count += result.GetTestPartResult(i).failed() ? 1 : 0;
  return count;
}

void PrintReplayAndEnd(int signal) {
  [[maybe_unused]] const ssize_t written = write(STDOUT_FILENO, replay_line.data(), replay_line.size());
  (void)std::signal(signal, SIG_DFL);
  (void)std::raise(signal);
}

}  // namespace

Seeds::Seeds(std::uint64_t first, std::uint64_t count) {
  const std::optional<std::uint64_t> seed = NumberIn("KELPIE_SEED", 0);
  const std::optional<std::uint64_t> cases = NumberIn("KELPIE_CASES", 1);
  const std::optional<std::uint64_t> seconds = NumberIn("KELPIE_SECONDS", 1);
  first_ = seed.value_or(first);
  count_max_ = cases.value_or(seconds ? UINT64_MAX : seed ? 1 : count);
  if (seconds) cpu_seconds_end_ = CpuSeconds() + static_cast<double>(*seconds);
  are_fixed_ = !seed && !cases && !seconds;
}

Seeds::~Seeds() {
  if (!has_ended_) End(HasFailed() || std::uncaught_exceptions() > 0);
}

Seeds::Iterator Seeds::begin() {
  earlier_failure_count_ = FailureCount();
  has_ended_ = false;
  if (cpu_seconds_end_) {
    for (const int signal : kFatalSignals) (void)std::signal(signal, PrintReplayAndEnd);
  }
  Advance();
  return Iterator(*this);
}

bool Seeds::HasFailed() const { return FailureCount() > earlier_failure_count_; }

void Seeds::Advance() {
  const bool is_out_of_time = count_ > 0 && cpu_seconds_end_ && CpuSeconds() >= *cpu_seconds_end_;
  if (HasFailed() || count_ == count_max_ || is_out_of_time) return End(HasFailed());
  ++count_;
  if (cpu_seconds_end_) alarm(kSeedSecondsMax);
  replay_line = "replay: KELPIE_SEED=" + std::to_string(current()) + " " + program_invocation_name +
                " --gtest_filter=" + CurrentTest().test_suite_name() + "." + CurrentTest().name() + "\n";
}

void Seeds::End(bool has_failed) {
  has_ended_ = true;
  if (cpu_seconds_end_) alarm(0);
  std::cout << "  seeds " << first_ << " to " << current() << "\n" << (has_failed ? replay_line : "") << std::flush;
  replay_line.clear();
}

}  // namespace kelpie::test
