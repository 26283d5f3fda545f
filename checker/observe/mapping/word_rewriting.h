// Makes the strings of a mapping mean what the same strings of a log mean.
//
//   const program::LogWords words = FindLogWords(spec, model, &module);
//   module = WithLogWords(module, spec, words);            // event.role = "Leader" becomes ... = LogWord("Leader")
//
// A literal, a field name, a computed string and a string of a file become the model value of their name, and an
// operator on strings takes a model value for its name. Only the mapping's own files change, and every id keeps its
// meaning.
#pragma once

#include <memory>
#include <span>
#include <string>

#include "checker/program/log_words.h"
#include "tla/resolve/model.h"

namespace kelpie::observe {

// `module`: the mapping; null if there is none.
[[nodiscard]] program::LogWords FindLogWords(const resolve::ResolvedSpec& spec, const resolve::Model& model,
                                             const resolve::ResolvedSpec* module);
// Adds model values that the model file does not declare. Those that `words` has stay as they are.
void AddLogWords(const resolve::ResolvedSpec& spec, std::span<const std::string> names, program::LogWords& words);

[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> WithLogWords(const resolve::ResolvedSpec& module,
                                                                        const resolve::ResolvedSpec& spec,
                                                                        const program::LogWords& words);

}  // namespace kelpie::observe
