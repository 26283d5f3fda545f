#include "tests/logs/presentation/presentation.h"

#include <algorithm>
#include <cctype>
#include <deque>
#include <iterator>
#include <map>
#include <utility>

#include "tests/logs/presentation/log_style.h"

namespace kelpie::test {

namespace {

using LogRecords = std::vector<LogRecord>;

std::string InQuotes(const std::string& text) { return '"' + text + '"'; }

std::string MappingWith(const std::string& log_fields) {
  const std::string definition = log_fields.empty() ? "" : "LogFields == " + log_fields;
  return "---- MODULE Map ----\nEXTENDS Lock, Kelpie\nVARIABLE event\n" + definition + R"(
IgnoredLines ==
  \/ event.op = "beat"
  \/ Matches(event.text, "^$|stdout F $")
  \/ Matches(event.text, "starting the server")
  \/ Matches(event.text, "IllegalStateException|at lock[.]Client|[.] 3 more")
  \/ Matches(event.text, "Traceback|client[.]py|    log[.]info|TimeoutError")
Mapping ==
  \/ event.op = "acquire" /\ Acquire(event.who)
  \/ event.op = "use" /\ Use(event.who)
  \/ event.op = "release" /\ Release(event.who)
  \/ event.op = "ping" /\ Ping
  \/ event.op = "pong" /\ Pong
====
)";
}

// The steps are evenly spaced, so that their stamps alone give the order.
void StampEvery(std::int64_t interval_ms, LockRun& run) {
  std::int64_t time_ms = 0;
  for (LockStep& step : run) step.time_ms = time_ms += interval_ms;
}

// `clock`: "buffered" for lines that are written long after their stamps, or "ahead" for another time zone.
void StampNoise(const std::string& clock, LockRun& run) {
  constexpr std::int64_t kHourMs = 3'600'000;
  for (LockStep& step : run) {
    if (step.action == "Beat") step.time_ms = clock == "buffered" ? step.time_ms / 4 : step.time_ms + kHourMs;
  }
}

// `carrier`: file, stamps, time, vclock or interval.
LogRecords LogRecordsOf(const LockRun& run, const std::string& carrier) {
  LogRecords records;
  std::map<std::string, int> counters;
  for (const LockStep& step : run) {
    std::string op = step.action;
    op[0] = static_cast<char>(std::tolower(op[0]));
    LogRecord& record = records.emplace_back(LogRecord{.node = step.node, .time_ms = step.time_ms});
    record.is_stamped_early = step.action == "Pong" && step.time_ms < records[records.size() - 2].time_ms;
    record.fields = {{"ts", InQuotes(IsoTime(step.time_ms))}, {"op", InQuotes(op)}, {"who", InQuotes(step.node)}};
    if (carrier == "interval") record.fields.push_back({"done", InQuotes(IsoTime(step.time_ms + kClockErrorMs))});
    if (carrier != "vclock") continue;
    ++counters[step.node];
    std::string clock;
    for (const auto& [node, counter] : counters) {
      const bool is_known = node == step.node || (node.size() > 1 && step.node.size() > 1);  // clients know each other
      if (is_known) clock += (clock.empty() ? "{" : ",") + InQuotes(node) + ":" + std::to_string(counter);
    }
    record.fields.push_back({"clock", clock + "}"});
  }
  return records;
}

// `carrier`: hybrid, causes or versions.
LogRecords TraceRecordsOf(const LockRun& run, const std::string& carrier) {
  LogRecords records;
  std::map<std::string, int> counters;
  std::string previous;  // the last step of the lock, as a list of causes
  int version = 0;
  for (const LockStep& step : run) {
    auto& fields = records.emplace_back(LogRecord{.node = step.node}).fields;
    const int seq = ++counters[step.node];
    fields = {{"node", InQuotes(step.node)}};
    fields.push_back(step.action == "Beat" ? LogRecord::Field{"kind", InQuotes("mark")}
                                           : LogRecord::Field{"action", InQuotes(step.action)});
    if (carrier == "hybrid") fields.push_back({"hybrid_ns", std::to_string(step.time_ms)});
    if (!step.is_of_lock()) continue;
    fields.push_back({"args", R"({"w":)" + InQuotes(step.node) + "}"});
    if (carrier == "versions") fields.push_back({"versions", R"({"lock":)" + std::to_string(++version) + "}"});
    if (carrier == "causes" && !previous.empty()) fields.push_back({"causes", previous});
    previous = "[[" + InQuotes(step.node) + ",0," + std::to_string(seq) + "]]";
  }
  return records;
}

class Presenter {
 public:
  Presenter(Choices& choices, const TempDir& dir) : choices_(choices), dir_(dir) {}

