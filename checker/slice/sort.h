// What the proof knows of an expression: how its value relates to the set of ids. README.md has the rules.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "tla/resolve/resolved_module.h"

namespace kelpie::slice {

using resolve::DefinitionId;
using resolve::ExprId;
using Slots = std::set<std::uint32_t>;

// Stands for one id: that of the line, or that of one visit to a binder.
using Key = std::optional<std::uint32_t>;
inline constexpr Key kLineKey = 0;

// One way in which a formula may hold. An ExprId is the place of a fact, and invalid without that fact.
struct Branch {
  Key key = {};
  Key second = {};     // of a step of two ids
  ExprId each = {};    // it demands something of every id
  ExprId frame = {};   // it demands that the ids other than `key` keep their entries of a variable
  ExprId some = {};    // `key` is bound by this \E
  ExprId choice = {};  // it depends on a choice that all ids have in common
  ExprId prime = {};   // it reads the next state of the specification
  bool has_claim = false;
  std::map<std::uint32_t, ExprId> changes = {};  // shared variables that it primes and does not keep
  Slots kept = {};                               // unchanged variables
  Slots framed = {};                             // variables whose other entries it keeps
  bool is_frame_mixed = false;                   // it stands for branches that differ in those
  Slots pinned = {};                             // shared variables with one value that the line determines
  std::set<DefinitionId> actions = {};           // that it applies
  std::set<DefinitionId> widened = {};           // those of them that stand beside a conjunct about further ids

  [[nodiscard]] bool Has(Key one) const { return !one || one == key || one == second; }
  // Where it concerns all ids.
  [[nodiscard]] ExprId global() const { return each.is_valid() || changes.empty() ? each : changes.begin()->second; }
  // Where it concerns all ids, if it is no step.
  [[nodiscard]] ExprId pointwise() const { return each.is_valid() ? each : frame; }
};

// Of more than two keys some are lost.
[[nodiscard]] Branch Conjoin(const Branch& a, const Branch& b);
// Merges it with an equivalent one, so that their number stays small.
void AddBranch(Branch branch, std::vector<Branch>& branches);

struct Sort {
  enum class Kind : std::uint8_t {
    kData,       // has no id in it
    kId,         // the id `key`
    kFunction,   // over all ids; each entry is data of its own id
    kSubset,     // of the ids
    kFunctions,  // [Id -> S]
    kSubsets,    // SUBSET of a kSubset
    kTuple,      // with an item that is no data
    kFormula,    // has branches
    kOperator,   // an argument, at `origin`
  };
  // What a kFunction or kSubset has for the ids other than `key`. Lower numbers: the same as that variable.
  static constexpr std::uint32_t kEmpty = UINT32_MAX - 2;
  static constexpr std::uint32_t kFull = UINT32_MAX - 1;
  static constexpr std::uint32_t kAnything = UINT32_MAX;
  static constexpr std::uint32_t kFreeChoice = UINT32_MAX;  // in `choices`

  Kind kind = Kind::kData;
  Key key = {};     // the id on whose entries it depends
  Key second = {};  // of an EXCEPT: another id, whose new entry depends only on that id
  Slots reads = {};
  Slots primed = {};
  std::set<std::uint32_t> choices = {};  // by LocalId: the variables of \E on which it depends
  bool reads_line = false;
  std::uint32_t rest = kAnything;
  std::optional<std::uint32_t> variable = {};  // it is just that variable, primed or not
  ExprId origin = {};                          // of data: the expression of the mapping that computes it from the line
  ExprId field = {};                           // of data: the field of the line that it is
  bool is_listed_set = false;
  bool is_tuple = false;
  std::vector<Sort> items = {};  // of those two
  std::vector<Branch> branches = {};

  [[nodiscard]] bool has_two_ids() const;
  // Adds what `other` depends on, but for its key.
  void DependOn(const Sort& other);
  // Data with the same dependencies.
  [[nodiscard]] Sort Plain() const;
};

}  // namespace kelpie::slice
