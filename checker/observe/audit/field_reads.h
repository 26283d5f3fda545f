// The fields of a line whose values a definition of a mapping may read.
//
//   FieldNames read = FindFieldReads(module, body);        // {"op", "state.level"}
//
// A field is read with all that it contains, and "" is the whole line. A test such as "n" \in DOMAIN event reads no
// value. event.call.n, event.return.n and event.args.n all read n. The result is an upper bound.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "checker/program/program.h"

namespace kelpie::observe {

using FieldNames = std::set<std::string, std::less<>>;

[[nodiscard]] FieldNames FindFieldReads(const program::Program& module, resolve::ExprId body);

// Whether `names` has the field, or one that contains it.
[[nodiscard]] bool CoversField(const FieldNames& names, std::string_view field);

// The lower-case letters and digits of a name, so that currentTerm and current_term are alike.
[[nodiscard]] std::string PlainName(std::string_view name);

}  // namespace kelpie::observe
