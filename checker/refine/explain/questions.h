// Which parts of the state a rejection is about: the paths that its false formulas read, and the elements in them.
//
//   for (const Question& question : FindQuestions(spec, mapping, explanation)) ...
//
// An element is in question if a formula tests its membership, if it breaks a quantifier, \subseteq or an equation of
// sets, or if it is the head of a sequence. Of any other set or sequence, it is the one with the formula's arguments.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct Question {
  enum class Kind : std::uint8_t {
    kValue,     // at the path
    kMember,    // `element` of the set at the path
    kKey,       // `element` of the table at the path
    kItem,      // the path ends with its position
    kMentions,  // any element of the set at the path that contains all values in the set `element`
  };
  Kind kind = Kind::kValue;
  observe::StatePath path;
  eval::Value element = {};
};

// Whether `value` or one of its parts is `wanted`.
[[nodiscard]] bool Mentions(const eval::Value& value, const eval::Value& wanted);
// Whether an element answers a question of the kind kMentions.
[[nodiscard]] bool MentionsAll(const eval::Value& element, const eval::Value& values);

// The elements come first, and of those the ones of the innermost formula. `mapping`: its module; may be null.
[[nodiscard]] std::vector<Question> FindQuestions(const resolve::ResolvedSpec& spec,
                                                  const resolve::ResolvedSpec* mapping, const Explanation& explanation);

// The first few changes that a false UNCHANGED forbids.
[[nodiscard]] std::vector<ForbiddenChange> FindForbiddenChanges(const resolve::ResolvedSpec& spec,
                                                                const resolve::ResolvedSpec* mapping,
                                                                const Explanation& explanation);

}  // namespace kelpie::refine
