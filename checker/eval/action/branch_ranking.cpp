#include "checker/eval/action/branch_ranking.h"

#include <algorithm>

#include "checker/eval/action/miss.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/scoped_value.h"
#include "checker/eval/work_limit.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

using FramedNode = std::pair<NodeId, Value*>;

// Calls visit(node, frame) for the conjuncts that the present branch has not reached.
template <typename Visit>
void ForEachLaterConjunct(Interpreter& in, const Visit& visit) {
  for (const AndFrame* frame = in.now().and_top; frame != nullptr; frame = frame->outer) {
    for (const NodeId operand : in.code().list(in.node(frame->node)).subspan(frame->index + 1))
      visit(operand, frame->frame);
  }
}

// --coverage puts a counter around formulas.
NodeId Uncounted(Interpreter& in, NodeId id) {
  while (in.node(id).op == Opcode::kCount) id = in.node(id).a;
  return id;
}

bool HasNewValue(Interpreter& in, std::uint32_t slot) {
  return slot < in.spec().variables.size() && in.now().assigned[slot] != 0 &&
         !Same(in.now().next[slot], in.now().state[slot]);
}

// As GuardProbe::Agreement, of the conjuncts that have held.
std::uint64_t AgreementOfPassed(Interpreter& in, std::span<const NodeId> passed) {
  std::vector<std::uint32_t> given;
  std::uint64_t score = 0;
  for (const NodeId leaf : passed) {
    const Node& node = in.node(leaf);
    if (node.op != Opcode::kAssign || !HasNewValue(in, node.a)) continue;
    score += std::ranges::count(given, node.a) == 1 ? 2 : 0;
    given.push_back(node.a);
  }
  return score;
}

// Tests the guards in formulas that a branch has not entered.
class GuardProbe {
 public:
  // While it lives, evaluations meet no misses.
  GuardProbe(Interpreter& in, const BranchFacts& facts) : in_(in), facts_(facts), request_(in.now().request, nullptr) {}

  // Whether each branch of the formula has a false selector.
  bool IsUnselected(NodeId id, Value* f) {
    const Node& node = in_.node(id);
    if (IsKnownSelector(id)) return Truth(id, f) == false;
    const auto is_unselected = [&](NodeId part) { return IsUnselected(part, f); };
    switch (node.op) {
      case Opcode::kAnd: return std::ranges::any_of(in_.code().list(node), is_unselected);
      case Opcode::kOr: return std::ranges::all_of(in_.code().list(node), is_unselected);
      case Opcode::kInline:
        for (const SlotId slot : in_.code().calls[node.b].memo_slots) f[slot] = Value::Unset();
        [[fallthrough]];
      case Opcode::kCount: return IsUnselected(node.a, f);
      case Opcode::kCompose: return is_unselected(node.a) || (!facts_.Of(node.a).moves_cursor && is_unselected(node.b));
      case Opcode::kMemo: return IsUnselected(node.b, f);
      case Opcode::kIf: {
        const std::optional<bool> condition = IsKnownSelector(node.a) ? Truth(node.a, f) : std::nullopt;
        return (condition == false || is_unselected(node.b)) && (condition == true || is_unselected(node.c));
      }
      case Opcode::kExists: {
        const ScopedValue unbound(unbound_);
        for (const Binder& binder : in_.code().bound(node))
          unbound_.insert(unbound_.end(), binder.slots.begin(), binder.slots.end());
        return IsUnselected(node.a, f);
      }
      default: return false;
    }
  }

