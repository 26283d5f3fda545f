// Membership, asked of sets without making them.
#include <algorithm>

#include "checker/eval/scopes.h"
#include "checker/value/model_value.h"

namespace kelpie::eval {

void Machine::FailMember(const Value& value, const char* what, NodeId at) const {
  Fail(ErrorKind::kIncomparable, "cannot decide whether " + ToString(value) + " is in " + what, at);
}

bool Machine::ContainsValue(const Value& set, const Value& value, NodeId at) {
  if (set.is_lazy()) {
    return AskLazy(set, [&](NodeId rule, Value* f) {
      if (IsFunctionNode(nodes_[rule].op)) Fail(ErrorKind::kType, "expected a set, found a function", rule);
      return Contains(rule, f, value, rule);
    });
  }
  if (!set.is_set()) Fail(ErrorKind::kType, "expected a set, found " + ToString(set), at);
  if (!MayBeAskedFor(set, value)) FailMember(value, ToString(set).c_str(), at);
  return set.Contains(value);
}

bool Machine::InInteger(NodeId, const Node& node, Value* f, const Value& value, NodeId at) {
  if (node.op == Opcode::kInterval) {
    const std::int64_t low = Int(node.a, f);
    const std::int64_t high = Int(node.b, f);
    if (value.is_int()) return value.as_int() >= low && value.as_int() <= high;
    if (low > high) return false;
  } else if (value.is_int()) {
    return node.op == Opcode::kIntSet || value.as_int() >= 0;
  }
  if (IsUntypedModelValue(value)) return false;
  FailMember(value, "a set of integers", at);
}

// Evaluates what making the set would evaluate, so that its errors are met as TLC meets them.
void Machine::Touch(NodeId id, Value* f) {
  const Node& node = nodes_[id];
  if (!node.is_fixed_set()) return TouchOnce(id, node, f);
  std::vector<std::uint8_t>& is_touched = now_.compiled->is_touched;
  if (is_touched[id] != 0) return;
  TouchOnce(id, node, f);
  is_touched[id] = 1;
}

void Machine::TouchOnce(NodeId id, const Node& node, Value* f) {
  switch (node.op) {
    case Opcode::kInterval:
      (void)Int(node.a, f);
      (void)Int(node.b, f);
      return;
    case Opcode::kPowerSet:
    case Opcode::kSeqSet: Touch(node.a, f); return;
    case Opcode::kFunctionSet:
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus:
      Touch(node.a, f);
      Touch(node.b, f);
      return;
    case Opcode::kRecordSet:
    case Opcode::kCross:
      for (const NodeId part : code_->list(node)) Touch(part, f);
      return;
    case Opcode::kSetEnumeration:  // which may be no set, and is not made to be asked
      for (const NodeId item : code_->list(node)) (void)Eval(item, f);
      return;
    case Opcode::kBigUnion:
      if (!node.is_described()) break;
      (void)ForEachPart(node, f, [&](NodeId part) {
        Touch(part, f);
        return true;
      });
      return;
    case Opcode::kSetFilter:
      if (!node.is_described()) break;
      Touch(code_->bound(node)[0].set, f);
      return;
    case Opcode::kOnce:
      if (!node.is_described() && nodes_[node.b].op != Opcode::kSetEnumeration) break;
      if (once_[node.a].is_unset()) Touch(node.b, f);
      return;
    case Opcode::kInline:
      if (!node.is_described()) break;
      InCall(node, f, [&](NodeId body) { Touch(body, f); });
      return;
    case Opcode::kIf:
      if (!node.is_described()) break;
      Touch(Test(node.a, f) ? node.b : node.c, f);
      return;
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet: return;
    case Opcode::kModuleOperator:
      if (IsAskedLibrarySet(node)) return;
      break;
    default: break;
  }
  Value scratch;
  (void)SetRef(id, f, scratch);
}

bool Machine::InTwo(NodeId id, const Node& node, Value* f, const Value& value, NodeId at) {
  const auto of_two = [&](auto in_left, auto in_right) {
    if (node.op == Opcode::kUnion) return in_left() || in_right();
    return in_left() && in_right() == (node.op == Opcode::kIntersect);
  };
  if (node.is_described()) {
    Touch(id, f);
    // Of Nat \cup {"none"} the list is asked first, as by TLC; where it refuses, the other set may still know.
    if (node.op == Opcode::kUnion && !nodes_[node.b].is_described()) {
      Value scratch;
      const Value listed = SetRef(node.b, f, scratch);
      bool is_refused = false;
      if (listed.is_set() && listed.size() > 0) (void)CompareChecked(listed.SomeElement(), value, &is_refused);
      if (listed.is_set() && !is_refused) return listed.Contains(value) || Contains(node.a, f, value, at);
    }
    return of_two([&] { return Contains(node.a, f, value, at); }, [&] { return Contains(node.b, f, value, at); });
  }
  Value left;
  Value right;
  const Value& a = SetRef(node.a, f, left);
  const Value& b = SetRef(node.b, f, right);
  return of_two([&] { return ContainsValue(a, value, at); }, [&] { return ContainsValue(b, value, at); });
}

bool Machine::InFunctionSet(const Node& node, Value* f, const Value& value, NodeId at) {
  if (!value.is_function()) FailMember(value, "a set of functions", at);
  Value scratch;
  const Value& domain = SetRef(node.a, f, scratch);
  const bool is_same = value.kind() == ValueKind::kFunction && value.domain_ref().is_same_object(domain);
  if (!is_same && !EqualValues(value.Domain(), domain, at)) return false;
  // Of [S -> SUBSET T], a T that has to be made is made once for all.
  const Node& range = nodes_[node.b];
  const bool is_made = range.op == Opcode::kPowerSet && IsMadeToBeAsked(*code_, range.a);
  const Value base = is_made && value.size() > 0 ? Eval(range.a, f) : Value();
  const auto is_in_base = [&](const Value& element) { return ContainsValue(base, element, at); };
  return std::ranges::all_of(value.items(), [&](const Value& item) {
    return base.is_set() && item.is_set() ? std::ranges::all_of(item.items(), is_in_base)
                                          : Contains(node.b, f, item, at);
  });
}

// Tuples, records, sets and sequences by their parts.
bool Machine::InStructure(const Node& node, Value* f, const Value& value, NodeId at) {
  if (IsUntypedModelValue(value)) return false;
  const auto all_in = [&](NodeId set) {
    for (const Value& item : value.items()) {
      if (!Contains(set, f, item, at)) return false;
    }
    return true;
  };
  switch (node.op) {
    case Opcode::kPowerSet:
      if (!value.is_set()) FailMember(value, "a set of sets", at);
      return all_in(node.a);
    case Opcode::kSeqSet:
      if (!value.is_sequence()) FailMember(value, "a set of sequences", at);
      return all_in(node.a);
    case Opcode::kFunctionSet: return InFunctionSet(node, f, value, at);
    case Opcode::kCross: {
      if (!value.is_function()) FailMember(value, "a set of tuples", at);
      if (!value.is_sequence() || value.size() != node.list_size) return false;
      for (std::uint32_t i = 0; i < node.list_size; ++i) {
        if (!Contains(code_->lists[node.list + i], f, value.items()[i], at)) return false;
      }
      return true;
    }
    default: break;
  }
  // Names are in the order of their text on both sides: equal DOMAINs agree place by place.
  const std::size_t count = node.list_size;
  const bool is_domain = value.kind() == ValueKind::kFunction && value.size() == count &&
                         FirstOtherObject(value.domain_ref().items().data(), literals_ + node.a, 0, count) == count;
  if (!is_domain) {
    if (!value.is_record()) FailMember(value, "a set of records", at);
    return false;
  }
  const NodeId* set = code_->list(node).data();
  for (const Value& field : value.items()) {
    const bool is_natural = nodes_[*set].op == Opcode::kNatSet && field.is_int() && field.as_int() >= 0;
    if (!is_natural && !Contains(*set, f, field, at)) return false;
    ++set;
  }
  return true;
}

namespace {

// A list is gone through in text order, as TLC does before it makes a set of it: 1 is in {1, "a"}, which is no set.
class ListSearch {
 public:
  explicit ListSearch(const Value& wanted) : wanted_(wanted) {}
  void See(const Value& element) {
    if (is_found_ || is_refused()) return;
    if (element.is_same_object(wanted_)) {
      is_found_ = true;
    } else if (element.kind() != wanted_.kind() || element.kind() >= ValueKind::kSet) {
      const std::optional<bool> is_equal = Equal(element, wanted_);
      is_found_ = is_equal.value_or(false);
      if (!is_equal) refused_ = element;
    }
  }
  [[nodiscard]] bool is_found() const { return is_found_; }
  [[nodiscard]] bool is_refused() const { return !refused_.is_unset(); }
  [[nodiscard]] const Value& refused() const { return refused_; }

