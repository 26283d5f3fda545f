// What the proof knows of an expression: how its value relates to the set of ids. README.md has the rules.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "checker/slice/shape.h"
#include "checker/slice/term.h"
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
  ExprId batch = {};   // it demands something of every id of a batch, and nothing of the others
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
  // Where it is a conjunction over many ids.
  [[nodiscard]] ExprId pointwise() const { return each.is_valid() ? each : batch.is_valid() ? batch : frame; }
};

// Of more than two keys some are lost.
[[nodiscard]] Branch Conjoin(const Branch& a, const Branch& b);
// Merges it with an equivalent one, so that their number stays small.
void AddBranch(Branch branch, std::vector<Branch>& branches);

// A value is *spread* if it may have parts of many ids. Each of those parts then depends only on its owner, on `key`
// and on shared variables. Every id in any other value is `key`.
struct Sort {
  enum class Kind : std::uint8_t {
    kValue,
    kFormula,   // has branches
    kOperator,  // an argument, at `origin`
  };
  // What may be done with a spread set whose elements have no single owner.
  enum class Use : std::uint8_t {
    kAny,
    kSubsets,          // SUBSET S: an \E over it binds a batch
    kNonemptySubsets,  // the same without {}
    kTest,             // its elements may relate ids, so only a type invariant may use it
  };
  static constexpr std::uint32_t kFreeChoice = UINT32_MAX;  // in `choices`

  Kind kind = Kind::kValue;
  Shape shape = {};
  Key key = {};     // the id on whose parts it depends
  Key second = {};  // of an EXCEPT: another id, whose new entry depends only on that id
  // Its value. Of a spread one: what is left without the parts of `key`, of `second` and of the batch.
  Term term = Term::kUnknown;
  bool is_spread = false;
  bool is_batched = false;  // the ids of the batch are exempt from `term`
  bool is_batch = false;    // it is the set of those ids
  Use use = Use::kAny;
  Slots reads = {};
  Slots primed = {};
  Slots assigned = {};                   // variables that the proof leaves out
  std::set<std::uint32_t> choices = {};  // by LocalId: the variables of \E on which it depends
  bool reads_line = false;
  std::optional<std::uint32_t> variable = {};  // it is just that variable, primed or not
  ExprId origin = {};                          // of data: the expression of the mapping that computes it from the line
  bool is_tuple = false;
  std::vector<Sort> items = {};  // of a set, a record or a tuple that the text lists
  std::vector<Branch> branches = {};

  [[nodiscard]] bool is_data() const { return kind == Kind::kValue && !is_spread && !shape.has_id(); }
  [[nodiscard]] bool is_id() const { return shape.kind == Shape::Kind::kId; }
  [[nodiscard]] bool has_two_ids() const;
  // What it has for the other ids.
  [[nodiscard]] Term rest() const;
  // Adds what `other` depends on, but for its key.
  void DependOn(const Sort& other);
  // Data with the same dependencies.
  [[nodiscard]] Sort Plain() const;
};

}  // namespace kelpie::slice
