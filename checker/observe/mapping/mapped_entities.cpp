#include "checker/observe/mapping/mapped_entities.h"

#include <algorithm>
#include <array>
#include <utility>

#include "checker/observe/event_value.h"
#include "checker/observe/mapping/branch_plan.h"
#include "checker/observe/mapping/log_init.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "checker/observe/mapping/predicate_import.h"
#include "checker/program/formula_parts.h"
#include "checker/value/value_order.h"

namespace kelpie::observe {

namespace {

bool IsAllEntities(const eval::Value& key) {
  return key.is_sequence() && key.size() == 2 && KeyText(key.item(0)) == "Kelpie" &&
         KeyText(key.item(1)) == "AllEntities";
}

// Whether some comparison in the formula sets an upper bound to the number or the time of the line.
bool BoundsLine(MappedStates& states, ExprId formula) {
  using resolve::Builtin;
  const Program& module = states.module();
  const auto reads_position = [&](ExprId side) {
    const std::vector<bool> read = program::VariablesRead(module, side);
    return std::ranges::any_of(std::array{"Kelpie!LineNumber", "Kelpie!LineTime"}, [&](const char* name) {
      const std::optional<resolve::VariableId> variable = module.spec->FindVariable(name);
      return variable && read[variable->index];
    });
  };
  return std::ranges::any_of(program::MentionedExprs(module, {formula}), [&](ExprId id) {
    const resolve::Expr& e = module.expr(id);
    if (e.kind != resolve::ExprKind::kBuiltin || e.operands.size() != 2 || !states.uses().IsOwnText(e.span))
      return false;
    const bool is_reversed = e.builtin == Builtin::kGreater || e.builtin == Builtin::kGreaterEqual;
    const bool is_bound = is_reversed || e.builtin == Builtin::kLess || e.builtin == Builtin::kLessEqual ||
                          e.builtin == Builtin::kEqual || e.builtin == Builtin::kIn;
    return is_bound && states.uses().Of(id).is_of_event() && reads_position(e.operands[is_reversed ? 1 : 0]) &&
           !reads_position(e.operands[is_reversed ? 0 : 1]);
  });
}

}  // namespace

bool DeclaresEntities(const resolve::ResolvedSpec& module) {
  const auto own = [&](std::string_view name) {
    const auto id = module.FindDefinition(name);
    return id && module.definition(*id).module == module.name ? id : std::nullopt;
  };
  const auto entities = own("Entities");
  if (!entities) return false;
  bool is_applied = false;
  for (const resolve::Expr& e : module.exprs) {
    if (!e.definition.is_valid()) continue;
    if (module.definition(e.definition).module == "KelpieEntities") return true;
    is_applied = is_applied || e.definition == *entities;
  }
  const resolve::Definition& definition = module.definition(*entities);
  return own("EntityStart") || own("EntityDone") ||
         (!is_applied && definition.parameters.empty() &&
          (definition.level == resolve::Level::kState || own("EntityTick")));
}

std::string KeyText(const eval::Value& key) { return key.is_name() ? key.symbol().text() : eval::ToString(key); }

MappedEntities::MappedEntities(MappedStates& states, EventConversion& conversion, const eval::ConstantValues& constants,
                               eval::State& frame, tla::Diagnostics& diagnostics)
    : states_(states), conversion_(conversion), constants_(constants), frame_(frame) {
  const Program& module = states.module();
  const auto fail = [&](const resolve::Definition& definition, const std::string& fault, std::string rule) {
    diagnostics.Add(tla::DiagnosticKind::kLevel, definition.name_span,
                    {.found = definition.name + " " + fault, .expected = std::move(rule)});
  };
  const auto predicate = [&](std::string_view name) {
    const resolve::Definition* const definition = OptionalDefinition(module, name);
    if (definition == nullptr) return ExprId();
    if (definition->parameters.empty() && definition->level <= resolve::Level::kState) return definition->body;
    fail(*definition, "is no predicate about one state", "write it without parameters and primes");
    return ExprId();
  };
  const resolve::Definition& keys = *OptionalDefinition(module, "Entities");
  this_entity_ = module.spec->FindVariable(kThisEntityVariable);
  if (!keys.parameters.empty() || !states.uses().Of(keys.body).is_of_event() ||
      (this_entity_ && program::VariablesRead(module, keys.body)[this_entity_->index])) {
    fail(keys, "depends on more than `event`", "it is the set of the line's keys, such as {event.order}");
    return;
  }
  keys_ = keys.body;
  FindPlainFields();
  if (plain_fields_.empty()) conversion.AddCondition(keys_);
  SetThisEntity();
  tick_ = FindEntityTick(states, diagnostics);
  if (tick_ && tick_->time.is_valid()) conversion.AddFormula(tick_->body);
  done_ = predicate("EntityDone");
  does_done_read_line_ = has_done() && states.uses().Of(done_).reads_event;
  if (does_done_read_line_) conversion.AddFormula(done_);
  const ExprId start = predicate("EntityStart");
  if (!start.is_valid()) return;
  for (const ExprId conjunct : program::ConjunctsOf(module, start)) {
    const Uses& uses = states.uses().Of(conjunct);
    if (uses.reads_event) conversion.AddFormula(conjunct);
    (uses.is_of_event() ? start_conditions_ : start_conjuncts_).push_back(conjunct);
    do_starts_vary_ = do_starts_vary_ || (uses.reads_event && !uses.is_of_event());
  }
  if (!has_start()) {
    fail(*OptionalDefinition(module, "EntityStart"), "mentions no variable",
         "it describes the states of an entity that began before the log, as a type invariant does");
  } else if (const std::optional<std::uint32_t> clock = FindDeclaredClock(module, tick())) {
    // A clock that may have any value could begin in the future, and no deadline would pass.
    const auto sets_clock = [&](ExprId conjunct) {
      return states.uses().Of(conjunct).reads_event && program::VariablesRead(module, conjunct)[*clock];
    };
    if (std::ranges::none_of(start_conjuncts_, sets_clock)) {
      fail(*OptionalDefinition(module, "EntityStart"), "does not take the clock of EntityTick from the line",
           "give it the conjunct " + module.spec->variables[*clock].name +
               " = LineTime, or the time that EntityTick reads");
    }
  }
  if (has_start() && !BoundsLine(states, start)) {
    diagnostics.Add(
        tla::DiagnosticKind::kLevel, OptionalDefinition(module, "EntityStart")->name_span,
        {.found = "EntityStart applies to every line, so a key could skip the beginning of its life at any time",
         .expected = "it must bound LineNumber or LineTime, within which the entities from before the log show up",
         .hint =
             "with Kelpie and Naturals in EXTENDS, add a last line to EntityStart such as: /\\ LineNumber <= 1000"});
  }
}

void MappedEntities::FindPlainFields() {
  const resolve::Expr& set = states_.module().expr(keys_);
  if (set.kind != resolve::ExprKind::kSetEnumeration) return;
  for (const ExprId element : set.operands) {
    const std::optional<FieldPath>& path = states_.uses().Of(element).path;
    if (!path || path->names.size() != 1 || path->names[0].kind() != eval::ValueKind::kString)
      return plain_fields_.clear();
    plain_fields_.push_back(path->names[0].symbol().text());
  }
}

bool MappedEntities::ReadPlainKeys(const trace::Event& event, LineKeys& keys) const {
  keys.Clear();
  for (const std::string& field : plain_fields_) {
    const trace::Value* const key = FindPlainField(event, field);
    if (key == nullptr) return false;
    if (key->kind() == trace::ValueKind::kInt) {
      keys.Add(std::to_string(key->as_int()));
    } else if (key->kind() == trace::ValueKind::kString && key->text().size() <= kKeyBytesMax) {
      keys.Add(key->text());
    } else {
      return false;
    }
  }
  return !plain_fields_.empty();
}

// Keys keep the spelling of the line. Only where that has no value is an array read as a set, as in a rule.
eval::Result<eval::Value> MappedEntities::EvaluateKeySet() const {
  eval::Result<eval::Value> set = states_.Evaluate(keys_, frame_, frame_);
  if (set.ok() && set.value().is_set()) return set;
  if (set.ok() && set.value().is_sequence() && states_.uses().Of(keys_).path) {
    const std::span<const eval::Value> items = set.value().items();
    std::vector<eval::Value> sorted(items.begin(), items.end());
    std::ranges::sort(sorted, eval::ValueLess());
    sorted.erase(std::unique(sorted.begin(), sorted.end(), eval::ValueSame()), sorted.end());
    return eval::Value::SetFromSorted(std::move(sorted));
  }
  if (!plain_fields_.empty()) return set;  // no conversion could give these a value
  const eval::State& converted = conversion_.FrameFor(keys_, frame_);
  return states_.Evaluate(keys_, converted, converted);
}

eval::Status MappedEntities::EvaluateKeys(LineKeys& keys) {
  keys.Clear();
  const auto fail = [&](std::string message, std::string hint) {
    keys.Clear();
    return UnsupportedForm(std::move(message), states_.module().expr(keys_).span, std::move(hint));
  };
  const eval::Result<eval::Value> set = EvaluateKeySet();
  if (!set.ok()) return set.error();
  if (!set.value().is_set()) return fail("Entities is no finite set", "write one key as a set too: {event.order}");
  if (set.value().size() == 0) {
    return fail("a rule takes this line, but Entities is empty for it",
                "give the line a key, or AllEntities if it concerns all");
  }
  if (set.value().size() > kKeysMax)
    return fail("Entities has more than 1,024 keys for this line", "use AllEntities for a line that concerns all");
  for (const eval::Value& key : set.value().items()) {
    if (IsAllEntities(key)) {
      keys.AddAll();
      continue;
    }
    const std::string text = KeyText(key);
    if (text.size() > kKeyBytesMax) {
      return fail("a key of this line has " + std::to_string(text.size()) + " bytes, and the limit is 1,024",
                  "let Entities read only the id");
    }
    keys.Add(text);
  }
  return std::nullopt;
}

eval::Value MappedEntities::FindSelected() {
  const auto is_selected = [&](const eval::Value& key) {
    return key.kind() == eval::ValueKind::kString ? key.symbol().text() == selected_
                                                  : !key.is_unset() && KeyText(key) == selected_;
  };
  if (selected_.empty()) return eval::Value::SetFromSorted({});
  // One by one, because two keys may be of different kinds.
  const resolve::Expr& keys = states_.module().expr(keys_);
  if (keys.kind == resolve::ExprKind::kSetEnumeration) {
    for (const ExprId element : keys.operands) {
      const eval::Result<eval::Value> key = states_.Evaluate(element, frame_, frame_);
      if (key.ok() && is_selected(key.value())) return eval::Value::SetFromSorted({key.value()});
    }
  } else if (const auto set = EvaluateKeySet(); set.ok() && set.value().is_set()) {
    for (const eval::Value& key : set.value().items()) {
      if (is_selected(key)) return eval::Value::SetFromSorted({key});
    }
  }
  return eval::Value::SetFromSorted({});
}

eval::Status MappedEntities::CheckSeveralBranches(const tla::Span& rule) const {
  if (!this_entity_) return std::nullopt;
  const Program& module = states_.module();
  const auto is_sliced = [&](const auto& given) {
    return given.second.definition && given.second.definition == module.spec->FindDefinition("ThisEntity");
  };
  if (std::ranges::none_of(module.model->constants, is_sliced) &&
      std::ranges::none_of(module.model->definitions, is_sliced))
    return std::nullopt;
  if (!selected_.empty()) {
    const eval::Result<eval::Value> keys = EvaluateKeySet();
    if (keys.ok() && keys.value().size() == 1) return std::nullopt;
  }
  return UnsupportedForm("several branches of the mapping take a line that is not about one id", rule,
                         "each id could take another one; let the fields of the line select one branch");
}

const eval::State& MappedEntities::FrameFor(const std::vector<ExprId>& formulas) {
  std::vector<ExprId> readers = formulas;
  std::erase_if(readers, [&](ExprId formula) { return !states_.uses().Of(formula).reads_event; });
  if (!readers.empty()) conversion_.SetEventFor(readers, frame_);
  return frame_;
}

eval::Result<bool> MappedEntities::IsDone(const eval::State& state) {
  if (is_at_tick_ && does_done_read_line_) return false;
  const eval::State whole = states_.Make(state, does_done_read_line_ ? FrameFor({done_}) : frame_);
  return states_.Holds(done_, whole, whole);
}

MappedEntities::Time MappedEntities::EvaluateTime(ExprId time, const eval::State& frame) {
  const eval::Result<eval::Value> value = states_.Evaluate(time, frame, frame);
  if (!value.ok()) return value.error();
  if (value.value().is_int()) return std::optional(value.value().as_int());
  return UnsupportedForm(
      "this line sets a variable that all entities share to " + eval::ToString(value.value()) + ", which is no integer",
      states_.module().expr(time).span, "a clock is an integer of 64 bits; LineTime gives a time stamp in seconds");
}

MappedEntities::Time MappedEntities::EvaluateTime(const BranchPlan& plan, const EntityTick& tick) {
  std::optional<std::int64_t> known;
  for (const PlannedStep& step : plan.steps) {
    const auto setter = tick.setters.find(step.action);
    if (step.is_observation || setter == tick.setters.end()) continue;
    const auto fail = [&](const char* fault) {
      const ExprId rule = plan.actions.empty() ? plan.leaves.back() : plan.actions.back();
      return UnsupportedForm(std::string("the rule of this line ") + fault, states_.module().expr(rule).span,
                             "all ids share the clock; pass one time from the line to an action that has now' = t in "
                             "each branch, or check the whole log");
    };
    const auto argument = std::ranges::find(step.arguments, setter->second, &std::pair<std::string, ExprId>::first);
    if (argument == step.arguments.end()) return fail("may set the clock to a time that the line does not show");
    conversion_.SetEventFor(plan.leaves, frame_);
    const Time time = EvaluateTime(argument->second, frame_);
    if (!time.ok()) return time.error();
    if (known && (known != time.value() || tick.kind == EntityTick::Kind::kOfLine)) return fail("sets the clock twice");
    known = time.value();
  }
  return known;
}

MappedEntities::Time MappedEntities::EvaluateTime(const std::vector<std::shared_ptr<const BranchPlan>>& plans) {
  std::optional<std::int64_t> known;
  if (!tick_) return known;
  if (tick_->time.is_valid()) return EvaluateTime(tick_->time, conversion_.FrameFor(tick_->body, frame_));
  for (const std::shared_ptr<const BranchPlan>& plan : plans) {
    const Time time = EvaluateTime(*plan, *tick_);
    if (!time.ok()) return time.error();
    if (plan != plans.front() && time.value() != known) {
      return UnsupportedForm("several branches of the mapping take this line, and give the clock different times",
                             states_.module().expr(plan->leaves.back()).span,
                             "all ids share the clock; let the fields of the line select one branch");
    }
    known = time.value();
  }
  return known;
}

eval::Result<bool> MappedEntities::AllowsStartAtLine() {
  for (const ExprId condition : start_conditions_) {
    const eval::State& frame = FrameFor({condition});
    eval::Result<bool> holds = states_.Holds(condition, frame, frame);
    if (!holds.ok() || !holds.value()) return holds;
  }
  return true;
}

eval::Result<std::vector<eval::State>> MappedEntities::ListStarts() {
  LogStart start;
  if (eval::Status error = ListStartStates(states_, constants_, start_conjuncts_, FrameFor(start_conjuncts_), start))
    return std::move(*error);
  return std::move(start.states);
}

std::shared_ptr<Program> MappedEntities::WithStart(const Program& spec) {
  program::ExprEditor editor(spec);
  const std::optional<std::vector<ExprId>> init =
      ImportFormulas(states_, FrameFor(start_conjuncts_), MergeWithInit(states_, start_conjuncts_), editor);
  if (!init || spec.carried_count > 0) return nullptr;
  editor.program()->init = *init;
  editor.program()->initial_properties.clear();
  editor.program()->initial_property_exprs.clear();
  return editor.program();
}

}  // namespace kelpie::observe
