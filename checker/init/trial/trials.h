// Tries drafts: writes them to a temporary folder, and checks a copy of the sample through them.
//
//   Trials trials(inputs, folder);
//   if (trials.Run(with_binding).IsAsGoodAs(trials.Run(draft))) ...
//
// The work is bounded by counts, so the outcomes do not depend on the machine.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/init/trial/check_call.h"
#include "checker/init/trial/draft.h"

namespace kelpie::init {

// Lines are indexes into the sample.
struct Outcome {
  FirstMapping::Verdict verdict = FirstMapping::Verdict::kNotRun;
  std::vector<bool> is_explained = {};
  std::size_t progress = 0;  // the number of explained lines
  std::optional<std::size_t> failed = {};
  std::string reason = {};
  std::set<std::string> taken = {};
  std::size_t hidden_count = 0;
  std::uint64_t ignored_count = 0;
  std::uint64_t points = 0;                 // what the trial cost
  std::optional<std::int64_t> excess = {};  // as in CheckAnswer

  [[nodiscard]] bool conforms() const { return verdict == FirstMapping::Verdict::kConforms; }
  [[nodiscard]] bool is_error() const { return verdict == FirstMapping::Verdict::kError; }
  [[nodiscard]] bool is_violation() const { return verdict == FirstMapping::Verdict::kViolates; }
  [[nodiscard]] bool was_run() const { return verdict != FirstMapping::Verdict::kNotRun; }
  [[nodiscard]] bool Explains(const Line& event) const {
    return event.last < is_explained.size() && is_explained[event.last];
  }
  // Whether it explains as many lines, and has no error or limit that the other lacks.
  [[nodiscard]] bool IsAsGoodAs(const Outcome& other) const;
};

class Trials {
 public:
  Trials(const Inputs& inputs, std::string folder);

  // On the first lines of the sample. It is not run if a constant has no value, or if the budget is spent.
  // It checks no invariant or property, so that no rule is chosen for avoiding their violation.
  [[nodiscard]] Outcome Run(const Draft& draft, std::size_t lines_max = SIZE_MAX);
  // As Run. But if the work ends in the middle of a log in file order, this and all later trials take only half of the
  // lines that were explained.
  [[nodiscard]] Outcome RunOrShorten(const Draft& draft);
  // On other lines, whatever the budget is.
  [[nodiscard]] Outcome RunOn(const Draft& draft, const std::vector<Line>& lines, std::size_t lines_max = SIZE_MAX);
  // On the log itself if the sample has all of it, with more work, whatever the budget is.
  [[nodiscard]] Outcome RunFinal(const Draft& draft);
  // Reads the log itself through the draft, or the sample if the log cannot be read again. Does nothing if a constant
  // has no value.
  void ReadLog(const Draft& draft, const std::function<bool(const MappedLine&)>& visit);
  [[nodiscard]] bool can_read_log_again() const;

  [[nodiscard]] std::uint64_t points_left() const { return points_left_; }
  // Counts the work of writing and comparing a draft with a text of that size.
  void CountDraft(std::size_t text_bytes);
  // Whether the counted work amounts to about five CPU seconds.
  [[nodiscard]] bool is_search_over() const;

 private:
  enum class Purpose : std::uint8_t { kChoice, kEdit, kResult };
  using LineIndex = std::map<std::pair<std::string, std::uint64_t>, std::size_t>;  // by file and line number

  [[nodiscard]] std::string WriteLog(const std::vector<Line>& lines, std::size_t count);
  // Nothing if a constant has no value.
  [[nodiscard]] std::optional<CheckCall> WriteDraft(const Draft& draft, const std::string& log,
                                                    std::size_t lines_max = SIZE_MAX);
  [[nodiscard]] Outcome Check(const Draft& draft, const std::string& log, const LineIndex& index, Purpose purpose);

  const Inputs& inputs_;
  std::string folder_;
  LineIndex copied_;       // of the lines in the folder
  std::string copy_;       // its path, if it holds the first lines of the sample
  std::size_t lines_max_;  // of Run
  std::uint64_t points_left_;
  std::uint64_t effort_us_ = 0;  // an estimate from counts; points leave out the work of loading a draft
  // Once a search over orders was expensive, Run takes lines with vector clocks in the order of the sample. What it
  // accepts then, the check accepts too.
  bool is_one_order_ = false;
  std::map<std::string, Outcome> outcomes_;  // of Run, by the text of the draft
};

}  // namespace kelpie::init
