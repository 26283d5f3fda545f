// The states around a refused step, as HTML.
#include <algorithm>

#include "checker/report/html/html_parts.h"
#include "checker/report/phrases.h"
#include "checker/value/environment_text.h"
#include "checker/value/value_order.h"

namespace kelpie::report {

namespace {

constexpr std::size_t kValueMax = 20'000;  // bytes of one value; `check --at` shows the rest

// One line where it fits, else an entry a line.
std::string Laid(const eval::Value& value, std::size_t indent = 0) {
  constexpr std::size_t kWidth = 76;
  constexpr std::size_t kIndentMax = 8;  // deeper parts stay on one line
  std::string line = eval::ToString(value);
  if (line.size() + indent <= kWidth || indent >= kIndentMax || value.size() == 0) return line;
  if ((value.is_set() || value.is_function()) && eval::HoldsEnvironment(value)) return line;
  const std::string margin = "\n" + std::string(indent + 2, ' ');
  const bool is_record = value.is_record();
  const bool is_function = value.kind() == eval::ValueKind::kFunction;
  std::string text = value.is_set() ? "{" : !is_function ? "<<" : is_record ? "[" : "(";
  for (std::size_t i = 0; i < value.size() && text.size() < kValueMax; ++i) {
    text += (i == 0 ? "" : is_function && !is_record ? " @@" : ",") + margin;
    if (is_record) text += value.Key(i).symbol().text() + " |-> ";
    if (is_function && !is_record) text += eval::ToString(value.Key(i)) + " :> ";
    text += Laid(value.items()[i], indent + 2);
  }
  return text + (value.is_set() ? " }" : !is_function ? " >>" : is_record ? " ]" : " )");
}

struct Row {
  observe::StatePath path;
  std::string said;
  bool is_read = false;
};

std::string Said(const observe::Fact& fact) {
  const std::string value = fact.pattern.ToString();
  switch (fact.op) {
    case trace::UpdateOp::kSet: return value;
    case trace::UpdateOp::kAdd: return "with the element " + value;
    case trace::UpdateOp::kAppend: return "with " + value + " at its end";
    case trace::UpdateOp::kRemove: return fact.pattern.is_unknown() ? "not in the DOMAIN" : "without " + value;
  }
  return value;
}

std::string At(const eval::State& state, const observe::StatePath& path) {
  const eval::Value* value = path.slot < state.size() ? observe::ValueAt(state, path) : nullptr;
  return value != nullptr ? Shorten(eval::ToString(*value), 600) : "no such place";
}

// Places that differ between the states, down to the entries of functions.
void AddChanges(const eval::Value& before, const eval::Value& after, observe::StatePath path, std::vector<Row>& rows) {
  constexpr std::size_t kRowsMax = 40;
  if (eval::Same(before, after) || rows.size() >= kRowsMax) return;
  const bool is_split = path.steps.size() < 2 && before.is_function() && after.is_function() &&
                        before.size() == after.size() && eval::Same(before.Domain(), after.Domain());
  if (!is_split) {
    rows.push_back({std::move(path), "", false});
    return;
  }
  for (std::size_t i = 0; i < after.size(); ++i) {
    observe::StatePath inner = path;
    inner.steps.push_back(after.Key(i));
    AddChanges(before.items()[i], after.items()[i], std::move(inner), rows);
  }
}

void WriteRow(const CheckCase& c, const refine::Explanation& explanation, const Row& row, HtmlWriter& html) {
  const std::string before = At(explanation.before, row.path);
  const std::string after = explanation.after ? At(*explanation.after, row.path) : "";
  const bool is_found = explanation.mismatch && observe::PathText(*c.program, explanation.mismatch->path) ==
                                                    observe::PathText(*c.program, row.path);
  html.Open("tr", is_found ? "differs" : "").Put("td", "", observe::PathText(*c.program, row.path));
  html.Put("td", "", before, {{"title", "before"}});
  const bool is_change = !row.is_read && !row.said.empty() && row.said != before;
  html.Put("td", is_change ? "changes" : "", row.said, {{"title", row.is_read ? "the event read" : "the event says"}});
  if (explanation.after) html.Put("td", "", after, {{"title", "the specification has"}});
  html.Close();
}

}  // namespace

void WriteStates(const CheckCase& c, HtmlWriter& html) {
  const refine::CheckResult& r = c.result;
  if (r.explanations.empty() || r.explanations.front().before.empty()) return;
  const refine::Explanation& explanation = r.explanations.front();
  std::vector<Row> rows;
  for (const observe::Fact& fact : r.refused_updates) rows.push_back({fact.path, Said(fact), false});
  // What was read as it is needs no row; what was read otherwise is the reason.
  for (const observe::Fact& fact : r.refused_reads) {
    const eval::Value* const value = observe::ValueAt(explanation.before, fact.path);
    if (value == nullptr || !fact.pattern.Agrees(*value)) rows.push_back({fact.path, "read " + Said(fact), true});
  }
  const std::size_t said = rows.size();
  for (std::uint32_t slot = 0; explanation.after && slot < explanation.before.size(); ++slot) {
    std::vector<Row> changes;
    AddChanges(explanation.before[slot], (*explanation.after)[slot], {slot, {}}, changes);
    for (Row& change : changes) {
      const std::string path = observe::PathText(*c.program, change.path);
      const bool is_known =
          std::any_of(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(said),
                      [&](const Row& row) { return path.rfind(observe::PathText(*c.program, row.path), 0) == 0; });
      if (!is_known) rows.push_back(std::move(change));
    }
  }
  html.Put("h3", "", "State before and after the step");
  if (!rows.empty()) {
    html.Open("table", "state").Open("tbody").Open("tr");
    html.Put("th", "", "place").Put("th", "", "before").Put("th", "", "the event says, after the step");
    if (explanation.after) html.Put("th", "", "the specification, after the step");
    html.Close();
    for (const Row& row : rows) WriteRow(c, explanation, row, html);
    html.Close().Close();
  }
  html.Open("details").Put("summary", "soft", "every variable before the step");
  html.Open("table", "state").Open("tbody").Open("tr").Put("th", "", "variable").Put("th", "", "value").Close();
  for (std::size_t slot = 0; slot < explanation.before.size(); ++slot) {
    html.Open("tr").Put("td", "", c.program->spec->variables[slot].name);
    html.Put("td", "", ShortenLines(Laid(explanation.before[slot]), kValueMax)).Close();
  }
  html.Close().Close().Close();
}

}  // namespace kelpie::report
