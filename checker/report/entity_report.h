// The result of a log that was checked entity by entity (docs/entities.md). CheckCase::result is then that of the first
// cause that decides the verdict, with the counts, coverage and doubts of the whole log.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/report/entity_timeline.h"
#include "checker/report/results.h"

namespace kelpie::report {

// The line at which the check of an entity ended.
struct EntityFailure {
  std::string key;
  refine::Verdict verdict = refine::Verdict::kViolates;
  std::string cause;  // as EntityCause::title
  std::string file;
  std::uint64_t line = 0;
  std::uint64_t index = 0;  // of the line among all events of the log, from 1 on

  // In the order of the log.
  [[nodiscard]] bool Precedes(const EntityFailure& other) const {
    return index != other.index ? index < other.index : key < other.key;
  }
};

struct QuotedLine {
  std::uint64_t event = 0;  // its number among the lines of its entity, by which a CheckResult names it
  std::string file;
  std::uint64_t line = 0;
  std::string text;
};

// The ordinary result of one entity.
struct EntityExample {
  std::string key;
  CheckCase check;
  std::vector<QuotedLine> lines;  // the last ones, up to the failed one
  bool is_assumed = false;        // it was checked from EntityStart
  bool lacks_first_lines = false;
  std::uint64_t line_count = 0;  // up to the failed line
  std::uint64_t index = 0;       // of that line, as EntityFailure::index
  std::string hint = {};
  std::string saved_text = {};  // of an example that was read from JSON; it stands for `check`

  // Whether it is the better example, as one call chooses it.
  [[nodiscard]] bool Precedes(const EntityExample& other) const;
};

struct EntityCause {
  std::string title;  // it has no values and no line numbers, so a file of accepted causes can name it
  refine::Verdict verdict = refine::Verdict::kViolates;
  bool is_accepted = false;
  std::uint64_t count = 0;
  EntityFailure first;
  EntityFailure last;
  EntityExample example;  // the entity with the fewest lines, and of those the first
  FailureTimeline timeline = {};
  std::set<std::string> former_titles = {};  // that earlier releases gave its failures
};

// Joins it with the cause of the same title, if there is one.
void AddCause(EntityCause added, std::vector<EntityCause>& causes);

// An entity that has not yet fulfilled a liveness property, at its last line.
struct PendingEntity {
  std::string key;
  std::string property;
  std::string file;
  std::uint64_t line = 0;
  std::uint64_t index = 0;
};

struct EntityCounts {
  std::uint64_t all = 0;
  std::uint64_t assumed = 0;    // were checked from EntityStart
  std::uint64_t open = 0;       // have not failed, and do not satisfy EntityDone at the end
  std::uint64_t pending = 0;    // have not failed, and have a liveness obligation at the end
  std::uint64_t forgotten = 0;  // were retired or had failed, and were dropped for --max-entities

  void operator+=(const EntityCounts& other);
};

// What shows that the results of all shards are of one log, and cover it.
struct EntityShard {
  std::size_t index = 1;
  std::size_t count = 1;
  std::string log_digest;
  std::uint64_t own_pairs = 0;  // of a line and one of its keys
  std::uint64_t foreign_pairs = 0;

  // With the rest, `kelpie report` decides what depends on the whole log.
  bool is_strict = false;
  bool is_coverage_joint = false;
  std::vector<std::string> accepted_doubts = {};
  std::optional<refine::LimitReached> limit = {};       // has stopped the reading
  std::optional<refine::LimitReached> withdrawal = {};  // leaves a violation of any shard unproved
  trace::Doubts doubts = {};                            // also those that the shard's own result leaves out
  std::vector<std::vector<std::string>> audit = {};     // of observe::MappingAudit::Save
  std::vector<tla::Place> unused_rules = {};
  std::shared_ptr<const CheckCase> unused_mapping = {};  // the error if every other shard has one too
};

struct EntityReport {
  static constexpr std::size_t kFailuresMax = 10'000;
  static constexpr std::size_t kPendingMax = 10;

  EntityCounts counts;
  bool has_start = false;                 // the mapping defines EntityStart
  bool has_done = false;                  // and EntityDone
  std::vector<EntityCause> causes;        // in the order of their first lines
  std::vector<EntityFailure> failures;    // the first kFailuresMax
  std::vector<PendingEntity> pending;     // the kPendingMax that have been silent longest
  std::optional<EntityExample> selected;  // of --entity; its result is that of the whole check
  std::optional<EntityShard> shard;

  // Of merged shards, which have no program: what the basis would take from it.
  std::vector<std::string> merged_uncompared = {};
  std::vector<std::string> merged_switches = {};

  LogExtent extent = {};

  // The entities that have failed with that verdict, without those of accepted causes.
  [[nodiscard]] std::uint64_t CountOf(refine::Verdict verdict) const;
  [[nodiscard]] std::uint64_t CountAccepted() const;
  // An error outranks a violation, because an entity may have missed the line that has the error. In a followed log,
  // where a single odd line is usual, the violation comes first. Null if no entity fails.
  [[nodiscard]] const EntityCause* FindDecidingCause(bool is_followed = false) const;
};

// Whether a failure is that of a line for which Entities has no value.
[[nodiscard]] inline bool LacksKey(const std::string& key, refine::Verdict verdict) {
  return key.empty() && verdict >= refine::Verdict::kEvaluation;
}

// EntityCause::title of a result that does not conform.
[[nodiscard]] std::string CauseTitle(const CheckCase& c);

// "app.log:12: entity 7f3a: Ship: paid = total is false"
[[nodiscard]] std::string EntityFailureText(const EntityFailure& failure);
// A line of --write-failures, without its end.
[[nodiscard]] std::string EntityFailureJson(const EntityFailure& failure, bool is_accepted);

[[nodiscard]] trace::Doubt AssumedEntitiesDoubt(std::uint64_t count);
// Of lines whose stamps decrease within an entity. `is_at_failure`: they may precede the line at which it has failed.
[[nodiscard]] trace::Doubt LateLinesDoubt(trace::Place first, std::uint64_t count, bool is_at_failure);
// By code and place, so that their order does not depend on the shards.
void SortDoubts(trace::Doubts& doubts);

}  // namespace kelpie::report
