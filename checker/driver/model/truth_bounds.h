// Bounds a formula by one that reads no variable. Each atom that reads one is replaced by TRUE or FALSE.
//
//   TruthBound(editor, formula, false);      // of busy[a] /\ busy[b] => a = b: TRUE /\ TRUE => a = b
#pragma once

#include "checker/program/expr_editor.h"

namespace kelpie::driver {

// The formula implies its upper bound, and its lower bound implies the formula.
// Requires: the values of the formula's free names do not depend on the state.
[[nodiscard]] resolve::ExprId TruthBound(program::ExprEditor& editor, resolve::ExprId formula, bool is_upper);

// Whether the sets of a binder, or the arguments of an application, are constant.
[[nodiscard]] bool BindsConstants(const program::ExprEditor& editor, const resolve::Expr& e);

}  // namespace kelpie::driver
