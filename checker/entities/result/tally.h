// What the check of some entities adds to the result of the whole log, apart from their failures.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "checker/entities/entity_line.h"
#include "checker/observe/audit/mapping_audit.h"
#include "checker/observe/audit/unknown_kinds.h"
#include "checker/report/entity_report.h"

namespace kelpie::entities {

// How often something happened, and where first.
struct Occurrences {
  std::uint64_t count = 0;
  LinePosition first;

  void Note(const LinePosition& position) { *this += {1, position}; }
  void operator+=(const Occurrences& other) {
    if (other.count > 0 && (count == 0 || other.first.index < first.index)) first = other.first;
    count += other.count;
  }
};

template <typename Io, OfType<Occurrences> T>
void Transfer(Io& io, T& occurrences) {
  io(occurrences.count, occurrences.first);
}

// Lines of entities that had failed before them.
struct UncheckedLines {
  Occurrences lines;              // a line counts once for each such entity
  std::uint64_t taken_count = 0;  // those that Tally::taken_count has

  void operator+=(const UncheckedLines& other) {
    lines += other.lines;
    taken_count += other.taken_count;
  }
};

template <typename Io, OfType<UncheckedLines> T>
void Transfer(Io& io, T& unchecked) {
  io(unchecked.lines, unchecked.taken_count);
}

struct Tally {
  report::EntityCounts counts;
  std::uint64_t taken_count = 0;  // lines
  std::uint64_t ignored_count = 0;
  std::uint64_t hidden_count = 0;  // steps
  std::uint64_t frontier_max = 0;
  Occurrences inverted;            // lines whose stamps are before that of an earlier line of their entity
  Occurrences ties;                // as in LineOrder::IsTie, if their order matters; a checkpoint stores them apart
  Occurrences late_for_failure;    // lines that are concurrent with a failure which was reported already
  Occurrences unordered;           // lines that nothing orders against those of another node
  Occurrences untested_for_reuse;  // first lines of keys that may be forgotten ones whose hashes were dropped
  Occurrences overflow;            // lines whose entity was not added, because too many are open
  std::map<std::string, std::uint64_t> coverage;
  std::vector<std::uint64_t> antecedents_met;  // by invariant; not 0: its premise was true in some state
  observe::Basis basis;
  std::vector<std::uint64_t> rules_taken;
  std::vector<observe::IgnoredLines> ignored;
  observe::MappingAudit::Rows audit;
  trace::Doubts doubts;
  // Whether a line has shown a variable, an action or an argument. A checkpoint stores it apart from the tally.
  bool has_observed = false;
  std::map<std::string, UncheckedLines> unchecked;  // by the title of the cause; a checkpoint stores it apart too

  // These are only known at the end of the log, and no checkpoint has them.
  std::map<std::string, liveness::LivenessStatus> liveness;
  std::vector<report::PendingEntity> pending;
  observe::UnknownKinds unknown = {};  // once there is such a line, no checkpoint is written

  // Of other entities, or of other lines.
  void operator+=(const Tally& other);
  // Counts one step of each action. Spaces separate their names.
  void Cover(const std::string& actions);
  void AddPending(report::PendingEntity entity);
  void NoteLiveness(const std::string& property, liveness::LivenessStatus status);
};

void Transfer(ByteWriter& io, const Tally& tally);
void Transfer(ByteReader& io, Tally& tally);

}  // namespace kelpie::entities
