// What init knows of the specification and the log, and a mapping that it is working on.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/init/model_file.h"
#include "checker/init/pairing.h"
#include "checker/init/variables.h"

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
  Kinds kinds = {};

  [[nodiscard]] const program::Program& program() const { return *model.program; }
  [[nodiscard]] const resolve::ResolvedSpec& spec() const { return *model.program->spec; }
};

// Points into the inputs.
struct Draft {
  std::vector<Rule> rules;               // one for each kind, in the same order
  std::vector<std::string> hidden = {};  // actions that may happen once between two lines
  bool ignores_clock = false;
  bool names_model_values = false;            // see ProposeConstants
  std::set<std::string> kept_constants = {};  // these keep the model's value, whatever the log shows
  std::vector<std::string> notes = {};        // a sentence for each decision that the rules do not show
  // The disjuncts of IgnoredLines, in a mapping for which any other line is an error. Absent in a trial.
  std::optional<std::vector<std::string>> ignored = {};
};

[[nodiscard]] inline const Order& OrderOf(const Inputs& inputs, const Draft& draft) {
  const EnvelopeProposal& envelope = inputs.envelope;
  return draft.ignores_clock && envelope.without_clock ? *envelope.without_clock : envelope.order;
}

}  // namespace kelpie::init
