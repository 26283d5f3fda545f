// LinePrefix, LineFile and LineNumber of the module Kelpie. Like `event`, each is a variable of the mapping module that
// is given a value for each line.
//
//   module = WithLineVariables(module);
//   LineVariables(*module).Set(event, {"logs/app.log", 12}, frame);
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

#include "checker/eval/evaluator.h"
#include "trace/value/event.h"

namespace kelpie::observe {

struct LinePlace {
  std::string_view path;
  std::uint64_t line = 0;
};

// `module` with a variable, behind its own, in place of each of these operators that it uses.
[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> WithLineVariables(
    std::shared_ptr<const resolve::ResolvedSpec> module);

class LineVariables {
 public:
  // `module`: a result of WithLineVariables.
  explicit LineVariables(const resolve::ResolvedSpec& module);

  [[nodiscard]] bool Contains(resolve::VariableId variable) const;
  void Set(const trace::Event& event, LinePlace place, eval::State& frame) const;

 private:
  std::array<std::optional<resolve::VariableId>, 3> variables_;  // prefix, file and number
};

}  // namespace kelpie::observe
