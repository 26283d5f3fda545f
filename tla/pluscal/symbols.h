// The variables, labels and routines of an algorithm, and their names in TLA+, which has one scope for them all.
//
//   const Symbols symbols(algorithm);
//   const Variable* x = symbols.FindVariable("x", &process);   // x->name may be "x_"
#pragma once

#include <map>
#include <utility>

#include "tla/pluscal/algorithm.h"

namespace kelpie::pluscal {

struct Variable {
  std::string name;
  const Declaration* declaration = nullptr;  // null for `pc` and `stack`
  const Routine* owner = nullptr;
  bool is_per_process = false;  // a function of `self`
};

class Symbols {
 public:
  // Throws a Rejection for a name that is reserved or declared twice. Requires: the labels are complete.
  explicit Symbols(const Algorithm& algorithm);

  // In the order of their declaration in TLA+, so that pointers to them sort in that order.
  [[nodiscard]] const std::vector<Variable>& variables() const { return variables_; }
  // Null if every process is one step in an endless loop.
  [[nodiscard]] const Variable* pc() const { return FindVariable("pc", nullptr); }
  // Requires: the algorithm has a procedure.
  [[nodiscard]] const Variable& stack() const { return *FindVariable("stack", nullptr); }

  // The variable of `scope`, else the global one, else that of another routine; else null.
  [[nodiscard]] const Variable* FindVariable(std::string_view name, const Routine* scope) const;
  // Throws a Rejection if `scope` has no such label.
  [[nodiscard]] std::string LabelName(const Name& label, const Routine& scope) const;
  [[nodiscard]] std::string FirstLabel(const Routine& routine) const {
    return LabelName(routine.body.front().label, routine);
  }
  [[nodiscard]] const std::string& RoutineName(const Routine& routine) const { return routines_.at(&routine); }

 private:
  void Declare(Variable variable);
  void DeclareMembers(const Routine& routine, bool has_processes);
  void Disambiguate(const Algorithm& algorithm);

  std::vector<Variable> variables_;
  std::map<std::string, std::vector<std::size_t>, std::less<>> by_written_name_;
  std::map<std::pair<const Routine*, std::string>, std::string> labels_;
  std::map<const Routine*, std::string> routines_;
};

}  // namespace kelpie::pluscal
