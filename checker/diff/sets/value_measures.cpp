#include "checker/diff/sets/value_measures.h"

#include <algorithm>

#include <cmath>
#include <tuple>
#include <utility>

namespace kelpie::diff {

namespace {

constexpr std::size_t kLeavesMax = 48;                 // of one step
constexpr std::size_t kEntriesMax = 16;                // of a function that is taken apart
constexpr std::size_t kRelationsMax = 4'096;           // of one run
constexpr std::int64_t kTimeStampMin = 1'000'000'000;  // a larger integer may be a time stamp or an id
constexpr std::uint64_t kLargeValuesMin = 4;

std::size_t Compared(std::int64_t a, std::int64_t b, bool is_ordered) {
  return a == b ? 1 : is_ordered && a > b ? 2 : 0;
}

}  // namespace

std::optional<std::uint32_t> ValueMeasures::Child(std::uint32_t parent, const char* open, std::string_view name,
                                                  const char* close) {
  const std::uint64_t name_hash = TextHash(name);
  const std::uint64_t hash =
      eval::MixHash(name_hash, parent * 65'536ULL + static_cast<std::uint64_t>(open[0] * 256 + close[0]));
  if (const auto found = children_.find(hash); found != children_.end()) return found->second;
  if (nodes_.size() == kNodesMax) return std::nullopt;
  const Node& above = nodes_[parent];
  Node node{.action = parent == 0 ? std::string(name) : above.action,
            .suffix = above.suffix,
            .last_name = name.empty() ? above.last_name : name_hash,
            .is_argument = above.is_argument,
            .is_update = above.is_update,
            .is_element = above.is_element,
            .is_id = id_names_.contains(std::string(name))};
  if (parent != 0) node.text.append(above.text).append(open).append(name).append(close);
  nodes_.push_back(std::move(node));
  return children_[hash] = static_cast<std::uint32_t>(nodes_.size() - 1);
}

std::optional<std::uint32_t> ValueMeasures::ChildAt(std::uint32_t parent, const eval::Value& key) {
  const bool is_field =
      key.kind() == eval::ValueKind::kString &&
      (names_ != nullptr ? !names_->ClassOf(key)
                         : std::ranges::find(argument_names_, ScalarHash(key)) == argument_names_.end());
  return is_field ? Child(parent, ".", key.symbol().text(), "") : Child(parent, "[_]", "", "");
}

void ValueMeasures::Add(const Step& step, LazyExample& example) {
  const std::optional<std::uint32_t> action = Child(0, "", step.action, "");
  if (!action) return;
  leaves_.clear();
  argument_names_.clear();
  std::uint64_t subjects = *action;
  std::uint64_t arguments = 0;
  for (const Field& field : step.fields) {
    if (!field.is_argument()) continue;
    arguments += eval::MixHash(TextHash(field.name), ValueHash(field.value));
    if (IsName(field.value)) subjects += argument_names_.emplace_back(ScalarHash(field.value));
  }
  if (arguments != 0)
    nodes_[*action].repeats[std::exchange(seen_arguments_[arguments + *action], true) ? 1 : 0].Add(example);
  for (const Field& field : step.fields) {
    // The kind of a field is a node without text, so that an argument and a variable may have one name.
    constexpr std::array<const char*, 7> kKinds = {"argument", "line", "read", "set", "remove", "add", "append"};
    const std::size_t kind = static_cast<std::size_t>(field.kind) + static_cast<std::size_t>(field.op);
    const std::size_t known_count = nodes_.size();
    std::optional<std::uint32_t> node = Child(*action, "", kKinds[kind], "");
    if (node && nodes_.size() > known_count) {
      Node& made = nodes_[*node];
      made.text = field.kind == Field::Kind::kLine ? "event." : "";
      made.is_argument = field.is_argument();
      made.is_update = field.kind == Field::Kind::kUpdate;
      made.is_element = field.op != trace::UpdateOp::kSet;
      if (made.is_update)
        made.suffix = field.op == trace::UpdateOp::kSet ? "'" : " (" + std::string(kKinds[kind]) + ")";
    }
    if (node) node = Child(*node, "", field.name, "");
    const bool is_state = !field.is_argument() && field.op == trace::UpdateOp::kSet;
    std::uint64_t place = eval::MixHash(TextHash(field.name), is_state ? 0 : subjects + kind);
    for (std::size_t i = 0; node && i < field.path.size(); ++i) {
      node = ChildAt(*node, field.path[i]);
      place = eval::MixHash(place, ValueHash(field.path[i]));
    }
    if (node && (!field.is_text || field.is_argument())) AddValue(*node, field.value, place, example);
  }
  AddRelations(example);
}

void ValueMeasures::AddValue(std::uint32_t node, const eval::Value& value, std::uint64_t place, LazyExample& example) {
  if (leaves_.size() == kLeavesMax) return;
  if (value.is_scalar()) return AddLeaf(node, value, place, example);
  if (value.kind() != eval::ValueKind::kFunction || value.size() > kEntriesMax) {
    if (const auto size = Child(node, " (size)", "", ""))
      AddLeaf(*size, eval::Value::Int(static_cast<std::int64_t>(value.size())), place, example);
    // The only element of a set or a sequence is mostly a message.
    if (value.size() == 1 && !nodes_[node].text.ends_with("[_][_]")) {
      if (const auto element = Child(node, "[_]", "", "")) AddValue(*element, value.item(0), place + 1, example);
    }
    return;
  }
  for (std::size_t i = 0; i < value.size(); ++i) {
    const eval::Value key = value.Key(i);
    if (const auto part = ChildAt(node, key))
      AddValue(*part, value.item(i), eval::MixHash(place, ValueHash(key)), example);
  }
}

void ValueMeasures::AddLeaf(std::uint32_t id, const eval::Value& value, std::uint64_t place, LazyExample& example) {
  Node& node = nodes_[id];
  const bool is_integer = value.is_int() && !node.is_id;
  const std::uint64_t hash = ScalarHash(value);
  std::uint64_t sort = is_integer ? 1 : 0;
  if (IsName(value)) {
    const std::optional<std::uint64_t> name_class = names_ != nullptr ? names_->ClassOf(value) : 0;
    sort = name_class ? eval::MixHash(*name_class + 1, static_cast<std::uint64_t>(value.kind())) : 0;
  }
  const Leaf leaf{id, is_integer ? value.as_int() : static_cast<std::int64_t>(hash), is_integer, sort};
  leaves_.push_back(leaf);
  node.is_integer = node.is_integer || is_integer;
  const bool is_stamp = is_integer && (leaf.value >= kTimeStampMin || leaf.value <= -kTimeStampMin);
  if (is_integer) node.sample.Add(leaf.value, example);
  node.large_count += is_stamp ? 1 : 0;
  const std::optional<double> decimal = node.is_id ? std::nullopt : DecimalOf(value);
  if (decimal && std::abs(*decimal) < 1e15) node.thousandths.Add(std::llround(*decimal * 1000), example);
  // Whether a variable such as the length of a queue reaches 0 is often the scheduler's choice.
  if ((is_integer || decimal) && !node.is_update)
    node.signs[SignOf(decimal.value_or(static_cast<double>(leaf.value)))].Add(example);
  if (const auto previous = std::exchange(previous_[place], leaf.value))
    node.with_previous[Compared(leaf.value, *previous, is_integer)].Add(example);
  if (node.is_overflowed) return;
  auto known = std::ranges::find(node.values, hash, [](const auto& one) { return one.first; });
  if (known == node.values.end()) {
    node.is_overflowed = node.is_id || is_stamp || node.values.size() == kValuesMax;
    if (node.is_overflowed) return node.values.clear();
    known = node.values.insert(known, {hash, {eval::ShortText(value), {}}});
  }
  known->second.second.Add(example);
}

void ValueMeasures::AddRelations(LazyExample& example) {
  for (std::size_t i = 0; i < leaves_.size(); ++i) {
    const Leaf& one = leaves_[i];
    for (std::size_t j = i + 1; j < leaves_.size(); ++j) {
      const Leaf& other = leaves_[j];
      if (one.node == other.node || one.sort == 0 || one.sort != other.sort) continue;
      const Node* first = &nodes_[one.node];
      const Node* second = &nodes_[other.node];
      // Of all pairs, most mean nothing. These are the ones that a guard would compare.
      const bool has_argument =
          (first->is_argument || second->is_argument) && !first->is_element && !second->is_element;
      if (!has_argument && first->last_name != second->last_name) continue;
      // The order of the fields in an event must not matter.
      const bool is_swapped = std::tie(second->is_update, second->text, second->suffix) <
                              std::tie(first->is_update, first->text, first->suffix);
      const Leaf& a = is_swapped ? other : one;
      const Leaf& b = is_swapped ? one : other;
      const auto key = static_cast<std::uint32_t>(a.node * kNodesMax + b.node);
      if (relations_.size() == kRelationsMax && !relations_.contains(key)) continue;
      Relation& relation = relations_[key];
      relation.seen[Compared(a.value, b.value, a.is_integer)].Add(example);
      const std::uint64_t difference = static_cast<std::uint64_t>(a.value) - static_cast<std::uint64_t>(b.value);
      if (relation.count++ == 0) relation.difference = difference;
      if (a.is_integer && difference != relation.difference) relation.other_difference.Add(example);
    }
  }
}

void ValueMeasures::AddNodeTo(const std::string& spec, const Node& node, Profile& profile) {
  const std::string name = node.text + node.suffix + " in " + node.action;
  const auto key = [&](MeasureKind kind, std::string title, MeasureAspect aspect = MeasureAspect::kPlain) {
    return MeasureKey{spec, kind, node.action, std::move(title), aspect, false, MeasureSource::kSteps, node.text};
  };
  profile.AddShares(key(MeasureKind::kValue, std::string(kArgumentsTitle) + node.action, MeasureAspect::kArguments),
                    {{"new", node.repeats[0]}, {"as in an earlier step", node.repeats[1]}});
  std::map<std::string, Tally> values;
  for (const auto& [hash, value] : node.values) values.insert(value);
  profile.AddShares(key(MeasureKind::kValue, name), values);
  profile.AddShares(SignKeyOf(key(MeasureKind::kValue, name)), node.signs);
  if (node.is_overflowed) profile.overflowed.insert(key(MeasureKind::kValue, name));
  const Comparisons& compared = node.with_previous;
  profile.AddShares(
      key(MeasureKind::kValue, name + std::string(kPreviousTitle), MeasureAspect::kPrevious),
      {{node.is_integer ? "less" : "different", compared[0]}, {"the same", compared[1]}, {"greater", compared[2]}});
  const auto add_median = [&](const Sample& sample, const std::string& title, MeasureAspect aspect) {
    if (sample.empty() || sample.is_growing()) return;
    const std::int64_t median = sample.Percentile(50);
    profile.AddLevel(key(MeasureKind::kNumber, title, aspect), "median", median, sample.ExampleNear(median));
  };
  // A few time stamps would not show that they grow.
  if (node.large_count == 0 || node.large_count >= kLargeValuesMin)
    add_median(node.sample, name, MeasureAspect::kPlain);
  add_median(node.thousandths, name + std::string(kThousandthsTitle), MeasureAspect::kThousandths);
}

void ValueMeasures::AddTo(const std::string& spec, Profile& profile) const {
  for (const Node& node : nodes_) AddNodeTo(spec, node, profile);
  for (const auto& [pair, relation] : relations_) {
    const Node& first = nodes_[pair / kNodesMax];
    const Node& second = nodes_[pair % kNodesMax];
    const MeasureKey key{
        spec, MeasureKind::kRelation, first.action,
        first.text + first.suffix + " compared with " + second.text + second.suffix + " in " + first.action};
    const auto add = [&](const char* outcome, const Tally& tally) {
      if (tally.count > 0) profile.AddLevel(key, outcome, 1, tally.example);
    };
    add(first.is_integer ? "less" : "different", relation.seen[0]);
    add("equal", relation.seen[1]);
    add("greater", relation.seen[2]);
    add("varying difference", relation.other_difference);
  }
}

}  // namespace kelpie::diff
