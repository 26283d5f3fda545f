// Values in files of ours, as report::ToItf writes them.
#pragma once

#include <optional>

#include "checker/observe/pattern.h"
#include "checker/report/json.h"

namespace kelpie::driver {

class ItfReader {
 public:
  // Nothing: it is no value. A string is a string: model values are written as such.
  [[nodiscard]] std::optional<eval::Value> Read(const report::Json& json) const;

 private:
  observe::ValueReader values_{{}};
};

}  // namespace kelpie::driver
