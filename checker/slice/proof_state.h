// What the rules of one proof share: the shapes of the variables, the names in scope, and what was found.
//
//   do { state.Restart(); ... walk all formulas ... } while (state.has_learned());
//
// A variable has no id until a formula gives it one, and a value of the line is data until it is used as an id. The
// walk is repeated until it learns nothing, and only the refusal of the last round counts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/observe/mapping/mapping_uses.h"
#include "checker/slice/proof.h"

namespace kelpie::slice {

inline constexpr const char* kCheckWhole = "check a relation between ids on the whole log, with the ids as a constant";
inline constexpr const char* kTwoIdsCure =
    "a step may have two ids from the line if each of its conjuncts reads only one of them; check any other relation "
    "on the whole log";
inline constexpr const char* kCommonChoice =
    "depends on a choice that the ids have in common and the line does not show";
inline constexpr const char* kLogChoice = "pass it to the action from the line, or decide it with IF";

enum class Role : std::uint8_t { kInit, kEntityStart, kProperty, kNext, kRule };

// The assumption that a bound id is none of those that were bound before it, and is outside the batch.
struct Outsider {
  Key key;
  std::set<Key> unlike = {};  // the ids for which the assumption was used
  bool is_outside_batch = false;
};

class ProofState {
 public:
  // The references outlive the object.
  ProofState(const program::Program& spec, Slots unread);
  ProofState(const program::Program& module, const program::Program& spec, const SpecProof& proof);

  void Restart();
  [[nodiscard]] bool has_learned() const { return has_learned_; }
  // Only the first one is kept.
  void Refuse(ExprId id, std::string reason, std::string cure);
  void RefuseTwoIds(ExprId id) { Refuse(id, "relates two ids", kTwoIdsCure); }
  void RefuseUnread(ExprId id) {
    Refuse(id, "reads a variable that the steps of all ids change",
           "a slice has only its own share of it; check it on the whole log");
  }
  void RefuseAllIds(ExprId id) { Refuse(id, "depends on all ids together", kCheckWhole); }

  [[nodiscard]] const program::Program& program() const { return program_; }
  // Null, unless the proof is about a mapping.
  [[nodiscard]] observe::UseFinder* uses() { return uses_ ? &*uses_ : nullptr; }
  [[nodiscard]] bool IsOwn(ExprId id) const { return uses_ && uses_->IsOwnText(program_.expr(id).span); }
  [[nodiscard]] bool is_step() const { return role == Role::kNext || role == Role::kRule; }
  // Whether the formula only tests a state, and gives no variable a value that a step could read in another slice.
  [[nodiscard]] bool is_test() const { return role == Role::kProperty || role == Role::kEntityStart; }

  [[nodiscard]] const std::vector<Shape>& shapes() const { return shapes_; }
  [[nodiscard]] bool IsOfSpec(std::uint32_t slot) const;
  [[nodiscard]] bool IsUnread(std::uint32_t slot) const { return unread_.contains(slot); }
  [[nodiscard]] bool IsShared(std::uint32_t slot) const;
  // A variable of the mapping without ids, through which one line passes a value to a later one.
  [[nodiscard]] bool IsCarrier(std::uint32_t slot) const { return !shapes_[slot].has_id() && read_.contains(slot); }
  void LearnShape(std::uint32_t slot, const Shape& shape, ExprId at);
  void LearnRead(std::uint32_t slot) { has_learned_ = read_.insert(slot).second || has_learned_; }
  // This and the next take data with an origin.
  void LearnLineId(const Sort& value);
  void LearnLineBatch(const Sort& value);
  // Whether some rule uses the same field of the line as an id.
  [[nodiscard]] bool IsLikeLineId(const Sort& value) const;

  [[nodiscard]] Key NewKey() { return ++key_count_; }
  // Both are true only by the assumption about an outsider, which notes that it was used.
  [[nodiscard]] bool AreUnlike(Key a, Key b);
  [[nodiscard]] bool IsOutsideBatch(Key key);

  // The keys of the line's fields are below this one, and those of binders above.
  static constexpr std::uint32_t kFirstBoundKey = 1U << 20U;

  Role role = Role::kInit;
  bool is_split = false;                  // the mapping takes each disjunct here as a branch of its own
  std::optional<std::uint32_t> assigned;  // the v of the formula v' = e that is being visited
  Terms terms;
  std::map<resolve::LocalId, Sort> locals;
  std::vector<resolve::LocalId> scope;  // the parameters of the innermost definition, and what is bound in it
  std::vector<Outsider> outsiders;
  MappingProof found;

 private:
  const program::Program& program_;
  std::optional<observe::UseFinder> uses_;
  std::vector<Shape> shapes_;  // by slot
  Slots unread_;
  Slots read_;  // variables of the mapping whose present value a rule reads
  std::set<Term> line_id_terms_;
  bool has_learned_ = false;
  bool has_new_line_id_ = false;
  std::uint32_t key_count_ = kFirstBoundKey;
};

}  // namespace kelpie::slice
