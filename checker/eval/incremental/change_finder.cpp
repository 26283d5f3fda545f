#include "checker/eval/incremental/change_finder.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/interpreter.h"
#include "checker/eval/scoped_value.h"
#include "checker/value/function_changes.h"

namespace kelpie::eval {

namespace {

constexpr std::size_t kElementChangesMax = 64;  // of one set; where more came and went, all is looked at

}  // namespace

bool ChangeFinder::AddChanges(const Increment::Read& read, ThroughCount& through, const Value& before,
                              const Value& after) {
  read_ = &read;
  through_ = &through;
  binding_.count = 0;
  return Walk(before, after, 0, 1);
}

bool ChangeFinder::AddDerived(const Increment::Read& read, ThroughCount& through) {
  const Node& node = in_.node(read.derived);
  const auto is_same = [&](std::uint32_t slot) {
    const Variable variable = VariableAt(node.is_step() ? slot + variable_count_ : slot);
    return variable.after.is_same_object(variable.before);
  };
  if (std::ranges::all_of(in_.code().calls[node.b].reads, is_same)) return true;
  binding_.count = 0;
  const auto values = ValuesThenAndNow(read.derived);
  return values && AddChanges(read, through, values->first, values->second);
}

// `part`: of all bindings, those that have the keys that lead here.
bool ChangeFinder::Walk(const Value& before, const Value& after, std::size_t depth, double part) {
  if (before.is_same_object(after)) return true;
  if (depth == read_->place.size())
    return read_->selection ? NoteSelected(before, after, part) : IsCovered() || Note(part);
  const Increment::Access& access = read_->place[depth];
  if (access.is_literal) {
    const Value& key = in_.literals()[access.index];
    const Value* was = before.is_function() ? before.Apply(key) : nullptr;
    const Value* is = after.is_function() ? after.Apply(key) : nullptr;
    return was != nullptr && is != nullptr ? Walk(*was, *is, depth + 1, part) : WalkOtherShape(depth, part);
  }
  if (binding_.count > 0 && skips_replaced_rows_ && before.is_function() && after.is_function() &&
      !AreCheapToCompare(before, after))
    return Keep(part);
  const double part_below = access.is_inner ? part : part / static_cast<double>(std::max(before.size(), after.size()));
  // What is derived is gone before the bindings are used.
  const bool has_domain = after.kind() == ValueKind::kFunction && read_->derived == kNoNode;
  const Value* const domain = has_domain ? &after.domain_ref() : nullptr;
  if (HaveOneDomain(before, after)) {
    bool goes_on = true;
    after.ForEachChange(before, [&](std::size_t place) {
      return goes_on = WalkEntry(after.Key(place), domain, &before.item(place), &after.item(place), depth, part_below);
    });
    return goes_on;
  }
  if (!AreComparedByKey(before, after)) return WalkOtherShape(depth, part);
  return ForEachEntryChange(before, after, [&](const Value& key, const Value* was, const Value* is) {
    return WalkEntry(key, is != nullptr ? domain : nullptr, was, is, depth, part_below);
  });
}

// `was`, `is`: null outside a DOMAIN.
bool ChangeFinder::WalkEntry(const Value& key, const Value* domain, const Value* was, const Value* is,
                             std::size_t depth, double part) {
  const Increment::Access& access = read_->place[depth];
  const std::size_t count = binding_.count;
  if (!access.is_inner) {
    binding_.keys[binding_.count++] = {access.index, domain, key};
  } else if (access.index != Increment::kNoSlot) {
    f_[access.index] = key;  // for the operator in between
  }
  const bool goes_on = was != nullptr && is != nullptr ? Walk(*was, *is, depth + 1, part) : Keep(part);
  binding_.count = count;
  return goes_on;
}

// Two values that cannot be compared key by key. Behind an inner step the keys so far still say whom that concerns.
bool ChangeFinder::WalkOtherShape(std::size_t depth, double part) {
  return std::ranges::any_of(std::span(read_->place).first(depth + 1), &Increment::Access::is_inner) && Keep(part);
}

// Requires: the binding is not covered.
bool ChangeFinder::Note(double part) {
  if (read_->member) return NoteMembers();
  if (read_->through != kNoNode) {
    const bool is_asked = through_->is_worth_asking();
    ++through_->asked;
    if (is_asked && IsAsItWas()) {
      ++through_->unchanged;
      return true;
    }
  }
  return KeepNew(part);
}

bool ChangeFinder::KeepNew(double part) {
  share_ += part;
  if (share_ > 0.5) return false;
  found_.Add(binding_);
  return true;
}

// The operator in between does not let the change through: its value for these keys is what it was.
bool ChangeFinder::IsAsItWas() {
  const auto values = ValuesThenAndNow(read_->through);
  return values && Same(values->first, values->second);
}

// What is in one of the two sets only, or where the two functions differ. False: they are neither, or differ in too
// much.
bool ChangeFinder::NoteMembers() {
  // A set made of several variables is looked at once for each element that is asked for.
  const std::pair asked(read_->through, *read_->member);
  if (binding_.count == 0 && std::exchange(last_asked_, asked) == asked) return true;
  const auto values = ValuesThenAndNow(read_->through);
  if (!values) return false;
  const Value& was = values->first;
  const Value& is = values->second;
  const std::size_t found_max = found_.all().size() + kElementChangesMax;
  const auto note = [&](const Value& element) {
    ChangedBinding& found = found_.Add(binding_);
    found.keys[found.count++] = {*read_->member, nullptr, element};
    return found_.all().size() <= found_max;
  };
  bool goes_on = true;
  if (HaveOneDomain(was, is)) {
    is.ForEachChange(was, [&](std::size_t place) { return goes_on = note(is.Key(place)); });
    return goes_on;
  }
  if (!was.is_set() || !is.is_set()) return false;
  is.ForEachDifference(was, [&](const Value& element, bool) { return goes_on = note(element); });
  return goes_on;
}

// Each element that came or went says whom it concerns.
bool ChangeFinder::NoteSelected(const Value& before, const Value& after, double part) {
  if (!before.is_set() || !after.is_set()) return Keep(part);
  const std::size_t count = binding_.count;
  std::size_t change_count = 0;
  bool is_told = true;
  const auto note = [&](const Value& element) {
    f_[read_->selection->element] = element;
    binding_.count = count;
    for (const Increment::Selection::Test& test : read_->selection->tests) {
      if (test.name != Increment::kNoSlot) {
        binding_.keys[binding_.count++] = {test.name, nullptr, in_.Finite(test.node, f_)};
      } else if (!in_.Test(test.node, f_)) {
        return;
      }
    }
    if (!IsCovered()) found_.Add(binding_);
  };
  after.ForEachDifference(before, [&](const Value& element, bool) {
    try {
      note(element);
    } catch (const EvalFailure&) {
      return is_told = false;  // met again where the formula asks for it
    }
    return is_told = ++change_count <= kElementChangesMax;
  });
  binding_.count = count;
  return is_told || Keep(part);
}

// Of a part of the formula, for these keys: in the known state, and now. Nothing: it has no value.
std::optional<std::pair<Value, Value>> ChangeFinder::ValuesThenAndNow(NodeId id) {
  for (std::size_t i = 0; i < binding_.count; ++i) f_[binding_.keys[i].slot] = binding_.keys[i].value;
  Context& now = in_.now();
  const ScopedValue state(now.state);
  const ScopedValue next(now.next);
  const ScopedValue generation(now.generation);
  try {
    const Value is = in_.Eval(id, f_);
    now.state = known_.state;
    now.next = const_cast<Value*>(known_.next);  // only read, as in BeginEvaluation
    now.generation = known_.generation;
    const Value was = in_.Eval(id, f_);
    if (was.is_lazy() || is.is_lazy()) return std::nullopt;
    return std::pair(was, is);
  } catch (const EvalFailure&) {
    return std::nullopt;  // met again where the formula asks for it
  }
}

}  // namespace kelpie::eval