  // How well the formula agrees with the changes that earlier conjuncts have given to the next state: two for each
  // variable that it gives the same value, and one for each that it changes otherwise.
  std::uint64_t Agreement(NodeId id, Value* f) {
    const Node& node = in_.node(id);
    std::uint64_t score = 0;
    if (!facts_.Of(id).writes_state) return 0;
    switch (node.op) {
      case Opcode::kAssign: return !HasNewValue(in_, node.a) ? 0 : Truth(id, f) == true ? 2 : 1;
      case Opcode::kAnd:
      case Opcode::kOr:
        for (const NodeId part : in_.code().list(node))
          score = node.op == Opcode::kAnd ? score + Agreement(part, f) : std::max(score, Agreement(part, f));
        return score;
      case Opcode::kInline:
        for (const SlotId slot : in_.code().calls[node.b].memo_slots) f[slot] = Value::Unset();
        [[fallthrough]];
      case Opcode::kCount: return Agreement(node.a, f);
      case Opcode::kIf: return Agreement(Truth(node.a, f) == true ? node.b : node.c, f);
      default: return 0;
    }
  }

  // Whether the formulas allow a step that `k` accepts if their guards are skipped. It may throw an EvalFailure.
  bool TakeAll(std::span<const FramedNode> all, Continuation k) {
    return all.empty() ? k() : Take(all[0].first, all[0].second, [&] { return TakeAll(all.subspan(1), k); });
  }
  // Whether that step has been compared with the line. It is valid inside `k`.
  [[nodiscard]] bool is_compared() const { return is_compared_; }

  // Nothing: it has no value here.
  std::optional<bool> Truth(NodeId id, Value* f) {
    try {
      return in_.Test(id, f);
    } catch (const EvalFailure&) {
      return std::nullopt;
    }
  }

 private:
  bool Take(NodeId id, Value* f, Continuation k) {
    const Node& node = in_.node(id);
    if (!node.is_step()) return (!Selects(id) || in_.Test(id, f)) && k();
    WorkLimit::Spend();
    switch (node.op) {
      case Opcode::kAnd: {
        std::vector<FramedNode> all;
        for (const NodeId part : in_.code().list(node)) all.emplace_back(part, f);
        return TakeAll(all, k);
      }
      case Opcode::kOr: return std::ranges::any_of(in_.code().list(node), [&](NodeId one) { return Take(one, f, k); });
      case Opcode::kExists:
        return !ForEachBinding(in_, in_.code().bound(node), f, id, [&] { return !Take(node.a, f, k); });
      case Opcode::kInline: return in_.InCall(node, f, [&](NodeId body) { return Take(body, f, k); });
      case Opcode::kCount: return Take(node.a, f, k);
      case Opcode::kMemo: return Take(node.b, f, k);
      case Opcode::kIf: return Take(in_.Test(node.a, f) ? node.b : node.c, f, k);
      case Opcode::kCase: return Take(in_.CaseArm(id, node, f), f, k);
      case Opcode::kImplies: return in_.Test(node.a, f) ? Take(node.b, f, k) : k();
      default: return TakePrimed(id, f, k);
    }
  }

  bool TakePrimed(NodeId id, Value* f, Continuation k) {
    const Node& node = in_.node(id);
    const bool assigns = node.op == Opcode::kAssign || node.op == Opcode::kAssignIn || node.op == Opcode::kUnchanged;
    if (!assigns || in_.now().assigned[node.a] != 0) {
      const ScopedValue compared(is_compared_, is_compared_ || facts_.Of(id).reads_line);
      return in_.Test(id, f) && k();
    }
    const Value value = node.op == Opcode::kUnchanged ? in_.now().state[node.a] : in_.Finite(node.b, f);
    const ScopedValue assigned(in_.now().assigned[node.a], std::uint8_t{1});
    const auto assign = [&](const Value& next) {
      in_.now().next[node.a] = next;
      return k();
    };
    return node.op == Opcode::kAssignIn ? value.is_set() && std::ranges::any_of(value.items(), assign) : assign(value);
  }

