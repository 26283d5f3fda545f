// Proposes LogFields from the names and values of a log's fields.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/init/log/log_sample.h"
#include "tla/resolve/resolved_module.h"

namespace kelpie::init {

// The text of LogFields.
struct Order {
  using Keys = std::vector<std::pair<std::string, std::string>>;  // each key with its expression

  Keys keys;
  std::string reason;
  Keys alternative = {};  // a proposal that the log alone cannot confirm
  std::string alternative_reason = {};
};

struct EnvelopeProposal {
  Order order;
  std::optional<Order> without_clock;  // if `order` has a vector clock
  std::set<std::string> consumed;      // the expressions of fields that are neither kinds nor arguments
  std::string definitions;             // of the operators that the keys and the columns apply
  bool is_file_order = true;           // the lines are steps, and each follows the one before it
  bool has_operations = false;
  bool has_prefixes = true;  // the first lines of the sample are a run of their own

  // What the rules see: the lines, or for each call a record with the fields `call` and `return`.
  std::vector<Line> events;
  std::vector<Column> columns;  // of `events`, without the consumed fields and the bookkeeping
};

// If the lines have vector clocks, it sorts them so that causes come first. It sorts several logs by their stamps.
[[nodiscard]] EnvelopeProposal ProposeEnvelope(LogSample& sample, const resolve::ResolvedSpec& spec);

[[nodiscard]] bool IsNodeName(const Column& column);
[[nodiscard]] bool IsResultName(const Column& column);

// Whether a field describes the line rather than the system: its time, log level or source location. A field with the
// name of a variable does not.
[[nodiscard]] bool IsBookkeeping(const std::string& name, const resolve::ResolvedSpec& spec);

}  // namespace kelpie::init
