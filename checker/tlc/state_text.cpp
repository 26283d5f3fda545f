#include "checker/tlc/state_text.h"

#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include "checker/explore/tlc/spec_record.h"
#include "checker/value/value_order.h"

namespace kelpie::tlc {

namespace {

using NamedValues = std::vector<std::pair<std::string, eval::Value>>;

NamedValues ShownValues(const program::Program& program, const explore::TraceState& entry) {
  NamedValues shown;
  for (std::size_t i = 0; entry.alias && i < entry.alias->size(); ++i)
    shown.emplace_back(entry.alias->Key(i).symbol().text(), entry.alias->item(i));
  for (std::size_t slot = 0; !entry.alias && slot < entry.state.size(); ++slot)
    shown.emplace_back(program.spec->variables[slot].name, entry.state[slot]);
  return shown;
}

// `record`: of explore/tlc/spec_record.h.
std::string LabelOf(const eval::Value& record, const std::string& arguments) {
  const eval::Value& location = *record.Apply(eval::Value::String("location"));
  const auto number = [&](const char* field) {
    return static_cast<std::uint32_t>(location.Apply(eval::Value::String(field))->as_int());
  };
  const tla::Span span{{}, number("beginLine"), number("beginColumn"), number("endLine"), number("endColumn") + 1};
  if (!span.is_known()) return "<Initial predicate>";
  return "<" + record.Apply(eval::Value::String("name"))->symbol().text() + arguments + " " +
         LocationText(span, location.Apply(eval::Value::String("module"))->symbol().text()) + ">";
}

}  // namespace

std::string StateText(const program::Program& program, const explore::TraceState& entry,
                      const explore::TraceState* before) {
  const NamedValues shown = ShownValues(program, entry);
  const NamedValues earlier = before != nullptr ? ShownValues(program, *before) : NamedValues();
  std::string text;
  for (const auto& named : shown) {
    const auto is_same = [&](const auto& old) {
      return old.first == named.first && eval::Same(old.second, named.second);
    };
    if (std::any_of(earlier.begin(), earlier.end(), is_same)) continue;
    text += (shown.size() > 1 ? "/\\ " : "") + named.first + " = " + eval::ToString(named.second) + "\n";
  }
  return text;
}

std::string ArgumentsText(const eval::ActionInstance& action) {
  std::string text;
  for (const auto& [name, value] : action.arguments) text += (text.empty() ? "(" : ",") + eval::ToString(value);
  return text.empty() ? "" : text + ")";
}

std::string ActionLabel(const program::Program& program, const std::optional<eval::ActionInstance>& action) {
  if (!action) return "<Unknown action>";
  return LabelOf(explore::ActionRecord(program, *action), ArgumentsText(*action));
}

std::string InitLabel(const program::Program& program) { return LabelOf(explore::InitRecord(program), ""); }

std::string ModuleOf(const tla::SourceMap& sources, const tla::Span& span) {
  const std::string stem = std::filesystem::path(sources.name(span.file)).stem().string();
  return stem.substr(stem.rfind(' ') + 1);  // "built-in Apalache"
}

std::string LocationText(const tla::Span& span, const std::string& module_name) {
  return "line " + std::to_string(span.line) + ", col " + std::to_string(span.column) + " to line " +
         std::to_string(span.end_line) + ", col " + std::to_string(std::max(span.end_column, 2U) - 1) + " of module " +
         module_name;
}

}  // namespace kelpie::tlc
