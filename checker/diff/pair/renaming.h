// The pairing of the left run's ids with the right run's. An id gets its partner where it is first used, and keeps it.
//
//   if (renaming.Unify(left_step, right_step)) renaming.Commit(origin); else renaming.Undo();
//
// Invariants: the pairing is one to one. An id is held as a 64-bit hash, at about 110 bytes a pair.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/diff/pair/id_rules.h"
#include "checker/diff/results.h"

namespace kelpie::diff {

// Two steps that a comparison took for each other, or left without a partner.
struct MatchPoint {
  std::uint64_t matched_count = 0;  // pairs before them
  std::uint64_t left = 0;           // Step::number; 0: none
  std::uint64_t right = 0;
};

class Renaming {
 public:
  // A pair of different ids that the last Unify made.
  struct NewPair {
    std::uint64_t left = 0;
    std::uint64_t right = 0;
  };

  struct LoneRename {
    NewPair ids;
    MatchPoint at;
    bool is_exception = false;  // no other name was renamed, or other names of the field were not
  };

  // An id of one of the `required` pairs gets no other partner.
  Renaming(const IdRules& left, const IdRules& right, std::vector<NewPair> required)
      : left_rules_(left), right_rules_(right), required_(std::move(required)) {}

  // Whether the steps are equal once their new ids are paired. Commit or Undo must follow.
  [[nodiscard]] bool Unify(const Step& left, const Step& right);
  void Commit(const MatchPoint& at);
  void Undo() { UndoTo({}); }
  [[nodiscard]] std::optional<NewPair> FirstNewRename() const;

  // Whether the values are equal under the present pairs, and some pairing of the other ids. Changes nothing.
  [[nodiscard]] bool AreEqual(const eval::Value& left, const eval::Value& right);
  // Of two steps that are not equal: the fields that have no equal in the other step, by index. Changes nothing.
  void FindUnequalFields(const Step& left, const Step& right, std::vector<std::size_t>& only_left,
                         std::vector<std::size_t>& only_right);
  // Nothing if the id has no partner yet.
  [[nodiscard]] std::optional<std::uint64_t> PartnerOf(std::uint64_t id, bool is_left) const;
  // The number of the left step that paired this id with a different one; 0: there is none.
  [[nodiscard]] std::uint64_t RenamedAt(const eval::Value& id, bool is_left) const;

  // The pairs of different names that occur in one step only, and are the only such pair of their field.
  [[nodiscard]] std::vector<LoneRename> FindLoneRenames() const;

  [[nodiscard]] std::size_t pair_count() const { return by_left_.size(); }
  [[nodiscard]] std::uint64_t renamed_count() const { return renamed_count_; }
  [[nodiscard]] const std::vector<RenamedId>& first_renamed() const { return first_renamed_; }

 private:
  struct Partner {
    std::uint64_t id = 0;
    std::uint64_t step = 0;  // of the left run, that made the pair; 0 until Commit
    bool is_reused = false;
  };
  struct Binding {
    eval::Value left;
    eval::Value right;
    const std::string* field = nullptr;
    bool is_declared = false;
  };
  struct FieldUse {
    std::uint64_t same_count = 0;
    std::uint64_t renamed_count = 0;
    NewPair first;
    MatchPoint first_at;
  };
  struct Mark {
    std::size_t binding_count = 0;
    std::size_t reuse_count = 0;
  };

  [[nodiscard]] bool UnifyFields(const Step& left, const Step& right, std::vector<std::size_t>* only_left);
  [[nodiscard]] bool UnifyField(const Field& left, const Field& right);
  [[nodiscard]] bool UnifyValues(const eval::Value& left, const eval::Value& right, bool is_declared);
  [[nodiscard]] bool UnifyScalars(const eval::Value& left, const eval::Value& right, bool is_declared);
  [[nodiscard]] bool UnifyEntries(const eval::Value& left, std::size_t i, const eval::Value& right, std::size_t j,
                                  bool is_declared);
  [[nodiscard]] bool UnifyUnordered(const eval::Value& left, const eval::Value& right, bool is_declared);
  [[nodiscard]] bool UnifyTied(const eval::Value& left, std::vector<std::size_t> lefts, const eval::Value& right,
                               std::vector<std::size_t> rights, bool is_declared);
  // Equal for values that the present pairs make equal. All ids without a partner have one hash.
  [[nodiscard]] std::uint64_t PairedHash(const eval::Value& value, bool is_left, bool is_declared) const;
  [[nodiscard]] std::uint64_t EntryHash(const eval::Value& value, std::size_t i, bool is_left, bool is_declared) const;
  [[nodiscard]] bool IsDeclaredEntry(const eval::Value& value, std::size_t i, bool is_declared) const;
  [[nodiscard]] Mark mark() const { return {bindings_.size(), reused_.size()}; }
  void UndoTo(Mark mark);

  const IdRules& left_rules_;
  const IdRules& right_rules_;
  std::vector<NewPair> required_;
  std::unordered_map<std::uint64_t, Partner> by_left_;
  std::unordered_map<std::uint64_t, std::uint64_t> by_right_;
  std::map<std::string, FieldUse> uses_;
  std::uint64_t renamed_count_ = 0;
  std::vector<RenamedId> first_renamed_;
  // Since the last Commit or Undo.
  std::vector<Binding> bindings_;
  std::vector<std::uint64_t> reused_;
  std::vector<bool> is_taken_;  // by field of the right step
  const std::string* field_ = nullptr;
};

}  // namespace kelpie::diff
