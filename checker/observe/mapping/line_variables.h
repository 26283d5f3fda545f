// LinePrefix, LineFile, LineNumber and the stamp behind LineTime of the module Kelpie. Like `event`, each is a variable
// of the mapping module that is given a value for each line.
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

// Whether the module applies LineTime or LineTimeMs of the module Kelpie.
[[nodiscard]] bool ReadsLineTime(const resolve::ResolvedSpec& module);

// The variable behind them. LogFields cannot read it, because it says what the stamp is.
class LineStamp {
 public:
  // `module`: a result of WithLineVariables.
  explicit LineStamp(const resolve::ResolvedSpec& module);

  void Set(const trace::Event& event, eval::State& frame) const;

 private:
  std::optional<resolve::VariableId> variable_;
};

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
