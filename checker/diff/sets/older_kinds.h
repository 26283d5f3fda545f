// Lets a baseline that names the kinds of ignored lines by their first two words be compared with today's templates.
//
//   if (base.has_older_kinds) MatchOlderKinds(base, head);
#pragma once

#include "checker/diff/results.h"

namespace kelpie::diff {

// Gives each kind of the head the name of the base's kind that it begins with. Adds a note to the head if a name
// changes.
void MatchOlderKinds(RunSet& base, RunSet& head);

}  // namespace kelpie::diff
