#include "checker/init/result/ignored_lines.h"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/init/proposal/names.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kIgnoredConditionsMax = 500;  // each ignored line is tested against them
constexpr std::uint64_t kSamplesReadMax = 50;

// What the log looks like through a draft.
struct LogSurvey {
  std::vector<Line> lines;       // of the sample
  std::set<std::size_t> others;  // those of them that are errors
  std::string later_place;       // of the first such line after the sample
  bool is_whole = true;
};

LogSurvey SurveyLog(const Inputs& inputs, const Draft& draft, Trials& trials) {
  const LogSample& sample = inputs.sample;
  const bool is_only_sample = sample.is_whole || !trials.can_read_log_again();
  const auto split = [](const std::string& place) {
    return std::pair(place.substr(0, place.rfind(':')), std::stoull(place.substr(place.rfind(':') + 1)));
  };
  std::map<std::string, std::uint64_t> last_lines;  // of the sample, by file
  for (const Line& line : sample.lines) {
    const auto [file, number] = split(line.place);
    last_lines[file] = std::max<std::uint64_t>(last_lines[file], number);
  }
  LogSurvey survey{{}, {}, "", sample.is_whole || !is_only_sample};
  std::uint64_t later_count = 0;
  trials.ReadLog(draft, [&](const MappedLine& line) {
    if (const auto [file, number] = split(line.place); is_only_sample || number <= last_lines[file]) {
      if (line.is_other) survey.others.insert(survey.lines.size());
      survey.lines.push_back({line.fields, line.place});
      return true;
    }
    if (line.is_other && survey.later_place.empty()) survey.later_place = line.place;
    survey.is_whole = ++later_count < kSamplesReadMax * sample.lines.size();
    // In a folder, more of the sample may follow.
    return survey.is_whole && (survey.later_place.empty() || sample.log_count > 1);
  });
  return survey;
}

// The lines that lack the field of the kind have nothing in common, so DescribeByValues takes them.
std::vector<std::string> ConditionsOfKinds(const Draft& draft) {
  constexpr std::string_view kAnd = " /\\ ";
  std::vector<std::string> conditions;
  for (const Rule& rule : draft.rules) {
    const std::string& kind = rule.kind->condition;
    if (rule.kind->label.empty() && (rule.action == nullptr || !rule.is_active()) &&
        (kind == "TRUE" || kind.starts_with('~')))
      continue;
    if (!rule.is_active()) {
      if (kind != "TRUE" && kind != "FALSE") conditions.push_back(kind);
    } else if (!rule.extra_condition.empty()) {
      const std::string excluded = "~(" + rule.extra_condition.substr(kAnd.size()) + ")";
      conditions.push_back(kind == "TRUE" ? excluded : std::string(kind).append(kAnd).append(excluded));
    }
  }
  return conditions;
}

// By condition: the lines with that value of one field.
using LinesByCondition = std::map<std::string, std::vector<std::size_t>>;

// The values of a field that only lines among `others` have.
LinesByCondition ValuesOfOthers(const Column& column, const LogSurvey& survey, const std::set<std::string>& names) {
  LinesByCondition found;
  for (const std::size_t line : survey.others) {
    if (const trace::Value* const value = column.At(line))
      found[KindCondition(column.expression, *value, names)].push_back(line);
  }
  found.erase("");
  for (const auto& [line, value] : column.values) {
    if (!found.empty() && !survey.others.contains(line)) found.erase(KindCondition(column.expression, value, names));
  }
  return found;
}

// Takes the message, the text, and then the field that describes most lines with each condition, until none helps.
// Returns the remaining lines.
std::set<std::size_t> DescribeByValues(const Inputs& inputs, const LogSurvey& survey,
                                       std::vector<std::string>& conditions) {
  const std::set<std::string> names(inputs.program().model->words.begin(), inputs.program().model->words.end());
  std::vector<std::pair<std::pair<int, double>, LinesByCondition>> fields;
  for (const Column& column : ColumnsOf(survey.lines)) {
    // Numbers count and measure, so they would describe single lines.
    if (column.HasOnly(trace::ValueKind::kInt) || IsBookkeeping(column.name, inputs.spec())) continue;
    LinesByCondition values = ValuesOfOthers(column, survey, names);
    double line_count = 0;
    for (const auto& [condition, lines] : values) line_count += static_cast<double>(lines.size());
    const int rank = IsOneOf(column.name, {"msg", "message"}) ? 2 : column.name == "text" ? 1 : 0;
    if (!values.empty())
      fields.emplace_back(std::pair(rank, line_count / static_cast<double>(values.size())), std::move(values));
  }
  std::ranges::stable_sort(fields, std::greater<>(), [](const auto& field) { return field.first; });
  std::set<std::size_t> rest = survey.others;
  for (const auto& [rank, values] : fields) {
    for (const auto& [condition, lines] : values) {
      std::size_t erased = 0;
      for (const std::size_t line : lines) erased += rest.erase(line);
      if (erased > 0) conditions.push_back(condition);
    }
  }
  return rest;
}

}  // namespace

Draft WithIgnoredLines(const Inputs& inputs, Draft draft, Trials& trials) {
  std::vector<std::string>& conditions = draft.ignored.emplace(ConditionsOfKinds(draft));
  LogSurvey survey;
  if (conditions.size() <= kIgnoredConditionsMax) survey = SurveyLog(inputs, draft, trials);
  if (!survey.others.empty()) {
    // In a history the remaining lines are returns without a call, or no part of an operation at all.
    if (!DescribeByValues(inputs, survey, conditions).empty() && inputs.envelope.has_operations)
      conditions.emplace_back(R"("call" \notin DOMAIN event)");
    if (conditions.size() <= kIgnoredConditionsMax) survey = SurveyLog(inputs, draft, trials);
  }
  if (conditions.size() > kIgnoredConditionsMax || !survey.others.empty()) {
    const std::string cause = conditions.size() > kIgnoredConditionsMax
                                  ? "the ignored lines are of more than 500 kinds"
                                  : "init cannot describe " + survey.lines[*survey.others.begin()].place;
    draft.notes.push_back("any line without a rule is ignored, since " + cause +
                          R"(; write IgnoredLines, and remove OtherLines == "ignored")");
    draft.ignored.reset();
  } else if (!survey.later_place.empty()) {
    draft.notes.push_back("the check will stop at " + survey.later_place +
                          ", a kind of line that init has not read; raise --max-lines, or give it a rule or a place in "
                          "IgnoredLines");
  } else if (!survey.is_whole) {
    draft.notes.emplace_back(
        "the check will stop at any later line of a kind that init has not read; raise --max-lines, or add to "
        "IgnoredLines");
  }
  for (const Rule& rule : draft.rules) {
    if (rule.may_be_step && draft.ignored) std::erase(*draft.ignored, rule.kind->condition);
  }
  return draft;
}

}  // namespace kelpie::init
