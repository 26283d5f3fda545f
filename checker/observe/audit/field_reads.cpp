#include "checker/observe/audit/field_reads.h"

#include <compare>
#include <map>
#include <optional>
#include <utility>

#include "tla/resolve/expr_parts.h"
#include "trace/value/text.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

class FieldReads::Finder {
 public:
  // `program`: of the module; null if no model file is known.
  Finder(const resolve::ResolvedSpec& module, const program::Program* program, FieldReads& found)
      : module_(module), program_(program), found_(found) {}

  void Add(ExprId body) { Visit(body, {}, 0); }
  // A definition that only names the line does not use it.
  void AddDefinition(ExprId body) {
    if (!IsLine(MeaningOf(body, {}))) Add(body);
  }

 private:
  static constexpr std::size_t kDepthMax = 500;       // beyond either limit the whole line counts as read
  static constexpr std::size_t kVisitsMax = 100'000;  // applications with different arguments

  // What a parameter is known to be.
  struct Meaning {
    bool is_field = false;  // otherwise a string
    std::string text;
    // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the comparison with 0 for one with a pointer
    friend auto operator<=>(const Meaning&, const Meaning&) = default;
  };
  using Scope = std::map<std::uint32_t, Meaning>;  // by LocalId

  static std::optional<Meaning> FieldOf(const std::optional<Meaning>& record, const std::string& name) {
    if (!record || !record->is_field) return std::nullopt;
    return Meaning{true, record->text.empty() ? name : record->text + "." + name};
  }
  // The line, or that of its call or its return.
  static bool IsLine(const std::optional<Meaning>& meaning) {
    return meaning && meaning->is_field && HoldsLineFields(meaning->text) && meaning->text != "args";
  }
  static bool HoldsLineFields(std::string_view field) {
    return field.empty() || field == "call" || field == "return" || field == "args";
  }

  // Null: the model file gives it a value.
  [[nodiscard]] const resolve::Definition* DefinitionOf(const Expr& e) const {
    if (program_ == nullptr) return &module_.definition(e.definition);
    return program_->IsReplacedByValue(e.definition) ? nullptr : &module_.definition(program_->Effective(e.definition));
  }

  [[nodiscard]] std::optional<Meaning> MeaningOf(ExprId id, const Scope& scope) const {
    const Expr& e = module_.expr(id);
    switch (e.kind) {
      case ExprKind::kString: return Meaning{false, e.text};
      case ExprKind::kVariable:
        return module_.variables[e.variable.index].name == "event" ? std::optional(Meaning{true, ""}) : std::nullopt;
      case ExprKind::kLocal: {
        const auto known = scope.find(e.local.index);
        return known != scope.end() ? std::optional(known->second) : std::nullopt;
      }
      case ExprKind::kField: return FieldOf(MeaningOf(e.operands[0], scope), e.text);
      case ExprKind::kFunctionApply: {
        const std::optional<Meaning> key = MeaningOf(e.operands[1], scope);
        return key && !key->is_field ? FieldOf(MeaningOf(e.operands[0], scope), key->text) : std::nullopt;
      }
      case ExprKind::kBuiltin: return e.builtin == Builtin::kLogWord ? MeaningOf(e.operands[0], scope) : std::nullopt;
      case ExprKind::kApply: {
        const resolve::Definition* const name = e.operands.empty() ? DefinitionOf(e) : nullptr;
        return name != nullptr && !name->is_recursive ? MeaningOf(name->body, scope) : std::nullopt;
      }
      default: return std::nullopt;
    }
  }

  // `call`, `return` and `args` may also be names of the log's own, so both readings count.
  void Read(const std::string& field) {
    const auto add = [&](const std::string& name) {
      found_.names_.insert(name);
      if (name.empty()) return;
      // A name may have dots itself.
      for (std::size_t end = name.find('.'); end != std::string::npos; end = name.find('.', end + 1))
        found_.selected_.insert(name.substr(0, end));
      found_.selected_.insert(name);
    };
    const std::size_t dot = field.find('.');
    if (HoldsLineFields(field.substr(0, dot))) add(dot == std::string::npos ? "" : field.substr(dot + 1));
    add(field);
  }

  void ReadValue(const Meaning& field) {
    Read(field.text);
    found_.may_notice_text_ = found_.may_notice_text_ || IsLine(field);
  }

  void Visit(ExprId id, const Scope& scope, std::size_t depth) {
    if (!id.is_valid()) return;
    if (depth > kDepthMax || visited_.size() > kVisitsMax) return ReadValue({true, ""});
    const Expr& e = module_.expr(id);
    if (const std::optional<Meaning> meaning = MeaningOf(id, scope)) {
      if (meaning->is_field) ReadValue(*meaning);
    } else if (e.definition.is_valid()) {
      VisitApplication(e, scope, depth);
    } else if (!VisitFieldNames(e, scope, depth)) {
      resolve::ForEachPart(e, [&](ExprId part) { Visit(part, scope, depth + 1); });
    }
  }

