#include "checker/observe/audit/mapping_audit.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <sstream>
#include <utility>

#include "checker/observe/audit/captured_keys.h"
#include "checker/observe/audit/saved_audit.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/digest.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;

namespace {

constexpr std::size_t kWarningsOfCodeMax = 10;
// UnreadFields lists the further fields of a record as one, whose namesake is `*`.
constexpr trace::AuditCap kUnreadCap{UnreadFields::kFieldsMax, "names of fields",
                                     "a further one that is named like a variable or a parameter was not reported",
                                     trace::DoubtKind::kAdviceCap};
constexpr trace::AuditCap kShapesCap{SimilarLines::kEntriesMax, "sets of fields",
                                     "ignored lines with further ones were not compared with checked lines"};

// Whether a template of checked lines may have come after the table of ignored ones was full.
bool HasUncomparedTemplate(const SimilarLines::Tables& tables) {
  if (!kTemplatesCap.IsReached(tables.ignored_templates.size())) return false;
  const auto line_of = [](const auto& entry) { return entry.second.line; };
  const SimilarLines::Line& last = std::ranges::max_element(tables.ignored_templates, {}, line_of)->second;
  return std::ranges::any_of(tables.taken_templates,
                             [&](const auto& one) { return one.second.file != last.file || line_of(one) > last.line; });
}

std::map<std::string, std::string> FindNamesakes(const Program& spec) {
  std::map<std::string, std::string> namesakes;
  for (std::size_t slot = 0; slot < spec.spec->variables.size(); ++slot) {
    const std::string& name = spec.spec->variables[slot].name;
    if (!spec.IsCarried(slot)) namesakes.emplace(PlainName(name), "the variable " + name);
  }
  for (const program::ActionOperator& action : spec.actions) {
    for (const resolve::Parameter& parameter : spec.spec->definition(action.definition).parameters)
      namesakes.emplace(PlainName(parameter.name), "the parameter " + parameter.name + " of " + action.name);
  }
  namesakes.erase("");
  return namesakes;
}

FieldNames AllFieldReads(const MappingAudit::Declarations& declarations) {
  FieldNames read = declarations.rule_reads;
  read.insert(declarations.order_reads.begin(), declarations.order_reads.end());
  return read;
}

std::vector<std::string> VisibleActions(const Program& spec, const std::vector<std::string>& hidden) {
  std::vector<std::string> names;
  for (const program::ActionOperator& action : spec.actions) {
    if (std::ranges::find(hidden, action.name) == hidden.end()) names.push_back(action.name);
  }
  return names;
}

std::string ValueWithKind(const eval::Value& value) {
  const char* const kind = value.is_integer()                         ? "the number "
                           : value.is_bool()                          ? "the Boolean "
                           : value.kind() == eval::ValueKind::kString ? "the string "
                                                                      : "the model value ";
  return kind + eval::ShortText(value);
}

trace::Doubt NeverEqualWarning(const tla::SourceMap& sources, const tla::Span& span, const std::string& cause) {
  constexpr std::size_t kLengthMax = 120;
  const tla::Place place = sources.PlaceOf(span);
  const std::string text(sources.TextOf(span));
  const bool is_short = text.size() <= kLengthMax && text.find('\n') == std::string::npos;
  return {trace::DoubtKind::kNeverEqual,
          {.file = place.file, .line = place.line},
          (is_short ? "`" + text + "`" : "a condition") + cause};
}

trace::Doubts WarningsOfLines(std::vector<SimilarLines::Line> lines) {
  trace::Doubts warnings;
  lines.resize(std::min(lines.size(), kWarningsOfCodeMax));
  for (const SimilarLines::Line& line : lines) {
    warnings.push_back(
        {trace::DoubtKind::kSimilarLine,
         {.file = line.file, .line = line.line},
         "this line was ignored, but " + line.reason + "; give such lines a rule, or describe them in IgnoredLines"});
    warnings.back().key = line.kind;
  }
  return warnings;
}

constexpr std::size_t kAuditColumnCount = 6;

std::uint64_t NumberInRow(const std::string& text) { return std::strtoull(text.c_str(), nullptr, 10); }

SimilarLines::Line LineOfRow(const std::vector<std::string>& row) {
  return {row[2], NumberInRow(row[3]), row[4], row[5]};
}

template <typename Table>
void KeepFirstLine(Table& table, const typename Table::key_type& key, const typename Table::mapped_type& entry) {
  auto& known = table.try_emplace(key, entry).first->second;
  if (std::tie(entry.file, entry.line) < std::tie(known.file, known.line)) known = entry;
}

// Earlier releases saved the text of kinds and templates.
std::string AsDigest(const std::string& text) {
  const bool is_digest = text.size() == 16 && text.find_first_not_of("0123456789abcdef") == std::string::npos;
  return is_digest ? text : trace::DigestOf(text);
}

void RestoreSimilarLine(const std::vector<std::string>& row, SimilarLines::Tables& tables) {
  const std::string& table = row[0];
  const std::string key = table == "taken" || table == "ignored" ? row[1] : AsDigest(row[1]);
  SimilarLines::Line line = LineOfRow(row);
  if (!line.kind.empty()) line.kind = AsDigest(line.kind);
  if (table == "taken template") KeepFirstLine(tables.taken_templates, key, line);
  if (table == "ignored template") KeepFirstLine(tables.ignored_templates, key, line);
  if (table == "taken") KeepFirstLine(tables.taken, NumberInRow(key), line);
  if (table == "ignored") KeepFirstLine(tables.ignored, NumberInRow(key), line);
  if (table == "misspelled") KeepFirstLine(tables.misspelled, key, line);
}

}  // namespace

