#include "checker/entities/result/tally.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "checker/report/doubt_merge.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::entities {

template <typename Io, OfType<observe::IgnoredLines> T>
void Transfer(Io& io, T& lines) {
  auto& span = lines.condition;
  io(lines.kind, lines.count, lines.file, lines.line, span.file.index, span.line, span.column, span.end_line,
     span.end_column, lines.declared_count);
}

// The doubts of a thread have neither a key nor a count.
void Transfer(ByteWriter& io, const trace::Doubt& doubt) {
  io(std::string(doubt.code), doubt.place.file, doubt.place.line, doubt.message, doubt.subject);
}

void Transfer(ByteReader& io, trace::Doubt& doubt) {
  doubt = {trace::FindDoubtKind(io.Read<std::string_view>()).value_or(trace::DoubtKind::kCheckpoint), ""};
  io(doubt.place.file, doubt.place.line, doubt.message, doubt.subject);
}

namespace {

template <typename Io, typename T>
void TransferTally(Io& io, T& tally) {
  bool unused = false;  // stored checkpoints have a flag in this place
  io(tally.counts.all, tally.counts.assumed, tally.taken_count, tally.ignored_count, tally.hidden_count,
     tally.frontier_max, tally.inverted, tally.late_for_failure, tally.unordered, tally.untested_for_reuse,
     tally.overflow, tally.coverage, tally.antecedents_met, tally.basis.variables, tally.basis.arguments,
     tally.rules_taken, tally.ignored, tally.audit, tally.doubts, unused);
}

void AddEach(const std::vector<std::uint64_t>& added, std::vector<std::uint64_t>& sums) {
  sums.resize(std::max(sums.size(), added.size()));
  for (std::size_t i = 0; i < added.size(); ++i) sums[i] += added[i];
}

// An older checkpoint has no entries for conjuncts, which its lines may have tested.
void AddMetPremises(const std::vector<std::uint64_t>& added, std::vector<std::uint64_t>& sums) {
  const std::size_t common_count = std::min(added.size(), sums.size());
  AddEach(added, sums);
  for (std::size_t i = common_count; common_count > 0 && i < sums.size(); ++i) ++sums[i];
}

void AddIgnored(const observe::IgnoredLines& added, std::vector<observe::IgnoredLines>& all) {
  const auto known = std::ranges::find_if(all, [&](const observe::IgnoredLines& lines) {
    return lines.kind == added.kind && lines.condition.is_known() == added.condition.is_known();
  });
  if (known == all.end()) return all.push_back(added);
  const observe::IgnoredLines other =
      std::tie(added.file, added.line) < std::tie(known->file, known->line) ? std::exchange(*known, added) : added;
  known->count += other.count;
  known->declared_count += other.declared_count;
}

}  // namespace

void Transfer(ByteWriter& io, const Tally& tally) { TransferTally(io, tally); }
void Transfer(ByteReader& io, Tally& tally) { TransferTally(io, tally); }

void Tally::operator+=(const Tally& other) {
  counts += other.counts;
  taken_count += other.taken_count;
  ignored_count += other.ignored_count;
  hidden_count += other.hidden_count;
  frontier_max = std::max(frontier_max, other.frontier_max);
  inverted += other.inverted;
  ties += other.ties;
  unknown += other.unknown;
  late_for_failure += other.late_for_failure;
  unordered += other.unordered;
  untested_for_reuse += other.untested_for_reuse;
  overflow += other.overflow;
  for (const auto& [action, count] : other.coverage) coverage[action] += count;
  AddMetPremises(other.antecedents_met, antecedents_met);
  basis.variables.insert(other.basis.variables.begin(), other.basis.variables.end());
  for (const auto& [action, names] : other.basis.arguments) basis.arguments[action].insert(names.begin(), names.end());
  AddEach(other.rules_taken, rules_taken);
  for (const observe::IgnoredLines& lines : other.ignored) AddIgnored(lines, ignored);
  std::ranges::sort(ignored, {}, [](const observe::IgnoredLines& one) { return std::tie(one.file, one.line); });
  audit.insert(audit.end(), other.audit.begin(), other.audit.end());
  std::ranges::sort(audit);
  audit.erase(std::unique(audit.begin(), audit.end()), audit.end());
  doubts = report::MergeDoubts({doubts, other.doubts});
  has_observed = has_observed || other.has_observed;
  for (const auto& [title, lines] : other.unchecked) unchecked[title] += lines;
  for (const auto& [property, status] : other.liveness) NoteLiveness(property, status);
  for (const report::PendingEntity& entity : other.pending) AddPending(entity);
}

void Tally::Cover(const std::string& actions) {
  for (std::size_t begin = 0; begin < actions.size();) {
    const std::size_t end = std::min(actions.find(' ', begin), actions.size());
    ++coverage[actions.substr(begin, end - begin)];
    begin = end + 1;
  }
}

void Tally::AddPending(report::PendingEntity entity) {
  const auto order = [](const report::PendingEntity& one) { return std::tie(one.index, one.key); };
  const auto place = std::ranges::upper_bound(pending, order(entity), {}, order);
  pending.insert(place, std::move(entity));
  if (pending.size() > report::EntityReport::kPendingMax) pending.pop_back();
}

void Tally::NoteLiveness(const std::string& property, liveness::LivenessStatus status) {
  liveness::LivenessStatus& worst = liveness.try_emplace(property, status).first->second;
  worst = std::max(worst, status);
}

}  // namespace kelpie::entities