  // A guard such as m.type = "ack" or m.id = Log[l].id tells which branch the line is about, so it is never skipped.
  [[nodiscard]] bool Selects(NodeId id) const {
    const BranchFacts::Facts& facts = facts_.Of(id);
    const Node& node = in_.node(Uncounted(in_, id));
    const auto is_of_state = [](const BranchFacts::Choice& one) { return one.state_set.is_valid(); };
    if (facts.reads_line && (facts.is_selector() || (node.op == Opcode::kEqual && !facts.choices.empty()))) return true;
    return std::ranges::any_of(facts.choices, is_of_state) &&
           in_.program().expr(node.origin).level == resolve::Level::kConstant;
  }

  [[nodiscard]] bool IsKnownSelector(NodeId id) const {
    const auto is_unbound = [&](const BranchFacts::Choice& one) { return std::ranges::count(unbound_, one.slot) > 0; };
    const BranchFacts::Facts& facts = facts_.Of(id);
    return facts.is_selector() && !in_.node(id).is_step() && std::ranges::none_of(facts.choices, is_unbound);
  }

  Interpreter& in_;
  const BranchFacts& facts_;
  ScopedValue<const SuccessorRequest*> request_;
  std::vector<SlotId> unbound_;
  bool is_compared_ = false;
};

bool IsInDisjunct(Interpreter& in, NodeId action, NodeId id, bool is_inside = false) {
  const Node& node = in.node(action);
  // A child has a smaller id than its parent.
  if (action <= id || !node.is_step()) return action == id && is_inside;
  bool is_found = false;
  program::ForEachChild(in.code(), node, [&](NodeId child) {
    is_found = is_found || IsInDisjunct(in, child, id, is_inside || node.op == Opcode::kOr);
  });
  return is_found;
}

// All but the description and the later guards.
BranchRanking::Miss MeasureMiss(Interpreter& in, const BranchFacts& facts, NodeId id, std::span<const NodeId> passed) {
  BranchRanking::Miss miss;
  miss.branch = in.node(id).origin;
  for (const AndFrame* frame = in.now().and_top; frame != nullptr; frame = frame->outer) {
    const Node& conjunction = in.node(frame->node);
    miss.branch = conjunction.origin;
    if (in.program().expr(conjunction.origin).kind == resolve::ExprKind::kUnchanged) continue;
    for (const NodeId operand : in.code().list(conjunction).first(frame->index))
      miss.progress += facts.Of(operand).weight;
  }
  for (const NodeId leaf : passed) miss.line_weight += facts.Of(leaf).reads_line ? facts.Of(leaf).weight : 0;
  for (const BranchFacts::Choice& choice : facts.Of(id).choices) {
    miss.is_of_element = miss.is_of_element || choice.state_set.is_valid();
    if (facts.Of(id).reads_line && choice.state_set.is_valid()) miss.state_set = choice.state_set;
  }
  return miss;
}

// 0 unless the false conjunct compares two values.
std::uint64_t DistanceOfSides(Interpreter& in, NodeId id, Value* f, BranchRanking::Metric distance) {
  const Node& node = in.node(Uncounted(in, id));
  try {
    if (node.op == Opcode::kAssign) return distance(in.now().next[node.a], in.Finite(node.b, f));
    return node.op == Opcode::kEqual || IsOrder(node.op) ? distance(in.Finite(node.a, f), in.Finite(node.b, f)) : 0;
  } catch (const EvalFailure&) {
    return 0;
  }
}

Value ProcessOf(Interpreter& in) {
  const ActionInstance action = CurrentAction(in);
  for (const auto& [name, value] : action.arguments) {
    if (name == "self") return value;
  }
  return {};
}

}  // namespace

SuccessorRequest BranchRanking::Request() {
  misses_.clear();
  unselected_.reset();
  is_past_bound_ = true;
  return {.nearest = &error_, .ranking = this};
}

std::vector<BranchRanking::Miss> BranchRanking::TakeMisses() {
  std::ranges::stable_sort(misses_, &Miss::IsNearerThan);
  return std::exchange(misses_, {});
}