MappingAudit::MappingAudit(const Program& spec, const MappingFormula& formula, MappedStates& states,
                           EventConversion& conversion, Declarations declarations)
    : formula_(formula),
      states_(states),
      conversion_(conversion),
      declarations_(std::move(declarations)),
      unread_(AllFieldReads(declarations_), FindNamesakes(spec)),
      similar_(formula, states, VisibleActions(spec, declarations_.hidden), spec.model->words) {
  for (const MappingFormula::Node& node : formula.nodes) {
    if (node.kind != MappingFormula::Kind::kCondition) continue;
    for (const FieldPath& field : node.uses->fields) condition_reads_.insert(field.Text());
  }
  const auto is_captures = [](const Expr& e) { return IsBuiltin(e, Builtin::kCaptures); };
  has_captures_ =
      CoversField(declarations_.rule_reads, "text") && std::ranges::any_of(states.module().spec->exprs, is_captures);
  if (declarations_.ignored.is_valid()) conversion_.AddCondition(declarations_.ignored);
}

bool MappingAudit::ReadsData(const BranchPlan& plan) {
  UseFinder& finder = states_.uses();
  const auto is_data = [&](const FieldPath& field) {
    const std::string name = field.Text();
    return name != "node" && !condition_reads_.contains(name) && !CoversField(declarations_.order_reads, name);
  };
  return std::ranges::any_of(plan.leaves,
                             [&](ExprId leaf) { return std::ranges::any_of(finder.Of(leaf).fields, is_data); });
}

void MappingAudit::NoteTaken(const trace::Event& event, const trace::Claim& claim, LinePlace place, bool is_data_read) {
  const std::uint64_t shape = unread_.Note(event, claim, place);
  if (is_data_read && !(has_captures_ && event.log && event.log->is_text)) similar_.NoteTaken(shape, place);
}

void MappingAudit::NoteSpellings(const trace::Event& event, LinePlace place) {
  if (event.claims.size() != 1) return;
  const bool is_of_text = event.log && event.log->is_text;
  for (const auto& [name, value] : event.claims[0].args.named) {
    if (!is_of_text && !value.is_whole_float() && !HasOuterBlank(value.text())) continue;
    // The whole line is no value.
    if (!HasPlainSpelling(value, is_of_text) || (name == "text" && HasOuterBlank(value.text()))) continue;
    if (!module_reads_) module_reads_ = ReadsOfDefinitions(states_.module(), {"Mapping", "Entities"});
    if (open_choices_.spellings.size() < OpenChoices::kSpellingsMax && module_reads_->Selects(name))
      open_choices_.spellings.try_emplace({name, value.text()}, OpenChoices::Line{std::string(place.path), place.line});
  }
}

void MappingAudit::NoteSharedLine(std::size_t rule, const std::shared_ptr<const BranchPlan>& plan,
                                  std::shared_ptr<BranchComparisons>& comparisons) {
  ComparisonCounter::RuleUse& use = counter_->rule_uses()[rule];
  if (use == ComparisonCounter::RuleUse::kHeld) return;
  use = ComparisonCounter::RuleUse::kMatched;
  if (!comparisons) comparisons = std::make_shared<BranchComparisons>(counter_, plan);
  comparisons->Await(rule);
}

// A pattern reads a pair in the text by its key, or by its place. Then the check has compared its namesake.
bool MappingAudit::MayBeCaptured(const std::string& name, const UnreadFields::Field& field) const {
  const resolve::ResolvedSpec& module = *states_.module().spec;
  if (!has_captures_ || !field.is_of_text || !ReadsCaptures(module)) return false;
  const Basis& compared = counter_->basis();
  const auto is_namesake = [&](const std::string& one) { return PlainName(one) == PlainName(name); };
  return HasPatternWithKey(module, name) || std::ranges::any_of(compared.variables, is_namesake) ||
         std::ranges::any_of(compared.arguments,
                             [&](const auto& action) { return std::ranges::any_of(action.second, is_namesake); });
}

