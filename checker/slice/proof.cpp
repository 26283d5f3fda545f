#include "checker/slice/proof.h"

#include <algorithm>
#include <utility>

#include "checker/observe/mapping/mapped_entities.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "checker/program/formula_parts.h"
#include "checker/slice/clock.h"
#include "checker/slice/id_walk.h"
#include "checker/slice/unread_variables.h"

namespace kelpie::slice {

namespace {

using program::Program;

std::vector<tla::Span> SlicedNames(const Program& program) {
  const auto is_sliced = [&](const resolve::Replacement& replacement) {
    return replacement.definition && IsThisEntity(*program.spec, *replacement.definition);
  };
  std::vector<tla::Span> names;
  for (const auto& [id, replacement] : program.model->constants) {
    if (is_sliced(replacement)) names.push_back(program.spec->constants[id.index].span);
  }
  for (const auto& [id, replacement] : program.model->definitions) {
    if (is_sliced(replacement)) names.push_back(program.spec->definition(id).name_span);
  }
  return names;
}

// It has to hold of all ids exactly if it holds of each.
Sort CheckPointwise(IdWalk& walk, ExprId predicate, Role role) {
  Sort formula = walk.FormulaOf(predicate, role);
  for (const Branch& branch : formula.branches) {
    if (branch.some.is_valid())
      walk.state().Refuse(branch.some, "asks for some id, and not something of each", "check it on the whole log");
    if (branch.choice.is_valid() && (branch.pointwise().is_valid() || !branch.pinned.empty())) {
      walk.state().Refuse(branch.choice, "depends on a choice that all ids have in common",
                          "let each id choose for itself, below \\A or in [Id -> S], or check it on the whole log");
    }
  }
  return formula;
}

// `needed`: variables that must have one value if they are shared, besides those that the conjuncts read.
void CheckStart(IdWalk& walk, const Program& program, const std::vector<ExprId>& conjuncts, Role role,
                const Slots& needed) {
  std::map<std::uint32_t, ExprId> open;
  Slots pinned;
  for (const ExprId conjunct : conjuncts) {
    const Sort formula = CheckPointwise(walk, conjunct, role);
    for (const std::uint32_t slot : formula.reads) {
      open.emplace(slot, conjunct);
      if (std::ranges::all_of(formula.branches, [&](const Branch& one) { return one.pinned.contains(slot); }))
        pinned.insert(slot);
    }
  }
  for (const std::uint32_t slot : conjuncts.empty() ? Slots() : needed) open.emplace(slot, conjuncts.front());
  for (const auto& [slot, conjunct] : open) {
    if (!walk.state().IsShared(slot) || pinned.contains(slot)) continue;
    const std::string& name = program.spec->variables[slot].name;
    walk.state().Refuse(conjunct, "does not give one known value to " + name + ", which all ids share",
                        role == Role::kInit
                            ? "write " + name + " = e, where e does not read the line"
                            : "add " + name + " = event.FIELD, its value before the entity's first line");
  }
}

std::vector<ExprId> AllConjuncts(const Program& program, const std::vector<ExprId>& formulas) {
  std::vector<ExprId> conjuncts;
  for (const ExprId formula : formulas) {
    for (const ExprId conjunct : program::ConjunctsOf(program, formula)) conjuncts.push_back(conjunct);
  }
  return conjuncts;
}

// With the temporal conjuncts of the specification, which a check of a trace treats as properties.
std::vector<ExprId> PropertiesOf(const Program& spec) {
  std::vector<ExprId> properties;
  for (const DefinitionId id : spec.model->invariants) properties.push_back(spec.Body(id));
  for (const DefinitionId id : spec.model->properties) properties.push_back(spec.Body(id));
  if (!spec.model->specification) return properties;
  for (const ExprId conjunct : program::ConjunctsOf(spec, spec.Body(*spec.model->specification))) {
    const resolve::Expr& e = spec.expr(conjunct);
    if (e.level != resolve::Level::kTemporal || program::IsFairness(spec, conjunct)) continue;
    const bool is_next =
        e.kind == resolve::ExprKind::kAlways && spec.expr(e.operands[0]).kind == resolve::ExprKind::kSquareAction;
    if (!is_next) properties.push_back(conjunct);
  }
  return properties;
}

void CheckNext(IdWalk& walk, const Program& spec, SpecProof& proof) {
  for (const Branch& branch : walk.FormulaOf(spec.next, Role::kNext).branches) {
    walk.formulas().CheckStep(branch);
    proof.widened.insert(branch.widened.begin(), branch.widened.end());
    for (const auto& [slot, place] : branch.changes) proof.changed.insert(slot);
    proof.has_two_ids = proof.has_two_ids || branch.second;
    const ExprId place = branch.second ? branch.some : branch.batch.is_valid() ? branch.batch : branch.global();
    if (!place.is_valid()) continue;
    proof.global.emplace(DefinitionId(), place);  // for Next itself
    for (const DefinitionId action : branch.actions) proof.global.emplace(action, place);
  }
}

std::string Quoted(const tla::SourceMap& sources, const tla::Span& span) {
  constexpr std::size_t kQuotedMax = 160;
  std::string text;
  for (const char c : span.is_known() ? sources.TextOf(span) : "") {
    const bool is_space = c == ' ' || c == '\n' || c == '\r' || c == '\t';
    if (text.size() >= kQuotedMax && is_space) {
      text += " ...";
      break;
    }
    if (!is_space || !text.ends_with(' ')) text += is_space ? ' ' : c;
  }
  return "`" + text + "`";
}

SpecProof ProveWithout(const Slots& unread, const Program& spec, std::optional<resolve::ConstantId> ids,
                       const std::vector<ExprId>& init, const std::vector<ExprId>& properties) {
  SpecProof proof;
  ProofState state(spec, unread);
  IdWalk walk(state, ids);
  do {
    walk.Restart();
    proof = {};
    CheckNext(walk, spec, proof);
    for (const ExprId property : properties) CheckPointwise(walk, property, Role::kProperty);
    CheckStart(walk, spec, init, Role::kInit, {});
  } while (state.has_learned());
  proof.refusal = state.found.refusal;
  proof.projection = state.found.projection;
  proof.id_parameters = walk.id_parameters();
  proof.shapes = state.shapes();
  proof.unread = unread;
  return proof;
}

SpecProof ProveWithoutUnread(const Program& spec, std::optional<resolve::ConstantId> ids) {
  const auto own_end = spec.init.end() - static_cast<std::ptrdiff_t>(spec.carried_count);
  const std::vector<ExprId> init = AllConjuncts(spec, {spec.init.begin(), own_end});
  const std::vector<ExprId> properties = PropertiesOf(spec);
  SpecProof proof = ProveWithout({}, spec, ids, init, properties);
  if (!proof.refusal) return proof;
  // The mapping may read any variable that the proof covers, so it leaves out only those that it refuses.
  const std::map<std::uint32_t, ExprId> readers = FindReaders(spec, init, properties);
  std::optional<Refusal> about_ids;  // it is the likelier cause, if leaving out does not help
  while (proof.refusal && proof.refusal->variable && !proof.unread.contains(*proof.refusal->variable)) {
    const std::uint32_t slot = *proof.refusal->variable;
    if (const auto reader = readers.find(slot); reader != readers.end()) {
      if (!proof.shapes[slot].has_id()) proof.refusal->reader = spec.expr(reader->second).span;
      break;
    }
    if (!about_ids && proof.shapes[slot].has_id()) about_ids = proof.refusal;
    Slots left_out = proof.unread;
    left_out.insert(slot);
    proof = ProveWithout(left_out, spec, ids, init, properties);
  }
  if (proof.refusal && about_ids) proof.refusal = about_ids;
  return proof;
}

}  // namespace

void Refusal::Report(const tla::SourceMap& sources, tla::Diagnostics& diagnostics) const {
  std::string found = "the log cannot be checked id by id, because " + Quoted(sources, span) + " " + reason;
  if (reader.is_known()) found += ", and " + Quoted(sources, reader) + " reads the variable";
  diagnostics.Add(tla::DiagnosticKind::kModelConflict, span, {.found = std::move(found), .expected = cure});
}

bool IsSliced(const Program& program) { return !SlicedNames(program).empty(); }

std::optional<resolve::ConstantId> FindIdConstant(const Program& program) {
  for (const auto& [id, replacement] : program.model->constants) {
    if (replacement.definition && IsThisEntity(*program.spec, *replacement.definition)) return id;
  }
  return std::nullopt;
}

SpecProof ProveSpecification(const Program& spec, std::optional<resolve::ConstantId> ids) {
  SpecProof proof;
  if (const std::vector<tla::Span> names = SlicedNames(spec); names.size() > 1) {
    proof.refusal = {names[1], "is a second set of ids", "give only one name the value ThisEntity"};
    return proof;
  }
  if (!spec.next.is_valid()) return proof;
  proof = ProveWithoutUnread(spec, ids);
  for (const std::uint32_t clock : proof.refusal ? FindClockCandidates(spec) : Slots()) {
    if (proof.shapes[clock].has_id()) continue;
    SpecProof kept = ProveWithoutUnread(*WithClockKept(spec, spec, clock), ids);
    if (kept.refusal && proof.refusal && proof.refusal->variable == clock) proof.refusal = kept.refusal;
    if (kept.refusal) continue;
    NoteClock(spec, clock, kept);
    return kept;
  }
  return proof;
}

MappingProof ProveMapping(const Program& written, const Program& spec, const SpecProof& proof) {
  const std::shared_ptr<const Program> kept = proof.clock ? WithClockKept(written, spec, *proof.clock) : nullptr;
  const Program& module = kept ? *kept : written;
  const auto own = [&](std::string_view name) {
    const resolve::Definition* const definition = observe::OptionalDefinition(module, name);
    return definition != nullptr ? std::vector{definition->body} : std::vector<ExprId>();
  };
  Slots changed;
  for (const std::uint32_t slot : proof.changed) {
    if (const auto variable = module.spec->FindVariable(spec.spec->variables[slot].name))
      changed.insert(variable->index);
  }
  const std::optional<DefinitionId> rules = module.spec->FindDefinition("Mapping");
  ProofState state(module, spec, proof);
  IdWalk walk(state, spec, proof);
  do {
    walk.Restart();
    if (rules) walk.formulas().CheckRule(walk.FormulaOf(module.Body(*rules), Role::kRule));
    if (const resolve::Definition* const tick = observe::UnusedDefinition(module, "EntityTick")) {
      walk.formulas().CheckRule(walk.FormulaOf(tick->body, Role::kRule));
      state.found.global_formulas.erase(tick->body);
    }
    for (const ExprId step : own("HiddenStep")) {
      for (const Branch& branch : walk.FormulaOf(step, Role::kNext).branches) {
        if (branch.global().is_valid() || branch.second || branch.batch.is_valid())
          walk.state().Refuse(step, "concerns several ids, in a hidden step", "a hidden step belongs to one id");
      }
    }
    CheckStart(walk, module, AllConjuncts(module, own("LogInit")), Role::kInit, {});
    CheckStart(walk, module, AllConjuncts(module, own("EntityStart")), Role::kEntityStart, changed);
    for (const ExprId done : own("EntityDone")) CheckPointwise(walk, done, Role::kProperty);
  } while (state.has_learned());
  // A line with a key may take a tick, also if a rule about all ids uses the same text.
  for (const ExprId tick : state.found.ticks) state.found.global_formulas.erase(tick);
  if (!rules || (!proof.clock && !state.found.tick.is_valid())) return state.found;
  // The time of a line must be the same for all its keys.
  const auto key = module.spec->FindVariable(observe::kThisEntityVariable);
  const auto is_of_field = [](const auto& part) { return part.second.field.is_valid(); };
  if ((key && program::VariablesRead(module, module.Body(*rules))[key->index]) ||
      std::ranges::any_of(state.found.projection.parts, is_of_field)) {
    state.Refuse(module.Body(*rules), "sets a clock, in a mapping whose rules differ between the keys of a line",
                 "claim one action with all ids of the line, without ThisEntity");
  }
  return state.found;
}

std::optional<Refusal> ProveHidden(const Program& spec, const SpecProof& proof, const std::string& action) {
  const program::ActionOperator* const hidden = spec.FindClaimable(action);
  if (hidden == nullptr) return std::nullopt;
  const auto global =
      proof.global.find(spec.Body(hidden->definition) == spec.next ? DefinitionId() : hidden->definition);
  if (global == proof.global.end()) return std::nullopt;
  return Refusal{spec.expr(global->second).span, "concerns several ids, in the hidden action " + action,
                 "a hidden step belongs to one id; log this one"};
}

std::string FindIndependentIds(const Program& spec) {
  for (std::uint32_t i = 0; i < spec.spec->constants.size(); ++i) {
    if (spec.spec->constants[i].arity > 0) continue;
    const SpecProof proof = ProveSpecification(spec, resolve::ConstantId{i});
    if (!proof.refusal && std::ranges::any_of(proof.shapes, &Shape::has_id)) return spec.spec->constants[i].name;
  }
  return "";
}

}  // namespace kelpie::slice
