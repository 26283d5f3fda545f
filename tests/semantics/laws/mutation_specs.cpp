// Specifications with one fault, and the shortest trace that tells them from the whole ones.
#include <algorithm>
#include <map>

#include "checker/report/json/json_value.h"
#include "tests/semantics/laws/mutations.h"

namespace kelpie::laws {

namespace {

using resolve::Expr;
using resolve::ExprKind;

std::string Replaced(const LawSpec& spec, const tla::Span& span, const std::string& text) {
  std::string module = spec.text.module;
  const std::string_view old = spec.sources->TextOf(span);
  const std::size_t at = static_cast<std::size_t>(old.data() - spec.sources->text(span.file).data());
  return module.replace(at, old.size(), text);
}

// "sold = 0": of a variable whose value needs no module to be written.
std::string SomethingInitial(const LawSpec& spec) {
  eval::Evaluator evaluator(spec.program, {}, {});
  std::string text = "TRUE";
  (void)evaluator.InitialStates([&](const eval::State& state) {
    for (std::size_t slot = 0; slot < state.size(); ++slot) {
      const eval::Value& value = state[slot];
      const bool is_plain = value.is_int() || value.is_bool() || value.kind() == eval::ValueKind::kString ||
                            ((value.is_set() || value.is_sequence()) && value.size() == 0);
      if (is_plain) text = spec.program->spec->variables[slot].name + " = " + eval::ToString(value);
    }
    return false;
  });
  return text;
}

// The states of a specification as far as both have them, and the first step that only one has.
class Difference {
 public:
  Difference(const LawSpec& whole, const LawSpec& faulty)
      : spec_(whole), a_(whole.program, {}, {}), b_(faulty.program, {}, {}) {}

  std::optional<Separation> Find(std::size_t states_max) {
    (void)a_.InitialStates([&](const eval::State& state) {
      Add(state, SIZE_MAX, {});
      return true;
    });
    for (std::size_t i = 0; i < found_.size() && i < states_max; ++i) {
      const Steps here = StepsFrom(a_, found_[i].state);
      const Steps there = StepsFrom(b_, found_[i].state);
      if (has_erred_) return std::nullopt;  // Head(<<>>) without its guard is no step, and no refusal
      for (const auto& [key, step] : here) {
        if (!there.contains(key)) return Separation{BehaviorTo(i, step), true};
      }
      for (const auto& [key, step] : there) {
        if (!here.contains(key)) return Separation{BehaviorTo(i, step), false};
      }
      for (const auto& [key, step] : here) Add(step.state, i, step.step);
    }
    return std::nullopt;
  }

 private:
  struct Found {
    eval::State state;
    std::size_t before = SIZE_MAX;
    BehaviorStep step;
  };
  using Steps = std::map<std::string, Found>;

  std::string TextOf(const eval::State& state) const {
    std::string text;
    for (const eval::Value& value : state) text += eval::ToString(value) + "\n";
    return text;
  }

  void Add(const eval::State& state, std::size_t before, BehaviorStep step) {
    if (known_.emplace(TextOf(state), found_.size()).second) found_.push_back({state, before, std::move(step)});
  }

  Steps StepsFrom(eval::Evaluator& evaluator, const eval::State& state) {
    Steps steps;
    const eval::Status status = evaluator.Successors(state, {}, [&](const eval::Successor& next) {
      const eval::Result<bool> kept = Keeps(evaluator, &state, next.state);
      if (!kept.ok() || !kept.value()) return true;
      BehaviorStep step;
      step.action = evaluator.program().spec->definition(next.definition).name;
      step.args = Json::object();
      for (const auto& [name, value] : next.action().arguments) step.args[name] = report::ToItf(value);
      steps.emplace(step.action + step.args.dump() + TextOf(next.state), Found{next.state, SIZE_MAX, step});
      return true;
    });
    has_erred_ = has_erred_ || status.has_value();
    return steps;
  }

  Behavior BehaviorTo(std::size_t at, const Found& last) const {
    Behavior behavior;
    behavior.states.push_back(Written(*spec_.program, last.state));
    behavior.steps.push_back(last.step);
    for (; at != SIZE_MAX; at = found_[at].before) {
      behavior.states.push_back(Written(*spec_.program, found_[at].state));
      if (found_[at].before != SIZE_MAX) behavior.steps.push_back(found_[at].step);
    }
    std::reverse(behavior.states.begin(), behavior.states.end());
    std::reverse(behavior.steps.begin(), behavior.steps.end());
    return behavior;
  }

  const LawSpec& spec_;
  eval::Evaluator a_;
  eval::Evaluator b_;
  std::map<std::string, std::size_t> known_;
  std::vector<Found> found_;
  bool has_erred_ = false;
};

}  // namespace

std::vector<SpecFault> SpecFaults(const LawSpec& spec) {
  const program::Program& program = *spec.program;
  std::vector<SpecFault> faults;
  const auto add = [&](const char* kind, const Expr& conjunct, const std::string& text) {
    SpecText faulty = spec.text;
    faulty.module = Replaced(spec, conjunct.span, text);
    faults.push_back({kind, std::string(spec.sources->TextOf(conjunct.span)), std::move(faulty)});
  };
  for (const auto& action : program.actions) {
    const Expr& body = program.expr(program.Body(action.definition));
    if (!action.is_leaf || body.kind != ExprKind::kAnd) continue;
    for (const resolve::ExprId id : body.operands) {
      const Expr& conjunct = program.expr(id);
      if (conjunct.level < resolve::Level::kAction) {
        add("weakened guard", conjunct, "TRUE");
        const std::string guard(spec.sources->TextOf(conjunct.span));
        // Beside what it says: one variable is still what it was in the beginning.
        if (guard.find('\n') == std::string::npos) add("strengthened guard", conjunct, "((" + guard + ") /\\ AsBegun)");
      }
      const bool is_effect = conjunct.kind == ExprKind::kBuiltin && conjunct.operands.size() == 2 &&
                             program.expr(conjunct.operands[0]).kind == ExprKind::kPrime;
      if (!is_effect || conjunct.builtin != resolve::Builtin::kEqual) continue;
      const std::string primed(spec.sources->TextOf(program.expr(conjunct.operands[0]).span));
      add("changed effect", conjunct, primed + " = " + primed.substr(0, primed.find('\'')));
    }
  }
  const std::string begun = "\nAsBegun == " + SomethingInitial(spec);
  for (SpecFault& fault : faults) {
    if (fault.kind == "strengthened guard")
      fault.spec.module.insert(fault.spec.module.find("\nInit ==") + 1, begun + "\n");
  }
  return faults;
}

std::optional<Separation> FindDifference(const LawSpec& whole, const LawSpec& faulty, std::size_t states_max) {
  return Difference(whole, faulty).Find(states_max);
}

}  // namespace kelpie::laws
