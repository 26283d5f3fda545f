#include "checker/init/trial/trials.h"

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <stdexcept>

#include "checker/init/trial/module_text.h"
#include "trace/file/json_write.h"

namespace kelpie::init {

namespace {

// A trial costs one point, and more for a large specification, many lines, and a long search.
constexpr std::uint64_t kPointsMax = 2'000;
constexpr std::uint64_t kExpressionsPerPoint = 700;
constexpr std::uint64_t kLinesPerPoint = 700;
constexpr std::uint64_t kUsPerPoint = 4'000;
constexpr std::uint64_t kBindingsPerPoint = 10;
constexpr std::uint64_t kExpensivePoints = 80;

// The CPU time of a trial beside the check's eval::WorkMeter. The factors are fitted to the logs of etcd and Apache, on
// one x86 core.
constexpr std::uint64_t kSearchEffortUsMax = 5'000'000;
constexpr std::uint64_t kUsPerTrial = 500;
constexpr std::uint64_t kDraftBytesPerUs = 10;
constexpr std::uint64_t kUsPerModuleByte = 1;
constexpr std::uint64_t kUsPerExpression = 14;

constexpr std::uint64_t kWorkOfTrial = 600'000;
constexpr std::uint64_t kWorkPerLine = 100;
constexpr std::uint64_t kUsOfTrial = 400'000;
constexpr std::uint64_t kUsOfTrialPerLine = 200;
constexpr std::uint64_t kCutsOfTrial = 10'000;
constexpr std::uint64_t kCutsPerLine = 3;
constexpr std::uint64_t kFinalWorkFactor = 3;

void WriteTrialFile(const std::string& path, const std::string& text) {
  std::ofstream file(path, std::ios::binary);
  if (!(file << text << std::flush)) throw std::runtime_error("cannot write the temporary file " + path);
}

// It has no digits, so that the files cannot be taken for rotated parts of one log.
std::string NameOfCopy(std::size_t log) {
  std::string name = "aaaa.log";
  for (std::size_t at = 4; at-- > 0; log /= 26) name[at] = static_cast<char>('a' + log % 26);
  return name;
}

// A day later, because a log without dates may begin before the first day of 1970.
std::string StampText(std::int64_t time_ns) {
  constexpr std::int64_t kNsPerSecond = 1'000'000'000;
  const std::int64_t later_ns = time_ns + 86'400 * kNsPerSecond;
  const std::time_t seconds = later_ns / kNsPerSecond;
  std::tm parts{};
  std::string text(32, ' ');
  text.resize(std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%S.", gmtime_r(&seconds, &parts)));
  return text + std::to_string(kNsPerSecond + later_ns % kNsPerSecond).substr(1) + "Z";
}

}  // namespace

bool Outcome::IsAsGoodAs(const Outcome& other) const {
  return conforms() ||
         (was_run() && (is_violation() || verdict == other.verdict) && !other.conforms() && progress >= other.progress);
}

Trials::Trials(const Inputs& inputs, std::string folder)
    : inputs_(inputs), folder_(std::move(folder)), lines_max_(inputs.sample.lines.size()), points_left_(kPointsMax) {}

Outcome Trials::Run(const Draft& draft, std::size_t lines_max) {
  const std::size_t count = std::min(lines_max, lines_max_);
  const std::string text =
      std::to_string(count) + ModuleText(inputs_, draft, {}, count) + WithConstants("", ConstantsOf(inputs_, draft));
  CountDraft(text.size());
  if (const auto known = outcomes_.find(text); known != outcomes_.end()) return known->second;
  if (points_left_ == 0) return {};
  if (copy_.empty() || copied_.size() != count) copy_ = WriteLog(inputs_.sample.lines, count);
  Outcome outcome = Check(draft, copy_, copied_, Purpose::kChoice);
  points_left_ -= std::min(outcome.points, points_left_);
  outcomes_.emplace(text, outcome);
  is_one_order_ |= outcome.points > kExpensivePoints && inputs_.envelope.without_clock && inputs_.sample.log_count == 1;
  return outcome;
}

void Trials::CountDraft(std::size_t text_bytes) { effort_us_ += text_bytes / kDraftBytesPerUs; }

bool Trials::is_search_over() const { return effort_us_ >= kSearchEffortUsMax; }

Outcome Trials::RunOrShorten(const Draft& draft) {
  constexpr std::size_t kShortestLog = 25;
  Outcome outcome = Run(draft);
  if (outcome.verdict != FirstMapping::Verdict::kInconclusive || !inputs_.envelope.is_file_order ||
      outcome.progress < 2 * kShortestLog)
    return outcome;
  lines_max_ = outcome.progress / 2;
  return Run(draft);
}

Outcome Trials::RunOn(const Draft& draft, const std::vector<Line>& lines, std::size_t lines_max) {
  copy_.clear();
  const std::string log = WriteLog(lines, std::min(lines_max, lines.size()));
  return Check(draft, log, copied_, Purpose::kEdit);
}

Outcome Trials::RunFinal(const Draft& draft) {
  const std::vector<Line>& lines = inputs_.sample.lines;
  LineIndex index;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::size_t colon = lines[i].place.rfind(':');
    index.emplace(std::pair(lines[i].place.substr(0, colon), std::stoull(lines[i].place.substr(colon + 1))), i);
  }
  if (inputs_.sample.is_whole && can_read_log_again() && index.size() == lines.size())
    return Check(draft, inputs_.options.log, index, Purpose::kResult);
  copy_ = WriteLog(lines, lines.size());
  return Check(draft, copy_, copied_, Purpose::kResult);
}

bool Trials::can_read_log_again() const {
  std::error_code ignored;
  const std::string& log = inputs_.options.log;
  return log != "-" && (std::filesystem::is_regular_file(log, ignored) || std::filesystem::is_directory(log, ignored));
}

void Trials::ReadLog(const Draft& draft, const std::function<bool(const MappedLine&)>& visit) {
  if (!can_read_log_again()) copy_ = WriteLog(inputs_.sample.lines, inputs_.sample.lines.size());
  if (const auto call = WriteDraft(draft, can_read_log_again() ? inputs_.options.log : copy_))
    CallMapping(*call, visit);
}

std::string Trials::WriteLog(const std::vector<Line>& lines, std::size_t count) {
  const std::string folder = folder_ + "/log";
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  std::filesystem::create_directory(folder, ignored);
  std::map<std::string, std::pair<std::string, std::uint64_t>> files;  // the text and its number of lines
  copied_.clear();
  for (std::size_t i = 0; i < count; ++i) {
    const std::string name = NameOfCopy(lines[i].log);
    auto& [text, line_count] = files[name];
    if (const std::optional<std::int64_t>& time_ns = lines[i].time_ns) text += StampText(*time_ns) + " ";
    if (inputs_.divisions.front().all.front().file) {
      std::vector<trace::Value::Field> fields = lines[i].fields.fields();
      std::erase_if(fields, [](const trace::Value::Field& field) { return field.first == "LineFile"; });
      fields.emplace_back("LineFile", trace::Value::String(FileOf(lines[i])));
      trace::file::AppendJson(trace::Value::Record(std::move(fields)), text);
    } else {
      trace::file::AppendJson(lines[i].fields, text);
    }
    text += '\n';
    copied_.emplace(std::pair(name, ++line_count), i);
  }
  for (const auto& [name, file] : files) WriteTrialFile(std::filesystem::path(folder) / name, file.first);
  return files.size() == 1 ? folder + "/" + files.begin()->first : folder;
}

std::optional<CheckCall> Trials::WriteDraft(const Draft& draft, const std::string& log, std::size_t lines_max) {
  const std::vector<ConstantProposal> constants = ConstantsOf(inputs_, draft);
  if (std::ranges::any_of(constants, [](const ConstantProposal& one) { return one.value.is_unknown(); })) return {};
  const InitOptions& options = inputs_.options;
  const std::string module = folder_ + "/" + options.module;
  const std::string text = ModuleText(inputs_, draft, {}, lines_max);
  // The copies have other names, so their lines carry those of the log.
  WriteTrialFile(module + ".tla", log == options.log ? text : WithFileFrom(text, "event"));
  effort_us_ += kUsPerModuleByte * text.size();
  WriteTrialFile(module + ".cfg", WithConstants(inputs_.model.trial_text, constants));
  return CheckCall{log, options.spec, module + ".tla", module + ".cfg", options.library};
}

Outcome Trials::Check(const Draft& draft, const std::string& log, const LineIndex& index, Purpose purpose) {
  std::optional<CheckCall> call = WriteDraft(draft, log, index.size());
  if (!call) return {};
  const std::uint64_t work_factor = purpose == Purpose::kResult ? kFinalWorkFactor : 1;
  call->is_in_file_order = purpose == Purpose::kChoice && is_one_order_;
  call->checks_properties = purpose != Purpose::kChoice;
  call->tries_other_readings = purpose == Purpose::kResult;
  call->work_max = work_factor * (kWorkOfTrial + kWorkPerLine * index.size());
  call->work_us_max = work_factor * (kUsOfTrial + kUsOfTrialPerLine * index.size());
  call->cuts_max = work_factor * (kCutsOfTrial + kCutsPerLine * index.size());
  const CheckAnswer answer = CallCheck(*call);

  const auto find = [&](const LinePlace& place) {
    const auto found = index.find({place.file, place.line});
    return found == index.end() ? std::nullopt : std::optional(found->second);
  };
  Outcome outcome{answer.verdict, {}, 0, {}, answer.reason, answer.taken, answer.hidden_count, answer.ignored_count};
  for (std::size_t at = 0; (at = outcome.reason.find(folder_ + "/")) != std::string::npos;)
    outcome.reason.erase(at, folder_.size() + 1);
  outcome.excess = answer.excess;
  outcome.is_explained.assign(index.size(), outcome.conforms());
  if (answer.failed && !outcome.conforms()) outcome.failed = find(*answer.failed);
  const bool is_one_sequence = call->is_in_file_order || inputs_.envelope.is_file_order ||
                               (inputs_.envelope.has_operations && inputs_.sample.log_count == 1);
  if (outcome.failed && !is_one_sequence && answer.explained) {
    for (const LinePlace& place : *answer.explained) {
      if (const auto line = find(place); line && line != outcome.failed) outcome.is_explained[*line] = true;
    }
  } else if (outcome.failed) {
    std::fill_n(outcome.is_explained.begin(),
                is_one_sequence ? *outcome.failed : std::min<std::size_t>(answer.lines_before, index.size()), true);
  }
  outcome.progress =
      static_cast<std::size_t>(std::count(outcome.is_explained.begin(), outcome.is_explained.end(), true));
  std::size_t binding_count = 0;
  for (const Rule& rule : draft.rules)
    binding_count += FirstLineOf(inputs_, *rule.kind) < index.size() ? rule.bindings.size() : 0;
  outcome.points = 1 + binding_count / kBindingsPerPoint + inputs_.spec().exprs.size() / kExpressionsPerPoint +
                   answer.work_us / kUsPerPoint +
                   (inputs_.envelope.is_file_order ? outcome.progress : index.size()) / kLinesPerPoint;
  effort_us_ += kUsPerTrial + kUsPerExpression * inputs_.spec().exprs.size() + answer.work_us;
  return outcome;
}

}  // namespace kelpie::init
