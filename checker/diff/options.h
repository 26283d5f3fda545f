// How the runs of a comparison are read.
#pragma once

#include <set>
#include <string>

#include "checker/driver/trace_check.h"
#include "trace/diff/ignored_fields.h"

namespace kelpie::diff {

struct ReadOptions {
  driver::CheckOptions check;          // specifications, mappings and limits, as `check` has them
  trace::diff::IgnoredFields ignored;  // --ignore; only args, reads, updates and outcome have an effect
  std::set<std::string> id_names;      // --id: arguments and record fields whose values are ids, also integers
};

}  // namespace kelpie::diff
