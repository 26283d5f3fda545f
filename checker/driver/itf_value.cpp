#include "checker/driver/itf_value.h"

#include "trace/file/json_read.h"

namespace kelpie::driver {

std::optional<eval::Value> ItfReader::Read(const report::Json& json) const {
  constexpr int kDepthMax = 200;
  trace::Value plain;
  trace::file::JsonFailure failure;
  if (!trace::file::ReadJsonValue(json.dump(), kDepthMax, plain, failure)) return std::nullopt;
  auto value = values_.ReadExact(plain, "value");
  return value.ok() ? std::optional(std::move(value.value())) : std::nullopt;
}

}  // namespace kelpie::driver
