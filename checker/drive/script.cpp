#include "checker/drive/replayer.h"

#include <algorithm>
#include <utility>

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

}  // namespace

Script MakeScript(std::span<const trace::Event> events, std::span<const std::uint64_t> lines,
                  const program::Program& program) {
  Script script;
  std::set<std::string> known = WordsOfSpec(*program.spec);
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (!events[i].has_input()) continue;
    const trace::EventKind kind = KindOfRequest(events[i].input);
    RecordedRequest& recorded = kind == trace::EventKind::kInit ? script.init : script.requests.emplace_back();
    recorded = {events[i].input, ClaimsAsValue(events[i].claims), {}, i < lines.size() ? lines[i] : 0};
    const trace::Claim requested = observe::RequestedClaim(recorded.request);
    if (kind == trace::EventKind::kStep && requested.args.positional.empty())
      recorded.request = ActionRequest(requested.action, requested.args.named);
    CollectStrings(recorded.request, known);
    CollectStrings(recorded.answer, recorded.ids);
    std::erase_if(recorded.ids, [&](const std::string& text) { return !known.insert(text).second; });
  }
  return script;
}

Value Replayer::WithNewIds(const Value& value) const {
  const auto new_text = [this](const std::string& text) {
    const auto found = new_ids_.find(text);
    return found != new_ids_.end() ? found->second : text;
  };
  std::vector<Value> elements;
  for (const Value& element : value.elements()) elements.push_back(WithNewIds(element));
  std::map<std::string, Value> fields;
  for (const auto& [name, field] : value.fields()) fields.emplace(new_text(name), WithNewIds(field));
  std::vector<Value::Entry> entries;
  for (const auto& [key, part] : value.entries()) entries.emplace_back(WithNewIds(key), WithNewIds(part));
  switch (value.kind()) {
    case trace::ValueKind::kString: return Value::String(new_text(value.text()));
    case trace::ValueKind::kSequence: return Value::Sequence(std::move(elements));
    case trace::ValueKind::kSet: return Value::Set(std::move(elements));
    case trace::ValueKind::kRecord: return Value::Record({fields.begin(), fields.end()});
    case trace::ValueKind::kMap: return Value::Map(std::move(entries));
    default: return value;
  }
}

// Parts with equal keys correspond. Keys that hold a new id correspond, in their order, to the keys that are left.
void Replayer::MatchIds(const Value& recorded, const Value& fresh) {
  if (recorded.kind() != fresh.kind()) return;
  if (recorded.kind() == trace::ValueKind::kString && sent_->ids.contains(recorded.text()))
    new_ids_.emplace(recorded.text(), fresh.text());
  std::vector<Value::Entry> others = EntriesOf(fresh);
  std::vector<Value::Entry> with_ids;
  for (Value::Entry& entry : EntriesOf(recorded)) {
    const auto other = std::ranges::find(others, WithNewIds(entry.first), &Value::Entry::first);
    if (other != others.end()) {
      MatchIds(entry.second, other->second);
      others.erase(other);
    } else if (HasAnyString(entry.first, sent_->ids)) {
      with_ids.push_back(std::move(entry));
    }
  }
  for (std::size_t i = 0; i < std::min(with_ids.size(), others.size()); ++i) {
    MatchIds(with_ids[i].first, others[i].first);
    MatchIds(with_ids[i].second, others[i].second);
  }
}

namespace {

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

}  // namespace

const Choice* Replayer::Next(std::span<const trace::Event> answer, const PositionRef& position) {
  if (!sent_->ids.empty()) MatchIds(sent_->answer, ClaimsAsValue(answer.front().claims));
  event_count_ += answer.size();
  positions_[event_count_] = position;
  const std::vector<Choice>& choices = position->choices;
  while (next_ < script_.requests.size()) {
    sent_ = &script_.requests[next_++];
    if (KindOfRequest(sent_->request) == trace::EventKind::kObserve) return &observe_;
    const Value request = new_ids_.empty() ? sent_->request : WithNewIds(sent_->request);
    auto found = std::ranges::find_if(choices, [&](const Choice& one) { return one.input->request == request; });
    if (found == choices.end() && !new_ids_.empty())
      found =
          std::ranges::find_if(choices, [&](const Choice& one) { return IsSameRequest(one.input->request, request); });
    if (found != choices.end()) return &*found;
    skipped_.push_back(sent_);
  }
  return nullptr;
}

}  // namespace kelpie::drive
