#include "checker/observe/event_value.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "checker/observe/types/value_text.h"
#include "checker/value/value_order.h"
#include "trace/value/event_names.h"
#include "trace/value/lookup.h"
#include "trace/value/reserved_names.h"

namespace kelpie::observe {

using eval::Value;

namespace {

enum Field : std::uint8_t {
  kAction,
  kArgs,
  kGroup,
  kHybridNs,
  kIncarnation,
  kKind,
  kNode,
  kOperation,
  kOutcome,
  kReads,
  kSeq,
  kTrueNs,
  kUpdates,
  kVersions,
  kWallNs
};
constexpr std::array<std::string_view, 15> kFields = {"action", "args",    "group",     "hybrid_ns", "incarnation",
                                                      "kind",   "node",    "operation", "outcome",   "reads",
                                                      "seq",    "true_ns", "updates",   "versions",  "wall_ns"};

std::optional<std::size_t> FieldOf(const std::string& name) {
  const auto found = std::find(kFields.begin(), kFields.end(), name);
  return found != kFields.end() ? std::optional<std::size_t>(found - kFields.begin()) : std::nullopt;
}

bool IsThere(std::size_t field, const trace::Event& event) {
  switch (field) {
    case kGroup: return !event.group.empty();
    case kHybridNs: return event.hybrid_ns.has_value();
    case kOperation: return !event.operation.empty();
    case kOutcome: return event.outcome.has_value();
    case kTrueNs: return event.true_ns.has_value();
    case kWallNs: return event.wall_ns.has_value();
    default: return true;
  }
}

// What is shown of one variable: a value, or parts by the steps that lead to them.
struct Shown {
  std::optional<Value> whole;
  std::map<Value, Shown, eval::ValueLess> parts;

  void Put(const std::vector<Value>& path, std::size_t at, Value value) {
    if (at < path.size()) return parts[path[at]].Put(path, at + 1, std::move(value));
    whole = std::move(value);
  }
  [[nodiscard]] Value Take() const {
    if (whole) return *whole;
    eval::ValueBuilder keys(parts.size());
    eval::ValueBuilder items(parts.size());
    for (const auto& [key, part] : parts) {
      keys.Add(key);
      items.Add(part.Take());
    }
    return items.TakeFunction(keys.TakeSet());
  }
};

// Facts about places, as a record of variables. What is not known as a whole is left out.
class ShownRecord {
 public:
  explicit ShownRecord(const ValueReader& values) : values_(values) {}

  std::optional<BadInput> Add(const trace::Location& location, const trace::Value& value) {
    const Result<Pattern> pattern = values_.Read(value);
    if (!pattern.ok()) return pattern.error();
    if (!pattern.value().is_exact()) return std::nullopt;
    std::vector<Value> path{values_.ReadKey(location.variable)};
    for (const trace::Value& step : location.path) {
      Result<Value> read = values_.ReadExact(step, "a step of a path");
      if (!read.ok()) return read.error();
      path.push_back(std::move(read.value()));
    }
    all_.Put(path, 0, pattern.value().value());
    return std::nullopt;
  }
  [[nodiscard]] Value Take() const { return all_.Take(); }

