#include "checker/observe/mapping/word_rewriting.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using program::LogWords;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

void AddTermStrings(const resolve::ModelTerm& term, LogWords::Words& strings) {
  if (term.kind == resolve::ModelTerm::Kind::kString) strings.insert(term.text);
  for (const resolve::ModelTerm& element : term.elements) AddTermStrings(element, strings);
}

LogWords::Words StringsOfModel(const resolve::Model& model) {
  LogWords::Words strings;
  const auto add = [&](const resolve::Replacement& replacement) {
    if (replacement.term) AddTermStrings(*replacement.term, strings);
    for (const resolve::ReplacementRow& row : replacement.rows) {
      for (const resolve::ModelTerm& argument : row.arguments) AddTermStrings(argument, strings);
      AddTermStrings(row.value, strings);
    }
  };
  for (const auto& [id, replacement] : model.constants) add(replacement);
  for (const auto& [id, replacement] : model.definitions) add(replacement);
  return strings;
}

bool IsRecordForm(const Expr& e) { return e.kind == ExprKind::kRecord || e.kind == ExprKind::kRecordSet; }

// The records that LogFields may be.
std::set<const Expr*> RecordsOfLogFields(const resolve::ResolvedSpec& module) {
  const auto definition = module.FindDefinition("LogFields");
  if (!definition) return {};
  std::set<const Expr*> records;
  program::WalkExprs(module, {module.definition(*definition).body}, [&](const Expr& e, std::vector<ExprId>& open) {
    if (e.kind == ExprKind::kRecord) records.insert(&e);
    if (e.kind == ExprKind::kApply) open.push_back(module.definition(e.definition).body);
    if (e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel) open.push_back(e.operands[0]);
    if (e.kind == ExprKind::kIf) open.insert(open.end(), {e.operands[1], e.operands[2]});
    for (const resolve::CaseArm& arm : e.arms) open.push_back(arm.value);
  });
  return records;
}

bool HasModuleFile(const resolve::ResolvedSpec& spec, const std::string& module) {
  return std::ranges::any_of(spec.module_files, [&](std::string_view path) {
    path.remove_prefix(path.rfind('/') + 1);
    return path.substr(0, path.rfind('.')) == module;
  });
}

class WordRewriter {
 public:
  WordRewriter(const resolve::ResolvedSpec& module, const resolve::ResolvedSpec& spec, const LogWords& words)
      : original_(module), words_(words), edited_(std::make_shared<resolve::ResolvedSpec>(module)) {
    for (const resolve::Definition& definition : module.definitions) {
      if (HasModuleFile(module, definition.module) && !HasModuleFile(spec, definition.module))
        own_files_.insert(definition.span.file.index);
    }
    for (const Expr& e : module.exprs) NoteKeys(e);
  }

  std::shared_ptr<const resolve::ResolvedSpec> Run() {
    for (std::uint32_t i = 0; i < original_.exprs.size(); ++i) {
      const Expr& e = original_.exprs[i];
      if (!e.span.is_known() || !own_files_.contains(e.span.file.index)) continue;
      Expr rewritten = Rewrite(e, keys_.contains({i}));
      edited_->exprs[i] = std::move(rewritten);
    }
    return edited_;
  }

 private:
  [[nodiscard]] const Expr& Operand(const Expr& e, std::size_t i) const { return original_.expr(e.operands[i]); }
  [[nodiscard]] bool IsDomainTest(const Expr& e) const {
    return (IsBuiltin(e, Builtin::kIn) || IsBuiltin(e, Builtin::kNotIn)) && IsBuiltin(Operand(e, 1), Builtin::kDomain);
  }

  void NoteKeys(const Expr& e) {
    if (e.kind == ExprKind::kFunctionApply) keys_.insert(e.operands[1]);
    if (IsDomainTest(e)) keys_.insert(e.operands[0]);
    for (const resolve::ExceptUpdate& update : e.updates) keys_.insert(update.path.begin(), update.path.end());
  }

