// Events of length-delimited protobuf messages (docs/contributing/ktrace-format.md). Private to this
// library.
//
//   Result<bool> is_stream = LooksDelimited(input);
//   DelimitedSource source(input, options);
//
// Invariants: those of EventSource. Resume passes over one message; a damaged length cannot be passed over.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "trace/file/event_source.h"
#include "trace/file/input.h"
#include "trace/value/proto.h"

namespace kelpie::trace::file {

// Whether the file begins with a length and the first field of a Header or an Event. No JSON text does. Consumes
// nothing.
[[nodiscard]] Result<bool> LooksDelimited(Input& input);

class DelimitedSource final : public EventSource {
 public:
  // `input` must outlive the source and stand at the first length.
  DelimitedSource(Input& input, const ReaderOptions& options)
      : input_(input), limits_{.depth_max = options.depth_max, .message_bytes_max = options.frame_bytes_max} {}

  [[nodiscard]] Status Start() override;
  [[nodiscard]] Result<bool> Next(LocatedEvent& out, LeftOut& left_out) override;
  [[nodiscard]] Result<Resumed> Resume() override;

 private:
  // The next message, which stays in the buffer with its length: `size` bytes. False: the file ends here.
  [[nodiscard]] Result<bool> PeekMessage(std::string_view& message, std::size_t& size);
  [[nodiscard]] Place Here() const { return {.file = input_.path(), .offset = input_.offset()}; }
  [[nodiscard]] Error AtMessage(Error error) const;

  Input& input_;
  DecodeLimits limits_;
  std::optional<std::size_t> damaged_size_;  // of the message that Next refused
};

}  // namespace kelpie::trace::file
