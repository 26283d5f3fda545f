// Proposes LogFields from the names and values of a log's fields.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/init/log_sample.h"

namespace kelpie::init {

struct EnvelopeProposal {
  using Keys = std::vector<std::pair<std::string, std::string>>;  // each key with its expression

  Keys keys;
  std::string reason;
  Keys alternative;  // a proposal that the log alone cannot confirm
  std::string alternative_reason;
  std::set<std::string> consumed;  // the expressions of fields that are neither kinds nor arguments
  bool is_file_order = true;
};

// If the log has calls and returns, each pair becomes one line of `sample`, as a rule sees it.
[[nodiscard]] EnvelopeProposal ProposeEnvelope(LogSample& sample);

[[nodiscard]] bool IsNodeName(const Column& column);

// Whether a field describes the line rather than the system: its time, log level or source location.
[[nodiscard]] bool IsBookkeeping(const Column& column);

}  // namespace kelpie::init
