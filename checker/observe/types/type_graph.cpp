#include "checker/observe/types/type_graph.h"

#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "checker/observe/types/value_text.h"

namespace kelpie::observe {

using eval::Value;

namespace {

bool LooksLikeNumber(const std::string& text) {
  const std::size_t first = text.starts_with('-') ? 1 : 0;
  return first < text.size() && text[first] >= '0' && text[first] <= '9' &&
         text.find_first_not_of("0123456789+-.eE") == std::string::npos;
}

void AddModelValues(std::span<const Value> more, std::vector<Value>& sorted) {
  for (const Value& value : more) {
    const auto at = std::lower_bound(sorted.begin(), sorted.end(), value, eval::ValueLess());
    if (at == sorted.end() || !eval::Same(*at, value)) sorted.insert(at, value);
  }
}

}  // namespace

std::set<const ValueType*> TypesBelow(const ValueType* root) {
  std::set<const ValueType*> seen;
  std::vector<const ValueType*> open = {root};
  while (!open.empty()) {
    const ValueType* const type = open.back();
    open.pop_back();
    if (type == nullptr || !seen.insert(type).second) continue;
    open.insert(open.end(), {type->item, type->element, type->key});
    for (const auto& [name, field] : type->fields) open.push_back(field);
  }
  return seen;
}

TypeGraph::TypeGraph(const program::LogWords& words, bool is_of_mapping, bool lists_model_values)
    : words_(words),
      is_of_mapping_(is_of_mapping),
      lists_model_values_(lists_model_values),
      open_(Add(ValueType::kOpen)) {}

TypeGraph::Id TypeGraph::Add(std::uint32_t kinds) {
  nodes_.push_back({.kinds = kinds});
  return static_cast<Id>(nodes_.size() - 1);
}

TypeGraph::Id TypeGraph::Find(Id id) {
  Id root = id;
  while (nodes_[root].parent != kNone) root = nodes_[root].parent;
  while (id != root) id = std::exchange(nodes_[id].parent, root);
  return root;
}

TypeGraph::Id TypeGraph::Part(Id id, Id Node::*part, std::uint32_t kind) {
  id = Find(id);
  nodes_[id].kinds |= kind;
  if (nodes_[id].*part == kNone) {
    const Id made = Add(nodes_[id].kinds & ValueType::kOpen);
    nodes_[id].*part = made;
  }
  return nodes_[id].*part;
}

TypeGraph::Id TypeGraph::Element(Id set) { return Part(set, &Node::element, ValueType::kSet); }

TypeGraph::Id TypeGraph::Key(Id function) { return Part(function, &Node::key, ValueType::kFunction); }

TypeGraph::Id TypeGraph::Item(Id function) {
  const Id item = Part(function, &Node::item, ValueType::kFunction);
  for (const auto& [key, field] : std::exchange(nodes_[Find(function)].fields, {})) Unify(item, field);
  return item;
}

TypeGraph::Id TypeGraph::Field(Id function, const Value& key) {
  if (key.is_integer() || LooksLikeNumber(key.symbol().text())) {
    Admit(Key(function), key);
    if (!key.is_int()) return Item(function);
  }
  const Id id = Find(function);
  if (!key.is_int()) nodes_[id].kinds |= ValueType::kRecord;
  if (nodes_[id].item != kNone) return nodes_[id].item;
  if (const auto known = nodes_[id].fields.find(key); known != nodes_[id].fields.end()) return known->second;
  const Id made = Add(nodes_[id].kinds & ValueType::kOpen);
  return nodes_[id].fields[key] = made;
}

TypeGraph::Id TypeGraph::Unify(Id a, Id b) {
  std::vector<std::pair<Id, Id>> pending = {{a, b}};
  std::vector<Id> opened;
  while (!pending.empty()) {
    const Id root = Find(pending.back().first);
    const Id other = Find(pending.back().second);
    pending.pop_back();
    if (root == other) continue;
    if (((nodes_[root].kinds ^ nodes_[other].kinds) & ValueType::kOpen) != 0) opened.push_back(root);
    MergeInto(std::min(root, other), std::max(root, other), pending);
  }
  for (const Id id : opened) MarkOpen(id);
  return a;
}

void TypeGraph::MergeInto(Id root, Id other, std::vector<std::pair<Id, Id>>& pending) {
  Node& kept = nodes_[root];
  const Node merged = std::exchange(nodes_[other], {.parent = root});
  kept.kinds |= merged.kinds;
  AddModelValues(merged.model_values, kept.model_values);
  for (Id Node::*const part : {&Node::element, &Node::key, &Node::item}) {
    if (kept.*part == kNone) {
      kept.*part = merged.*part;
    } else if (merged.*part != kNone) {
      pending.emplace_back(kept.*part, merged.*part);
    }
  }
  for (const auto& [key, field] : merged.fields) {
    if (const auto [known, is_new] = kept.fields.emplace(key, field); !is_new)
      pending.emplace_back(known->second, field);
  }
  if (kept.item == kNone) return;
  for (const auto& [key, field] : std::exchange(kept.fields, {})) pending.emplace_back(kept.item, field);
}

// All parts of an open variable are open.
void TypeGraph::MarkOpen(Id id) {
  std::vector<Id> marked = {Find(id)};
  const auto mark = [&](Id part) {
    if (part == kNone || (nodes_[Find(part)].kinds & ValueType::kOpen) != 0) return;
    nodes_[Find(part)].kinds |= ValueType::kOpen;
    marked.push_back(Find(part));
  };
  while (!marked.empty()) {
    const Node& node = nodes_[marked.back()];
    marked.pop_back();
    for (const Id part : {node.element, node.key, node.item}) mark(part);
    for (const auto& [key, field] : node.fields) mark(field);
  }
}

std::uint32_t TypeGraph::KindsOfScalar(const Value& value) const {
  if (value.is_integer()) return ValueType::kInteger;
  if (value.is_bool()) return is_of_mapping_ ? ValueType::kBoolean : 0;
  const std::string& text = value.symbol().text();
  if (value.kind() == eval::ValueKind::kModelValue)
    return (words_.IsShared(text) ? ValueType::kSharedModelValue : 0) |
           (lists_model_values_ ? ValueType::kModelValue : 0);
  std::uint32_t kinds = is_of_mapping_ ? ValueType::kString : 0;
  if (LooksLikeNumber(text)) kinds |= ValueType::kNumberText;
  if (words_.IsShared(text)) kinds |= ValueType::kSharedString;
  if (is_of_mapping_ && KindsOfValueText(text) > ValueType::kInteger) kinds |= ValueType::kValueText;
  if (is_of_mapping_) kinds |= SpellingOfBoolean(text);
  return kinds;
}

void TypeGraph::Admit(Id id, const Value& value) {
  if (value.is_scalar()) {
    nodes_[Find(id)].kinds |= KindsOfScalar(value);
    if (lists_model_values_ && value.kind() == eval::ValueKind::kModelValue)
      AddModelValues({&value, 1}, nodes_[Find(id)].model_values);
  } else if (value.is_set()) {
    const Id element = Element(id);
    for (const Value& one : value.items()) Admit(element, one);
  } else if (value.is_function()) {
    constexpr std::size_t kFieldsMax = 32;  // more are the items of a table
    const bool has_fields = value.size() <= kFieldsMax && (value.is_sequence() || value.is_record());
    if (!value.is_record()) (void)Key(id);
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (!has_fields) Admit(Key(id), value.Key(i));
      Admit(has_fields ? Field(id, value.Key(i)) : Item(id), value.item(i));
    }
  } else if (value.is_lazy()) {
    Unify(id, Add(ValueType::kOpen));
  }
}

