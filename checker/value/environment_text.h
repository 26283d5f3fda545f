// Keeps the variables of the environment, which may hold secrets, out of the text of values.
//
//   NoteEnvironment(variables);   // once a specification has asked for IOEnv
//   ToString(value)               // IOEnv, DOMAIN IOEnv, or ("N" :> "3" @@ IOEnv)
//
// This holds for the whole process, as the environment does. Threads: any.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

void NoteEnvironment(const std::vector<std::pair<std::string, std::string>>& variables);

// Whether `function` has more than half of the noted variables with their values, so that ToString leaves them out.
[[nodiscard]] bool HoldsEnvironment(const Value& function);

}  // namespace kelpie::eval
