#include "tla/pluscal/labels.h"

#include <set>

#include "tla/pluscal/macros.h"
#include "tla/source/text.h"

namespace kelpie::pluscal {

namespace {

class Labeller {
 public:
  Labeller(const Algorithm& algorithm, const Options& options) : algorithm_(algorithm), root_(options.label_root) {
    for (const Routine& routine : algorithm.routines) {
      ForEachStatement(routine.body, [&](const Statement& statement) {
        if (statement.has_label()) written_.insert(statement.label.text);
      });
    }
    may_add_ = options.adds_labels || (written_.empty() && !algorithm.has_processes());
  }

  void Complete(Routine& routine) {
    routine_ = &routine;
    Require(routine.body.front(), "it is the first of its body", false);
    Walk(routine.body, {}, false);
  }

 private:
  using Kind = Statement::Kind;
  using Assigned = std::set<std::string>;

  // Returns the variables that the step may have assigned at the block's end.
  Assigned Walk(Block& block, Assigned assigned, bool is_in_with) {
    for (std::size_t i = 0; i < block.size(); ++i) {
      Statement& statement = block[i];
      if (is_in_with && statement.has_label())
        Reject(statement.label.span, "a label stands inside `with`", "the body of `with` is part of one step");
      if (i > 0 && JumpAfterCall(block, i - 1) != nullptr) continue;
      if (statement.kind == Kind::kWhile) Require(statement, "it is a `while`", is_in_with);
      if (i > 0 && block[i - 1].kind != Kind::kWhile && MayEndStep(block[i - 1])) {
        Require(statement,
                block[i - 1].is_jump() ? "it follows `call`, `return` or `goto`"
                                       : "the statement before it holds a label, `call`, `return` or `goto`",
                is_in_with);
      }
      Assigned own = statement.kind == Kind::kWith ? Walk(statement.blocks[0], {}, true) : AssignedBy(statement);
      if (const Statement* jump = JumpAfterCall(block, i); jump != nullptr && jump->kind == Kind::kReturn) {
        for (const Declaration& variable : Returning(*jump).variables) own.insert(variable.name.text);
      }
      for (const std::string& variable : own) {
        if (assigned.contains(variable))
          Require(statement, "the step has already assigned to " + tla::Quoted(variable), is_in_with);
      }
      if (statement.has_label()) assigned.clear();
      if (statement.kind == Kind::kWhile) {
        Walk(statement.blocks[0], {}, false);
      } else if (statement.kind != Kind::kWith) {
        for (Block& branch : statement.blocks) own.merge(Walk(branch, assigned, is_in_with));
      }
      assigned.merge(own);
    }
    return assigned;
  }

  [[nodiscard]] const Routine& Returning(const Statement& statement) const {
    if (!routine_->is_procedure()) Reject(statement.span, "`return` stands outside a procedure", "use `goto Done`");
    return *routine_;
  }

  [[nodiscard]] Assigned AssignedBy(const Statement& statement) const {
    Assigned assigned;
    for (const Assignment& assignment : statement.assignments) assigned.insert(assignment.variable.text);
    if (statement.kind != Kind::kCall && statement.kind != Kind::kReturn) return assigned;
    const Routine& procedure = statement.kind == Kind::kCall ? CalleeOf(algorithm_, statement) : Returning(statement);
    assigned.insert("stack");
    if (&procedure != routine_) return assigned;  // another procedure's names may mean other variables here
    for (const Declaration& parameter : procedure.parameters) assigned.insert(parameter.name.text);
    for (const Declaration& variable : procedure.variables) assigned.insert(variable.name.text);
    return assigned;
  }

  void Require(Statement& statement, const std::string& reason, bool is_in_with) {
    if (statement.has_label()) return;
    const tla::Span span = statement.macro_calls.empty() ? statement.span : statement.macro_calls.front();
    if (is_in_with || !may_add_) {
      const char* hint = is_in_with ? "a `with` cannot hold a label; move the statement behind it"
                                    : "write `name:` before it, or the comment `PlusCal options (label)` in the module";
      throw Rejection{tla::DiagnosticKind::kMissingLabel, span, {.expected = reason, .hint = hint}};
    }
    do {
      statement.label = {root_ + std::to_string(++added_count_), span};
    } while (written_.contains(statement.label.text));
  }

  const Algorithm& algorithm_;
  const Routine* routine_ = nullptr;
  std::string root_;
  std::set<std::string> written_;
  bool may_add_ = false;
  std::size_t added_count_ = 0;
};

}  // namespace

bool MayEndStep(const Statement& statement) {
  for (const Block& block : statement.blocks) {
    for (const Statement& inner : block) {
      if (inner.has_label() || MayEndStep(inner)) return true;
    }
  }
  return statement.is_jump();
}

const Statement* JumpAfterCall(const Block& block, std::size_t index) {
  if (block[index].kind != Statement::Kind::kCall || index + 1 == block.size()) return nullptr;
  const Statement& next = block[index + 1];
  return next.is_jump() && next.kind != Statement::Kind::kCall && !next.has_label() ? &next : nullptr;
}

void CompleteLabels(Algorithm& algorithm, const Options& options) {
  Labeller labeller(algorithm, options);
  // Properties mention added labels, so they are numbered as in other translations: processes, procedures, main body.
  for (const bool wants_processes : {true, false}) {
    for (Routine& routine : algorithm.routines) {
      if (routine.identity.empty() != wants_processes) labeller.Complete(routine);
    }
  }
}

}  // namespace kelpie::pluscal