bool MappingAudit::IsDeclaredIgnored(const eval::State& frame) {
  if (!declarations_.ignored.is_valid()) return false;
  const MappedStates::Unnoted unnoted(states_);
  if (!declared_) declared_.emplace(states_, declarations_.ignored);
  return declared_->Holds(conversion_.FrameFor(declarations_.ignored, frame));
}

void MappingAudit::NoteIgnored(const eval::State& frame, const trace::Claim& claim, const std::string& kind,
                               LinePlace place) {
  similar_.NoteIgnored({states_.EventOf(frame), claim, trace::DigestOf(kind), place});
}

void MappingAudit::NoteComparisons() {
  for (const MappedStates::Comparison& one : states_.TakeComparisons()) {
    if (one.is_equal) {
      comparisons_[one.expr.index].clear();
    } else {
      comparisons_.try_emplace(one.expr.index, ValueWithKind(one.left) + " with " + ValueWithKind(one.right));
    }
  }
}

void MappingAudit::AddBasis(Basis& basis) {
  const Basis& counted = counter_->basis();
  basis.variables.insert(counted.variables.begin(), counted.variables.end());
  for (const auto& [action, names] : counted.arguments) basis.arguments[action].insert(names.begin(), names.end());
  for (const auto& [name, field] : unread_.found()) {
    if (!MayBeCaptured(name, field)) basis.unread_fields.insert(name);
  }
}

trace::Doubts MappingAudit::ComparisonWarnings(const tla::SourceMap& sources) {
  trace::Doubts warnings;
  const auto add = [&](ExprId expr, const std::string& cause, const std::string& values = "") {
    trace::AddOnce(NeverEqualWarning(sources, states_.module().expr(expr).span, cause).WithKey(values), warnings);
  };
  for (const auto& [index, values] : comparisons_) {
    if (!values.empty())
      add({index}, " compares " + values + ", and these are never equal; write the log's form", values);
  }
  for (const ExprId literal : conversion_.MisplacedLiterals()) {
    add(literal,
        " is a string, because the specification has it as one, but here it meets only model values and "
        "equals none of them; use the constant that names the model value");
  }
  return warnings;
}

trace::Doubts MappingAudit::InputWarnings() {
  trace::Doubts warnings;
  for (const auto& [name, field] : unread_.found()) {
    if (field.namesake.empty() || CoversField(declarations_.unread, name) || warnings.size() == kWarningsOfCodeMax ||
        MayBeCaptured(name, field))
      continue;
    if (field.namesake == "*") {
      warnings.push_back(kUnreadCap.DoubtAt({.file = field.file, .line = field.line}));
      warnings.back().cure = "list the record that has these fields in UnreadFields";
      continue;
    }
    warnings.push_back({trace::DoubtKind::kUnreadField,
                        {.file = field.file, .line = field.line},
                        "no rule reads the field `" + name + "`, which is named like " + field.namesake +
                            "; compare it in a rule, or list it in UnreadFields"});
    warnings.back().key = name;
  }
  for (trace::Doubt& warning : SimilarLineWarnings()) warnings.push_back(std::move(warning));
  const auto& tables = similar_.tables();
  const bool has_all_shapes = tables.taken.empty() || tables.ignored.empty() ||
                              !kShapesCap.IsReached(std::max(tables.taken.size(), tables.ignored.size()));
  if (!has_all_shapes || HasUncomparedTemplate(tables)) {
    warnings.push_back((has_all_shapes ? kTemplatesCap : kShapesCap).DoubtAt({}));
    warnings.back().cure = "describe the ignored lines in IgnoredLines";
  }
  return warnings;
}

trace::Doubts MappingAudit::SimilarLineWarnings() { return WarningsOfLines(similar_.Found()); }

trace::Doubts MappingAudit::RuleWarnings(const tla::SourceMap& sources) const {
  trace::Doubts warnings;
  for (std::size_t rule = 0; rule < formula_.rules.size(); ++rule) {
    if (counter_->rule_uses()[rule] != ComparisonCounter::RuleUse::kMatched) continue;
    warnings.push_back(UnusedRuleWarning(sources.PlaceOf(formula_.rules[rule].span), true));
  }
  return warnings;
}

