// Runs the check of `kelpie check` on files, with a bound on its work. This is init's only use of checker/driver.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/init/first_mapping.h"
#include "trace/value/value.h"

namespace kelpie::init {

struct CheckCall {
  std::string log;
  std::string spec;
  std::string map;
  std::string config;
  std::vector<std::string> library;
  std::uint64_t work_max = 0;     // in the units of eval::WorkLimit; reaching it is inconclusive
  std::uint64_t work_us_max = 0;  // the same by the eval::WorkMeter, which also counts what the evaluator does not do
  std::uint64_t cuts_max = 0;     // --max-cuts
  bool checks_properties = true;
  bool tries_other_readings = false;  // as `kelpie check` does; each costs another check
  bool is_in_file_order = false;      // --order file
};

struct LinePlace {
  std::string file;  // without its folder
  std::uint64_t line = 0;
};

struct CheckAnswer {
  FirstMapping::Verdict verdict = FirstMapping::Verdict::kNotRun;
  std::optional<LinePlace> failed;                  // the line at which the check ended
  std::uint64_t lines_before = 0;                   // in the canonical order
  std::optional<std::vector<LinePlace>> explained;  // if several orders were searched: the lines of the best one
  std::string reason;                               // why the log does not conform; may be empty
  std::set<std::string> taken;                      // the actions of the steps
  std::size_t hidden_count = 0;                     // places with hidden steps
  std::uint64_t ignored_count = 0;
  std::optional<std::int64_t> excess;  // of the logged integer over that of the specification, where they differ
  std::uint64_t work_us = 0;           // by the eval::WorkMeter
};

[[nodiscard]] CheckAnswer CallCheck(const CheckCall& call);
// The calls of CallCheck that have ended in this process. Any thread may ask, for a progress line.
[[nodiscard]] std::uint64_t EndedCheckCount();

// A step or an operation, as the rules of a mapping see it.
struct MappedLine {
  std::string place;  // FILE:LINE
  const trace::Value& fields;
  bool is_other = false;  // it is an error by OtherLines
};

// Reads the log through the mapping, and checks nothing. Stops when `visit` returns false.
void CallMapping(const CheckCall& call, const std::function<bool(const MappedLine&)>& visit);

}  // namespace kelpie::init
