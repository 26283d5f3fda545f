// What init knows of the specification and the log, and a mapping that it is working on.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/init/proposal/pairing.h"
#include "checker/init/spec/model_file.h"
#include "checker/init/spec/variables.h"

namespace kelpie::init {

// Does not change while drafts are tried.
struct Inputs {
  InitOptions options;
  LoadedModel model;
  LogSample sample;
  std::vector<Action> actions = {};
  std::vector<Variable> variables = {};
  EnvelopeProposal envelope = {};
  std::vector<ChangeList> change_lists = {};
  std::vector<Kinds> divisions = {};

  [[nodiscard]] const program::Program& program() const { return *model.program; }
  [[nodiscard]] const resolve::ResolvedSpec& spec() const { return *model.program->spec; }
};

// The first value of a variable under all its keys, as TLA+ text.
struct StartValue {
  std::string common;
  std::map<std::string, std::string> by_key = {};  // the exceptions
};

// Points into the inputs.
struct Draft {
  const Kinds* kinds = nullptr;
  std::vector<Rule> rules;                         // one for each kind, in the same order
  std::map<std::string, int> hidden = {};          // how often these actions may happen between two lines
  bool hides_labels = false;                       // so may each local label that no rule names, once
  std::map<std::uint32_t, StartValue> start = {};  // by slot
  std::map<std::string, ConstantProposal> fitted_constants = {};  // values that the logged state needs
  std::set<std::string> logged_constants = {};                    // these come from the log that is checked
  bool ignores_clock = false;
  bool names_model_values = false;            // see ProposeConstants
  std::set<std::string> kept_constants = {};  // these keep the model's value, whatever the log shows
  std::vector<std::string> notes = {};        // a sentence for each decision that the rules do not show
  std::string end_condition = {};             // see EndCondition; empty in a trial
  // The disjuncts of IgnoredLines, in a mapping for which any other line is an error. Absent in a trial.
  std::optional<std::vector<std::string>> ignored = {};
  bool is_outline = false;  // no rules were found (result/outline.h)
};

// The rule whose kind has a line of the sample.
[[nodiscard]] std::optional<std::size_t> RuleOfLine(const Inputs& inputs, const Draft& draft,
                                                    std::optional<std::size_t> line);

// The index in the sample of a kind's first line.
[[nodiscard]] std::size_t FirstLineOf(const Inputs& inputs, const Kind& kind);

// The leaf actions that the active rules name.
[[nodiscard]] std::set<std::string> NamedLeaves(const Draft& draft);

// Whether the rule is active, and its kind resembles the name of its action.
[[nodiscard]] bool HasSimilarName(const Rule& rule);
[[nodiscard]] std::ptrdiff_t SimilarNameCount(const Draft& draft);

// Whether the action is a label of an algorithm: it changes `pc`, and has its own name as a string.
[[nodiscard]] bool IsLabel(const Inputs& inputs, const Action& action);

// Whether it is a label that changes no variable that processes share.
[[nodiscard]] bool IsLocalLabel(const Inputs& inputs, const Action& action);

// The record Hidden. It has no action that a rule names.
[[nodiscard]] std::map<std::string, int> HiddenActionsOf(const Inputs& inputs, const Draft& draft);

// The constants that get another value than the model gives them, or come from the log.
[[nodiscard]] std::vector<ConstantProposal> ConstantsOf(const Inputs& inputs, const Draft& draft);

// The condition for the lines that may mark the end of a process: each log ends with them, they occur nowhere else, and
// they are no steps. Empty if there are none, or if the specification has no liveness property that an end decides.
[[nodiscard]] std::string EndCondition(const Inputs& inputs, const Draft& draft);

[[nodiscard]] inline const Order& OrderOf(const Inputs& inputs, const Draft& draft) {
  const EnvelopeProposal& envelope = inputs.envelope;
  return draft.ignores_clock && envelope.without_clock ? *envelope.without_clock : envelope.order;
}

}  // namespace kelpie::init
