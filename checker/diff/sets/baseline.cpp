#include "checker/diff/sets/baseline.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "checker/diff/sets/ignored_text.h"
#include "checker/diff/text_file.h"
#include "checker/report/phrases.h"
#include "trace/file/json_builder.h"
#include "trace/file/json_read.h"
#include "trace/file/run.h"
#include "trace/value/lookup.h"

namespace kelpie::diff {

namespace {

constexpr std::string_view kBaselineFormat = "kelpie.baseline/1";
constexpr std::size_t kBaselineBytesMax = std::size_t{256} << 20U;
constexpr std::int64_t kBaselineRunsMax = 100'000;
constexpr std::size_t kBaselineValuesMax = 50'000'000;
constexpr const char* kSaveAgainHint = "write it again with kelpie diff --base RUN... --save-baseline FILE";

// By MeasureAspect and by MeasureSource. The first release has no place for these, and only measures of lines get them.
constexpr std::array<std::string_view, 11> kAspectNames = {
    "plain", "steps", "arguments", "previous", "tail", "shortest", "thousandths", "ids", "kinds", "keys", "time"};
constexpr std::array<std::string_view, 3> kSourceNames = {"steps", "lines", "duration"};

std::string CompactNumber(std::int64_t value) {
  int zero_count = 0;
  for (; value != 0 && value % 10 == 0; value /= 10) ++zero_count;
  return std::to_string(value) + (zero_count > 2 ? "e" + std::to_string(zero_count) : std::string(zero_count, '0'));
}

std::string SeriesText(const Measure& measure, const Series& series) {
  std::string text;
  for (std::size_t run = 0, end = 0; run < series.values.size(); run = end) {
    while (end < series.values.size() && series.values[end] == series.values[run] &&
           measure.is_present[end] == measure.is_present[run]) {
      ++end;
    }
    text.append(run > 0 ? " " : "").append(measure.is_present[run] ? CompactNumber(series.values[run]) : "-");
    if (end - run > 1) text.append("x").append(std::to_string(end - run));
  }
  return text;
}

// Consumes the number after `mark`, if the text begins with it.
bool TakeNumber(std::string_view mark, std::string_view& text, std::int64_t& number) {
  if (!text.starts_with(mark)) return true;
  const auto [end, error] = std::from_chars(text.data() + mark.size(), text.data() + text.size(), number);
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return error == std::errc();
}

bool ReadSeries(std::string_view text, std::size_t run_count, std::vector<bool>& is_present, Series& series) {
  while (!text.empty()) {
    std::string_view word = text.substr(0, text.find(' '));
    text.remove_prefix(std::min(text.size(), word.size() + 1));
    const bool is_missing = word == "-" || word.starts_with("-x");
    if (is_missing) word.remove_prefix(1);
    std::int64_t value = 0;
    std::int64_t zero_count = 0;
    std::int64_t count = 1;
    if (!(is_missing || TakeNumber("", word, value)) || !TakeNumber("e", word, zero_count) ||
        !TakeNumber("x", word, count) || !word.empty() || zero_count < 0 || zero_count > 18 || count < 1 ||
        static_cast<std::size_t>(count) > run_count - series.values.size()) {
      return false;
    }
    for (; zero_count > 0; --zero_count) {
      if (__builtin_mul_overflow(value, 10, &value)) return false;
    }
    series.values.insert(series.values.end(), static_cast<std::size_t>(count), value);
    is_present.insert(is_present.end(), static_cast<std::size_t>(count), !is_missing);
  }
  return series.values.size() == run_count;
}

// `kinds` has a letter for each element: s for a string, i for an integer that is not negative.
bool HasKinds(const std::vector<trace::Value>& elements, std::string_view kinds) {
  return std::ranges::equal(elements, kinds, [](const trace::Value& value, char kind) {
    return kind == 's' ? value.kind() == trace::ValueKind::kString
                       : value.kind() == trace::ValueKind::kInt && value.as_int() >= 0;
  });
}

// The format identifies a measure of steps by its title, and has no other place for the remaining fields of its key.
MeasureKey StoredKey(MeasureKey key, const std::string& title) {
  key.title = title;
  key.is_sign = key.kind == MeasureKind::kValue && title.ends_with(kSignTitle);
  key.is_setting = key.source == MeasureSource::kLines && title.ends_with(kSettingTitle);
  if (const std::size_t at = title.find(kRouteTitle); at != std::string::npos && key.source == MeasureSource::kLines)
    key.route = title.substr(at + kRouteTitle.size());
  if (key.source != MeasureSource::kSteps) return key;
  if (key.kind == MeasureKind::kNumber && title.ends_with(kThousandthsTitle)) key.aspect = MeasureAspect::kThousandths;
  if (key.kind == MeasureKind::kNumber && title == kStepCountTitle) key.aspect = MeasureAspect::kStepCount;
  if (key.kind == MeasureKind::kValue && title.starts_with(kArgumentsTitle)) key.aspect = MeasureAspect::kArguments;
  if (key.kind == MeasureKind::kValue && title.ends_with(kPreviousTitle)) key.aspect = MeasureAspect::kPrevious;
  if (key.kind == MeasureKind::kLatency && title.ends_with(kTailTitle)) key.aspect = MeasureAspect::kTail;
  if (key.kind == MeasureKind::kLatency && title.ends_with(kShortestTitle)) key.aspect = MeasureAspect::kShortest;
  key.is_of_node = (key.kind == MeasureKind::kSequence || key.kind == MeasureKind::kLatency) &&
                   MedianKeyOf(key).title.ends_with(kSameNodeTitle);
  return key;
}

std::string AboutLine(const MeasureKey& key) {
  trace::file::JsonBuilder line;
  line.Array().Text("about").Text(key.spec).Text(NameOf(key.kind)).Text(key.action);
  if (key.source != MeasureSource::kSteps) {
    line.Text(kSourceNames[static_cast<std::size_t>(key.source)])
        .Text(kAspectNames[static_cast<std::size_t>(key.aspect)]);
    line.Number(std::uint64_t{key.is_of_node ? 1U : 0U});
  }
  return line.End().text() + "\n";
}

class BaselineParser {
 public:
  // Each of these returns whether the line is valid.
  bool ReadHeader(const trace::Value& header) {
    const std::vector<trace::Value> fields = {trace::MemberOf(header, "runs"), trace::MemberOf(header, "settings"),
                                              trace::MemberOf(header, "unfollowed"), trace::MemberOf(header, "noise"),
                                              trace::MemberOf(header, "lines")};
    if (!HasKinds(fields, "isiii") || fields[0].as_int() < 1 || fields[0].as_int() > kBaselineRunsMax) return false;
    set.run_count = static_cast<std::size_t>(fields[0].as_int());
    set.settings = fields[1].text();
    set.unfollowed_count = static_cast<std::size_t>(fields[2].as_int());
    set.noise_count = static_cast<std::size_t>(fields[3].as_int());
    set.has_older_kinds = trace::MemberOf(header, "templates").kind() != trace::ValueKind::kInt;
    line_count = static_cast<std::size_t>(fields[4].as_int());
    const trace::Value& specs = trace::MemberOf(header, "specs");
    for (const trace::Value& spec : specs.elements()) set.specs.insert(spec.text());
    const trace::Value& digests = trace::MemberOf(header, "digests");
    set.has_lines = digests.kind() == trace::ValueKind::kSequence;
    for (const trace::Value& digest : digests.elements()) set.digests.insert(digest.text());
    const trace::Value& ids = trace::MemberOf(header, "ids");
    for (const trace::Value& id : ids.elements()) {
      if (!HasKinds(id.elements(), "ss")) return false;
      set.id_fields.emplace(id.elements()[0].text(), id.elements()[1].text());
    }
    return !set.specs.empty();
  }

