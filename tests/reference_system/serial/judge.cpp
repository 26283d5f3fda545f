#include "tests/reference_system/serial/judge.h"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "tests/reference_system/serial/cycles.h"

namespace kelpie::serial {
namespace {

constexpr std::size_t kNobody = std::numeric_limits<std::size_t>::max();

enum class Reason : std::uint8_t {
  kRead,      // `to` read what `from` wrote
  kReplaced,  // `from` read what `to` replaced
  kMissed,    // `from` read a range without the row, which `to` wrote
  kTime,      // `from` had returned before `to` was called
};
struct Dependency {
  Reason reason = Reason::kTime;
  std::string key;
  std::size_t writer = kNobody;  // of what was read
  std::string range;
};

class Judging {
 public:
  explicit Judging(const History& history) : history_(history), graph_(history.size()) {
    took_effect_.resize(history.size());
  }

  Judgement Judge() {
    if (!FindNames() || !FindEffects() || !FindVersions()) return std::move(judgement_);
    AddDependencies();
    if (!Tell(ShortCycle(graph_, [this](const Edge& edge) { return why_[edge.label].reason != Reason::kTime; }))) {
      AddTime();
      Tell(ShortCycle(graph_, [](const Edge&) { return true; }));
    }
    return std::move(judgement_);
  }

 private:
  struct Miss {
    std::size_t reader = 0;
    std::string range;
  };
  struct Version {
    std::vector<std::size_t> readers;
    std::vector<Miss> misses;  // of a row that nobody had written
    std::size_t replaced_by = kNobody;
  };
  using Seen = std::map<std::string, std::size_t>;  // key to writer

  bool Fail(Anomaly anomaly, std::string text) {
    judgement_.anomaly = anomaly;
    judgement_.text = std::string(ToString(anomaly)) + ": " + std::move(text);
    return false;
  }
  [[nodiscard]] const std::string& Name(std::size_t i) const { return history_[i].name; }

  bool FindNames() {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (!names_.emplace(Name(i), i).second) return Fail(Anomaly::kUnclear, "two transactions are named " + Name(i));
    }
    return true;
  }