std::optional<BranchRanking::Miss> BranchRanking::TakeUnselected() {
  if (is_unselected_tied_) unselected_.reset();
  return std::exchange(unselected_, std::nullopt);
}

const BranchFacts* BranchRanking::FactsOf(Interpreter& in) {
  if (!facts_) {
    const program::Code& next = *in.CompiledFor(in.program().next, Mode::kStep).code;
    facts_.emplace(in.program(), next, cursor_ ? &*cursor_ : nullptr);
  }
  return &facts_->code() == &in.code() ? &*facts_ : nullptr;
}

BranchRanking::Entered::Entered(BranchRanking& ranking, Interpreter& in, NodeId node, Value* frame)
    : ranking_(ranking), outer_count_(ranking.applications_.size()) {
  if (ranking.FactsOf(in) != nullptr) ranking.applications_.push_back({node, frame});
}

// `Is("drain") /\ Drain(n)` has no name for TLC, or that of the operator around it.
BranchRanking::Application BranchRanking::Named(Interpreter& in) {
  const Application named{in.now().action, in.now().action_frame};
  const BranchFacts* const facts = FactsOf(in);
  if (facts == nullptr) return {};
  std::optional<Application> wrapper;
  for (const Application& one : applications_) {
    const BranchFacts::Facts& its = facts->Of(one.node);
    if (!its.writes_state || its.is_dispatcher || its.is_line_reader) continue;
    // Next, and IsVote == IsEvent("vote") /\ Vote(..), say less than the operator that they apply.
    const bool is_wrapper =
        one.node == Uncounted(in, in.code().units[0].body) ||
        (its.moves_cursor && !its.assigns && in.code().calls[in.node(one.node).b].parameters.empty());
    if (!is_wrapper) return one;
    wrapper = one;
  }
  return wrapper.value_or(named);
}

bool BranchRanking::IsSplit(Interpreter& in, NodeId guard) {
  const BranchFacts* const facts = FactsOf(in);
  if (facts == nullptr || !facts->Of(guard).reads_line || facts->Of(guard).weight < 2) return false;
  switch (in.node(guard).op) {
    case Opcode::kAnd:
    case Opcode::kOr:
    case Opcode::kExists:
    case Opcode::kInline:
    case Opcode::kIf:
    case Opcode::kCase:
    case Opcode::kImplies:
    case Opcode::kCount: return true;
    default: return false;
  }
}

bool BranchRanking::MayMoveCursor(Interpreter& in, bool is_moved_here) const {
  if (!cursor_ || !facts_ || cursor_->slots.empty() || surroundings_.moves_cursor) return true;
  bool is_open = false;
  for (const std::uint32_t slot : cursor_->slots) {
    if (HasNewValue(in, slot)) return true;
    is_open = is_open || in.now().assigned[slot] == 0;
  }
  bool may_move = is_moved_here;
  ForEachLaterConjunct(in, [&](NodeId later, Value*) { may_move = may_move || facts_->Of(later).moves_cursor; });
  return is_open && may_move;
}

bool BranchRanking::IsUnselected(Interpreter& in, NodeId id, Value* f, const BranchFacts& facts) const {
  if (!cursor_) return false;
  GuardProbe probe(in, facts);
  bool is_unselected = surroundings_.is_unselected || probe.IsUnselected(id, f);
  ForEachLaterConjunct(
      in, [&](NodeId later, Value* frame) { is_unselected = is_unselected || probe.IsUnselected(later, frame); });
  return is_unselected;
}

BranchRanking::Surroundings BranchRanking::AroundComposition(Interpreter& in, NodeId id, Value* f,
                                                             std::span<const NodeId> passed) {
  const BranchFacts* const facts = FactsOf(in);
  if (facts == nullptr) return surroundings_;
  const Miss here = MeasureMiss(in, *facts, id, passed);
  return {.progress = surroundings_.progress + here.progress,
          .line_weight = surroundings_.line_weight + here.line_weight,
          .moves_cursor = MayMoveCursor(in, false),
          .is_unselected = IsUnselected(in, id, f, *facts),
          .is_between = surroundings_.is_between};
}

