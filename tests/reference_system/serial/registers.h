// Is a history of registers linearizable? A judge for registers alone, to compare the checker of any specification
// with.
//
//   std::vector<RegisterOperation> history = ..;
//   EXPECT_TRUE(IsLinearizable(history));
//
// Wing and Gong's search (Testing and Verifying Concurrent Objects, 1993) with the memory of Lowe (Testing for
// Linearizability, 2017), key by key. Every operation has returned; all registers begin with 0.
// Cost: exponential in the operations of one key that overlap, at worst.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace kelpie::serial {

struct RegisterOperation {
  enum class Kind : std::uint8_t { kRead, kWrite, kCompareAndSet };
  std::size_t key = 0;
  Kind kind = Kind::kRead;
  std::int64_t value = 0;  // that was found, or written
  std::int64_t old = 0;    // compare and set: what it takes
  bool is_done = false;    // .. and whether that was there
  // Places in one order of all calls and returns.
  std::size_t called = 0;
  std::size_t returned = 0;
};

// Of one key.
class RegisterSearch {
 public:
  explicit RegisterSearch(const std::vector<RegisterOperation>& operations) : operations_(operations) {
    std::vector<std::pair<std::size_t, std::size_t>> order;  // place, entry
    for (std::size_t i = 0; i < operations.size(); ++i) {
      order.emplace_back(operations[i].called, 2 * i);
      order.emplace_back(operations[i].returned, 2 * i + 1);
    }
    std::sort(order.begin(), order.end());
    end_ = order.size();
    next_.resize(end_ + 1);
    before_.resize(end_ + 1);
    std::size_t last = end_;
    for (const auto& [place, entry] : order) {
      next_[last] = entry;
      before_[entry] = last;
      last = entry;
    }
    next_[last] = end_;
    before_[end_] = last;
  }

  bool Run() {
    Configuration now{std::vector<std::uint64_t>(operations_.size() / 64 + 1), 0};
    std::unordered_set<Configuration, Hash> seen;
    std::vector<std::pair<std::size_t, std::int64_t>> taken;  // operation, the value before it
    std::size_t entry = next_[end_];
    while (next_[end_] != end_) {
      const std::size_t i = entry / 2;
      if (entry % 2 == 0) {
        const std::int64_t before = now.value;
        if (Take(operations_[i], now.value)) {
          now.taken[i / 64] ^= std::uint64_t{1} << (i % 64);
          if (seen.insert(now).second) {
            taken.emplace_back(i, before);
            Remove(2 * i);
            Remove(2 * i + 1);
            entry = next_[end_];
            continue;
          }
          now.taken[i / 64] ^= std::uint64_t{1} << (i % 64);
          now.value = before;
        }
        entry = next_[entry];
        continue;
      }
      // It returns and has had no effect: what was taken last was wrong.
      if (taken.empty()) return false;
      const auto [last, value] = taken.back();
      taken.pop_back();
      now.taken[last / 64] ^= std::uint64_t{1} << (last % 64);
      now.value = value;
      PutBack(2 * last + 1);
      PutBack(2 * last);
      entry = next_[2 * last];
    }
    return true;
  }

  // False: it cannot have come to its result with this value in the register.
  static bool Take(const RegisterOperation& operation, std::int64_t& value) {
    switch (operation.kind) {
      case RegisterOperation::Kind::kRead: return value == operation.value;
      case RegisterOperation::Kind::kWrite: value = operation.value; return true;
      case RegisterOperation::Kind::kCompareAndSet:
        if (operation.is_done != (value == operation.old)) return false;
        if (operation.is_done) value = operation.value;
        return true;
    }
    return false;
  }

 private:
  struct Configuration {
    std::vector<std::uint64_t> taken;  // a bit for each operation
    std::int64_t value = 0;
    friend bool operator==(const Configuration&, const Configuration&) = default;
  };
  struct Hash {
    std::size_t operator()(const Configuration& one) const {
      auto hash = static_cast<std::uint64_t>(one.value);
      for (const std::uint64_t bits : one.taken) hash = (hash ^ bits ^ (hash >> 29U)) * 0x9e3779b97f4a7c15U;
      return hash;
    }
  };

  void Remove(std::size_t entry) {
    next_[before_[entry]] = next_[entry];
    before_[next_[entry]] = before_[entry];
  }
  void PutBack(std::size_t entry) {
    next_[before_[entry]] = entry;
    before_[next_[entry]] = entry;
  }

  const std::vector<RegisterOperation>& operations_;
  std::size_t end_ = 0;  // stands in front of the first entry, and behind the last one
  // By entry: 2i is the call of operation i, 2i + 1 its return.
  std::vector<std::size_t> next_;
  std::vector<std::size_t> before_;
};

[[nodiscard]] inline bool IsLinearizable(const std::vector<RegisterOperation>& history) {
  std::map<std::size_t, std::vector<RegisterOperation>> by_key;
  for (const RegisterOperation& operation : history) by_key[operation.key].push_back(operation);
  return std::all_of(by_key.begin(), by_key.end(), [](const auto& one) { return RegisterSearch(one.second).Run(); });
}

}  // namespace kelpie::serial
