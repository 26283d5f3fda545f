// Writes the actions and the next-state relation of a system, choosing a rewrite at every step.
//
//   ActionWriter writer(system, draft);
//   const std::string text = writer.WriteActions(spelling) + writer.WriteNext(spelling, "", "");
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tests/semantics/oracle/generator/draft.h"
#include "tests/semantics/oracle/generator/system.h"

namespace kelpie::oracle {

// The constant-level and higher-order operators that the written text uses.
[[nodiscard]] std::string HelperDefinitions();

class ActionWriter {
 public:
  ActionWriter(const System& system, Draft& draft);

  // The definitions of the actions. Call it first, and once.
  [[nodiscard]] std::string WriteActions(const Spelling& spelling);
  // The definition of Next and of what it needs. An action is applied as `call_prefix` + its name, and a trace claims
  // the operators defined here as `claim_prefix` + their names.
  [[nodiscard]] std::string WriteNext(const Spelling& spelling, const std::string& call_prefix,
                                      const std::string& claim_prefix);

  [[nodiscard]] const std::map<std::string, ActionNames>& names() const { return names_; }

 private:
  using Body = std::function<std::string(const Spelling&)>;
  using Actions = std::vector<const Action*>;

  std::string Quantify(const std::vector<Binder>& binders, const Spelling& spelling, bool is_closed, const Body& body,
                       std::set<std::string>& visible);
  std::string QuantifyVisibly(const std::string& style, const std::vector<Binder>& binders, const Spelling& spelling,
                              const std::string& body);
  std::string ClockStep(const Actions& actions, const Spelling& spelling);
  std::string Conjoin(const std::string& action, const std::string& clock);
  std::string Unchanged(const std::vector<std::string>& variables);
  std::string WriteBranch(const Action& action, const Branch& branch, const Spelling& spelling, bool has_clock);
  std::string Wrap(const std::string& call, const Spelling& spelling);
  std::string Call(const Action& action, const Spelling& spelling);
  std::string Disjunct(const Action& action, const Spelling& spelling, bool is_in_process);
  std::string Group(const Actions& actions, const std::string& name, const std::string& text, bool is_in_process);
  std::vector<std::string> Disjuncts(const Actions& actions, const Spelling& spelling, bool is_in_process);

  const System& system_;
  Draft& draft_;
  std::map<std::string, std::string> clock_places_;  // by action: where its step of the clock stands
  std::map<std::string, ActionNames> names_;
  std::string definitions_;  // written so far, and not yet returned
  std::string call_prefix_;
  std::string claim_prefix_;
  bool is_in_next_ = false;
  std::map<std::string, std::string> clock_steps_;  // in Next, by action
};

}  // namespace kelpie::oracle
