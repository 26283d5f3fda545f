// The first lines of each log, as far as a proposal for LogFields needs them.
//
//   const std::vector<SampledLog> logs = SampleLogs(path, input.reading().lanes.reader);
//
// No verdict depends on a sample.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "trace/file/log/stamp_doubts.h"
#include "trace/file/log/time_stamp.h"

namespace kelpie::driver {

struct SampledStamp {
  std::string expression;  // that gives `text` in a mapping
  std::string text;
  trace::file::TimeStamp stamp;
};

struct SampledLog {
  std::string path;
  std::vector<std::string> later_parts;
  std::set<std::string> reserved = {};    // the keys of LogFields for which its lines have reserved fields
  bool has_other_structure = false;       // LogFields cannot repeat how its lines are read
  std::vector<SampledStamp> stamps = {};  // of the first step that has any
  trace::file::TimeKeys proposal = {};    // for the first step with a stamp whose form Kelpie may not read
};

// Empty if the logs cannot be read again.
[[nodiscard]] std::vector<SampledLog> SampleLogs(const std::string& path, trace::file::ReaderOptions options);

}  // namespace kelpie::driver
