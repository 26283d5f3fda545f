// Events of an ITF file, the JSON form in which Apalache and others give traces of states
// (Apalache's ADR-015). Private to this room.
//
//   ItfSource source(input, options);
//
// This class reads the JSON text; itf_events.h makes events of the states. Parameters are the header's constants.
// `#meta` is read only where ItfWriter wrote it. Whatever else the file holds and no event carries is a warning.
// Invariants: those of EventSource, but the file is held whole.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/event_source.h"
#include "trace/file/input.h"
#include "trace/file/json_cursor.h"
#include "trace/file/json_read.h"
#include "trace/file/json_value.h"
#include "trace/file/states/itf_events.h"
#include "trace/file/states/json_document.h"

namespace kelpie::trace::file {

class ItfSource final : public EventSource {
 public:
  // `input` must outlive the source and stand at the beginning of the text.
  ItfSource(Input& input, const ReaderOptions& options)
      : document_(input, "an ITF file", options.itf_bytes_max), options_(options) {}

  [[nodiscard]] Status Start() override;
  [[nodiscard]] Result<bool> Next(LocatedEvent& out, LeftOut& left_out) override;
  // Damage is never passed over: what follows it in JSON text is not known.
  [[nodiscard]] Result<Resumed> Resume() override;

 private:
  // A state as it is written.
  struct State {
    std::size_t position = 0;
    std::optional<std::string> event_text;
    std::vector<Value::Field> members;
  };

  void Restart(std::size_t at);
  bool ReadTop();
  bool ReadTopField(std::string_view key);
  bool ReadLoop();
  bool ReadNames(std::set<std::string>& names);
  bool ReadHeaderMeta();
  bool ReadParameters();
  bool ReadState(State& state);
  bool ReadStateMeta(State& state);
  // Leaves the variables in `state.members`, and warns of what is missing or surplus.
  bool KeepVariables(State& state);
  bool CheckParameter(const Value::Field& parameter, std::size_t position);
  // `is_event` is false for a state that stands for no event.
  bool MakeEvent(State& state, Event& event, LeftOut& left_out, bool& is_event);
  // A text of ours within the file: what is wrong in it is wrong at the text's place.
  bool ReadLineOf(std::string_view text, std::size_t position, ParsedLine& line);
  [[nodiscard]] Error Refuse() const { return document_.ErrorOf(cursor_->failure()); }

  JsonDocument document_;
  ReaderOptions options_;
  std::unique_ptr<JsonCursor> cursor_;
  std::unique_ptr<JsonValueReader> values_;
  ItfEvents events_{ItfEvents::Origin::kOtherTool};
  std::set<std::string> parameters_;
  std::set<std::string> variables_;
  bool has_variables_ = false;
  bool has_plain_states_ = false;  // a state without an event of its own became one
  std::size_t states_at_ = 0;      // of the array; 0: none
  std::uint64_t state_count_ = 0;
};

}  // namespace kelpie::trace::file