  // Whoever succeeded took effect, and whoever wrote what one of those saw.
  bool FindEffects() {
    std::vector<std::size_t> next;
    const auto take = [&](std::size_t i) {
      took_effect_[i] = true;
      next.push_back(i);
    };
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].outcome == Outcome::kOk) take(i);
    }
    while (!next.empty()) {
      const std::size_t reader = next.back();
      next.pop_back();
      ++judgement_.took_effect;
      judgement_.explained += history_[reader].outcome == Outcome::kUnknown ? 1 : 0;
      std::vector<serial::Seen> seen = history_[reader].reads;
      for (const SeenRange& range : history_[reader].ranges) {
        seen.insert(seen.end(), range.rows.begin(), range.rows.end());
      }
      for (const serial::Seen& one : seen) {
        if (one.writer.empty()) continue;
        const std::string what = Name(reader) + " read " + one.key + " as " + one.writer + " wrote it";
        const auto found = names_.find(one.writer);
        if (found == names_.end()) return Fail(Anomaly::kUnwritten, what + ", which is no transaction");
        const Transaction& writer = history_[found->second];
        if (std::find(writer.writes.begin(), writer.writes.end(), one.key) == writer.writes.end())
          return Fail(Anomaly::kUnwritten, what + ", and it did not write that row");
        if (writer.outcome == Outcome::kFailed)
          return Fail(Anomaly::kDirtyRead, what + ", and that transaction failed");
        if (!took_effect_[found->second]) take(found->second);
      }
    }
    return true;
  }

  void Read(std::size_t reader, const serial::Seen& seen, Seen& all) {
    const std::size_t writer = seen.writer.empty() ? kNobody : names_.at(seen.writer);
    const auto [known, is_new] = all.emplace(seen.key, writer);
    if (is_new || known->second != writer) versions_[seen.key][writer].readers.push_back(reader);
  }

  // Who read and who replaced each version of each row.
  bool FindVersions() {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (!took_effect_[i]) continue;
      for (const std::string& key : history_[i].writes) versions_[key];
    }
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (!took_effect_[i]) continue;
      Seen seen;
      for (const serial::Seen& one : history_[i].reads) Read(i, one, seen);
      for (const SeenRange& range : history_[i].ranges) ReadRange(i, range, seen);
      for (const std::string& key : history_[i].writes) {
        const auto read = seen.find(key);
        if (read == seen.end())
          return Fail(Anomaly::kUnclear, Name(i) + " wrote " + key + " without reading it, so its place is not told");
        Version& version = versions_[key][read->second];
        if (version.replaced_by != kNobody) return LostUpdate(key, read->second, version.replaced_by, i);
        version.replaced_by = i;
      }
    }
    return true;
  }

  void ReadRange(std::size_t reader, const SeenRange& range, Seen& seen) {
    std::map<std::string, bool> found;
    for (const serial::Seen& one : range.rows) {
      found[one.key] = true;
      Read(reader, one, seen);
    }
    for (auto row = versions_.lower_bound(range.prefix); row != versions_.end() && row->first.starts_with(range.prefix);
         ++row) {
      if (found.contains(row->first)) continue;
      row->second[kNobody].misses.push_back({reader, range.prefix});
      seen.emplace(row->first, kNobody);
    }
  }

  bool LostUpdate(const std::string& key, std::size_t writer, std::size_t one, std::size_t other) {
    const Dependency why{Reason::kReplaced, key, writer, ""};
    return Fail(Anomaly::kLostUpdate, Heading(2) + Line(one, other, why) + Line(other, one, why));
  }

  void Depend(std::size_t from, std::size_t to, Dependency why) {
    graph_[from].push_back({to, why_.size()});
    why_.push_back(std::move(why));
  }

  void AddDependencies() {
    for (const auto& [key, of_key] : versions_) {
      for (const auto& [writer, version] : of_key) {
        for (const std::size_t reader : version.readers) {
          if (writer != kNobody) Depend(writer, reader, {Reason::kRead, key, writer, ""});
          if (version.replaced_by != kNobody && version.replaced_by != reader)
            Depend(reader, version.replaced_by, {Reason::kReplaced, key, writer, ""});
        }
        for (const Miss& miss : version.misses) {
          if (version.replaced_by != kNobody && version.replaced_by != miss.reader)
            Depend(miss.reader, version.replaced_by, {Reason::kMissed, key, writer, miss.range});
        }
      }
    }
  }

  // One node for each return, in their order: whoever returned leads to it, and the last one leads to whoever is
  // called.
  void AddTime() {
    std::vector<std::tuple<std::uint64_t, bool, std::size_t>> moments;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (!took_effect_[i]) continue;
      moments.emplace_back(history_[i].called, false, i);
      if (history_[i].outcome == Outcome::kOk) moments.emplace_back(history_[i].returned, true, i);
    }
    std::sort(moments.begin(), moments.end());
    std::size_t last = kNobody;
    for (const auto& [place, is_return, i] : moments) {
      if (!is_return) {
        if (last != kNobody) Depend(last, i, {});
        continue;
      }
      graph_.emplace_back();
      Depend(i, graph_.size() - 1, {});
      if (last != kNobody) Depend(last, graph_.size() - 1, {});
      last = graph_.size() - 1;
    }
  }

  static std::string Heading(std::size_t count) {
    return "no order of these " + std::to_string(count) + " transactions explains what they saw\n";
  }

  [[nodiscard]] std::string Line(std::size_t from, std::size_t to, const Dependency& why) const {
    const std::string& a = Name(from);
    const std::string& b = Name(to);
    const std::string state =
        why.writer == kNobody ? " before anybody had written it" : " as " + Name(why.writer) + " wrote it";
    std::string text;
    switch (why.reason) {
      case Reason::kRead: text = b + " read " + why.key + state; break;
      case Reason::kReplaced: text = a + " read " + why.key + state + ", and " + b + " replaced that"; break;
      case Reason::kMissed: text = a + " found no " + why.key + " in " + why.range + ", and " + b + " wrote it"; break;
      case Reason::kTime: text = a + " had returned when " + b + " was called"; break;
    }
    return "  " + text + ": " + a + " came before " + b + "\n";
  }

  // False: there is no cycle.
  bool Tell(const std::vector<Step>& cycle) {
    if (cycle.empty()) return false;
    // A way through time is one line, from the transaction that it leaves to the one that it reaches.
    const auto is_transaction = [this](const Step& step) { return step.from < history_.size(); };
    std::vector<Step> steps = cycle;
    std::rotate(steps.begin(), std::find_if(steps.begin(), steps.end(), is_transaction), steps.end());
    std::map<Reason, std::size_t> count;
    std::string lines;
    std::size_t from = steps.front().from;
    for (const Step& step : steps) {
      if (step.edge.to >= history_.size()) continue;
      const Dependency& why = why_[step.edge.label];
      ++count[why.reason];
      lines += Line(from, step.edge.to, why);
      from = step.edge.to;
    }
    const std::size_t seen_before = count[Reason::kReplaced] + count[Reason::kMissed];
    Anomaly anomaly = seen_before == 0 ? Anomaly::kCircularFlow : Anomaly::kWriteSkew;
    if (seen_before == 1) anomaly = Anomaly::kReadSkew;
    if (count[Reason::kMissed] > 0) anomaly = Anomaly::kPhantom;
    if (count[Reason::kTime] > 0) anomaly = seen_before == 0 ? Anomaly::kFutureRead : Anomaly::kStaleRead;
    std::size_t transactions = 0;
    for (const auto& [reason, times] : count) transactions += times;
    Fail(anomaly, Heading(transactions) + lines);
    return true;
  }

  const History& history_;
  std::map<std::string, std::size_t> names_;
  std::vector<bool> took_effect_;
  std::map<std::string, std::map<std::size_t, Version>> versions_;  // by key and writer
  Graph graph_;
  std::vector<Dependency> why_;  // by label
  Judgement judgement_;
};

}  // namespace

const char* ToString(Anomaly anomaly) {
  switch (anomaly) {
    case Anomaly::kNone: return "none";
    case Anomaly::kUnclear: return "unclear history";
    case Anomaly::kDirtyRead: return "dirty read";
    case Anomaly::kUnwritten: return "read of what nobody wrote";
    case Anomaly::kLostUpdate: return "lost update";
    case Anomaly::kCircularFlow: return "circular flow";
    case Anomaly::kReadSkew: return "read skew";
    case Anomaly::kWriteSkew: return "write skew";
    case Anomaly::kPhantom: return "phantom";
    case Anomaly::kStaleRead: return "stale read";
    case Anomaly::kFutureRead: return "read from the future";
  }
  return "none";
}

Judgement Judge(const History& history) { return Judging(history).Judge(); }

}  // namespace kelpie::serial
