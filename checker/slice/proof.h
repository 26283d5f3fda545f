// Proves that a specification over a set of ids can be checked id by id. README.md has the conditions.
//
//   const SpecProof proof = ProveSpecification(spec);
//   const MappingProof rules = ProveMapping(module, spec, proof);      // if proof has no refusal
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/program/program.h"
#include "checker/slice/sort.h"
#include "tla/source/diagnostic.h"

namespace kelpie::slice {

// Expr::text of an expression that a Projection has put around another one, its last operand but one.
inline constexpr const char* kProjected = "projected";

struct Refusal {
  tla::Span span;
  std::string reason;  // a predicate of the expression there
  std::string cure;
  std::optional<std::uint32_t> variable = {};  // whose next value it is about
  tla::Span reader = {};                       // of that variable, which the proof would otherwise leave out

  void Report(const tla::SourceMap& sources, tla::Diagnostics& diagnostics) const;
};

// What a step of two ids needs, so that it can be checked for one of them. The other one is then no element of Id.
struct Projection {
  // A formula about one id.
  struct Part {
    ExprId field;            // of the line, which has that id; or
    resolve::LocalId local;  // a name for it
    Slots framed;            // for the other id the formula only keeps these variables
    friend bool operator==(const Part&, const Part&) = default;
  };
  std::map<ExprId, Part> parts;
  std::set<ExprId> sets;  // of an \E that has to offer the other id too
};

// A parameter for which the specification passes a value with an id.
struct IdParameter {
  Shape shape = Shape::None();
  bool is_batch = false;
};

struct SpecProof {
  std::optional<Refusal> refusal;
  std::vector<Shape> shapes;              // by slot
  Slots unread;                           // variables that nothing reads, and that the proof leaves out
  Slots changed;                          // shared variables that some step changes
  std::set<DefinitionId> widened;         // actions that are only a part of what their step does to ids
  std::map<DefinitionId, ExprId> global;  // actions of a step about several ids, and where it is so
  std::map<std::pair<DefinitionId, std::size_t>, IdParameter> id_parameters;
  Projection projection;
  bool has_two_ids = false;            // in some step
  std::optional<std::uint32_t> clock;  // a shared variable that steps of one id set (clock.h)
};

struct MappingProof {
  std::optional<Refusal> refusal;
  std::map<ExprId, bool> line_ids;   // values of the line that serve as ids. True: it may also be an id already
  std::set<ExprId> line_batches;     // values of the line that serve as the set of its keys
  std::set<ExprId> global_formulas;  // parts of rules that only a line about all ids may use
  std::set<ExprId> paired_ids;       // those of `line_ids` that may be the line's other key
  Projection projection;
  ExprId tick = {};             // a step of all ids that a rule composes with one of the line's ids (clock.h)
  std::set<ExprId> ticks = {};  // each such application of that action
};

// Whether the model puts ThisEntity in place of something.
[[nodiscard]] bool IsSliced(const program::Program& program);
// The constant among that.
[[nodiscard]] std::optional<resolve::ConstantId> FindIdConstant(const program::Program& program);

// Init, Next, the invariants and the properties. `ids`: the set of ids, if it is not ThisEntity.
[[nodiscard]] SpecProof ProveSpecification(const program::Program& spec,
                                           std::optional<resolve::ConstantId> ids = std::nullopt);
// The rules, HiddenStep, LogInit, EntityStart, EntityTick and EntityDone. `written`: a result of WithThisEntity.
[[nodiscard]] MappingProof ProveMapping(const program::Program& written, const program::Program& spec,
                                        const SpecProof& proof);
// Nothing: the action concerns one id, so it may be hidden.
[[nodiscard]] std::optional<Refusal> ProveHidden(const program::Program& spec, const SpecProof& proof,
                                                 const std::string& action);

// The name of a constant over which the specification has variables and passes the proof. Empty: there is none.
[[nodiscard]] std::string FindIndependentIds(const program::Program& spec);

}  // namespace kelpie::slice