BranchRanking::Surroundings BranchRanking::AroundFirst(Interpreter& in, const Node& composition, Surroundings around) {
  const BranchFacts* const facts = FactsOf(in);
  around.moves_cursor = around.moves_cursor || (facts != nullptr && facts->Of(composition.b).moves_cursor);
  return around;
}

BranchRanking::Surroundings BranchRanking::AroundSecond(Interpreter& in, const Node& composition, const Value* before,
                                                        Surroundings around) {
  if (const BranchFacts* const facts = FactsOf(in)) around.progress += facts->Of(composition.a).weight;
  const auto is_moved = [&](std::uint32_t slot) { return !Same(before[slot], in.now().state[slot]); };
  around.moves_cursor = around.moves_cursor || (cursor_ && std::ranges::any_of(cursor_->slots, is_moved));
  around.is_between = true;
  return around;
}

bool BranchRanking::GivesLoggedValues(Interpreter& in, NodeId id, Value* f, const BranchFacts& facts) const {
  const Node& node = in.node(id);
  const bool is_effect = is_logged_ && node.op == Opcode::kAssign && in.now().request->pinned != nullptr;
  if ((node.is_step() && !is_effect) || (!is_logged_ && (!cursor_ || in.now().request->pinned != nullptr)))
    return false;
  // A false x' = e gives x its own value in place of the pinned one.
  std::optional<ScopedValue<Value>> pinned;
  std::optional<ScopedValue<std::uint8_t>> assigned;
  if (is_effect) {
    pinned.emplace(in.now().next[node.a]);
    assigned.emplace(in.now().assigned[node.a], std::uint8_t{0});
  }
  std::vector<FramedNode> rest = {{id, f}};
  ForEachLaterConjunct(in, [&](NodeId later, Value* frame) { rest.emplace_back(later, frame); });
  if (cursor_ && std::ranges::none_of(rest, [&](const auto& one) { return facts.Of(one.first).reads_line; }))
    return false;
  GuardProbe probe(in, facts);
  try {
    return probe.TakeAll(rest, [&] {
      if (!is_logged_) return probe.is_compared();
      State after(in.spec().variables.size());
      for (std::size_t slot = 0; slot < after.size(); ++slot)
        after[slot] = in.now().assigned[slot] != 0 ? in.now().next[slot] : in.now().state[slot];
      return is_logged_(after);
    });
  } catch (const EvalFailure&) {
    return false;
  }
}