 private:
  const Value& wanted_;
  Value refused_ = Value::Unset();
  bool is_found_ = false;
};

}  // namespace

// `node` is the list, or what remembers it once it is a set. All elements are evaluated.
bool Machine::InEnumeration(NodeId, const Node& node, Value* f, const Value& value, NodeId at) {
  ListSearch search(value);
  if (node.op != Opcode::kSetEnumeration) {
    std::optional<Chance::Fixed> fixed;
    if (node.op == Opcode::kOnce) fixed.emplace(chance_, node.a);
    std::vector<Value> elements;
    bool has_end = true;
    for (const NodeId item : code_->list(nodes_[node.b])) {
      elements.push_back(PartOf(item, f));
      has_end = has_end && !elements.back().is_lazy();
      if (!elements.back().is_lazy()) search.See(elements.back());
    }
    std::optional<Value> set = has_end ? MakeSet(std::move(elements)) : std::nullopt;
    if (set) (node.op == Opcode::kOnce ? once_[node.a] : f[node.a]) = std::move(*set);
  } else {
    for (const NodeId item : code_->list(node)) {
      Value scratch;
      const Value& element = Ref(item, f, scratch);
      if (!element.is_lazy()) {
        search.See(element);
      } else if (HasEnd(element)) {  // what has none is no value that could be asked about
        search.See(Force(element));
      }
    }
  }
  if (search.is_refused()) (void)EqualValues(search.refused(), value, at);
  return search.is_found();
}

bool Machine::InDomain(const Node& node, Value* f, const Value& value, NodeId at) {
  Value scratch;
  const Value& function = Ref(node.a, f, scratch);
  if (function.kind() == ValueKind::kFunction) return ContainsValue(function.domain_ref(), value, at);
  if (function.is_sequence() && (value.is_int() || function.size() == 0)) {
    return function.size() > 0 && value.as_int() >= 1 && value.as_int() <= static_cast<std::int64_t>(function.size());
  }
  return ContainsValue(EvalDomain(static_cast<NodeId>(&node - nodes_), node, f), value, at);
}

// What the fields of a type are asked, in a function whose frame is small: numbers, and names in constant sets.
bool Machine::Contains(NodeId id, Value* f, const Value& value, NodeId at) {
  ++asked_count_;
  const Node* node = &nodes_[id];
  if (node->op == Opcode::kOnce || node->op == Opcode::kConstant) {
    const Value& set = node->op == Opcode::kOnce ? once_[node->a] : constants_[node->a];
    if (set.is_set() && value.is_scalar() && set.size() > 0 && set.SomeElement().kind() == value.kind())
      return set.Contains(value);
    if (node->op == Opcode::kOnce) node = &nodes_[node->b];
  }
  if (value.is_int() && (node->op == Opcode::kNatSet || node->op == Opcode::kIntSet))
    return node->op == Opcode::kIntSet || value.as_int() >= 0;
  return ContainsOther(id, f, value, at);
}

bool Machine::ContainsOther(NodeId id, Value* f, const Value& value, NodeId at) {
  const Node& node = nodes_[id];
  if (value.kind() == ValueKind::kFunction && node.is_fixed_set() && node.is_described() &&
      FlatTypeOf(id, f).Has(value) == InType::kYes)
    return true;
  switch (node.op) {
    case Opcode::kAnySet: return true;
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kInterval: return InInteger(id, node, f, value, at);
    case Opcode::kStringSet:
      if (value.kind() == ValueKind::kString) return true;
      if (IsUntypedModelValue(value)) return false;
      FailMember(value, "STRING", at);
    case Opcode::kBooleanSet:
      if (value.is_bool()) return true;
      if (IsUntypedModelValue(value)) return false;
      FailMember(value, "BOOLEAN", at);
    case Opcode::kPowerSet:
    case Opcode::kFunctionSet:
    case Opcode::kRecordSet:
    case Opcode::kCross:
    case Opcode::kSeqSet: {
      const bool is_in = InStructure(node, f, value, at);
      // Parts that were not asked would have been made, and may be errors.
      if (!is_in || value.size() == 0) Touch(id, f);
      return is_in;
    }
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus: return InTwo(id, node, f, value, at);
    case Opcode::kSetEnumeration: return InEnumeration(id, node, f, value, at);
    case Opcode::kSetFilter: {
      // A listed set is filtered as a whole, errors of all its elements included, as TLC does.
      if (!node.is_described()) break;
      const Binder& binder = code_->bound(node)[0];
      if (!Contains(binder.set, f, value, at)) {
        Touch(id, f);
        return false;
      }
      Bind(binder, 0, value, f);
      return Test(node.a, f);
    }
    case Opcode::kBigUnion: {
      if (!node.is_described()) break;
      bool is_in = false;
      (void)ForEachPart(node, f, [&](NodeId part) {
        if (is_in) {
          Touch(part, f);
        } else {
          is_in = Contains(part, f, value, at);
        }
        return true;
      });
      return is_in;
    }
    case Opcode::kDomain: return InDomain(node, f, value, at);
    case Opcode::kModuleOperator: return InLibrarySet(id, node, f, value, at);
    case Opcode::kOnce:
      if (!once_[node.a].is_unset()) break;
      if (nodes_[node.b].op == Opcode::kSetEnumeration) return InEnumeration(id, node, f, value, at);
      if (!node.is_described()) break;
      return Contains(node.b, f, value, at);
    case Opcode::kMemo:
      if (!f[node.a].is_unset() || nodes_[node.b].op != Opcode::kSetEnumeration) break;
      return InEnumeration(id, node, f, value, at);
    case Opcode::kConstant:
      if (!node.is_described() || !constants_[node.a].is_unset()) break;
      return Contains(node.b, f, value, at);
    case Opcode::kInline: return InCall(node, f, [&](NodeId body) { return Contains(body, f, value, at); });
    case Opcode::kIf: return Contains(Test(node.a, f) ? node.b : node.c, f, value, at);
    default: break;
  }
  Value scratch;
  if (now_.reads != nullptr && node.op == Opcode::kVariable && now_.state != nullptr && now_.state[node.a].is_set()) {
    now_.reads->AddMember(node.a, value);
    return ContainsValue(now_.state[node.a], value, at);
  }
  return ContainsValue(Ref(id, f, scratch), value, at);
}

// The node that describes a set: behind names and what remembers it.
NodeId Machine::DescriptionOf(NodeId id) const {
  for (;;) {
    const Node& node = nodes_[id];
    if (!node.is_described()) return id;
    if (node.op == Opcode::kOnce) {
      id = node.b;
    } else if (node.op == Opcode::kInline && code_->calls[node.b].memo_slots.empty()) {
      id = node.a;
    } else {
      return id;
    }
  }
}

// Sets that are described alike are compared by their parts: SUBSET A \subseteq SUBSET B lists neither side.
bool Machine::IsSubset(NodeId id, NodeId left, NodeId right, Value* f) {
  const Node& a = nodes_[DescriptionOf(left)];
  const Node& b = nodes_[DescriptionOf(right)];
  if (a.op == Opcode::kPowerSet && b.op == Opcode::kPowerSet) return IsSubset(id, a.a, b.a, f);
  if (a.op == Opcode::kFunctionSet && b.op == Opcode::kFunctionSet) {
    const Value domain = Finite(a.a, f);
    if (domain.is_set() && domain.size() > 0 && EqualValues(domain, Finite(b.a, f), id)) {
      return IsSubset(id, a.b, b.b, f);
    }
  }
  bool is_any = false;
  const bool is_made = IsMadeToBeAsked(*code_, right);
  Value made;
  const bool are_in = ForEach(left, f, [&](const Value& element) {
    if (is_made && !is_any) made = Eval(right, f);
    is_any = true;
    return is_made ? ContainsValue(made, element, id) : Contains(right, f, element, id);
  });
  if (!is_any) Touch(right, f);  // no element asked for it
  return are_in;
}

}  // namespace kelpie::eval
