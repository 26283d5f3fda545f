// States, actions and places as TLC prints them.
//
//   StateText(program, entry)      // "/\ n = 1\n/\ seen = {a}\n"
//   ActionLabel(program, action)   // "<Inc(a) line 7, col 11 to line 7, col 98 of module M>"
#pragma once

#include <optional>
#include <string>

#include "checker/explore/explorer.h"

namespace kelpie::tlc {

// The variables, or the fields of the ALIAS, one in a line. With `before`, only those that differ from it.
[[nodiscard]] std::string StateText(const program::Program& program, const explore::TraceState& entry,
                                    const explore::TraceState* before = nullptr);

[[nodiscard]] std::string ActionLabel(const program::Program& program,
                                      const std::optional<eval::ActionInstance>& action);
[[nodiscard]] std::string InitLabel(const program::Program& program);

// The module in the file of a span.
[[nodiscard]] std::string ModuleOf(const tla::SourceMap& sources, const tla::Span& span);
// "line 7, col 11 to line 7, col 98 of module M"
[[nodiscard]] std::string LocationText(const tla::Span& span, const std::string& module_name);

// "(1,a)"; empty without arguments.
[[nodiscard]] std::string ArgumentsText(const eval::ActionInstance& action);

}  // namespace kelpie::tlc
