// What an expression of a mapping module depends on: variables, fields of the event, bound variables.
//
//   UseFinder finder(spec, module);
//   if (finder.Of(expr).is_of_event()) ...
//
// A state of the module has a slot for each variable of the specification, for each of the mapping's own, for `event`,
// and for each variable that an \E of the mapping binds around an action (mapping_formula.h).
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::observe {

using program::Program;
using resolve::ExprId;

// event.request.key
struct FieldPath {
  std::vector<eval::Value> names;
  tla::Span span;
  std::vector<tla::Span> inner_spans = {};  // of the shorter paths, which may stand in a definition

  // Null: the event lacks it.
  [[nodiscard]] const eval::Value* In(const eval::Value& event) const;
  [[nodiscard]] std::string Text() const;  // "request.key"
};

// Slots are those of the module.
struct Uses {
  std::set<std::uint32_t> state;       // variables of the specification, primed or not
  std::set<std::uint32_t> own;         // unprimed variables of the mapping
  std::set<std::uint32_t> own_primed;  // primed ones
  std::set<std::uint32_t> bound;       // variables of an \E around it
  std::vector<FieldPath> fields;
  std::optional<FieldPath> path;  // the whole expression is a field of the event
  bool reads_event = false;
  bool reads_whole_event = false;        // as in DOMAIN event
  bool primes = false;                   // a variable of the specification
  bool has_enabled = false;              // then `state` has all variables
  bool has_choose = false;               // in the mapping's own text
  std::optional<tla::Span> composition;  // a \cdot or Repeat in the mapping's own text

  [[nodiscard]] bool reads_state() const { return !state.empty() || !own.empty() || !own_primed.empty(); }
  [[nodiscard]] bool reads_next() const { return primes || !own_primed.empty(); }
  // It depends on `event` and constants at most.
  [[nodiscard]] bool is_of_event() const { return !reads_state() && bound.empty(); }
};

class UseFinder {
 public:
  enum class Slot : std::uint8_t { kSpec, kOwn, kEvent, kBound };

  // Both outlive the object. Expressions and variables may be added to `module` later.
  UseFinder(const Program& spec, const Program& module);
  // For a copy of the other's module, to which expressions and bound variables are added.
  UseFinder(const UseFinder& other, const Program& copy)
      : module_(copy), kinds_(other.kinds_), spec_slots_(other.spec_slots_), own_files_(other.own_files_) {}

  // The reference stays valid.
  const Uses& Of(ExprId id);
  [[nodiscard]] Slot KindOf(std::uint32_t slot) const { return slot < kinds_.size() ? kinds_[slot] : Slot::kBound; }
  // Of a slot of kind kSpec or kOwn: the slot in the states of the specification.
  [[nodiscard]] std::uint32_t SpecSlot(std::uint32_t slot) const { return spec_slots_[slot]; }
  [[nodiscard]] std::vector<std::uint32_t> SlotsOf(Slot kind) const;
  // Whether the mapping defines it, and not the specification.
  [[nodiscard]] bool IsOwn(resolve::DefinitionId id) const;
  [[nodiscard]] bool IsOwnText(const tla::Span& span) const {
    return span.is_known() && own_files_.contains(span.file.index);
  }

 private:
  struct Walk;
  void Visit(ExprId id, bool is_primed, Walk& walk, Uses& uses) const;
  void VisitWhole(ExprId id, Uses& uses) const;
  void NoteArguments(const resolve::Expr& e, Walk& walk) const;
  // The key that a literal is; unset for any other expression.
  [[nodiscard]] eval::Value LiteralKey(ExprId id) const;
  void NoteVariable(std::uint32_t slot, bool is_primed, Uses& uses) const;
  [[nodiscard]] std::optional<FieldPath> PathOf(ExprId id) const;

  const Program& module_;
  std::vector<Slot> kinds_;
  std::vector<std::uint32_t> spec_slots_;
  std::set<std::uint32_t> own_files_;  // by FileId
  std::unordered_map<std::uint32_t, Uses> known_;
};

}  // namespace kelpie::observe
