// Writes a trace as an ITF file: a state for each event, as other tools read them.
//
//   Result<ItfWriter> writer = ItfWriter::Create("t.itf.json", header, variables);
//   Status status = writer->Append(event);
//   status = writer->Close();
//
// State 0 is the initial state: that of a first event of kind init, or else one in which nothing is known. The state of
// an event has the values that the event itself gives (observed_state.h), and {"#unserializable":"unknown"} for all
// others. The event goes into the state's `#meta` as a text, and the header into the file's, so that itf_source.h gives
// back the same events. Other tools do not see actions, arguments, reads, updates of parts, order and clocks. Integers
// are written as #bigint, and model values as strings of their name. Without Close the file is cut off and no ITF.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "trace/file/output.h"
#include "trace/value/event.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

class ItfWriter {
 public:
  // All variables that events will name; a state of ITF shows each of them. "-" is standard
  // output. Replaces an existing file.
  [[nodiscard]] static Result<ItfWriter> Create(const std::string& path, const Header& header,
                                                const std::set<std::string>& variables);

  [[nodiscard]] Status Append(const Event& event);
  // The index of the state at which the trace's loop begins. Requires: before Close.
  void set_loop(std::uint64_t index) { loop_ = index; }
  // How many variables of the states so far were unknown, each counted once a state.
  [[nodiscard]] std::uint64_t unknown_count() const { return unknown_count_; }
  [[nodiscard]] Status Close();

 private:
  ItfWriter(Output output, const Header& header, const std::set<std::string>& variables);
  void AppendState(const Event* event);
  void AppendMember(const std::string& name, const Value& value);

  Output output_;
  std::set<std::string> variables_;
  std::vector<Value::Field> constants_;
  std::uint64_t state_count_ = 0;
  std::uint64_t unknown_count_ = 0;
  std::optional<std::uint64_t> loop_;
};

// The variables that an event or a claim reads or updates.
void CollectVariables(const Claim& claim, std::set<std::string>& variables);
void CollectVariables(const Event& event, std::set<std::string>& variables);

}  // namespace kelpie::trace::file
