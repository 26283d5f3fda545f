// The mapping of a witness: whether the states that the witness gives for a line satisfy one of the line's branches.
//
//   mapping.Open(line, before);
//   mapping.Extend(after);                      // for each step of the line
//   if (auto refusal = mapping.Close()) ...
//
// The branches are evaluated as `check` evaluates them, but every state is given. Whether two states are a step of Next
// is checked apart from that, by checker/recheck.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/spec_side.h"
#include "checker/refine/stepper.h"

namespace kelpie::driver {

class WitnessMapping {
 public:
  struct Line {
    std::optional<observe::ObservedStep> branches;        // absent: no rule takes the line
    std::shared_ptr<const observe::ObservedStep> hidden;  // HiddenStep before it
  };

  // `side` outlives the object. Requires: it has a mapping.
  explicit WitnessMapping(SpecSide& side);

  // NOLINTNEXTLINE(readability-make-member-function-const): the caller changes the mapper, which this class owns.
  [[nodiscard]] EventMapper& mapper() { return *side_.mapper; }

  // If a rule takes the event, it keeps no claim; otherwise those that are read by name. Returns an error, or nothing.
  [[nodiscard]] std::optional<std::string> Translate(trace::Event& event, const refine::EventReference& where,
                                                     Line& line);

  // The following return a refusal, or nothing.
  // Whether LogInit, if it is defined, allows the state.
  [[nodiscard]] std::optional<std::string> Begin(const eval::State& state) const;
  [[nodiscard]] bool is_start_assumed() const;
  // `name`: of the event, for a refusal. `line` outlives the call of Close.
  void Open(const Line& line, std::string name, const eval::State& before);
  [[nodiscard]] bool IsOpen(const Line& line) const { return open_ == &line; }
  void Extend(const eval::State& after) { path_.push_back(after); }
  [[nodiscard]] std::optional<std::string> Close();
  // Of a step that no rule describes.
  [[nodiscard]] std::optional<std::string> KeepsOwnVariables(const eval::State& before, const eval::State& after) const;
  void NoteHidden(const eval::State& before, const eval::State& after) { hidden_.push_back({before, after}); }
  // The hidden steps since the last call, by HiddenStep for the line after them; null: there is none.
  [[nodiscard]] std::optional<std::string> CheckHidden(const Line* next);

 private:
  // Empty: a branch leads along the states. Otherwise the end of a refusal.
  std::string Follow(const observe::ObservedStep& branches, const std::vector<eval::State>& path);

  SpecSide& side_;
  refine::Stepper stepper_;
  const Line* open_ = nullptr;
  std::string open_name_;
  std::vector<eval::State> path_;
  std::vector<std::vector<eval::State>> hidden_;
};

}  // namespace kelpie::driver