 private:
  const ValueReader& values_;
  Shown all_;
};

// Unknown parts become LogNull. Unless `keeps_fields`, those that have a name or a key are left out.
trace::Value WithNulls(const trace::Value& value, bool keeps_fields) {
  if (value.is_unknown()) return trace::Value::Model(std::string(program::kLogNull));
  trace::Value result = value;
  const auto is_left_out = [&](const auto& entry) { return !keeps_fields && entry.second.is_unknown(); };
  if (value.kind() == trace::ValueKind::kRecord) {
    std::erase_if(result.AssignFields(), is_left_out);
    for (auto& [name, part] : result.AssignFields()) part = WithNulls(part, keeps_fields);
  } else if (value.kind() == trace::ValueKind::kMap) {
    std::erase_if(result.AssignEntries(), is_left_out);
    for (auto& entry : result.AssignEntries())
      entry = {WithNulls(entry.first, keeps_fields), WithNulls(entry.second, keeps_fields)};
  } else if (!value.elements().empty()) {
    for (trace::Value& element : result.AssignElements(value.kind())) element = WithNulls(element, keeps_fields);
  }
  return result;
}

constexpr unsigned kSharedKinds = ValueType::kSharedModelValue | ValueType::kSharedString | ValueType::kSharedLiteral |
                                  ValueType::kRecord | ValueType::kOpen;

Value Integer(std::uint64_t value) {
  return value <= INT64_MAX ? Value::Int(static_cast<std::int64_t>(value)) : Value::BigInt(std::to_string(value));
}

}  // namespace

const trace::Claim& ClaimOfLine(const trace::Event& event, std::string_view spec) {
  static const trace::Claim kNone;
  if (const trace::Claim* const claim = trace::ClaimAbout(event, spec)) return *claim;
  return event.claims.size() == 1 ? event.claims.front() : kNone;
}

trace::Value ToTrace(const eval::Value& value) {
  std::vector<trace::Value> items;
  for (const eval::Value& item : value.items()) items.push_back(ToTrace(item));
  switch (value.kind()) {
    case eval::ValueKind::kBool: return trace::Value::Bool(value.as_bool());
    case eval::ValueKind::kInt: return trace::Value::Int(value.as_int());
    case eval::ValueKind::kBigInt: return trace::Value::BigInt(value.symbol().text());
    case eval::ValueKind::kString: return trace::Value::String(value.symbol().text());
    case eval::ValueKind::kModelValue: return trace::Value::Model(value.symbol().text());
    case eval::ValueKind::kSet: return trace::Value::Set(std::move(items));
    case eval::ValueKind::kSequence: return trace::Value::Sequence(std::move(items));
    default: break;
  }
  if (value.is_record()) {
    std::vector<trace::Value::Field> fields;
    for (std::size_t i = 0; i < items.size(); ++i)
      fields.emplace_back(value.Key(i).symbol().text(), std::move(items[i]));
    return trace::Value::Record(std::move(fields));
  }
  std::vector<trace::Value::Entry> entries;
  for (std::size_t i = 0; i < items.size(); ++i) entries.emplace_back(ToTrace(value.Key(i)), std::move(items[i]));
  return trace::Value::Map(std::move(entries));
}

EventValues::EventValues(std::optional<std::set<std::string>> used, const ValueReader& values)
    : is_whole_(!used || used->size() > 64 ||
                std::ranges::any_of(*used, [&](const auto& name) { return values.words().IsOnlyModelValue(name); })),
      values_(values) {
  if (is_whole_) return;
  for (const std::string& name : *used) used_.push_back({name, FieldOf(name)});
}

void EventValues::NoteWritten(const trace::Value& value) const {
  if (value.is_whole_float())
    whole_floats_.emplace_back(values_.TryExact(value), values_.TryExact(trace::WholeNumber(value.text())));
  if (value.kind() == trace::ValueKind::kString) {
    other_kinds_ |= KindsOfValueText(value.text());
    if (SpellingOfBoolean(value.text()) != 0) other_kinds_ |= ValueType::kBoolean;
  }
  if (value.kind() == trace::ValueKind::kBool) other_kinds_ |= ValueType::kBooleanText | ValueType::kAnyText;
  if (value.kind() == trace::ValueKind::kInt || value.kind() == trace::ValueKind::kBigInt)
    other_kinds_ |= ValueType::kNumberText;
  if (value.kind() < trace::ValueKind::kSequence) return;
  may_need_conversion_ = may_need_conversion_ || value.kind() == trace::ValueKind::kSequence ||
                         (value.kind() == trace::ValueKind::kRecord && value.fields().empty());
  for (const trace::Value& element : value.elements()) NoteWritten(element);
  for (const auto& [name, field] : value.fields()) {
    may_need_conversion_ = may_need_conversion_ || MayBeIntegerKey(name);
    NoteWritten(field);
  }
  for (const auto& [key, item] : value.entries()) {
    NoteWritten(key);
    NoteWritten(item);
  }
}

Result<std::optional<Value>> EventValues::Known(const trace::Value& value) const {
  if (value.is_unknown() && !keeps_null_fields_) return std::optional<Value>();
  NoteWritten(value);
  if (values_.words().has_shared() && HasSharedWord(value, values_.words())) other_kinds_ |= kSharedKinds;
  if (Value exact = values_.TryExact(value); !exact.is_unset()) return std::optional(std::move(exact));
  has_seen_null_ = true;
  const Result<Pattern> pattern = values_.Read(WithNulls(value, keeps_null_fields_));
  if (!pattern.ok()) return pattern.error();
  return pattern.value().is_exact() ? std::optional(pattern.value().value()) : std::nullopt;
}

Value EventValues::Word(const std::string& text) const {
  other_kinds_ |= KindsOfValueText(text);
  if (values_.words().has_shared() && values_.words().IsShared(text)) other_kinds_ |= kSharedKinds;
  return values_.ReadName(text);
}

Value EventValues::Record(std::vector<std::pair<std::string_view, Value>> fields) const {
  const program::LogWords& words = values_.words();
  if (std::ranges::none_of(fields, [&](const auto& field) { return words.IsOnlyModelValue(field.first); })) {
    std::vector<std::pair<eval::Symbol, Value>> named;
    named.reserve(fields.size());
    for (auto& [name, value] : fields) named.emplace_back(eval::Intern(name), std::move(value));
    return named.empty() ? Value::Sequence({}) : Value::Record(std::move(named));
  }
  Shown record;
  for (auto& [name, value] : fields) record.parts[values_.ReadKey(std::string(name))].whole = std::move(value);
  return record.Take();
}

Result<Value> EventValues::Arguments(const trace::Arguments& args) const {
  if (!args.positional.empty()) {
    std::vector<Value> items;
    for (const trace::Value& argument : args.positional) {
      NoteWritten(argument);
      if (values_.words().has_shared()) other_kinds_ |= kSharedKinds;
      Result<Value> item = values_.ReadExact(argument, "an argument");
      if (!item.ok()) return item;
      items.push_back(std::move(item.value()));
    }
    return Value::Sequence(std::move(items));
  }
  std::vector<std::pair<std::string_view, Value>> fields;
  fields.reserve(args.named.size());
  for (const auto& [name, argument] : args.named) {
    Result<std::optional<Value>> known = Known(argument);
    if (!known.ok()) return known.error();
    if (known.value()) fields.emplace_back(name, std::move(*known.value()));
  }
  return Record(std::move(fields));
}

Result<Value> EventValues::Field(std::size_t field, const trace::Event& event, const trace::Claim& claim) const {
  switch (field) {
    case kAction: return Word(std::string(trace::WithoutStutter(claim.action).value_or(claim.action)));
    case kArgs: return Arguments(claim.args);
    case kGroup: return Word(event.group);
    case kHybridNs: return Value::Int(*event.hybrid_ns);
    case kIncarnation: return Integer(event.id.incarnation);
    case kKind: return Word(std::string(trace::NameOf(event.kind)));
    case kNode: return Word(event.id.node);
    case kOperation: return Word(event.operation);
    case kOutcome: return Word(std::string(trace::NameOf(*event.outcome)));
    case kSeq: return Integer(event.id.seq);
    case kTrueNs: return Value::Int(*event.true_ns);
    case kWallNs: return Value::Int(*event.wall_ns);
    case kVersions: {
      ShownRecord shown(values_);
      for (const auto& [object, version] : event.versions) {
        (void)shown.Add({object, {}}, ToTrace(Integer(version)));
      }
      return shown.Take();
    }
    case kReads: {
      ShownRecord shown(values_);
      for (const trace::Read& read : claim.reads) {
        NoteWritten(read.value);
        if (auto bad = shown.Add(read.location, read.value)) return std::move(*bad);
      }
      return shown.Take();
    }
    default: {
      ShownRecord shown(values_);
      for (const trace::Update& update : claim.updates) {
        if (update.op != trace::UpdateOp::kSet) continue;
        NoteWritten(update.value);
        if (auto bad = shown.Add(update.location, update.value)) return std::move(*bad);
      }
      return shown.Take();
    }
  }
}

const trace::Value* FindPlainField(const trace::Event& event, const std::string& name) {
  const trace::LogLine* const log = event.log.get();
  if (event.claims.size() != 1 || (log != nullptr && !log->parts.empty())) return nullptr;
  if ((log == nullptr || !log->IsOwn(name)) && FieldOf(name)) return nullptr;
  return trace::FieldNamed(event.claims.front().args.named, name);
}

Result<std::optional<Value>> EventValues::Read(const Used& used, const trace::Event& event,
                                               const trace::Claim& claim) const {
  if (event.log) {
    if (const trace::Value* const part = trace::FieldNamed(event.log->parts, used.name)) return Known(*part);
  }
  if (used.field && !(event.log && event.log->IsOwn(used.name))) {
    if (!IsThere(*used.field, event)) return std::optional<Value>();
    Result<Value> value = Field(*used.field, event, claim);
    return value.ok() ? Result<std::optional<Value>>(std::optional(std::move(value.value()))) : value.error();
  }
  if (const trace::Value* const argument = trace::FieldNamed(claim.args.named, used.name)) return Known(*argument);
  return std::optional<Value>();
}

Result<Value> EventValues::MakeWhole(const trace::Event& event, const trace::Claim& claim) const {
  std::vector<std::pair<std::string_view, Value>> fields;
  const auto add = [&](std::string_view name, std::optional<std::size_t> field) -> std::optional<BadInput> {
    Result<std::optional<Value>> value = Read({std::string(name), field}, event, claim);
    if (!value.ok()) return value.error();
    if (value.value()) fields.emplace_back(name, std::move(*value.value()));
    return std::nullopt;
  };
  for (std::size_t field = 0; field < kFields.size(); ++field) {
    if (auto bad = add(kFields[field], field)) return std::move(*bad);
  }
  for (const auto& [name, argument] : claim.args.named) {
    if (FieldOf(name)) continue;
    if (auto bad = add(name, std::nullopt)) return std::move(*bad);
  }
  for (std::size_t i = 0; event.log && i < event.log->parts.size(); ++i) {
    const std::string& name = event.log->parts[i].first;
    if (trace::FieldNamed(claim.args.named, name) != nullptr) continue;
    if (auto bad = add(name, std::nullopt)) return std::move(*bad);
  }
  return Record(std::move(fields));
}

Result<Value> EventValues::Make(const trace::Event& event, std::string_view spec) {
  const trace::Claim& claim = ClaimOfLine(event, spec);
  may_need_conversion_ = false;
  whole_floats_.clear();
  other_kinds_ = values_.words().has_shared() && !(claim.reads.empty() && claim.updates.empty()) ? kSharedKinds : 0;
  if (!values_.words().model_values.empty()) other_kinds_ |= ValueType::kAnyText;
  // In a call, null stands for the result that is still to come.
  keeps_null_fields_ = values_.words().keeps_nulls && !(event.log && event.log->is_result_unknown);
  if (is_whole_) return MakeWhole(event, claim);
  std::uint64_t present = 0;
  eval::ValueBuilder items(used_.size());
  for (std::size_t i = 0; i < used_.size(); ++i) {
    Result<std::optional<Value>> item = Read(used_[i], event, claim);
    if (!item.ok()) return item.error();
    if (!item.value()) continue;
    present |= std::uint64_t{1} << i;
    items.Add(std::move(*item.value()));
  }
  auto domain = domains_.find(present);
  if (domain == domains_.end()) {
    std::vector<Value> names;
    for (std::size_t i = 0; i < used_.size(); ++i) {
      if ((present >> i & 1U) != 0) names.push_back(Value::String(used_[i].name));
    }
    domain = domains_.emplace(present, *eval::MakeSet(std::move(names))).first;
  }
  return items.TakeFunction(domain->second);
}

}  // namespace kelpie::observe