  Presentation Run(LockRun run) {
    saved_.options = {"--spec", dir_.Write("Lock.tla", kLockSpec)};
    dir_.Write("Lock.cfg", "INIT Init\nNEXT Next\n");
    const std::string carrier = choices_.Pick({"file", "file", "file", "stamps", "stamps", "stamps", "time", "vclock",
                                               "interval", "hybrid", "causes", "versions"});
    const bool is_trace = carrier == "hybrid" || carrier == "causes" || carrier == "versions";
    style_ = is_trace ? LogStyle::PickForTrace(choices_) : LogStyle::Pick(choices_);
    extension_ = is_trace ? ".jsonl" : style_.extension();
    saved_.description = "order by " + carrier + "; " + style_.Describe() + "; ";
    if (carrier == "hybrid") {
      const std::string error = std::to_string(kClockErrorMs);
      header_ = {{.fields = {{"header", R"({"format":"kelpie.trace/1","clock_error_ns":)" + error + "}"}}}};
    }
    if (!is_trace) {
      WriteMapping(carrier);
      Restamp(carrier, run);
    }
    const LogRecords records = is_trace ? TraceRecordsOf(run, carrier) : LogRecordsOf(run, carrier);
    if (carrier == "file") {
      SaveInParts(records);
    } else if (carrier == "stamps") {
      SaveByProcesses(records);
    } else {
      SaveByNodes(records, choices_.Pick({"in turn", "joined", "joined", "mixed", "one file each", "two files"}));
    }
    return std::move(saved_);
  }

 private:
  void WriteMapping(const std::string& carrier) {
    static const std::map<std::string, std::string> kLogFields = {
        {"file", "<<>>"},
        {"time", R"([node |-> event.who, time |-> event.ts, clock_error |-> "0.2", order |-> "causal"])"},
        {"vclock", "[node |-> event.who, vclock |-> event.clock]"},
        {"interval", "[node |-> event.who, start |-> event.ts, end |-> event.done]"}};
    const std::string log_fields = carrier == "stamps"
                                       ? choices_.Pick({"", "<<>>", "[node |-> event.who]", "[node |-> LineFile]"})
                                       : kLogFields.at(carrier);
    if (carrier == "stamps") saved_.description += "LogFields " + (log_fields.empty() ? "absent" : log_fields) + "; ";
    saved_.options.insert(saved_.options.end(), {"--map", dir_.Write("Map.tla", MappingWith(log_fields))});
  }

  void Restamp(const std::string& carrier, LockRun& run) {
    has_early_stamp_ = carrier == "file" ? choices_.Below(4) == 0 : carrier != "stamps";
    if (has_early_stamp_) {
      saved_.description += "an early pong; ";
    } else {
      const std::string interval_ms = choices_.Pick({"1", "10", "1000"});
      saved_.description += interval_ms + " ms a step; ";
      StampEvery(std::stoi(interval_ms), run);
    }
    const std::string clock = choices_.Pick({"", "", "", "", "buffered", "ahead"});
    if (clock.empty() || carrier == "time") return;  // `time` must not decrease on a node, even in noise
    noise_clock_ = clock;
    saved_.description += clock + " noise; ";
    StampNoise(clock, run);
  }

  void Save(const std::string& name, LogRecords records) {
    records.insert(records.begin(), header_.begin(), header_.end());
    const std::string path = dir_.Write(name, style_.Write(records, choices_));
    saved_.trace = name.starts_with("run/") ? dir_.File("run") : path;
  }

  // The name of part `index` of `count`, from the oldest on.
  std::string NameOfPart(const std::string& scheme, std::size_t index, std::size_t count) const {
    const bool is_newest = index + 1 == count;
    const std::string rising = std::to_string(index + 1);
    if (scheme == "dated") return "app-2026-03-0" + rising + extension_;
    if (scheme == "kubelet") return std::to_string(index) + extension_;
    if (scheme == "flexi") return (is_newest ? "app_rCURRENT" : "app_r0000" + rising) + extension_;
    if (is_newest) return "app" + extension_;
    if (scheme == "logrotate") return "app" + extension_ + "." + std::to_string(count - 1 - index);
    if (scheme == "rising") return "app" + extension_ + "." + rising;
    return (scheme == "log4j" ? "app." : "app-") + rising + extension_;
  }