MappingAudit::Rows MappingAudit::Save() {
  Rows rows;
  const auto add_line = [&](const char* table, const std::string& key, const SimilarLines::Line& line) {
    rows.push_back({table, key, line.file, std::to_string(line.line), line.kind, line.reason});
  };
  for (const std::string& name : counter_->basis().variables) rows.push_back({"variable", name});
  for (const auto& [action, names] : counter_->basis().arguments) {
    for (const std::string& name : names) rows.push_back({"argument", action, name});
  }
  for (const auto& [index, values] : comparisons_) rows.push_back({"comparison", std::to_string(index), values});
  for (const auto& [name, field] : unread_.found())
    add_line("unread", name, {field.file, field.line, field.namesake, field.is_of_text ? "text" : ""});
  for (std::size_t rule = 0; rule < formula_.rules.size(); ++rule)
    rows.push_back({"rule", std::to_string(rule), std::to_string(static_cast<int>(counter_->rule_uses()[rule]))});
  for (const auto& [key, line] : similar_.tables().taken_templates) add_line("taken template", key, line);
  for (const auto& [key, line] : similar_.tables().ignored_templates) add_line("ignored template", key, line);
  for (const auto& [shape, line] : similar_.tables().taken) add_line("taken", std::to_string(shape), line);
  for (const auto& [shape, line] : similar_.tables().ignored) add_line("ignored", std::to_string(shape), line);
  for (const auto& [kind, line] : similar_.tables().misspelled) add_line("misspelled", kind, line);
  for (const auto& [nodes, spans] : open_choices_.rivals)
    rows.push_back({"rivals", trace::Joined(nodes, " ", [](std::uint32_t node) { return std::to_string(node); })});
  return rows;
}

void MappingAudit::NoteRivals(const std::vector<std::uint32_t>& nodes) {
  const auto [entry, is_new] = open_choices_.rivals.try_emplace(nodes);
  for (std::size_t i = 0; is_new && i < nodes.size() && nodes[i] < formula_.nodes.size(); ++i) {
    const MappingFormula::Node& node = formula_.nodes[nodes[i]];
    entry->second.push_back(node.disjunct.is_known() ? node.disjunct : states_.module().expr(node.expr).span);
  }
}

void MappingAudit::Restore(const Rows& rows) {
  for (std::vector<std::string> row : rows) {
    row.resize(kAuditColumnCount);
    const std::string& table = row[0];
    const std::string& key = row[1];
    const SimilarLines::Line line = LineOfRow(row);
    if (table == "variable") counter_->basis().variables.insert(key);
    if (table == "argument") counter_->basis().arguments[key].insert(row[2]);
    if (table == "comparison" && NumberInRow(key) < states_.module().spec->exprs.size()) {
      std::string& values =
          comparisons_.try_emplace(static_cast<std::uint32_t>(NumberInRow(key)), row[2]).first->second;
      values = std::min(values, row[2]);
    }
    if (table == "unread") KeepFirstLine(unread_.found(), key, {line.kind, line.file, line.line, !line.reason.empty()});
    if (table == "rule" && NumberInRow(key) < formula_.rules.size()) {
      ComparisonCounter::RuleUse& use = counter_->rule_uses()[NumberInRow(key)];
      use = std::max(use, static_cast<ComparisonCounter::RuleUse>(NumberInRow(row[2])));
    }
    if (table == "rivals") {
      std::istringstream numbers(key);
      NoteRivals({std::istream_iterator<std::uint32_t>(numbers), {}});
    }
    RestoreSimilarLine(row, similar_.tables());
  }
}

std::string KeyOfRule(const tla::Place& rule) {
  return rule.file.substr(rule.file.rfind('/') + 1) + ":" + std::to_string(rule.line);
}

trace::Doubt UnusedRuleWarning(const tla::Place& rule, bool has_lines) {
  const std::string key = KeyOfRule(rule);
  const std::string message = !has_lines
                                  ? "no event met the mapping's rule " + key
                                  : "the mapping's rule " + key +
                                        " held for none of its lines, and other rules explained them; a line "
                                        "needs only one rule, so make a further demand a conjunct of those rules";
  return trace::Doubt(trace::DoubtKind::kUnusedRule, {}, message, "mapping rule " + key)
      .WithKey(key, has_lines ? 1 : 0);
}

void ReviseWarnings(const MappingAudit::Rows& rows, trace::Doubts& warnings) {
  SimilarLines::Tables tables;
  std::map<std::string, std::string> comparisons;
  for (std::vector<std::string> row : rows) {
    row.resize(kAuditColumnCount);
    RestoreSimilarLine(row, tables);
    if (row[0] != "comparison") continue;
    std::string& values = comparisons.try_emplace(row[1], row[2]).first->second;
    values = std::min(values, row[2]);
  }
  std::erase_if(warnings, [&](const trace::Doubt& warning) {
    if (!warning.is(trace::DoubtKind::kNeverEqual)) return warning.is(trace::DoubtKind::kSimilarLine);
    return !warning.key.empty() &&
           std::ranges::none_of(comparisons, [&](const auto& one) { return one.second == warning.key; });
  });
  for (trace::Doubt& warning : WarningsOfLines(FindSimilarLines(tables))) warnings.push_back(std::move(warning));
}

}  // namespace kelpie::observe
