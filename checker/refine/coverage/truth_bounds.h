// Bounds a formula by one that reads no variable. Each atom that reads one is replaced by TRUE or FALSE.
//
//   TruthBound(editor, sources, formula, false);      // of busy[a] /\ busy[b] => a = b: TRUE /\ TRUE => a = b
//                                                     // of ~(x = 1 /\ x = 2): ~(TRUE /\ 1 = 2)
#pragma once

#include "checker/program/expr_editor.h"

namespace kelpie::refine {

// The formula implies its upper bound, and its lower bound implies the formula.
// Requires: the values of the formula's free names do not depend on the state.
[[nodiscard]] resolve::ExprId TruthBound(program::ExprEditor& editor, const tla::SourceMap& sources,
                                         resolve::ExprId formula, bool is_upper);

// Whether the sets of a binder, or the arguments of an application, are constant.
[[nodiscard]] bool BindsConstants(const program::ExprEditor& editor, const resolve::Expr& e);

}  // namespace kelpie::refine
