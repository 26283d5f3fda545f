// An event as a TLA+ value: the record `event` of a mapping.
//
//   EventValues values({"action", "client"}, names);
//   Result<eval::Value> event = values.Make(traced, "Lock");    // event.client, event.args.client
//
// Fields: node, incarnation, seq, kind, action, args, reads, updates; operation, outcome, group, versions, hybrid_ns,
// wall_ns and true_ns where the event has them. action, args, reads and updates are those of the claim for the spec;
// of the only claim, if it is for another one. args is a record, or a sequence when they are given by position; reads
// and updates are records by variable, partial functions where single places are shown. What is unknown is left out,
// and so are updates that add, remove or append. Each argument with a name is a field of the event itself, too, unless
// an event has a field of that name and Event::log does not make the name the log's own. Only fields that are used are
// made.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "checker/observe/conversion.h"
#include "checker/observe/pattern.h"
#include "trace/value/event.h"

namespace kelpie::observe {

// The other way round: a value as an event has it. Requires: a finite value.
[[nodiscard]] trace::Value ToTrace(const eval::Value& value);

class EventValues {
 public:
  // `used`: names of fields; nothing: all that an event has.
  EventValues(std::optional<std::set<std::string>> used, const ValueReader& values);

  [[nodiscard]] Result<eval::Value> Make(const trace::Event& event, std::string_view spec);
  // Of the last event: whether it has an array or a numeric key, and the strings that were written as whole numbers.
  [[nodiscard]] bool may_need_conversion() const { return may_need_conversion_; }
  [[nodiscard]] const std::vector<Conversion::WholeFloat>& whole_floats() const { return whole_floats_; }

 private:
  struct Used {
    std::string name;
    std::optional<std::size_t> field;  // of an event; else an argument
  };
  // Nothing: the event does not have it.
  Result<std::optional<eval::Value>> Read(const Used& used, const trace::Event& event, const trace::Claim& claim) const;
  Result<eval::Value> MakeWhole(const trace::Event& event, const trace::Claim& claim) const;
  Result<eval::Value> Field(std::size_t field, const trace::Event& event, const trace::Claim& claim) const;
  Result<eval::Value> Arguments(const trace::Arguments& args) const;
  // The known parts of what was observed; nothing where there is none.
  Result<std::optional<eval::Value>> Known(const trace::Value& value) const;
  void NoteWritten(const trace::Value& value) const;

  bool is_whole_;
  std::vector<Used> used_;  // in the order of their names
  const ValueReader& values_;
  std::unordered_map<std::uint64_t, eval::Value> domains_;  // by which of used_ an event has
  mutable bool may_need_conversion_ = false;
  mutable std::vector<Conversion::WholeFloat> whole_floats_;
};

}  // namespace kelpie::observe