  // A tuple or a part of the state is left alone, so that the analyses of sequences still recognise it.
  [[nodiscard]] bool MayBeOfLog(ExprId id) const {
    const Expr& e = original_.expr(id);
    switch (e.kind) {
      case ExprKind::kVariable: return original_.variables[e.variable.index].name == "event";
      case ExprKind::kTuple: return false;
      case ExprKind::kPrime:
      case ExprKind::kField:
      case ExprKind::kFunctionApply: return MayBeOfLog(e.operands[0]);
      default: return true;
    }
  }

  ExprId Add(Expr e) {
    edited_->exprs.push_back(std::move(e));
    return {static_cast<std::uint32_t>(edited_->exprs.size() - 1)};
  }
  static Expr Like(const Expr& e, ExprKind kind, std::vector<ExprId> operands, Builtin builtin = {}) {
    return {.kind = kind, .level = e.level, .builtin = builtin, .span = e.span, .operands = std::move(operands)};
  }
  Expr AsWord(const Expr& e) { return Like(e, ExprKind::kBuiltin, {Add(e)}, Builtin::kLogWord); }

  Expr Rewrite(const Expr& e, bool is_key) {
    if (e.kind == ExprKind::kString) {
      const bool is_word = is_key ? words_.IsOnlyModelValue(e.text)
                                  : words_.model_values.contains(e.text) && !words_.strings.contains(e.text);
      return is_word ? AsWord(e) : e;
    }
    if (e.kind == ExprKind::kField && words_.IsOnlyModelValue(e.text)) {
      const ExprId key = Add(AsWord({.kind = ExprKind::kString, .text = e.text}));
      return Like(e, ExprKind::kFunctionApply, {e.operands[0], key});
    }
    if (e.kind == ExprKind::kRecord) return RewriteRecord(e);
    if (IsDomainTest(e) && Operand(e, 0).kind == ExprKind::kInt && words_.refuses_nulls() &&
        MayBeOfLog(Operand(e, 1).operands[0]))
      return WithoutNulls(e);
    return e.kind == ExprKind::kBuiltin && !words_.model_values.empty() ? RewriteBuiltin(e) : e;
  }

  // A table such as [Leader |-> 1] becomes a function over the model values.
  Expr RewriteRecord(const Expr& record) {
    if (std::ranges::none_of(record.fields, [&](const auto& field) { return words_.IsOnlyModelValue(field); }))
      return record;
    Expr function = record;
    for (std::size_t i = 0; i < record.fields.size(); ++i) {
      const ExprId key = Add(Rewrite({.kind = ExprKind::kString, .text = record.fields[i]}, true));
      const Expr entry = Like(record, ExprKind::kBuiltin, {key, record.operands[i]}, Builtin::kMakeFunction);
      function =
          i == 0 ? entry : Like(record, ExprKind::kBuiltin, {Add(function), Add(entry)}, Builtin::kMergeFunctions);
    }
    return function;
  }

  // 2 \in DOMAIN v is false where v[2] is null, as "f" \in DOMAIN r is where r.f is. The result is one condition.
  Expr WithoutNulls(const Expr& test) {
    const ExprId item = Add(Like(test, ExprKind::kFunctionApply, {Operand(test, 1).operands[0], test.operands[0]}));
    const ExprId null = Add({.kind = ExprKind::kBuiltin, .builtin = Builtin::kLogNull});
    const ExprId has_index = Add(Like(test, ExprKind::kBuiltin, test.operands, Builtin::kIn));
    const ExprId has_value = Add(Like(test, ExprKind::kBuiltin, {item, null}, Builtin::kNotEqual));
    const ExprId wanted = Add({.kind = ExprKind::kBool, .integer = test.builtin == Builtin::kIn ? 1 : 0});
    const ExprId both = Add(Like(test, ExprKind::kAnd, {has_index, has_value}));
    return Like(test, ExprKind::kBuiltin, {both, wanted}, Builtin::kEquivalent);
  }