  // The stamps of noise order the records of a batch that has several loggers.
  [[nodiscard]] bool IsMergeMisled() const { return noise_clock_ == "ahead" && style_.collector == "otlp"; }

  void SaveInParts(LogRecords records) {
    std::vector<std::string> schemes = {"whole", "whole",  "logrotate", "dated", "rising",
                                        "log4j", "dashed", "kubelet",   "flexi"};
    // With an early stamp too, neither the lines nor their stamps would have the order of the run.
    if (!has_early_stamp_) schemes.insert(schemes.end(), {"swapped", "reversed"});
    const std::string scheme = choices_.Pick(schemes);
    saved_.description += scheme;
    const bool is_ordered = scheme == "whole" || scheme == "logrotate" || scheme == "dated";
    // The stamps of noise can contradict the names of parts.
    const bool are_parts_doubted = !noise_clock_.empty() && scheme != "whole";
    saved_.must_violate = is_ordered && !(are_parts_doubted && has_early_stamp_);
    saved_.must_pass = is_ordered && !has_early_stamp_ && !IsMergeMisled();
    const auto at = [&](std::size_t index) { return records.begin() + static_cast<std::ptrdiff_t>(index); };
    if (scheme == "reversed") std::ranges::reverse(records);
    if (scheme == "swapped") std::rotate(at(0), at(records.size() / 2), records.end());
    if (scheme == "whole" || scheme == "reversed" || scheme == "swapped") return Save("app" + extension_, records);
    const std::size_t count = 2 + choices_.Below(3);
    std::size_t begin = 0;
    for (std::size_t part = 0; part < count; ++part) {
      std::size_t end = records.size() * (part + 1) / count;
      if (end < records.size() && records[end].node == "p") ++end;  // a pong may be stamped before its ping
      Save("run/" + NameOfPart(scheme, part, count), {at(begin), at(end)});
      begin = end;
    }
  }

  // Nothing declares the order, so a race may be only a doubt. So may a correct log whose lines go back in time.
  void SaveByProcesses(const LogRecords& records) {
    const std::string layout =
        choices_.Pick({"one file each", "one file each", "joined", "joined", "in turn", "mixed", "two files"});
    saved_.must_pass = layout == "one file each" || (layout == "in turn" && !IsMergeMisled());
    saved_.must_violate = false;
    SaveByNodes(records, layout);
  }

  void SaveByNodes(const LogRecords& records, const std::string& layout) {
    saved_.description += layout;
    if (layout == "in turn") return Save("app" + extension_, records);
    std::map<std::string, std::deque<LogRecord>> by_name;
    for (const LogRecord& record : records) by_name[record.node].push_back(record);
    std::vector<std::deque<LogRecord>> nodes;
    for (auto& [name, own] : by_name)
      nodes.insert(nodes.begin() + static_cast<std::ptrdiff_t>(choices_.Below(nodes.size() + 1)), std::move(own));
    std::map<std::string, LogRecords> files;
    while (!nodes.empty()) {
      const auto node =
          nodes.begin() + static_cast<std::ptrdiff_t>(layout == "mixed" ? choices_.Below(nodes.size()) : 0);
      const std::string name = layout == "one file each" ? "run/" + node->front().node
                               : layout == "two files"   ? (nodes.size() % 2 == 0 ? "run/east" : "run/west")
                                                         : "app";
      files[name].push_back(std::move(node->front()));
      node->pop_front();
      if (node->empty()) nodes.erase(node);
    }
    for (auto& [name, own] : files) Save(name + extension_, std::move(own));
  }

  Choices& choices_;
  const TempDir& dir_;
  LogStyle style_;
  std::string extension_;
  LogRecords header_;
  bool has_early_stamp_ = false;  // a pong is stamped before its ping
  std::string noise_clock_;       // as StampNoise takes it; empty: that of the steps
  Presentation saved_;
};

}  // namespace

Presentation Present(const LockRun& run, Choices& choices, const TempDir& dir) {
  return Presenter(choices, dir).Run(run);
}

}  // namespace kelpie::test
