// An event as a TLA+ value: the record `event` of a mapping.
//
//   EventValues values({"action", "client"}, names);
//   Result<eval::Value> event = values.Make(traced, "Lock");    // event.client, event.args.client
//
// Fields: node, incarnation, seq, kind, action, args, reads, updates; operation, outcome, group, versions, hybrid_ns,
// wall_ns and true_ns where the event has them. action, args, reads and updates are those of the claim for the spec;
// of the only claim, if it is for another one. args is a record, or a sequence when they are given by position; reads
// and updates are records by variable, partial functions where single places are shown. Updates that add, remove or
// append are left out. What is null or unknown is LogNull, but such a field is left out unless LogWords::keeps_nulls.
// Each argument with a name is a field of the event itself, too, unless an event has a field of that name and
// Event::log does not make the name the log's own. Only fields that are used are made.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "checker/observe/pattern.h"
#include "checker/observe/types/conversion.h"
#include "trace/value/event.h"

namespace kelpie::observe {

// The other way round: a value as an event has it. Requires: a finite value.
[[nodiscard]] trace::Value ToTrace(const eval::Value& value);

[[nodiscard]] const trace::Claim& ClaimOfLine(const trace::Event& event, std::string_view spec);

// The argument that `event.name` certainly reads. Null: there is none, or only EventValues can decide.
[[nodiscard]] const trace::Value* FindPlainField(const trace::Event& event, const std::string& name);

class EventValues {
 public:
  // `used`: names of fields; nothing: all that an event has.
  EventValues(std::optional<std::set<std::string>> used, const ValueReader& values);

  [[nodiscard]] Result<eval::Value> Make(const trace::Event& event, std::string_view spec);
  // Of the last event: whether it has an array or a numeric key, and the strings that were written as whole numbers.
  [[nodiscard]] bool may_need_conversion() const { return may_need_conversion_; }
  [[nodiscard]] const std::vector<Conversion::WholeFloat>& whole_floats() const { return whole_floats_; }
  // The kinds (value_type.h) that its values without parts may be read as, besides their own.
  [[nodiscard]] unsigned other_kinds() const { return other_kinds_; }
  // Whether some event so far had a null inside a value.
  [[nodiscard]] bool has_seen_null() const { return has_seen_null_; }
  [[nodiscard]] const ValueReader& reader() const { return values_; }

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
  [[nodiscard]] eval::Value Word(const std::string& text) const;
  [[nodiscard]] eval::Value Record(std::vector<std::pair<std::string_view, eval::Value>> fields) const;

  bool is_whole_;
  std::vector<Used> used_;  // in the order of their names
  const ValueReader& values_;
  std::unordered_map<std::uint64_t, eval::Value> domains_;  // by which of used_ an event has
  mutable bool may_need_conversion_ = false;
  mutable unsigned other_kinds_ = 0;
  mutable bool has_seen_null_ = false;
  bool keeps_null_fields_ = false;  // of the event at hand
  mutable std::vector<Conversion::WholeFloat> whole_floats_;
};

}  // namespace kelpie::observe