  bool ReadLine(const std::vector<trace::Value>& line) {
    if (HasKinds(line, "ssis") && line[0].text() == "example") {
      examples_.push_back(std::make_shared<const Example>(
          Example{line[1].text(), static_cast<std::uint64_t>(line[2].as_int()), line[3].text()}));
      return true;
    }
    if ((HasKinds(line, "ssss") || HasKinds(line, "ssssssi")) && line[0].text() == "about") return ReadAbout(line);
    return about_ && line.size() > 1 && line[0].kind() == trace::ValueKind::kString && ReadMeasure(line);
  }

  RunSet set;
  std::size_t line_count = 0;

 private:
  bool ReadAbout(const std::vector<trace::Value>& line) {
    const std::optional<MeasureKind> kind = FindMeasureKind(line[2].text());
    if (!kind) return false;
    MeasureKey& key = about_.emplace(MeasureKey{line[1].text(), *kind, line[3].text(), ""});
    if (line.size() == 4) return true;
    const auto* const source = std::ranges::find(kSourceNames, line[4].text());
    const auto* const aspect = std::ranges::find(kAspectNames, line[5].text());
    key.source = static_cast<MeasureSource>(source - kSourceNames.begin());
    key.aspect = static_cast<MeasureAspect>(aspect - kAspectNames.begin());
    key.is_of_node = line[6].as_int() != 0;
    return source != kSourceNames.end() && aspect != kAspectNames.end();
  }

  bool ReadMeasure(const std::vector<trace::Value>& line) {
    const auto [entry, is_new] = set.measures.try_emplace(StoredKey(*about_, line[0].text()));
    Measure& measure = entry->second;
    for (std::size_t i = 1; i < line.size(); ++i) {
      const std::vector<trace::Value>& outcome = line[i].elements();
      value_count_ += set.run_count;
      if (!HasKinds(outcome, "ssi") || value_count_ > kBaselineValuesMax) return false;
      const auto example = static_cast<std::size_t>(outcome[2].as_int());
      std::vector<bool> is_present;
      Series series;
      if (example > examples_.size() || !ReadSeries(outcome[1].text(), set.run_count, is_present, series)) return false;
      if (i > 1 && is_present != measure.is_present) return false;
      measure.is_present = std::move(is_present);
      if (example > 0) series.example = examples_[example - 1];
      if (!measure.outcomes.emplace(outcome[0].text(), std::move(series)).second) return false;
    }
    return is_new && entry->first.title.ends_with(SuffixOf(entry->first.aspect));
  }

