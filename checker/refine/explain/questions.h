// Which parts of the state a rejection is about: the paths that its false formulas read, and the elements in them.
//
//   for (const Question& question : FindQuestions(spec, mapping, explanation)) ...
//
// An element is in question here if the formula names it: by a test of membership, by \subseteq or an equation of sets,
// or as the head of a sequence. It may be absent. CollectionBlame finds all other elements by evaluation.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct Question {
  enum class Kind : std::uint8_t {
    kValue,   // at the path
    kMember,  // `element` of the set at the path
    kKey,     // `element` of the table at the path
    kItem,    // the path ends with its position
  };
  Kind kind = Kind::kValue;
  observe::StatePath path;
  eval::Value element = {};
  // Of a key or an item: a change from a value that satisfies this does not answer the question. May be empty.
  std::function<bool(const eval::Value&)> offends_with = {};
  bool is_one_of_many = false;
  bool is_of_later_conjunct = false;

  [[nodiscard]] bool IsSameAs(const Question& other) const;
};

// Whether `value` or one of its parts is `wanted`.
[[nodiscard]] bool Mentions(const eval::Value& value, const eval::Value& wanted);
// The element without its origin. Nothing: the state has no such collection or item. Requires: no kValue.
[[nodiscard]] std::optional<BlamedElement> ElementIn(const program::Program& program, const Question& question,
                                                     const eval::State& state);

// The elements of the first false conjunct come first, from the innermost formula outwards, and those of later
// conjuncts come last. `mapping`: its module; may be null.
[[nodiscard]] std::vector<Question> FindQuestions(const resolve::ResolvedSpec& spec,
                                                  const resolve::ResolvedSpec* mapping, const Explanation& explanation);

// The first few changes that a false UNCHANGED forbids.
[[nodiscard]] std::vector<ForbiddenChange> FindForbiddenChanges(const resolve::ResolvedSpec& spec,
                                                                const resolve::ResolvedSpec* mapping,
                                                                const Explanation& explanation);
// Appends one edit of the step, unless there are five changes already.
void AddChanges(const resolve::ResolvedSpec& spec, const StateEdit& edit, const eval::State& before,
                const eval::State& after, std::vector<ForbiddenChange>& changes);

}  // namespace kelpie::refine
