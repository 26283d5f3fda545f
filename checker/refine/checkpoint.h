// What a Checker knows between two events, so that another one can go on from there.
//
//   Checkpoint known = checker.Remember();     // after event N
//   other.GoOnFrom(std::move(known));          // before its first event, which is N + 1
//
// The other one is of the same program, constants, start and hidden actions; then it comes to the same verdict, with
// the same report. The last few events are not in it, and repairs look at those: a checkpoint is good for a trace of
// which kEventsBehind more events that the specification sees were explained since. Nor are ways to a witness,
// coverage, sensitivity, the solver's counts and liveness: WhyNotRemembered says so.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/program/program.h"
#include "checker/refine/explain/repairs.h"
#include "checker/refine/explain/writers.h"
#include "checker/refine/frontier.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct Budget;

struct Checkpoint {
  static constexpr std::uint64_t kEventsBehind = RecentEvents::kCount;

  bool is_started = false;
  bool has_observed = false;
  bool is_complete = true;
  std::uint64_t event_count = 0;
  std::uint64_t ignored_count = 0;
  std::uint64_t frontier_max = 0;
  std::map<std::string, std::uint64_t> coverage;
  std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> cut;
  trace::Doubts doubts;
  std::set<std::string> warned_errors;    // of which no more is told
  std::vector<bool> are_unread_present;   // by field that no check reads
  std::vector<bool> are_antecedents_met;  // by invariant; each candidate adds its Candidate::tested
  observe::Basis basis;                   // of the events that are read by name
  std::optional<std::string> assumed_start;
  std::optional<LimitReached> lost;
  Frontier frontier;
  // By candidate, where their behaviors took different actions. Empty: `coverage` is that of all.
  std::vector<std::map<std::string, std::uint64_t>> coverage_by_candidate;
  std::vector<WrittenPlace> written;  // first what contains others
};

// Empty: a checker of this program and budget can be remembered. Else what stands against it, for people.
[[nodiscard]] std::string WhyNotRemembered(const program::Program& program, const Budget& budget);

}  // namespace kelpie::refine
