// Events and headers by way of protobuf's generated classes: slow, obvious, and the answer
// that DecodeEvent and DecodeHeader are held to.
#pragma once

#include <string_view>

#include "trace/value/proto.h"

namespace kelpie::trace::test {

[[nodiscard]] Result<Event> ReferenceDecodeEvent(std::string_view bytes, const DecodeLimits& limits = {});
[[nodiscard]] Result<Header> ReferenceDecodeHeader(std::string_view bytes, const DecodeLimits& limits = {});
// The bytes that the generated classes write for the message that they read from `bytes`.
[[nodiscard]] std::string ReferenceRewriteEvent(const std::string& bytes);
[[nodiscard]] std::string ReferenceRewriteHeader(const std::string& bytes);

}  // namespace kelpie::trace::test
