// Translates one atomic step, from a label to the next ones, into a TLA+ action.
//
//   for (const Step& step : StepsOf(routine, symbols)) WriteStep(algorithm, symbols, routine, step, out);
#pragma once

#include "tla/pluscal/text_writer.h"

namespace kelpie::pluscal {

// The statements of a block from `index` on.
struct Step {
  const Block* block = nullptr;
  std::size_t index = 0;
  std::string exit;  // the label that follows the block; empty: the step goes on behind it

  [[nodiscard]] const Statement& first() const { return (*block)[index]; }
};

// One for each label, in the order of the text.
[[nodiscard]] std::vector<Step> StepsOf(const Routine& routine, const Symbols& symbols);

// Writes the body of the action's definition. Throws a Rejection.
void WriteStep(const Algorithm& algorithm, const Symbols& symbols, const Routine& routine, const Step& step,
               TextWriter& out);

}  // namespace kelpie::pluscal
