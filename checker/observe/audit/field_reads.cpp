#include "checker/observe/audit/field_reads.h"

#include <cctype>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

class FieldReadFinder {
 public:
  explicit FieldReadFinder(const program::Program& module) : module_(module) {}

  FieldNames Run(ExprId body) {
    Visit(body, {}, 0);
    return std::move(read_);
  }

 private:
  static constexpr std::size_t kDepthMax = 500;       // beyond either limit the whole line counts as read
  static constexpr std::size_t kVisitsMax = 100'000;  // applications with different arguments

  // What a parameter is known to be.
  struct Meaning {
    bool is_field = false;  // otherwise a string
    std::string text;
    bool operator<(const Meaning& other) const {
      return std::tie(is_field, text) < std::tie(other.is_field, other.text);
    }
  };
  using Scope = std::map<std::uint32_t, Meaning>;  // by LocalId

  static std::optional<Meaning> FieldOf(const std::optional<Meaning>& record, const std::string& name) {
    if (!record || !record->is_field) return std::nullopt;
    return Meaning{true, record->text.empty() ? name : record->text + "." + name};
  }
  static bool IsWholeLine(std::string_view field) {
    return field.empty() || field == "call" || field == "return" || field == "args";
  }

  [[nodiscard]] std::optional<Meaning> MeaningOf(ExprId id, const Scope& scope) const {
    const Expr& e = module_.expr(id);
    switch (e.kind) {
      case ExprKind::kString: return Meaning{false, e.text};
      case ExprKind::kVariable:
        return module_.spec->variables[e.variable.index].name == "event" ? std::optional(Meaning{true, ""})
                                                                         : std::nullopt;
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
        const bool is_name = e.operands.empty() && !module_.spec->definition(e.definition).is_recursive &&
                             !module_.IsReplacedByValue(e.definition);
        return is_name ? MeaningOf(module_.Body(e.definition), scope) : std::nullopt;
      }
      default: return std::nullopt;
    }
  }

  // `call`, `return` and `args` may also be names of the log's own, so both readings count.
  void Read(const std::string& field) {
    const std::size_t dot = field.find('.');
    if (IsWholeLine(field.substr(0, dot))) read_.insert(dot == std::string::npos ? "" : field.substr(dot + 1));
    read_.insert(field);
  }

  void Visit(ExprId id, const Scope& scope, std::size_t depth) {
    if (!id.is_valid()) return;
    if (depth > kDepthMax || visited_.size() > kVisitsMax) return Read("");
    const Expr& e = module_.expr(id);
    if (const std::optional<Meaning> meaning = MeaningOf(id, scope)) {
      if (meaning->is_field) Read(meaning->text);
      return;
    }
    if (e.kind == ExprKind::kBuiltin && e.builtin == Builtin::kDomain) {
      // The keys of a field are a part of its value; those of the line only say which fields it has.
      const std::optional<Meaning> of = MeaningOf(e.operands[0], scope);
      if (of && IsWholeLine(of->text)) return;
    }
    if (IsPresenceTest(e, scope)) return;
    if (e.definition.is_valid()) return VisitApplication(e, scope, depth);
    resolve::ForEachPart(e, [&](ExprId part) { Visit(part, scope, depth + 1); });
  }

  [[nodiscard]] bool IsPresenceTest(const Expr& e, const Scope& scope) const {
    if (e.kind != ExprKind::kBuiltin || (e.builtin != Builtin::kIn && e.builtin != Builtin::kNotIn)) return false;
    const Expr& set = module_.expr(e.operands[1]);
    const std::optional<Meaning> key = MeaningOf(e.operands[0], scope);
    return key && !key->is_field && set.kind == ExprKind::kBuiltin && set.builtin == Builtin::kDomain &&
           MeaningOf(set.operands[0], scope);
  }

  void VisitApplication(const Expr& e, const Scope& scope, std::size_t depth) {
    const resolve::Definition& definition = module_.spec->definition(module_.Effective(e.definition));
    const bool has_body = !module_.IsReplacedByValue(e.definition);
    Scope inner = definition.is_local ? scope : Scope();
    for (std::size_t i = 0; i < e.operands.size(); ++i) {
      const bool is_followed = has_body && !definition.is_recursive && i < definition.parameters.size();
      std::optional<Meaning> meaning = is_followed ? MeaningOf(e.operands[i], scope) : std::nullopt;
      if (meaning) {
        inner[definition.parameters[i].local.index] = std::move(*meaning);
      } else {
        Visit(e.operands[i], scope, depth + 1);
      }
    }
    if (has_body && visited_.emplace(definition.body, inner).second) Visit(definition.body, inner, depth + 1);
  }

  const program::Program& module_;
  FieldNames read_;
  std::set<std::pair<ExprId, Scope>> visited_;
};

}  // namespace

FieldNames FindFieldReads(const program::Program& module, ExprId body) { return FieldReadFinder(module).Run(body); }

bool CoversField(const FieldNames& names, std::string_view field) {
  for (std::size_t end = 0; end != std::string_view::npos; end = field.find('.', end + 1)) {
    if (names.contains(field.substr(0, end))) return true;
  }
  return names.contains(field);
}

std::string PlainName(std::string_view name) {
  std::string plain;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isalnum(byte) != 0 || byte > 127) plain += static_cast<char>(std::tolower(byte));
  }
  return plain;
}

}  // namespace kelpie::observe
