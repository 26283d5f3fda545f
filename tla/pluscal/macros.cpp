#include "tla/pluscal/macros.h"

#include <algorithm>
#include <map>
#include <set>

#include "tla/source/text.h"

namespace kelpie::pluscal {

namespace {

class MacroExpander {
 public:
  using Arguments = std::map<std::string_view, std::shared_ptr<const Expr>>;

  explicit MacroExpander(const Algorithm& algorithm) : algorithm_(algorithm) {}

  Block Expand(Block block, const Arguments& arguments, std::size_t depth) {
    Block expanded;
    for (Statement& statement : block) {
      if (depth > kNestingMax)
        throw Rejection{
            tla::DiagnosticKind::kNestingTooDeep, statement.span, {.expected = std::to_string(kNestingMax)}};
      Count(1 + calls_.size(), statement.span);
      statement.macro_calls = calls_;
      for (Expr& operand : statement.operands) Substitute(operand, arguments);
      for (Declaration& binding : statement.bindings) Substitute(binding.value, arguments);
      for (Assignment& assignment : statement.assignments) Substitute(assignment, arguments);
      for (Block& inner : statement.blocks) inner = Expand(std::move(inner), arguments, depth + 1);
      if (statement.kind == Statement::Kind::kMacro) {
        for (Statement& inner : ExpandCall(statement, depth)) expanded.push_back(std::move(inner));
      } else {
        expanded.push_back(std::move(statement));
      }
    }
    return expanded;
  }

 private:
  Block ExpandCall(const Statement& call, std::size_t depth) {
    const Routine& macro = CalleeOf(algorithm_, call);
    if (std::ranges::count(calls_, call.span) > 0)
      Reject(call.span, "the macro " + tla::Quoted(macro.name.text) + " calls itself", "only a procedure can");
    Arguments arguments;
    for (std::size_t i = 0; i < call.operands.size(); ++i)
      arguments[macro.parameters[i].name.text] = std::make_shared<const Expr>(call.operands[i]);
    calls_.push_back(call.span);
    Block body = Expand(macro.body, arguments, depth + 1);
    calls_.pop_back();
    body.front().label = call.label;
    body.front().fairness = call.fairness;
    return body;
  }

  void Substitute(Expr& expr, const Arguments& arguments) {
    Count(expr.size(), expr.front().span);
    for (Token& token : expr) {
      if (const auto found = arguments.find(token.text); found != arguments.end() && token.is_name())
        token.argument = found->second;
    }
  }

  void Substitute(Assignment& assignment, const Arguments& arguments) {
    Substitute(assignment.value, arguments);
    for (Expr& selector : assignment.selectors) Substitute(selector, arguments);
    const auto found = arguments.find(assignment.variable.text);
    if (found == arguments.end()) return;
    for (const Expr* path = found->second.get(); path != nullptr; path = path->front().argument.get()) {
      if (!IsPath(*path))
        Reject(path->front().span, "the macro assigns to this argument", "pass a variable or a part of one");
      Count(path->size(), path->front().span);
      if (path->size() > 1) assignment.selectors.emplace(assignment.selectors.begin(), path->begin() + 1, path->end());
      assignment.variable = {std::string(path->front().text), path->front().span};
    }
  }

  void Count(std::size_t tokens, const tla::Span& span) {
    token_count_ += tokens;
    if (token_count_ > kTokenCountMax)
      Reject(span, "the macros expand to more than " + std::to_string(kTokenCountMax) + " tokens",
             "use procedures or definitions");
  }

  const Algorithm& algorithm_;
  std::vector<tla::Span> calls_;
  std::size_t token_count_ = 0;
};

}  // namespace

bool IsPath(const Expr& expr) {
  std::size_t depth = 0;
  for (std::size_t i = 1; i < expr.size(); ++i) {
    if (depth == 0 && expr[i].text != "[" && expr[i].text != "." && !expr[i].is_field) return false;
    if (syntax::IsOpening(expr[i].kind)) ++depth;
    if (syntax::IsClosing(expr[i].kind)) --depth;
  }
  return expr.front().kind == syntax::TokenKind::kIdentifier;
}

const Routine& CalleeOf(const Algorithm& algorithm, const Statement& call) {
  const bool is_macro = call.kind == Statement::Kind::kMacro;
  const std::string name = tla::Quoted(call.target.text);
  for (const Routine& routine : is_macro ? algorithm.macros : algorithm.routines) {
    if (routine.name.text != call.target.text || !(is_macro || routine.is_procedure())) continue;
    if (routine.parameters.size() == call.operands.size()) return routine;
    Reject(call.target.span, "the number of arguments is " + std::to_string(call.operands.size()),
           name + " takes " + std::to_string(routine.parameters.size()));
  }
  Reject(call.target.span, (is_macro ? "there is no macro " : "there is no procedure ") + name,
         "a procedure is called with `call`, and a macro without it");
}

void ExpandMacros(Algorithm& algorithm) {
  std::set<std::string_view> names;
  for (const Routine& macro : algorithm.macros) {
    if (!names.insert(macro.name.text).second)
      Reject(macro.name.span, "two macros have the name " + tla::Quoted(macro.name.text), "rename one");
    ForEachStatement(macro.body, [](const Statement& statement) {
      if (statement.has_label() || statement.kind == Statement::Kind::kWhile)
        Reject(statement.span, "a macro cannot hold a label or `while`", "use a procedure");
    });
  }
  MacroExpander expander(algorithm);
  for (Routine& routine : algorithm.routines) routine.body = expander.Expand(std::move(routine.body), {}, 0);
}

}  // namespace kelpie::pluscal