  // Returns whether the expression tests for a field, lists the fields of the line, or computes the name of one.
  bool VisitFieldNames(const Expr& e, const Scope& scope, std::size_t depth) {
    if (e.kind == ExprKind::kFunctionApply) {
      const std::optional<Meaning> record = MeaningOf(e.operands[0], scope);
      if (!record || !IsLine(record)) return false;
      Read(record->text);
      found_.has_computed_name_ = true;
      Visit(e.operands[1], scope, depth + 1);
      return true;
    }
    const bool is_test = IsBuiltin(e, Builtin::kIn) || IsBuiltin(e, Builtin::kNotIn);
    const Expr& domain = is_test ? module_.expr(e.operands[1]) : e;
    const std::optional<Meaning> record =
        IsBuiltin(domain, Builtin::kDomain) ? MeaningOf(domain.operands[0], scope) : std::nullopt;
    if (!record) return false;
    const std::optional<Meaning> key = is_test ? MeaningOf(e.operands[0], scope) : std::nullopt;
    const bool is_literal = key && !key->is_field;
    // The keys of a field are a part of its value; those of the line only say which fields it has.
    if (!is_literal && !(record->is_field && HoldsLineFields(record->text))) return false;
    const bool may_be_text = is_literal ? key->text == "text" : !is_test || found_.strings_.contains("text");
    found_.may_notice_text_ = found_.may_notice_text_ || (may_be_text && IsLine(record));
    if (is_test) Visit(e.operands[0], scope, depth + 1);
    return true;
  }

  void VisitApplication(const Expr& e, const Scope& scope, std::size_t depth) {
    const resolve::Definition* const definition = DefinitionOf(e);
    Scope inner = definition != nullptr && definition->is_local ? scope : Scope();
    for (std::size_t i = 0; i < e.operands.size(); ++i) {
      const bool is_followed = definition != nullptr && !definition->is_recursive && i < definition->parameters.size();
      std::optional<Meaning> meaning = is_followed ? MeaningOf(e.operands[i], scope) : std::nullopt;
      if (meaning) {
        inner[definition->parameters[i].local.index] = std::move(*meaning);
      } else {
        Visit(e.operands[i], scope, depth + 1);
      }
    }
    if (definition != nullptr && visited_.emplace(definition->body, inner).second)
      Visit(definition->body, inner, depth + 1);
  }

  const resolve::ResolvedSpec& module_;
  const program::Program* program_;
  FieldReads& found_;
  std::set<std::pair<ExprId, Scope>> visited_;
};

FieldReads::FieldReads(const resolve::ResolvedSpec& module, const std::set<ExprId>* within) {
  NoteWords(module, within);
  // Only a file that mentions the line can begin a use of it. Most of a large specification is never visited.
  const std::optional<resolve::VariableId> event = module.FindVariable("event");
  std::set<std::uint32_t> files;
  for (const Expr& e : module.exprs) {
    if (e.kind == ExprKind::kVariable && e.variable == event) files.insert(e.span.file.index);
  }
  Finder finder(module, nullptr, *this);
  for (const resolve::Definition& definition : module.definitions) {
    const bool may_begin = files.contains(definition.span.file.index) || definition.module == module.name;
    if (definition.body.is_valid() && (within != nullptr ? within->contains(definition.body) : may_begin))
      finder.AddDefinition(definition.body);
  }
}

FieldReads::FieldReads(const program::Program& module, std::span<const ExprId> bodies) {
  NoteWords(*module.spec, nullptr);
  Finder finder(*module.spec, &module, *this);
  for (const ExprId body : bodies) finder.Add(body);
}

void FieldReads::NoteWords(const resolve::ResolvedSpec& module, const std::set<ExprId>* within) {
  for (std::uint32_t i = 0; i < module.exprs.size(); ++i) {
    const Expr& e = module.exprs[i];
    if ((e.kind == ExprKind::kField || e.kind == ExprKind::kString) && (within == nullptr || within->contains({i})))
      (e.kind == ExprKind::kField ? fields_ : strings_).insert(e.text);
  }
}

bool FieldReads::MayRead(std::string_view field) const {
  return Selects(field) || (may_notice_text_ && fields_.contains(field)) ||
         ((may_notice_text_ || has_computed_name_) && strings_.contains(field));
}

bool CoversField(const FieldNames& names, std::string_view field) {
  for (std::size_t end = 0; end != std::string_view::npos; end = field.find('.', end + 1)) {
    if (names.contains(field.substr(0, end))) return true;
  }
  return names.contains(field);
}

std::string PlainName(std::string_view name) {
  std::string plain;
  for (const char c : name) {
    if (trace::IsLetterOrDigit(c) || static_cast<unsigned char>(c) > 127) plain += trace::ToLower(c);
  }
  return plain;
}

}  // namespace kelpie::observe
