#include "checker/init/result/seeded_edits.h"

#include <algorithm>
#include <map>
#include <span>

#include "checker/init/proposal/names.h"
#include "checker/observe/audit/other_value.h"
#include "trace/value/text.h"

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
  const Kind* sentence = nullptr;  // if the value is a sentence of that kind
};

using Spots = std::map<std::string, std::vector<Spot>>;  // by field, with [*] for the elements of an array

void AddSpots(const Value& value, const std::string& field, Spot& spot, const Inputs& inputs, Spots& spots) {
  if (inputs.envelope.consumed.contains(field)) return;
  // The text of an operation ends in its value, if it has one.
  const bool is_operation = field == "event.text" && inputs.envelope.has_operations;
  const std::size_t end = value.text().find_last_not_of(" \t])");
  if (is_operation && (end == std::string::npos || !IntegerOf(value.text().substr(end, 1)))) return;
  if (LiteralOf(value)) spots[field].push_back({spot.line, spot.path, value});
  spot.path.push_back(0);
  for (const auto& [name, part] : value.fields()) {
    if (!IsBookkeeping(name, inputs.spec())) AddSpots(part, trace::Joined({field, name}, "."), spot, inputs, spots);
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

// In a text the last number changes. A name that is the only one of its field gets a suffix.
Value WrongValue(const Value& value, const std::vector<Spot>& others, std::uint64_t turn) {
  std::string text = value.text();
  const std::size_t end = text.find_last_of("0123456789") + 1;
  if (end > 0 && (text.find_first_of(" \t") != std::string::npos || IntegerOf(text))) {
    const std::size_t begin = text.find_last_not_of("0123456789", end - 1) + 1;
    const Value number = Value::Int(IntegerOf(text.substr(begin, end - begin)).value_or(0));
    return Value::String(text.replace(begin, end - begin, LiteralOf(WrongValue(number, {}, 0)).value_or("")));
  }
  std::vector<Value> names;
  std::ranges::transform(others, std::back_inserter(names), &Spot::value);
  return observe::OtherValue(value, names, turn).value_or(Value::String(text + "x"));
}

// Changes one of the values in a sentence. Nothing if they are all fields of their own.
std::optional<Value> WrongSentence(const Spot& spot, const Kind& kind, std::uint64_t turn) {
  std::vector<const Column*> captures;
  for (const Column& column : kind.columns) {
    if (column.path.empty() && column.At(spot.line) != nullptr) captures.push_back(&column);
  }
  const auto word_of = [](const Value& value) {
    return value.text().empty() ? LiteralOf(value).value_or("") : value.text();
  };
  std::string text = spot.value.text();
  std::size_t at = text.size();
  for (std::size_t i = captures.size(); i-- > 0 && at > 0;) {
    const Value& value = *captures[i]->At(spot.line);
    at = text.rfind(word_of(value), at - 1);
    if (at == std::string::npos) break;
    if (i != turn % captures.size()) continue;
    std::vector<Spot> others;
    for (const auto& [line, other] : captures[i]->values) others.push_back({line, {}, other});
    return Value::String(
        text.replace(at, word_of(value).size(), word_of(WrongValue(value, others, turn / captures.size()))));
  }
  return std::nullopt;
}

bool GivesKind(const std::string& field, const Kind& kind) {
  return std::ranges::any_of(kind.selectors, [&](const Column& one) {
    return one.expression == field || (one.IsUnder("call") && "event." + one.name == field);
  });
}

Spots SpotsOf(const Inputs& inputs, const Draft& draft, const Outcome& outcome, std::size_t lines_max) {
  Spots spots;
  for (const Rule& rule : draft.rules) {
    for (const std::size_t index : rule.kind->lines) {
      const Line& event = inputs.envelope.events[index];
      if (!rule.is_active() || !event.is_complete || !outcome.Explains(event) || event.last >= lines_max) continue;
      for (const std::size_t line : std::set{event.first, event.last}) {
        Spot spot{line, {}, {}};
        Spots of_line;
        AddSpots(inputs.sample.lines[line].fields, "event", spot, inputs, of_line);
        for (auto& [field, found] : of_line) {
          const bool is_sentence = field == draft.kinds->field && !rule.kind->definition.empty();
          if (is_sentence) found.front().sentence = rule.kind;
          if (is_sentence || !GivesKind(field, *rule.kind)) std::ranges::move(found, std::back_inserter(spots[field]));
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
  const std::uint64_t points_max = trials.is_search_over() ? kEditPointsMax / 3 : kEditPointsMax;
  for (std::size_t tried = 0; !spots.empty() && tried < kEditsMax;) {
    for (auto& [field, left] : spots) {
      if (tried++ >= kEditsMax || points >= points_max) break;
      std::swap(left[random() % left.size()], left.back());
      const Spot spot = std::move(left.back());
      left.pop_back();
      const std::optional<Value> wrong = spot.sentence != nullptr ? WrongSentence(spot, *spot.sentence, random())
                                                                  : WrongValue(spot.value, all.at(field), random());
      if (!wrong) continue;
      Value& fields = lines[spot.line].fields;
      fields = WithValueAt(fields, spot.path, *wrong);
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
