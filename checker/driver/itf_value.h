// Values in files of ours, as report::ToItf writes them.
#pragma once

#include <optional>

#include "checker/observe/pattern.h"
#include "checker/report/json/json_value.h"
#include "trace/file/json_read.h"

namespace kelpie::driver {

class ItfReader {
 public:
  // Nothing: it is no value. A string is a string: model values are written as such.
  [[nodiscard]] std::optional<eval::Value> Read(const report::Json& json) const {
    constexpr int kDepthMax = 200;
    trace::Value plain;
    trace::file::JsonFailure failure;
    if (!trace::file::ReadJsonValue(json.dump(), kDepthMax, plain, failure)) return std::nullopt;
    auto value = values_.ReadExact(plain, "value");
    return value.ok() ? std::optional(std::move(value.value())) : std::nullopt;
  }

 private:
  observe::ValueReader values_{{}};
};

}  // namespace kelpie::driver