TypeGraph::Id TypeGraph::Copy(Id id) {
  if (id == kNone) return kNone;
  Node copy = nodes_[Find(id)];
  for (Id Node::*const part : {&Node::element, &Node::key, &Node::item}) copy.*part = Copy(copy.*part);
  for (auto& [key, field] : copy.fields) field = Copy(field);
  nodes_.push_back(std::move(copy));
  return static_cast<Id>(nodes_.size() - 1);
}

const ValueType* TypeGraph::FrozenOf(std::vector<Id> ids) {
  constexpr std::size_t kTypesMax = 100'000;  // unions of cyclic types may be many
  std::erase(ids, kNone);
  for (Id& id : ids) id = Find(id);
  std::erase_if(ids, [this](Id id) { return nodes_[id].kinds == 0; });
  if (ids.empty()) return nullptr;
  std::ranges::sort(ids);
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  if (frozen_.size() >= kTypesMax) ids = {open_};
  const auto [entry, is_new] = frozen_.try_emplace(std::move(ids));
  if (is_new) unfilled_.push_back(&*entry);
  return &entry->second;
}

void TypeGraph::FillFrozen(const std::vector<Id>& ids, ValueType& type) {
  std::set<Value, eval::ValueLess> keys;
  for (const Id id : ids) {
    type.kinds |= nodes_[id].kinds;
    for (const auto& [key, field] : nodes_[id].fields) keys.insert(key);
    AddModelValues(nodes_[id].model_values, type.model_values);
  }
  // A string that is also a sequence is joined from parts, which may be digits.
  if (type.Has(ValueType::kString) && type.Has(ValueType::kFunction) && !type.Has(ValueType::kInteger))
    type.kinds |= ValueType::kNumberText;
  const auto collect = [&](Id Node::*part, const Value* key) {
    std::vector<Id> parts = {type.Has(ValueType::kOpen) ? open_ : kNone};
    for (const Id id : ids) {
      const Node& node = nodes_[id];
      const auto field = key != nullptr ? node.fields.find(*key) : node.fields.end();
      parts.push_back(field != node.fields.end() ? field->second : node.*part);
    }
    return FrozenOf(std::move(parts));
  };
  type.element = collect(&Node::element, nullptr);
  type.key = collect(&Node::key, nullptr);
  type.item = collect(&Node::item, nullptr);
  for (const Value& key : keys) type.fields.emplace_back(key, collect(&Node::item, &key));
  // A joined string may have quotes or brackets at its ends. A sequence would have items.
  if (type.Has(ValueType::kString) && type.Has(ValueType::kJoined) && type.item == nullptr)
    type.kinds |= ValueType::kValueText;
}

const ValueType* TypeGraph::Freeze(std::vector<Id> ids) {
  const ValueType* const type = FrozenOf(std::move(ids));
  while (!unfilled_.empty()) {
    auto& [members, unfilled] = *unfilled_.back();
    unfilled_.pop_back();
    FillFrozen(members, unfilled);
  }
  return type;
}

}  // namespace kelpie::observe
