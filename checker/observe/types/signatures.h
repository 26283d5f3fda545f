// The types of the built-in operators, for type_inference.h.
//
//   SignatureOf(Builtin::kAppend) == "<a>a:<a>"
//
// A signature is the types of the arguments, a colon and the type of the result. A type is one of
//   a to e   a type variable      I    an integer      T      any string
//   _        anything else        {a}  a set           [ab]   a function from a to b
//   <a>      a sequence           (ab:c)  an operator argument        B  a Boolean
//   S        one and the same sequence or string       U  any string, with Booleans as TLA+ writes them
//   W        any string, or the model value that it names
// A result `_` is a Boolean.
#pragma once

#include <string_view>

#include "tla/resolve/resolved_module.h"

namespace kelpie::observe {

// Empty: the operator has none, and its result may be anything.
[[nodiscard]] std::string_view SignatureOf(resolve::Builtin builtin);

// Whether the module has an operator for strings that its text does not spell, such as STRING.
[[nodiscard]] bool HasAnyText(const resolve::ResolvedSpec& module);

}  // namespace kelpie::observe
