// Events of the counterexample that TLC writes with `-dumpTrace json`. Private to this library.
//
//   {"counterexample": {"state": [[1, {"n": 0}], [2, {"n": 1}]], "action": [[[1, ..], {"name": ..}, [2, ..]]]}, "vars":
//   ..}
//
// Each state becomes an event as a state of an ITF file does, in the order of the numbers. The step that closes a lasso
// becomes one more event. The names of actions are not read, because the states alone decide whether a step is allowed.
// Invariants: those of EventSource, but the file is held whole.
#pragma once

#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "trace/file/event_source.h"
#include "trace/file/states/itf_events.h"
#include "trace/file/states/json_document.h"

namespace kelpie::trace::file {

class TlcSource final : public EventSource {
 public:
  // Nothing: the text ends before it shows that.
  [[nodiscard]] static std::optional<bool> BeginsCounterexample(std::string_view text);

  // `input` must outlive the source and stand at the beginning of the text.
  TlcSource(Input& input, const ReaderOptions& options)
      : options_(options), document_(input, "a counterexample of TLC", options.itf_bytes_max) {}

  [[nodiscard]] Status Start() override;
  [[nodiscard]] Result<bool> Next(LocatedEvent& out, LeftOut& left_out) override;
  [[nodiscard]] Result<Resumed> Resume() override { return document_.ErrorOf(cursor_->failure()); }

 private:
  bool ReadObject(bool is_top);
  bool ReadStep();
  // `[number, state]`. The state is skipped.
  bool ReadNumbered(std::uint64_t& number, std::size_t& position);
  bool ListStates();
  bool ReadValue(Value& out, int depth);
  bool ReadFunction(Value& out, int depth);
  bool Fail(std::size_t position, std::string message, std::string expected);

  ReaderOptions options_;
  JsonDocument document_;
  std::optional<JsonCursor> cursor_;
  std::map<std::uint64_t, std::size_t> positions_;  // of the states, by number
  std::optional<std::uint64_t> loop_number_;
  std::size_t loop_position_ = 0;
  std::vector<std::size_t> listed_;  // the positions in the order of the events
  std::size_t next_ = 0;
  ItfEvents events_{ItfEvents::Origin::kOtherTool};
};

}  // namespace kelpie::trace::file
