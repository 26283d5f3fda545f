// Reads a group of Captures as the integer or Boolean that it spells, where the specification has only that.
//
//   ConvertCapturedGroups(editor, uses, constants, formulas);   // stock' = c[1] then takes "7" for 7
//
// The rule is that for a field of a log (conversion.h). A group that spells no such value stays a string.
#pragma once

#include <span>

#include "checker/eval/eval_types.h"
#include "checker/observe/mapping/mapping_uses.h"
#include "checker/program/expr_editor.h"

namespace kelpie::observe {

// `formulas`: the leaves of the mapping, in the editor's program. What each of them reads stays the same.
void ConvertCapturedGroups(program::ExprEditor& editor, UseFinder& uses, const eval::ConstantValues& constants,
                           std::span<const ExprId> formulas);

}  // namespace kelpie::observe
