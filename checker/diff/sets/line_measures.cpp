#include "checker/diff/sets/line_measures.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "trace/value/doubt_kind.h"

namespace kelpie::diff {

namespace {

constexpr std::size_t kLineWordsMax = 32;         // of a field in one run; with more they are ids
constexpr std::size_t kLineNumbersMax = 12;       // with more they are amounts or counters
constexpr std::uint64_t kCollapsedValuesMin = 6;  // fewer ids may agree by chance
constexpr std::size_t kSettingValuesMax = 3;      // of a time in one run; with more it is measured
constexpr double kLineStampMin = 1e9;             // a larger integer may be a time stamp
constexpr double kLineNumberMax = 9e12;           // its millionths fit 64 bits
constexpr double kLineDurationNsMax = 1e15;       // a longer one is a time stamp

void ListScalars(const eval::Value& value, std::multiset<std::string>& texts) {
  if (value.is_scalar()) {
    texts.insert(ScalarText(value));
    return;
  }
  for (std::size_t i = 0; i < std::min<std::size_t>(value.size(), 64); ++i) ListScalars(value.item(i), texts);
}

// Which values of the line its step has too. Two fields may agree only in the base, so each value of the step stands
// for one field, and those that the mapping names come first.
std::vector<bool> FindCarried(const ReadLine& read) {
  const std::vector<LineValue>& values = read.line.values;
  std::vector<bool> is_carried(values.size());
  if (read.use == nullptr || !read.is_taken()) return is_carried;
  std::multiset<std::string> texts;
  for (std::size_t i = 0; read.step != nullptr && i < read.step->fields.size(); ++i) {
    ListScalars(read.step->fields[i].value, texts);
    for (const eval::Value& key : read.step->fields[i].path) ListScalars(key, texts);
  }
  for (const bool wants_read : {true, false}) {
    for (std::size_t i = 0; i < values.size(); ++i) {
      const std::string& name = values[i].name;
      if (read.use->MayRead(name.substr(0, name.find_first_of(".[ "))) != wants_read) continue;
      const auto found = texts.find(values[i].text);
      is_carried[i] = read.is_operation ? wants_read : found != texts.end();
      if (found != texts.end()) texts.erase(found);
    }
  }
  return is_carried;
}

std::int64_t ShareOf(std::uint64_t count, std::uint64_t total) {
  return std::max<std::int64_t>(static_cast<std::int64_t>(count * kWholeShare / total), 1);
}

// The method and the path of a request, without its ids and its query. Empty if the line has neither.
std::string RouteOf(const LogLine& line) {
  std::string route;
  for (const LineValue& value : line.values) {
    if (value.role == LineValue::Role::kRoute && value.form == LineValue::Form::kWord)
      route.append(route.empty() ? "" : " ").append(value.text.substr(0, value.text.find('?')));
  }
  return route;
}

std::string ExcessText(std::size_t limit, const std::string& what) {
  return "the run has more than " + std::to_string(limit) + " " + what +
         ", so this one and later new ones were not compared";
}

}  // namespace

void LineMeasures::Values::Add(const LineValue& value, LazyExample& example) {
  using Form = LineValue::Form;
  ++count;
  has_key = value.has_key;
  may_be_setting = may_be_setting || value.role == LineValue::Role::kSetting;
  is_backlog = value.role == LineValue::Role::kBacklog;
  if (value.form == Form::kMissing) return missing[value.text.empty() ? "\"\"" : value.text].Add(example);
  const bool is_number = value.form == Form::kNumber || value.form == Form::kElapsed;
  is_volatile = is_volatile || value.form == Form::kVolatile || (is_number && std::abs(value.number) >= kLineStampMin);
  const bool is_listed = texts.size() < (is_number ? kLineNumbersMax : kLineWordsMax) || texts.contains(value.text);
  (is_listed ? texts[value.text] : unlisted).Add(example);
  if (!is_number && value.form != Form::kDuration) return;
  if (std::abs(value.number) >= (is_number ? kLineNumberMax : kLineDurationNsMax)) return;
  numbers[value.form].Add(std::llround(value.number * (is_number ? kWholeShare : 1)), example);
  if (value.form == Form::kNumber) signs[SignOf(value.number)].Add(example);
  has_fraction = has_fraction || value.number != std::floor(value.number);
  fall_count += number_count > 0 && value.number < last_number ? 1 : 0;
  rise_count += number_count > 0 && value.number > last_number ? 1 : 0;
  last_number = value.number;
  ++number_count;
}

// Threads log a counter slightly out of order, which only a longer sample shows to be no chance.
bool LineMeasures::Values::IsGrowing(const Sample& sample) const {
  if (is_backlog) return false;
  return (fall_count == 0 && rise_count >= 3) || (sample.size() >= 16 && sample.is_growing());
}

// Integers that are close together are mostly numbers of processes or connections, and so is one without a key.
bool LineMeasures::Values::IsAmount(const Sample& sample) const {
  if (unlisted.count > 0) return true;
  if (2 * texts.size() <= number_count) return false;
  if (has_fraction || number_count < 3) return has_fraction || has_key;
  const auto percentile = [&](int percent) { return static_cast<double>(sample.Percentile(percent)); };
  return 10 * (percentile(99) - percentile(0)) >= std::abs(percentile(50));
}

void LineMeasures::NoteLimit(const ReadLine& read, const std::string& what, Limit limit) {
  if (!reached_.insert(limit).second) return;
  doubts_.emplace_back(trace::DoubtKind::kUncomparedField,
                       trace::Place{.file = read.where.file, .line = read.where.line}, what);
}

void LineMeasures::NoteCutFields(const ReadLine& read) {
  if (const std::string& name = read.line.deep_field; !name.empty()) {
    NoteLimit(read,
              "the parts of " + name + " were not compared, because they are more than " +
                  std::to_string(LogLine::kDepthMax) + " levels deep",
              Limit::kDepth);
  }
  if (const std::string& name = read.line.long_field; !name.empty()) {
    NoteLimit(read,
              "only the first " + std::to_string(LogLine::kElementsMax) + " elements of " + name + " were compared",
              Limit::kElements);
  }
}

void LineMeasures::Add(const ReadLine& read) {
  const LogLine& line = read.line;
  LazyExample example(read.where);
  if (read.time_ns) {
    auto& [first_ns, last_ns] = times_ns_.try_emplace(read.where.file, *read.time_ns, *read.time_ns).first->second;
    first_ns = std::min(first_ns, *read.time_ns);
    last_ns = std::max(last_ns, *read.time_ns);
  }
  auto& tallies = read.step != nullptr ? taken_ : other_;
  const std::string& owner = read.step != nullptr ? read.step->action : read.ignored_kind;
  const auto known = tallies.find(owner);
  if (known == tallies.end() || !known->second.contains(line.kind)) {
    if (kind_count_ == kKindsMax) return NoteLimit(read, ExcessText(kKindsMax, "kinds of line"), Limit::kKinds);
    ++kind_count_;
  }
  tallies[owner][line.kind].Add(example);
  if (read.is_operation) operation_kinds_.insert(line.kind);
  NoteCutFields(read);
  const std::vector<bool> is_carried = FindCarried(read);
  // A key keeps its meaning if the words around it change.
  const Group of_kind{owner + " `" + line.kind + "`", "`" + line.kind + "`"};
  AddValues(read.step != nullptr ? Group{owner, "the line of " + owner} : of_kind, read, is_carried, true, example);
  AddValues(of_kind, read, is_carried, false, example);
}

void LineMeasures::AddValues(const Group& group, const ReadLine& read, const std::vector<bool>& is_carried,
                             bool has_key, LazyExample& example) {
  Lines& lines = groups_[group];
  lines.count += has_key ? 1 : 0;
  lines.has_records = lines.has_records || (has_key && !read.line.is_text);
  for (std::size_t i = 0; i < read.line.values.size(); ++i) {
    const LineValue& value = read.line.values[i];
    if (value.has_key != has_key) continue;
    if (!lines.fields.contains(value.name)) {
      if (field_count_ == kFieldsMax) {
        NoteLimit(read, ExcessText(kFieldsMax, "fields in its kinds of line"), Limit::kFields);
        continue;
      }
      ++field_count_;
    }
    Values& values = lines.fields[value.name];
    values.Add(value, example);
    if (value.role == LineValue::Role::kStatus && values.unlisted.count == 0) {
      const std::string route = RouteOf(read.line);
      if (!route.empty() && (values.by_route.size() < kRoutesMax || values.by_route.contains(route))) {
        values.by_route[route][value.text].Add(example);
      } else if (!route.empty()) {
        NoteLimit(read, ExcessText(kRoutesMax, "different requests with the field " + value.name) + " separately",
                  Limit::kRoutes);
      }
    }
    values.carried_count += is_carried[i] ? 1 : 0;
    if (std::exchange(values.last_line, lines.count) != lines.count) values.lines.Add(example);
  }
}

void LineMeasures::AddFieldTo(MeasureKey key, const Values& values, Profile& profile) {
  using Form = LineValue::Form;
  const std::uint64_t present_count = values.count - CountOf(values.missing);
  const bool is_carried = values.carried_count == values.count;
  const bool is_numeric = values.numbers.size() == 1 && values.number_count == present_count;
  const auto numbers = values.numbers.begin();
  const bool is_time = is_numeric && numbers->first != Form::kNumber;
  const bool is_growing = is_numeric && values.IsGrowing(numbers->second);

  std::map<std::string, Tally> forms = values.missing;
  const auto most = std::ranges::max_element(values.texts, {}, [](const auto& one) { return one.second.count; });
  if (present_count > 0) {
    const bool is_one =
        !is_time && !values.is_volatile && most->second.count > std::max<std::uint64_t>(present_count / 2, 1);
    const std::string_view form = !is_one                               ? kVaryingValues
                                  : present_count < kCollapsedValuesMin ? kFewValues
                                                                        : kOneValue;
    forms[std::string(form)] = {present_count, most->second.example};
  }
  profile.AddShares(IdKeyOf(key), forms);
  if (is_carried || (is_time && is_growing)) return;

  if (is_time) {
    const std::map<std::string, Tally> varying = {{std::string(kVaryingValues), most->second}};
    profile.AddShares(SettingKeyOf(key), values.texts.size() <= kSettingValuesMax ? values.texts : varying);
    if (values.may_be_setting) profile.amounts.insert(SettingKeyOf(key));
  } else {
    std::map<std::string, Tally> texts = values.missing;
    texts.insert(values.texts.begin(), values.texts.end());
    if (values.unlisted.count > 0 || values.is_volatile) {
      profile.overflowed.insert(key);
      texts = {{"(many values)", values.unlisted.count > 0 ? values.unlisted : most->second}};
    }
    profile.AddShares(key, texts);
    profile.AddShares(SignKeyOf(key), values.signs);
    for (const auto& [route, statuses] : values.by_route) {
      MeasureKey of_route = key;
      of_route.title.append(kRouteTitle).append(route);
      of_route.route = route;
      if (!profile.overflowed.contains(key)) profile.AddShares(of_route, statuses);
    }
  }
  if (!is_numeric || is_growing) return;
  const Sample& sample = numbers->second;
  const auto add = [&](std::string_view outcome, int percent) {
    profile.AddLevel(key, std::string(outcome), sample.Percentile(percent),
                     sample.ExampleNear(sample.Percentile(percent)));
  };
  key.kind = numbers->first == Form::kDuration ? MeasureKind::kLatency : MeasureKind::kNumber;
  if (is_time) key.source = MeasureSource::kLoggedDuration;
  add("median", 50);
  if (!is_time && values.IsAmount(sample)) profile.amounts.insert(key);
  if (sample.size() < kExtremeValuesMin) return;
  key = WithAspect(key, MeasureAspect::kTail);
  add(kHighTail, 95);
  if (is_time) profile.AddLevel(key, std::string(kTailMean), sample.TailMean(), nullptr);
  if (!is_time) add(kLowTail, 5);
  // Load adds waits to most durations, and so can hide a slower step in their median.
  if (!is_time || !sample.has_usual_minimum()) return;
  key = WithAspect(MedianKeyOf(key), MeasureAspect::kShortest);
  add("minimum", 0);
}

void LineMeasures::AddTo(const std::string& spec, Profile& profile) const {
  const auto key_of = [&](MeasureKind kind, const std::string& action, std::string title, MeasureAspect aspect) {
    return MeasureKey{spec, kind, action, std::move(title), aspect, false, MeasureSource::kLines};
  };
  for (const auto& [action, kinds] : taken_)
    profile.AddShares(key_of(MeasureKind::kValue, action, "line of " + action, MeasureAspect::kKinds), kinds);
  for (const auto& [owner, kinds] : other_) {
    for (const auto& [kind, tally] : kinds) {
      if (operation_kinds_.contains(kind)) continue;
      profile.AddLevel(key_of(MeasureKind::kLine, owner, "line", MeasureAspect::kPlain), kind,
                       static_cast<std::int64_t>(tally.count) * kWholeShare, tally.example);
    }
  }
  for (const auto& [group, lines] : groups_) {
    for (const auto& [name, values] : lines.fields) {
      MeasureKey key = key_of(MeasureKind::kValue, group.action, name + " in " + group.text, MeasureAspect::kPlain);
      key.field = values.has_key ? name : key.title;
      AddFieldTo(std::move(key), values, profile);
      if (!lines.has_records || !values.has_key) continue;
      profile.AddLevel(key_of(MeasureKind::kValue, group.action, "field of " + group.text, MeasureAspect::kKeys), name,
                       ShareOf(values.lines.count, lines.count), values.lines.example);
    }
  }
  std::int64_t longest_ns = 0;
  for (const auto& [file, times] : times_ns_) {
    std::int64_t time_ns = 0;
    if (!__builtin_sub_overflow(times.second, times.first, &time_ns)) longest_ns = std::max(longest_ns, time_ns);
  }
  if (longest_ns > 0) profile.AddLevel(RunTimeKeyOf(spec), "longest log", longest_ns, nullptr);
}

}  // namespace kelpie::diff
