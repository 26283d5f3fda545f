// The failures of a log's entities, grouped by cause, and the file of --write-failures.
//
//   if (auto bad = findings.OpenFile()) ...
//   findings.Add(std::move(failures));
//
// Memory: an example and a timeline for each cause, and the first report::EntityReport::kFailuresMax failures.
#pragma once

#include <cstdint>
#include <fstream>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/entities/entity.h"
#include "checker/entities/entity_side.h"

namespace kelpie::entities {

struct Cause {
  std::uint64_t count = 0;
  report::EntityFailure first;
  report::EntityFailure last;
  Failure example;
};

struct FindingsState {
  std::map<std::string, Cause> causes;  // by title
  std::vector<report::EntityFailure> failures;
  std::uint64_t file_bytes = 0;
  std::map<std::string, report::FailureTimeline> timelines = {};  // by title
};

template <typename Io, OfType<report::EntityFailure> T>
void Transfer(Io& io, T& failure) {
  io(failure.key, failure.verdict, failure.cause, failure.file, failure.line, failure.index);
}

template <typename Io, OfType<Cause> T>
void Transfer(Io& io, T& cause) {
  io(cause.count, cause.first, cause.last, cause.example);
}

// Without the timelines, which the checkpoints of earlier releases lack.
template <typename Io, OfType<FindingsState> T>
void Transfer(Io& io, T& state) {
  io(state.causes, state.failures, state.file_bytes);
}

[[nodiscard]] std::string EncodeTimelines(const FindingsState& state);
// Without bytes, it takes them from the list of failures.
void DecodeTimelines(std::string_view bytes, FindingsState& state);

// Nothing for LineTimes::kNone.
[[nodiscard]] std::optional<std::int64_t> MillisecondsOf(std::int64_t time_ns);

class Findings {
 public:
  // `setup` outlives the object.
  explicit Findings(const Setup& setup) : setup_(setup) {}

  void Restore(FindingsState state) { state_ = std::move(state); }
  // It keeps what the file had at the checkpoint, and drops the rest, which the check will find again.
  [[nodiscard]] std::optional<observe::BadInput> OpenFile();
  // Those that became known at one time, in any order.
  void Add(std::vector<Failure> failures);
  // The file of --write-failures keeps the old name.
  void RenameFile(const std::string& from, const std::string& to);

  [[nodiscard]] const FindingsState& state() const { return state_; }
  [[nodiscard]] std::vector<report::EntityFailure> FirstFailures() const;
  // The first that is no verdict about the system: bad input, or an error of the specification or mapping.
  [[nodiscard]] const std::optional<Failure>& first_error() const { return first_error_; }
  // Of --entity. If the entity has begun anew: its first failure that --accept does not name, if there is one.
  [[nodiscard]] const std::optional<Failure>& selected() const { return selected_; }
  [[nodiscard]] const std::optional<observe::BadInput>& write_error() const { return write_error_; }

 private:
  void Group(const report::EntityFailure& found, Failure failure);
  // By the causes that are known so far.
  [[nodiscard]] bool IsAccepted(const report::EntityFailure& failure) const;
  [[nodiscard]] observe::BadInput WriteError() const;

  const Setup& setup_;
  FindingsState state_;
  std::ofstream file_;
  std::optional<Failure> first_error_;
  std::optional<Failure> selected_;
  std::optional<observe::BadInput> write_error_;
};

}  // namespace kelpie::entities
