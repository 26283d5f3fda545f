// Measures of the arguments and logged values of each action.
//
// A step is taken apart into leaves: scalars, and the sizes of collections. A key that is no field name is written
// `[_]`, so `held["ann"]` and `held["bob"]` are one leaf. Of each leaf the measures ask which values it has, if they
// are few; its median and its signs, unless it is a counter or a clock; how it compares with the value before; and how
// it compares with the other leaves of the step. Only the last two say anything about ids and counters.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "checker/diff/sets/profile.h"
#include "checker/diff/sets/recent_table.h"
#include "checker/diff/spec_names.h"

namespace kelpie::diff {

class ValueMeasures {
 public:
  static constexpr std::size_t kNodesMax = 8'192;  // actions, leaves and their parents; further ones are left out
  static constexpr std::size_t kValuesMax = 12;    // of a leaf in one run; more: it is an id or a counter

  // `names` is null without a specification. It and `id_names` outlive this object.
  ValueMeasures(const SpecNames* names, const std::set<std::string>& id_names) : names_(names), id_names_(id_names) {}

  void Add(const Step& step, LazyExample& example);
  void AddTo(const std::string& spec, Profile& profile) const;

 private:
  using Comparisons = std::array<Tally, 3>;  // less, equal, greater; for names only the first two
  struct Node {
    std::string action;
    std::string text;  // "leases[_].token"
    std::string suffix;
    std::uint64_t last_name = 0;
    bool is_argument = false;
    bool is_update = false;
    bool is_element = false;  // of a value that is added to a collection or removed from it
    bool is_id = false;
    bool is_integer = false;
    bool is_overflowed = false;
    std::vector<std::pair<std::uint64_t, std::pair<std::string, Tally>>> values;
    Sample sample;
    Sample thousandths;             // of decimal numbers
    std::uint64_t large_count = 0;  // of the sample's values, those that could be time stamps
    std::map<std::string, Tally> signs;
    Comparisons with_previous;
    std::array<Tally, 2> repeats;  // of an action: its arguments are new, or occurred before
  };
  struct Leaf {
    std::uint32_t node = 0;
    std::int64_t value = 0;  // an integer, or the hash of something else
    bool is_integer = false;
    std::uint64_t sort = 0;  // only leaves of one sort are compared; 0: with none
  };
  struct Relation {
    Comparisons seen;
    std::uint64_t difference = 0;  // the first
    Tally other_difference;
    std::uint64_t count = 0;
  };

  // Makes the child with the text `open + name + close` if it is new. Nothing beyond kNodesMax.
  [[nodiscard]] std::optional<std::uint32_t> Child(std::uint32_t parent, const char* open, std::string_view name,
                                                   const char* close);
  [[nodiscard]] std::optional<std::uint32_t> ChildAt(std::uint32_t parent, const eval::Value& key);
  // `place` identifies what the value is compared with: the last one that had the same place.
  void AddValue(std::uint32_t node, const eval::Value& value, std::uint64_t place, LazyExample& example);
  void AddLeaf(std::uint32_t id, const eval::Value& value, std::uint64_t place, LazyExample& example);
  void AddRelations(LazyExample& example);
  static void AddNodeTo(const std::string& spec, const Node& node, Profile& profile);

  const SpecNames* names_;
  const std::set<std::string>& id_names_;
  std::deque<Node> nodes_{1};  // the first is the parent of the actions
  std::unordered_map<std::uint64_t, std::uint32_t> children_;
  std::unordered_map<std::uint32_t, Relation> relations_;  // by first node * kNodesMax + second node
  RecentTable<std::optional<std::int64_t>> previous_{200'000};
  RecentTable<bool> seen_arguments_{200'000};
  // Of the step at hand.
  std::vector<Leaf> leaves_;
  std::vector<std::uint64_t> argument_names_;
};

}  // namespace kelpie::diff