  std::vector<ExamplePointer> examples_ = {};
  std::optional<MeasureKey> about_;
  std::size_t value_count_ = 0;
};

}  // namespace

std::string BaselineText(const RunSet& set, bool shows_ignored) {
  using trace::file::JsonBuilder;
  RunSet base = set;
  if (!shows_ignored) IgnoredText().Hide(base);
  std::map<Example, std::size_t> numbers;
  std::string examples;
  std::string measures;
  std::string about;
  for (const auto& [key, measure] : base.measures) {
    if (std::string next = AboutLine(key); next != about) measures += about = std::move(next);
    JsonBuilder line;
    line.Array().Text(key.title);
    for (const auto& [name, series] : measure.outcomes) {
      const Example* const example = series.example.get();
      if (example != nullptr && numbers.emplace(*example, numbers.size() + 1).second) {
        examples += JsonBuilder()
                        .Array()
                        .Text("example")
                        .Text(example->place)
                        .Number(example->event)
                        .Text(example->text)
                        .End()
                        .text();
        examples += '\n';
      }
      line.Array()
          .Text(name)
          .Text(SeriesText(measure, series))
          .Number(example != nullptr ? numbers[*example] : 0)
          .End();
    }
    measures.append(line.End().text()).append("\n");
  }
  const std::string lines = examples + measures;
  JsonBuilder header;
  header.Object().Key("format").Text(kBaselineFormat).Key("runs").Number(base.run_count).Key("specs").Array();
  for (const std::string& spec : base.specs) header.Text(spec);
  header.End().Key("settings").Text(base.settings).Key("unfollowed").Number(base.unfollowed_count);
  header.Key("noise").Number(base.noise_count);
  if (!base.has_older_kinds) header.Key("templates").Number(std::uint64_t{1});
  if (base.has_lines) {
    header.Key("ids").Array();
    for (const auto& [title, field] : base.id_fields) header.Array().Text(title).Text(field).End();
    header.End().Key("digests").Array();
    for (const std::string& digest : base.digests) header.Text(digest);
    header.End();
  }
  header.Key("lines").Number(static_cast<std::uint64_t>(std::ranges::count(lines, '\n'))).End();
  return header.text() + "\n" + lines;
}

Result<RunSet> ReadBaseline(const std::string& path) {
  const Result<std::string> text = ReadTextStart(path, kBaselineBytesMax);
  if (!text) return tl::unexpected<Failure>(text.error());
  BaselineParser parser;
  std::size_t read_count = 0;
  std::string_view rest = *text;
  for (std::size_t number = 1; !rest.empty(); ++number) {
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    rest.remove_prefix(line.size());
    rest.remove_prefix(rest.starts_with("\r\n") ? 2 : std::min<std::size_t>(rest.size(), 1));
    if (line.find_first_not_of(" \t") == std::string_view::npos) continue;
    const std::string place = path + ":" + std::to_string(number);
    trace::Value value;
    trace::file::JsonFailure failure;
    const bool is_json = trace::file::ReadJsonValue(line, 8, value, failure);
    const std::string format = is_json ? trace::MemberOf(value, "format").text() : "";
    if (read_count == 0 && format != kBaselineFormat) {
      return Fail("other-format", place,
                  (format.empty() ? "this is no baseline: it begins with `" + report::Shorten(line, 40) + "`"
                                  : "the format is " + report::Shorten(format, 40)) +
                      ", and this version reads " + std::string(kBaselineFormat),
                  kSaveAgainHint);
    }
    if (!is_json || !(read_count == 0 ? parser.ReadHeader(value) : parser.ReadLine(value.elements())))
      return Fail("bad-baseline", place, "this line is damaged: " + report::Shorten(line, 60), kSaveAgainHint);
    ++read_count;
  }
  if (read_count == 0) return Fail("other-format", path, "this is no baseline: the file is empty", kSaveAgainHint);
  if (read_count - 1 != parser.line_count) {
    return Fail("bad-baseline", path,
                "the first line announces " + std::to_string(parser.line_count) + " more lines, and there are " +
                    std::to_string(read_count - 1),
                kSaveAgainHint);
  }
  return std::move(parser.set);
}

bool IsBaseline(const std::string& path) {
  constexpr std::size_t kStartBytes = 64;
  if (trace::file::IsReadOnce(path)) return false;
  const Result<std::string> start = ReadTextStart(path, kStartBytes);
  return start && start->substr(0, kStartBytes).find("\"kelpie.baseline/") != std::string::npos;
}

}  // namespace kelpie::diff
