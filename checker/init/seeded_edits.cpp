#include "checker/init/seeded_edits.h"

#include <algorithm>
#include <map>
#include <span>

#include "checker/init/names.h"

namespace kelpie::init {

namespace {

using trace::Value;

constexpr std::size_t kEditsMax = 20;
constexpr std::size_t kEditedLinesMax = 500;
constexpr std::uint64_t kEditPointsMax = 350;  // as Trials counts them

// A scalar in a line.
struct Spot {
  std::size_t line = 0;
  std::vector<std::size_t> path;  // the positions of fields and elements
  Value value;
};

using Spots = std::map<std::string, std::vector<Spot>>;  // by field, with [*] for the elements of an array

void AddSpots(const Value& value, const std::string& field, Spot& spot, const Inputs& inputs, Spots& spots) {
  if (field == inputs.kinds.field || inputs.envelope.consumed.contains(field)) return;
  // The text of an operation ends in its value, if it has one.
  const bool is_operation = field == "event.text" && inputs.envelope.has_operations;
  const std::size_t end = value.text().find_last_not_of(" \t])");
  if (is_operation && (end == std::string::npos || !IntegerOf(value.text().substr(end, 1)))) return;
  if (LiteralOf(value)) spots[field].push_back({spot.line, spot.path, value});
  spot.path.push_back(0);
  for (const auto& [name, part] : value.fields()) {
    const bool gives_kind = inputs.envelope.has_operations && inputs.kinds.field.ends_with("." + name);
    if (!gives_kind && !IsBookkeeping(name, inputs.spec()))
      AddSpots(part, Listed({field, name}, "."), spot, inputs, spots);
    ++spot.path.back();
  }
  for (const Value& element : value.elements()) {
    AddSpots(element, field + "[*]", spot, inputs, spots);
    ++spot.path.back();
  }
  spot.path.pop_back();
}

Value WithValueAt(const Value& whole, std::span<const std::size_t> path, const Value& value) {
  if (path.empty()) return value;
  if (whole.kind() == trace::ValueKind::kRecord) {
    std::vector<Value::Field> fields = whole.fields();
    fields[path[0]].second = WithValueAt(fields[path[0]].second, path.subspan(1), value);
    return Value::Record(std::move(fields));
  }
  std::vector<Value> elements = whole.elements();
  elements[path[0]] = WithValueAt(elements[path[0]], path.subspan(1), value);
  return whole.kind() == trace::ValueKind::kSet ? Value::Set(std::move(elements))
                                                : Value::Sequence(std::move(elements));
}

// The next number, the negation, or another string of the same field. In a text, the last digit changes.
Value WrongValue(const Spot& spot, const std::vector<Spot>& others, std::size_t offset) {
  const Value& value = spot.value;
  if (value.kind() == trace::ValueKind::kBool) return Value::Bool(!value.as_bool());
  if (value.kind() == trace::ValueKind::kInt) return Value::Int(value.as_int() == INT64_MAX ? 0 : value.as_int() + 1);
  std::string text = value.text();
  const std::size_t digit = text.find_last_of("0123456789");
  const bool is_name = std::ranges::none_of(text, [](char c) { return c == ' ' || c == '\t'; }) && !IntegerOf(text);
  for (std::size_t i = 0; i < others.size() && (is_name || digit == std::string::npos); ++i) {
    if (const Value& other = others[(offset + i) % others.size()].value; !(other == value)) return other;
  }
  if (digit == std::string::npos) return Value::String(text + "x");
  text[digit] = text[digit] == '9' ? '8' : static_cast<char>(text[digit] + 1);
  return Value::String(text);
}

Spots SpotsOf(const Inputs& inputs, const Draft& draft, const Outcome& outcome, std::size_t lines_max) {
  Spots spots;
  for (const Rule& rule : draft.rules) {
    for (const std::size_t index : rule.kind->lines) {
      const Line& event = inputs.envelope.events[index];
      if (!rule.is_active() || !event.is_complete || !outcome.Explains(event) || event.last >= lines_max) continue;
      for (const std::size_t line : std::set{event.first, event.last}) {
        Spot spot{line, {}, {}};
        AddSpots(inputs.sample.lines[line].fields, "event", spot, inputs, spots);
        // The values of a sentence are in the field that gives its kind.
        const std::vector<Value::Field>& fields = inputs.sample.lines[line].fields.fields();
        for (std::size_t i = 0; i < fields.size() && rule.kind->condition.find("Matches(") != std::string::npos; ++i) {
          if ("event." + fields[i].first == inputs.kinds.field)
            spots[inputs.kinds.field].push_back({line, {i}, fields[i].second});
        }
      }
    }
  }
  return spots;
}

}  // namespace

FirstMapping::Edits TrySeededEdits(const Inputs& inputs, const Draft& draft, const Outcome& outcome, Trials& trials) {
  FirstMapping::Edits edits;
  if (!outcome.conforms() && !outcome.is_violation()) return edits;
  std::vector<Line> lines = inputs.sample.lines;
  if (inputs.envelope.is_file_order && lines.size() > kEditedLinesMax) lines.resize(kEditedLinesMax);
  Spots spots = SpotsOf(inputs, draft, outcome, lines.size());
  const Spots all = spots;
  // The "minimal standard" generator of Park and Miller.
  auto random = [state = std::uint64_t{1}]() mutable { return state = state * 48'271 % 2'147'483'647; };
  std::map<std::string, bool> is_noticed;
  std::uint64_t points = 0;
  for (std::size_t tried = 0; !spots.empty() && tried < kEditsMax;) {
    for (auto& [field, left] : spots) {
      if (tried++ >= kEditsMax || points >= kEditPointsMax) break;
      std::swap(left[random() % left.size()], left.back());
      const Spot spot = std::move(left.back());
      left.pop_back();
      Value& fields = lines[spot.line].fields;
      fields = WithValueAt(fields, spot.path, WrongValue(spot, all.at(field), random()));
      const Outcome edited = trials.RunOn(draft, lines);
      fields = inputs.sample.lines[spot.line].fields;
      points += edited.points;
      // An edit that makes the log bad input shows nothing about the rules.
      if (!edited.conforms() && !edited.is_violation()) continue;
      const bool is_refused = edited.is_violation() && edited.progress < outcome.progress;
      ++edits.count;
      edits.noticed_count += is_refused ? 1 : 0;
      is_noticed[field] = is_noticed[field] || is_refused;
    }
    std::erase_if(spots, [](const auto& one) { return one.second.empty(); });
  }
  for (const auto& [field, is_any_noticed] : is_noticed) {
    if (!is_any_noticed) edits.unnoticed_fields.push_back(field);
  }
  return edits;
}

}  // namespace kelpie::init
