// Counts what the runs of all adapters have sent and got, and collects what their answers left unchecked.
//
//   tally.NoteAnswer(call, event);
//   tally.Report(result, all.result);
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/drive/run/input_source.h"

namespace kelpie::drive {

class Tally {
 public:
  // `has_mapping`: the fields of answers are not the outputs of actions.
  Tally(const InputLister& lister, bool has_mapping);

  void NoteAnswer(const Call& call, const trace::Event& answer);
  void NoteRound(const std::vector<Call>& calls);
  void NoteOverlaps(const std::vector<trace::Event>& events);
  void NoteIdle() { has_idle_ = true; }
  void NoteDoubt(trace::DoubtKind kind, std::string message) { doubts_.emplace(kind, std::move(message)); }

  // By action of the hello.
  [[nodiscard]] const std::vector<InputCounts>& counts() const { return counts_; }
  void Report(DriveResult& result, refine::CheckResult& all) const;

 private:
  struct OutputCount {
    std::uint64_t given = 0;
    std::uint64_t shown_otherwise = 0;  // answers without it that show the state
  };

  void NoteOutputs(std::uint32_t action, const trace::Claim& step);

  bool has_mapping_;
  bool has_idle_ = false;
  std::vector<InputCounts> counts_;
  std::vector<std::map<std::string, OutputCount>> outputs_;  // by action
  std::uint64_t round_count_ = 0;
  std::map<std::pair<std::string, std::string>, std::uint64_t> overlaps_;
  std::set<std::pair<trace::DoubtKind, std::string>> doubts_;
};

// Of an input that was sent although no guard forbade it, and that never took effect.
[[nodiscard]] trace::Doubt UnusedInputDoubt(const InputCounts& counts);

}  // namespace kelpie::drive
