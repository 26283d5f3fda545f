// A model file (.cfg) with its names resolved against a specification.
//
//   auto model = LoadModel("KelpieLease.cfg", *spec, sources, diagnostics);
//   for (DefinitionId inv : model->invariants) ...
//
// The model file's grammar is TLC's (Specifying Systems, section 14.7.1). Unknown names are
// errors, except `x = x`, which declares a model value that the spec need not mention.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tla/resolve/resolved_module.h"

namespace kelpie::resolve {

// A value as the model file writes it.
struct ModelTerm {
  enum class Kind : std::uint8_t { kInt, kBool, kString, kModelValue, kSet };
  Kind kind = Kind::kInt;
  std::int64_t integer = 0;         // kInt; 0 or 1 for kBool
  std::string text;                 // kString, kModelValue; the digits of a kInt that does not fit 64 bits
  std::vector<ModelTerm> elements;  // kSet
};

// NAME(arguments) = value
struct ReplacementRow {
  std::vector<ModelTerm> arguments;
  ModelTerm value;
};

// What a constant or a definition stands for in this model: exactly one is set.
struct Replacement {
  std::optional<ModelTerm> term;           // NAME = term
  std::vector<ReplacementRow> rows;        // NAME(1, a) = term, ...: arguments without a row are an error
  std::optional<DefinitionId> definition;  // NAME <- Definition
  std::optional<Builtin> builtin;          // NAME <- Nat, for a name that is a built-in
  // NAME <- Constant, where a trace may give that constant another value. The fields above have the model file's.
  std::optional<ConstantId> supplied_by = {};
};

// `Nat <- Few` reaches the uses that came by EXTENDS alone, as in TLC; `Nat <- [Module] Few` reaches all.
struct BuiltinReplacement {
  Replacement replacement;
  bool is_everywhere = false;
};

struct Model {
  std::string file;
  std::map<ConstantId, Replacement> constants;      // every constant of the spec has one
  std::map<DefinitionId, Replacement> definitions;  // overridden definitions
  std::set<DefinitionId> unreplaced;                // copies that cannot be: copied_replacements.h
  std::map<Builtin, BuiltinReplacement> builtins;   // overridden built-ins
  std::vector<std::string> model_values;            // every model value mentioned, in order of first mention
  std::vector<std::string> words;                   // every mention of a model value or a string, in text order
  std::optional<DefinitionId> init;                 // INIT / NEXT form
  std::optional<DefinitionId> next;
  std::optional<DefinitionId> specification;  // SPECIFICATION form
  std::vector<DefinitionId> invariants;
  std::vector<DefinitionId> properties;
  std::vector<DefinitionId> constraints;
  std::vector<DefinitionId> action_constraints;
  std::optional<DefinitionId> symmetry;
  std::optional<DefinitionId> view;
  std::optional<DefinitionId> alias;
  std::vector<DefinitionId> postconditions;
  std::vector<DefinitionId> possible;    // _POSSIBLE: each is true in some state, or of some step
  std::optional<DefinitionId> periodic;  // _PERIODIC: true whenever it is asked on the way
  std::optional<bool> check_deadlock;    // absent: the default (TRUE)
  std::set<std::string> switches;        // those of ModelOptions that the specification has
  std::map<std::string, std::string> given;  // by name: those of ModelOptions::given that the specification declares
  bool has_supplied_constants = false;       // ModelOptions::constants_supplied is not empty
};

// Whether the definition is just TRUE or FALSE, and the specification allows both values with `ASSUME name \in
// BOOLEAN`.
[[nodiscard]] bool IsSwitch(const ResolvedSpec& spec, DefinitionId id);

}  // namespace kelpie::resolve