NearestMiss* BranchRanking::Offer(Interpreter& in, NodeId id, Value* f, std::span<const NodeId> passed) {
  const BranchFacts* const facts = FactsOf(in);
  if (facts == nullptr || !MayMoveCursor(in, facts->Of(id).moves_cursor)) return nullptr;
  if (taken_ != nullptr) return OfferTaken(in, id, f, *facts);
  const BranchFacts::Facts& missed = facts->Of(id);
  is_past_bound_ = is_past_bound_ && missed.is_selector() && missed.reads_cursor && !missed.reads_line;
  Miss miss = MeasureMiss(in, *facts, id, passed);
  miss.progress += surroundings_.progress;
  miss.line_weight += surroundings_.line_weight;
  const NodeId named = !is_logged_ ? Named(in).node : in.now().claimed != kNoNode ? in.now().claimed : in.now().action;
  miss.is_in_disjunct = is_logged_ && named != kNoNode && IsInDisjunct(in, named, id);
  miss.gives_logged_values = (cursor_ || miss.is_of_element || miss.is_in_disjunct || in.node(id).is_step()) &&
                             GivesLoggedValues(in, id, f, *facts);
  if (is_logged_ && !miss.gives_logged_values) return nullptr;
  const DefinitionId action = named != kNoNode ? in.code().calls[in.node(named).b].definition : DefinitionId();
  const bool is_next = named == Uncounted(in, in.code().units[0].body);
  if (action.is_valid() && !is_next && !facts->Of(named).is_dispatcher) miss.branch = {};
  miss.is_step_given = !is_logged_ && in.now().request->pinned != nullptr;
  if (!cursor_ && !miss.is_step_given && miss.progress > 0) miss.process = ProcessOf(in);
  // Each blocked process of PlusCal has an entry of its own.
  const auto known = std::ranges::find_if(misses_, [&](const Miss& one) {
    return one.nearest.action.definition == action && one.branch == miss.branch &&
           one.gives_logged_values == miss.gives_logged_values &&
           (one.progress == 0 || miss.progress == 0 || Same(one.process, miss.process));
  });
  if (known != misses_.end() && known->progress > miss.progress && !miss.is_step_given && !cursor_) return nullptr;

  if (surroundings_.is_between) miss.between.assign(in.now().state, in.now().state + in.spec().variables.size());
  if ((cursor_ && facts->Of(id).is_selector()) || IsUnselected(in, id, f, *facts))
    return OfferUnselected(id, std::move(miss));
  GuardProbe probe(in, *facts);
  // The action that a given step has taken without its guard is the one whose effects hold.
  const auto cost = [&](NodeId conjunct) -> std::uint64_t {
    constexpr std::uint64_t kEffectCost = 1'000;
    return !in.node(conjunct).is_step() ? 1 : miss.is_step_given ? kEffectCost : 0;
  };
  if (miss.is_step_given) miss.false_count = cost(id);
  ForEachLaterConjunct(in, [&](NodeId later, Value* frame) {
    if (cost(later) > 0 && probe.Truth(later, frame) != true) miss.false_count += cost(later);
  });
  if (cursor_ && !miss.is_step_given) {
    miss.agreement = AgreementOfPassed(in, passed) + probe.Agreement(id, f);
    ForEachLaterConjunct(in, [&](NodeId later, Value* frame) { miss.agreement += probe.Agreement(later, frame); });
  }
  const Node& node = in.node(id);
  if (node.op == Opcode::kAssign || node.op == Opcode::kUnchanged) miss.given = in.now().next[node.a];
  if (distance_ != nullptr) miss.distance = DistanceOfSides(in, id, f, distance_);
  if (known == misses_.end()) return &misses_.emplace_back(std::move(miss)).nearest;
  if (!miss.IsNearerThan(*known)) return nullptr;
  return &(*known = std::move(miss)).nearest;
}

NearestMiss* BranchRanking::OfferTaken(Interpreter& in, NodeId id, Value* f, const BranchFacts& facts) {
  if (!misses_.empty() || !in.node(id).is_step()) return nullptr;
  State after = *taken_;
  const ScopedValue next(in.now().next, after.data());
  GuardProbe probe(in, facts);
  bool holds = probe.Truth(id, f) == true;
  ForEachLaterConjunct(in, [&](NodeId later, Value* frame) { holds = holds && probe.Truth(later, frame) == true; });
  if (!holds) return nullptr;
  for (const Application& one : applications_) taken_calls_.push_back(in.node(one.node).origin);
  return &misses_.emplace_back().nearest;
}

NearestMiss* BranchRanking::OfferUnselected(NodeId id, Miss miss) {
  if (!misses_.empty() || miss.line_weight == 0) return nullptr;
  if (unselected_ && unselected_->line_weight >= miss.line_weight) {
    is_unselected_tied_ =
        is_unselected_tied_ || (unselected_->line_weight == miss.line_weight && id != unselected_node_);
    return nullptr;
  }
  unselected_node_ = id;
  is_unselected_tied_ = false;
  return &unselected_.emplace(std::move(miss)).nearest;
}

}  // namespace kelpie::eval
