// Lets the doubts of a saved result remove its verdict, as they would in the verb that wrote it.
//
// These are the doubts that `report` finds itself, and those with which an earlier release gave a verdict. A saved
// result without a verdict never gets one, since it does not record all that the verdict would have depended on. The
// functions throw as json_fields.h, and change nothing when they are applied again.
#pragma once

#include <span>
#include <string>

#include "checker/ci/json_fields.h"
#include "trace/value/doubt.h"

namespace kelpie::ci {

// `found`: doubts about the result as a whole, which remove any verdict.
void WeighSavedCheck(const trace::Doubts& found, std::span<const std::string> accepted_codes, Json& check);
// The same for an entry of `comparisons`.
void WeighSavedComparison(const trace::Doubts& found, std::span<const std::string> accepted_codes, Json& comparison);

}  // namespace kelpie::ci
