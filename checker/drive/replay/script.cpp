#include "checker/drive/replay/script.h"

#include <algorithm>
#include <utility>

#include "checker/driver/driven/driven_run.h"
#include "checker/observe/exchange.h"

namespace kelpie::drive {

namespace {

using trace::Value;

// All values of some claims as one, in which equal places of two answers are easy to find.
Value ClaimsAsValue(const std::vector<trace::Claim>& claims) {
  std::vector<Value> all;
  for (const trace::Claim& claim : claims) {
    std::vector<Value> facts;
    const auto add = [&facts](const auto& fact) {
      facts.push_back(Value::Sequence({Value::Sequence(fact.location.path), fact.value}));
    };
    std::ranges::for_each(claim.reads, add);
    std::ranges::for_each(claim.updates, add);
    all.push_back(Value::Sequence({Value::Record(claim.args.named), Value::Sequence(claim.args.positional),
                                   Value::Sequence(std::move(facts)), ClaimsAsValue(claim.steps)}));
  }
  return Value::Sequence(std::move(all));
}

// The parts of a collection with their keys. An element of a set is its own key.
std::vector<Value::Entry> EntriesOf(const Value& value) {
  std::vector<Value::Entry> entries = value.entries();
  for (const auto& [name, field] : value.fields()) entries.emplace_back(Value::String(name), field);
  for (const Value& element : value.elements()) {
    const bool is_set = value.kind() == trace::ValueKind::kSet;
    entries.emplace_back(is_set ? element : Value::Int(std::ssize(entries)), is_set ? Value() : element);
  }
  return entries;
}

void CollectStrings(const Value& value, std::set<std::string>& strings) {
  if (value.kind() == trace::ValueKind::kString) strings.insert(value.text());
  for (const auto& [key, part] : EntriesOf(value)) {
    CollectStrings(key, strings);
    CollectStrings(part, strings);
  }
}

bool HasAnyString(const Value& value, const std::set<std::string>& wanted) {
  std::set<std::string> strings;
  CollectStrings(value, strings);
  return std::ranges::any_of(strings, [&](const std::string& one) { return wanted.contains(one); });
}

// The system cannot have invented these.
std::set<std::string> WordsOfSpec(const resolve::ResolvedSpec& spec) {
  std::set<std::string> words(spec.local_names.begin(), spec.local_names.end());
  for (const resolve::Expr& e : spec.exprs) {
    words.insert(e.text);
    words.insert(e.fields.begin(), e.fields.end());
  }
  return words;
}

void CollectNumbers(const Value& value, std::vector<std::int64_t>& numbers) {
  if (value.kind() == trace::ValueKind::kInt) numbers.push_back(value.as_int());
  for (const Value& element : value.elements()) CollectNumbers(element, numbers);
  for (const auto& [name, field] : value.fields()) CollectNumbers(field, numbers);
}

using NumbersByName = std::map<std::string, std::vector<std::int64_t>>;

// The integers in the arguments that an answer adds to its request.
void CollectOutputs(const Value& request, const std::vector<trace::Claim>& answer, NumbersByName& outputs) {
  for (const trace::Claim& claim : answer) {
    for (const auto& [name, value] : claim.args.named) {
      if (driver::FieldOrUnknown(driver::FieldOrUnknown(request, "args"), name).is_unknown())
        CollectNumbers(value, outputs[name]);
    }
    CollectOutputs(request, claim.steps, outputs);
  }
}

std::set<std::pair<std::string, std::string>> FindIdArguments(const Script& script) {
  NumbersByName outputs;
  std::map<std::pair<std::string, std::string>, bool> has_other_value;
  const auto is_output = [&](std::int64_t number) {
    return std::ranges::any_of(outputs, [&](const auto& one) { return std::ranges::count(one.second, number) > 0; });
  };
  for (const RecordedRequest& recorded : script.requests) {
    const trace::Claim claim = observe::RequestedClaim(recorded.request);
    for (const auto& [name, value] : claim.args.named) {
      std::vector<std::int64_t> numbers;
      CollectNumbers(value, numbers);
      has_other_value[{claim.action, name}] |= !std::ranges::all_of(numbers, is_output);
    }
    CollectOutputs(recorded.request, recorded.answer, outputs);
  }
  std::set<std::pair<std::string, std::string>> arguments;
  for (const auto& [argument, has_other] : has_other_value) {
    if (!has_other || outputs.contains(argument.second)) arguments.insert(argument);
  }
  return arguments;
}

std::size_t CountOccurrences(std::span<const eval::Value> values, std::int64_t number) {
  std::size_t count = 0;
  for (const eval::Value& value : values) {
    count += (value.is_int() && value.as_int() == number) ||
                     (value.is_function() && value.Domain().Contains(eval::Value::Int(number)))
                 ? 1
                 : 0;
    if (!value.is_scalar()) count += CountOccurrences(value.items(), number);
  }
  return count;
}

}  // namespace

Script MakeScript(std::span<const trace::Event> events, std::span<const std::uint64_t> lines,
                  const program::Program& program) {
  using driver::FieldOrUnknown;
  Script script;
  std::set<std::string> known = WordsOfSpec(*program.spec);
  const auto set_answer = [&known](RecordedRequest& recorded, std::vector<trace::Claim> answer) {
    recorded.answer = std::move(answer);
    CollectStrings(ClaimsAsValue(recorded.answer), recorded.ids);
    std::erase_if(recorded.ids, [&](const std::string& text) { return !known.insert(text).second; });
  };
  std::map<std::string, std::size_t> calls;  // their indices, by operation
  for (std::size_t i = 0; i < events.size(); ++i) {
    const trace::Event& event = events[i];
    if (event.kind == trace::EventKind::kReturn && calls.contains(event.operation))
      set_answer(script.requests[calls.at(event.operation)], event.claims);
    const trace::EventKind kind = KindOfRequest(event.input);
    if (kind == trace::EventKind::kObserve && FieldOrUnknown(event.input, "kind").text() != "observe") continue;
    RecordedRequest& recorded = kind == trace::EventKind::kInit ? script.init : script.requests.emplace_back();
    recorded = {.request = event.input, .line = i < lines.size() ? lines[i] : 0};
    const trace::Claim requested = observe::RequestedClaim(recorded.request);
    if (kind == trace::EventKind::kStep && requested.args.positional.empty())
      recorded.request = ActionRequest(requested.action, requested.args.named);
    CollectStrings(recorded.request, known);
    if (event.kind != trace::EventKind::kCall || kind != trace::EventKind::kStep) {
      set_answer(recorded, event.claims);
      continue;
    }
    calls[event.operation] = script.requests.size() - 1;
    recorded.round = FieldOrUnknown(event.input, "round").as_int();
    recorded.client = FieldOrUnknown(event.input, "client").as_int();
  }
  script.id_arguments = FindIdArguments(script);
  return script;
}

Value NewIds::WithNewIds(const Value& value, bool has_numbers) const {
  const auto new_text = [this](const std::string& text) {
    const auto found = new_ids_.find(text);
    return found != new_ids_.end() ? found->second : text;
  };
  std::vector<Value> elements;
  for (const Value& element : value.elements()) elements.push_back(WithNewIds(element, has_numbers));
  std::map<std::string, Value> fields;
  for (const auto& [name, field] : value.fields()) fields.emplace(new_text(name), WithNewIds(field, has_numbers));
  std::vector<Value::Entry> entries;
  for (const auto& [key, part] : value.entries())
    entries.emplace_back(WithNewIds(key, has_numbers), WithNewIds(part, has_numbers));
  switch (value.kind()) {
    case trace::ValueKind::kInt:
      return has_numbers && new_numbers_.contains(value.as_int()) ? Value::Int(new_numbers_.at(value.as_int())) : value;
    case trace::ValueKind::kString: return Value::String(new_text(value.text()));
    case trace::ValueKind::kSequence: return Value::Sequence(std::move(elements));
    case trace::ValueKind::kSet: return Value::Set(std::move(elements));
    case trace::ValueKind::kRecord: return Value::Record({fields.begin(), fields.end()});
    case trace::ValueKind::kMap: return Value::Map(std::move(entries));
    default: return value;
  }
}

// Parts with equal keys correspond. Keys that hold a new id correspond, in their order, to the keys that are left.
void NewIds::MatchIds(const std::set<std::string>& ids, const Value& recorded, const Value& fresh) {
  if (recorded.kind() != fresh.kind()) return;
  if (recorded.kind() == trace::ValueKind::kString && ids.contains(recorded.text()))
    new_ids_.emplace(recorded.text(), fresh.text());
  std::vector<Value::Entry> others = EntriesOf(fresh);
  std::vector<Value::Entry> with_ids;
  for (Value::Entry& entry : EntriesOf(recorded)) {
    const auto other = std::ranges::find(others, WithNewIds(entry.first, false), &Value::Entry::first);
    if (other != others.end()) {
      MatchIds(ids, entry.second, other->second);
      others.erase(other);
    } else if (HasAnyString(entry.first, ids)) {
      with_ids.push_back(std::move(entry));
    }
  }
  for (std::size_t i = 0; i < std::min(with_ids.size(), others.size()); ++i) {
    MatchIds(ids, with_ids[i].first, others[i].first);
    MatchIds(ids, with_ids[i].second, others[i].second);
  }
}

// New ids may sort in another order than the old ones.
bool IsSameRequest(const Value& a, const Value& b) {
  if (a == b) return true;
  const std::vector<Value::Entry> of_a = EntriesOf(a);
  const std::vector<Value::Entry> of_b = EntriesOf(b);
  const auto is_same = [](const Value::Entry& one, const Value::Entry& other) {
    return IsSameRequest(one.first, other.first) && IsSameRequest(one.second, other.second);
  };
  return a.kind() == b.kind() && !of_a.empty() && std::ranges::is_permutation(of_a, of_b, is_same);
}

void NewIds::NoteAnswer(const RecordedRequest& recorded, const std::vector<trace::Claim>& answer,
                        const eval::State& before, const eval::State& after) {
  if (!recorded.ids.empty()) MatchIds(recorded.ids, ClaimsAsValue(recorded.answer), ClaimsAsValue(answer));
  NumbersByName old_outputs;
  NumbersByName new_outputs;
  CollectOutputs(recorded.request, recorded.answer, old_outputs);
  CollectOutputs(recorded.request, answer, new_outputs);
  for (const auto& [name, numbers] : old_outputs) {
    const std::vector<std::int64_t>& fresh = new_outputs[name];
    for (std::size_t i = 0; i < std::min(numbers.size(), fresh.size()); ++i) {
      if (CountOccurrences(after, fresh[i]) > CountOccurrences(before, fresh[i])) new_numbers_[numbers[i]] = fresh[i];
    }
  }
}

Value NewIds::Translate(const Value& request) const {
  if (new_ids_.empty() && new_numbers_.empty()) return request;
  trace::Claim claim = observe::RequestedClaim(request);
  for (auto& [name, value] : claim.args.named)
    value = WithNewIds(value, script_.id_arguments.contains({claim.action, name}));
  return ActionRequest(claim.action, std::move(claim.args.named));
}

}  // namespace kelpie::drive
