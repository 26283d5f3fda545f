// What the steps of a group do to a state, each answer in one piece of memory.
//
//   StepAnswers answers;
//   std::uint32_t place = answers.Add(draft);       // takes its parts
//   StepAnswer& answer = answers.at(place);         // where it stays until Clear
//
// Almost every state is asked for an answer that lies anywhere in memory: what tells a small one is in one or two lines
// of the processor's cache. Memory: 16 bytes an answer, 8 a step, 20 a change, 48 a part. Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "checker/eval/action/reads.h"
#include "checker/explore/cache/predicate_memo.h"
#include "tla/resolve/resolved_module.h"

namespace kelpie::explore {

// The value at a key becomes another one, or an element is put in or taken out.
struct StepPart {
  eval::Reads::PartKind kind = eval::Reads::PartKind::kAt;
  std::uint32_t hint = 0;  // where the key was found
  eval::Value key;         // kAt
  eval::Value value;       // or the element
  std::uint64_t term = 0;  // eval::Value::TermOf; 0: not asked for yet
  // What stood at the key when the part was used last, and its term: most often it is read, and the same.
  std::uint64_t old_identity = 0;
  eval::ValueKind old_kind = eval::ValueKind::kUnset;
  std::uint64_t old_term = 0;
};

// A variable gets a value, or parts of what it has are changed, one after the other. Each variable once in a step.
struct StepChange {
  std::uint32_t slot = 0;
  std::uint32_t number = kNoNumber;  // is_whole: of the value, when it is known; else this change's own
  std::uint32_t part_begin = 0;      // in StepAnswer::parts; of a whole value without a number one, which holds it
  std::uint32_t part_end = 0;
  bool is_whole = true;
};

struct AnsweredStep {
  resolve::DefinitionId definition;
  std::uint32_t change_end = 0;  // its changes are those before, behind the step before
};

class alignas(8) StepAnswer {
 public:
  [[nodiscard]] std::span<StepPart> parts() { return {reinterpret_cast<StepPart*>(this + 1), part_count_}; }
  [[nodiscard]] std::span<AnsweredStep> steps() {
    return {reinterpret_cast<AnsweredStep*>(parts().data() + part_count_), step_count_};
  }
  [[nodiscard]] std::span<StepChange> changes() {
    return {reinterpret_cast<StepChange*>(steps().data() + step_count_), change_count_};
  }
  // Else each change gives a variable a value that has its number.
  [[nodiscard]] bool has_parts() const { return part_count_ > 0; }
  [[nodiscard]] std::span<StepPart> PartsOf(const StepChange& change) {
    return parts().subspan(change.part_begin, change.part_end - change.part_begin);
  }

 private:
  friend class StepAnswers;
  std::uint32_t step_count_ = 0;
  std::uint32_t change_count_ = 0;
  std::uint32_t part_count_ = 0;
};

class StepAnswers {
 public:
  // An answer that is being put together.
  struct Draft {
    std::vector<AnsweredStep> steps;
    std::vector<StepChange> changes;
    std::vector<StepPart> parts;
    void Clear() {
      steps.clear();
      changes.clear();
      parts.clear();
    }
  };

  StepAnswers() = default;
  ~StepAnswers() { Clear(); }
  StepAnswers(const StepAnswers&) = delete;
  StepAnswers& operator=(const StepAnswers&) = delete;

  // Less than 2^31.
  [[nodiscard]] std::uint32_t Add(Draft& draft);
  [[nodiscard]] StepAnswer& at(std::uint32_t place) const {
    return *reinterpret_cast<StepAnswer*>(blocks_[place >> kUnitBits].get() +
                                          (place & ((1U << kUnitBits) - 1)) * kUnitBytes);
  }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  void Clear();

 private:
  static constexpr std::size_t kUnitBytes = 16;
  static constexpr int kUnitBits = 12;  // a block has at most so many units, or one answer
  static constexpr std::size_t kFirstBlockUnits = 64;

  std::vector<std::unique_ptr<std::byte[]>> blocks_;
  std::size_t used_units_ = 0;  // of the last block
  std::size_t block_units_ = 0;
  std::size_t bytes_ = 0;                  // of all blocks
  std::vector<std::uint32_t> with_parts_;  // answers
};

}  // namespace kelpie::explore