  Expr RewriteBuiltin(Expr e) {
    const auto take_text = [&](std::size_t i) {
      if (!MayBeOfLog(e.operands[i])) return false;
      e.operands[i] = Add(Like(Operand(e, i), ExprKind::kBuiltin, {e.operands[i]}, Builtin::kLogText));
      return true;
    };
    switch (e.builtin) {
      case Builtin::kMatches:
      case Builtin::kCaptures: take_text(1); return e;
      case Builtin::kLen: take_text(0); return e;
      case Builtin::kIn:
      case Builtin::kNotIn:
        if (IsBuiltin(Operand(e, 1), Builtin::kStringSet)) take_text(0);
        return e;
      case Builtin::kSubSeq: return take_text(0) ? AsWord(e) : e;
      case Builtin::kConcat: {
        const bool is_left_text = take_text(0);
        return take_text(1) && is_left_text ? AsWord(e) : e;
      }
      case Builtin::kJsonDeserialize:
      case Builtin::kNdJsonDeserialize:
      case Builtin::kCsvRead:
      case Builtin::kToString:
      case Builtin::kLinePrefix:
      case Builtin::kLineFile: return AsWord(e);
      default: return e;
    }
  }

  const resolve::ResolvedSpec& original_;
  const LogWords& words_;
  std::shared_ptr<resolve::ResolvedSpec> edited_;
  std::set<std::uint32_t> own_files_;  // by FileId
  std::set<ExprId> keys_;              // expressions that stand where a field name may
};

}  // namespace

void AddLogWords(const resolve::ResolvedSpec& spec, std::span<const std::string> names, LogWords& words) {
  LogWords::Words added;
  for (const std::string& name : names) {
    if (!words.model_values.contains(name) && !words.strings.contains(name)) added.insert(name);
  }
  if (added.empty()) return;
  for (const Expr& e : spec.exprs) {
    if (e.kind == ExprKind::kString && added.contains(e.text)) words.strings.insert(e.text);
    if (e.kind == ExprKind::kField && added.contains(e.text)) words.fields.insert(e.text);
    for (const std::string& field : e.fields) {
      if (IsRecordForm(e) && added.contains(field)) words.fields.insert(field);
    }
  }
  for (const std::string& name : added) {
    if (!words.strings.contains(name)) words.model_values.insert(name);
  }
}

LogWords FindLogWords(const resolve::ResolvedSpec& spec, const resolve::Model& model,
                      const resolve::ResolvedSpec* module) {
  LogWords words;
  AddLogWords(spec, model.model_values, words);
  for (const std::string& text : StringsOfModel(model)) {
    if (words.model_values.contains(text)) words.strings.insert(text);
  }
  if (module == nullptr) return words;
  const auto hidden_id = module->FindDefinition("Hidden");
  const Expr* const hidden = hidden_id ? &module->expr(module->definition(*hidden_id).body) : nullptr;
  const std::set<const Expr*> log_fields = RecordsOfLogFields(*module);
  for (const Expr& e : module->exprs) {
    words.keeps_nulls = words.keeps_nulls || IsBuiltin(e, Builtin::kLogNull);
    // These records stay records, because their text is read (driver/log_fields.h, mapping_declarations.h).
    const bool is_declaration = &e == hidden || log_fields.contains(&e);
    for (const std::string& field : e.fields) {
      if ((is_declaration || e.kind == ExprKind::kRecordSet) && words.model_values.contains(field))
        words.fields.insert(field);
    }
  }
  return words;
}

std::shared_ptr<const resolve::ResolvedSpec> WithLogWords(const resolve::ResolvedSpec& module,
                                                          const resolve::ResolvedSpec& spec, const LogWords& words) {
  return WordRewriter(module, spec, words).Run();
}

}  // namespace kelpie::observe
