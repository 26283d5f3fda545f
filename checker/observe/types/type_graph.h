// Type variables and their unification.
//
//   TypeGraph::Id set = graph.Add();  graph.Unify(graph.Element(set), graph.Add(ValueType::kInteger));
//   const ValueType* type = graph.Freeze({set});
//
// TLA+ is untyped, so unification never fails: a variable has all kinds of those that it was unified with. The fields
// of a record or tuple keep types of their own until it is applied to a key that is no literal.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "checker/observe/types/value_type.h"
#include "checker/program/log_words.h"
#include "checker/value/value_order.h"

namespace kelpie::observe {

class TypeGraph {
 public:
  using Id = std::uint32_t;
  static constexpr Id kNone = UINT32_MAX;

  // `words` outlives the object. `is_of_mapping`: see value_type.h.
  TypeGraph(const program::LogWords& words, bool is_of_mapping, bool lists_model_values = false);

  [[nodiscard]] bool lists_model_values() const { return lists_model_values_; }

  Id Add(std::uint32_t kinds = 0);
  // Each of these also says that the variable is a collection of that kind.
  Id Element(Id set);
  Id Key(Id function);
  Id Item(Id function);
  Id Field(Id function, const eval::Value& key);  // Requires: a string or an integer
  // Returns `a`.
  Id Unify(Id a, Id b);
  // Says that the variable may have this value.
  void Admit(Id id, const eval::Value& value);
  [[nodiscard]] std::uint32_t KindsOfScalar(const eval::Value& value) const;
  // A variable of its own with the same kinds and parts. Requires: `id` was made by Admit alone.
  Id Copy(Id id);

  // The union of the variables. Requires: no Unify follows.
  [[nodiscard]] const ValueType* Freeze(std::vector<Id> ids);
  [[nodiscard]] std::size_t size() const { return nodes_.size(); }

 private:
  struct Node {
    Id parent = kNone;
    std::uint32_t kinds = 0;
    Id element = kNone;
    Id key = kNone;
    Id item = kNone;
    std::map<eval::Value, Id, eval::ValueLess> fields = {};  // empty where there is an `item`
    std::vector<eval::Value> model_values = {};
  };

  Id Find(Id id);
  Id Part(Id id, Id Node::*part, std::uint32_t kind);
  void MergeInto(Id root, Id other, std::vector<std::pair<Id, Id>>& pending);
  void MarkOpen(Id id);
  void FillFrozen(const std::vector<Id>& ids, ValueType& type);
  const ValueType* FrozenOf(std::vector<Id> ids);

  const program::LogWords& words_;
  bool is_of_mapping_;
  bool lists_model_values_;
  std::vector<Node> nodes_;
  Id open_;  // stands for the parts of an open variable that nothing mentions
  std::map<std::vector<Id>, ValueType> frozen_;
  std::vector<std::pair<const std::vector<Id>, ValueType>*> unfilled_;
};

}  // namespace kelpie::observe
