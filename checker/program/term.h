// Expressions with their definitions, arguments, LETs, instances and the model's replacements put in place.
//
//   TermExpander expander(program);
//   const Term& term = expander.Expand(invariant);
//   if (term.Is(resolve::Builtin::kIn) && term[1].Is(resolve::ExprKind::kVariable)) ...
//
// An analysis that reads terms gives one answer for all spellings of a formula, and needs no limit of its own.
// Invariants: terms form an acyclic graph, in which an argument is shared by its uses. As a tree, no term is larger
// than kSizeMax or deeper than kDepthMax: what would be, and each recursive application, is opaque.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checker/program/expr_facts.h"
#include "checker/program/program.h"

namespace kelpie::program {

// Of a bound variable, an @, or a parameter of a claimed operator. Each expansion of a binder has names of its own.
using NameId = std::uint32_t;
struct Term;

// One link in the chain of what the free names of an expression stand for.
struct TermScope {
  const TermScope* outer = nullptr;
  LocalId local = {};           // invalid: the link is the LET `expr`
  const Term* value = nullptr;  // null: the local is the operator `expr`, which was written in `home`
  ExprId expr = {};
  const TermScope* home = nullptr;
  std::uint32_t arity = 0;
};

struct Term {
  enum class Form : std::uint8_t {
    kPlain,     // `expr`, with its parts in the order of resolve::ForEachPart
    kName,      // names[0]; a parameter of the claimed operator has its argument as a part
    kClaimed,   // the claimed application; the parts are its body, and then one for each parameter
    kExcluded,  // an alternative that does not lead to the claimed application
    kOpaque,    // depends on its parts and on `variables` in an unknown way
  };

  Form form = Form::kPlain;
  ExprId id = {};
  const resolve::Expr* expr = nullptr;
  const TermScope* scope = nullptr;
  resolve::Level level = resolve::Level::kConstant;
  bool reads_state = false;  // apart from the arguments of its names
  bool has_claim = false;    // it contains the claimed application
  std::vector<const Term*> parts = {};
  std::vector<NameId> names = {};  // that it binds: one for each local of its bounds, or for each update
  std::vector<NameId> free = {};   // sorted
  std::vector<std::uint32_t> variables = {};
  std::size_t size = 1;
  std::size_t depth = 1;

  [[nodiscard]] bool Is(resolve::ExprKind kind) const { return form == Form::kPlain && expr->kind == kind; }
  [[nodiscard]] bool Is(resolve::Builtin op) const { return Is(resolve::ExprKind::kBuiltin) && expr->builtin == op; }
  [[nodiscard]] bool IsVariable(std::uint32_t slot) const {
    return Is(resolve::ExprKind::kVariable) && expr->variable.index == slot;
  }
  [[nodiscard]] bool IsName(NameId name) const { return form == Form::kName && names[0] == name; }
  [[nodiscard]] const Term& operator[](std::size_t part) const { return *parts[part]; }
};

class TermExpander {
 public:
  static constexpr std::size_t kSizeMax = 200'000;
  static constexpr std::size_t kDepthMax = 500;

  // The program outlives the object, and the object its terms.
  explicit TermExpander(const Program& program) : program_(program) {}

  // A free local of the expression becomes a name.
  [[nodiscard]] const Term& Expand(ExprId id);
  // The branches of Next that apply one operator. Unless paths.is_direct, some of them may be excluded, or have the
  // application without Form::kClaimed.
  [[nodiscard]] const Term& ExpandClaim(const ClaimPaths& paths);

  [[nodiscard]] const Program& program() const { return program_; }
  [[nodiscard]] std::size_t name_count() const { return locals_.size(); }
  [[nodiscard]] LocalId LocalOf(NameId name) const { return locals_[name]; }
  [[nodiscard]] ExprFacts& facts();

 private:
  struct Site {
    ExprId id;
    const TermScope* scope = nullptr;
    bool has_claim = false;
  };

  [[nodiscard]] const Term* Visit(Site site);
  [[nodiscard]] const Term* Open(Site site);
  [[nodiscard]] const Term* Plain(Site site);
  [[nodiscard]] const Term* Alternative(const Site& choice, ExprId part);
  // `home`: where the operator was named.
  [[nodiscard]] const Term* Apply(Site site, DefinitionId named, const TermScope* home);
  [[nodiscard]] const Term* ApplyClaimed(Site site, const TermScope* inner);
  [[nodiscard]] const Term* ApplyParameter(Site site, const TermScope* parameter);
  [[nodiscard]] const Term* ApplyReplacement(Site site, const resolve::Replacement& replacement);
  [[nodiscard]] const Term* Opaque(Site site);
  void AddFacts(const Facts& known, const TermScope* scope, Term& term);
  [[nodiscard]] const Term* ValueOf(LocalId local, const TermScope* scope);
  [[nodiscard]] const Term* NewName(LocalId local, const Term* argument = nullptr);
  [[nodiscard]] const TermScope* Bind(LocalId local, const TermScope* outer, Term& binder);
  [[nodiscard]] const TermScope* Pass(const resolve::Parameter& parameter, Site argument, const TermScope* outer);
  [[nodiscard]] Term Begin(Term::Form form, Site site) const;
  [[nodiscard]] const Term* Finish(Term&& term);

  const Program& program_;
  std::optional<ExprFacts> facts_;
  std::deque<Term> terms_;
  std::deque<TermScope> scopes_;
  std::vector<LocalId> locals_;  // by name
  std::map<LocalId, const Term*> free_locals_;
  std::map<std::pair<DefinitionId, const TermScope*>, const Term*> bodies_;  // of definitions without parameters
  const ClaimPaths* claim_ = nullptr;
  std::size_t depth_ = 0;
  std::size_t visits_left_ = 0;
};

}  // namespace kelpie::program
