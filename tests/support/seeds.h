// The seeds on which a law is tested: fixed ones by default, and new ones for a time at night.
//
//   test::Seeds seeds(1, 300);
//   for (const std::uint64_t seed : seeds) violations += Compare(RandomCase(seed));
//   if (seeds.are_fixed()) EXPECT_GT(violations, 50);
//
// The environment chooses other seeds:
//   KELPIE_SEED     the first seed; alone, it selects that one seed
//   KELPIE_CASES    the number of seeds
//   KELPIE_SECONDS  further seeds follow until the loop and its child processes have used this CPU time
//
// The loop ends at the first seed that fails, and prints the command that repeats it. With KELPIE_SECONDS, it also
// prints that command if a seed crashes or hangs.
#pragma once

#include <cstdint>
#include <iterator>
#include <optional>

namespace kelpie::test {

class Seeds {
 public:
  class Iterator {
   public:
    explicit Iterator(Seeds& seeds) : seeds_(&seeds) {}
    std::uint64_t operator*() const { return seeds_->current(); }
    void operator++() { seeds_->Advance(); }
    bool operator==(std::default_sentinel_t /*end*/) const { return seeds_->has_ended_; }

   private:
    Seeds* seeds_;
  };

  // Requires: a test is running, and count > 0. Throws std::invalid_argument if a variable has no valid number.
  Seeds(std::uint64_t first, std::uint64_t count);
  Seeds(const Seeds&) = delete;
  Seeds& operator=(const Seeds&) = delete;
  ~Seeds();

  // Requires: it is called once.
  [[nodiscard]] Iterator begin();
  [[nodiscard]] static std::default_sentinel_t end() { return {}; }

  // The number of seeds that the loop has begun.
  [[nodiscard]] std::uint64_t count() const { return count_; }
  // Whether these are the seeds that the test names. Only for them is it known which cases occur.
  [[nodiscard]] bool are_fixed() const { return are_fixed_; }

 private:
  [[nodiscard]] std::uint64_t current() const { return first_ + count_ - 1; }
  [[nodiscard]] bool HasFailed() const;
  void Advance();
  void End(bool has_failed);

  std::uint64_t first_;
  std::uint64_t count_max_;
  std::optional<double> cpu_seconds_end_;
  bool are_fixed_;
  int earlier_failure_count_ = 0;
  std::uint64_t count_ = 0;
  bool has_ended_ = true;
};

}  // namespace kelpie::test
