// Writes a draft as a TLA+ module and a model file.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checker/init/trial/draft.h"

namespace kelpie::init {

// One line. No text can end the comment early, since line breaks become escapes.
[[nodiscard]] std::string Comment(std::string_view indent, std::string_view text);

// Ends with dots if it was cut.
[[nodiscard]] std::string Shortened(std::string_view text, std::size_t bytes_max);

// The step of a rule, such as `\E n : Pay(event.buyer, n)`. Requires: it has an action, or is active.
[[nodiscard]] std::string ActionText(const Rule& rule, const program::Program& program);

// The fields of its kind that a rule does not read.
[[nodiscard]] std::vector<std::string> UnreadFields(const Rule& rule);

// The leaf actions that no active rule names, that are not hidden, and that the replay has not `taken`.
[[nodiscard]] std::vector<std::string> UnpairedActions(const Inputs& inputs, const Draft& draft,
                                                       const std::set<std::string>& taken);

// A conjunct of LogInit.
[[nodiscard]] std::string StartText(const Inputs& inputs, std::uint32_t slot, const StartValue& value);

// An expression of the specification as it is written, in one line.
[[nodiscard]] std::string SourceText(const Inputs& inputs, resolve::ExprId id);

// LogFields, with its comments.
[[nodiscard]] std::string OrderText(const Inputs& inputs, const Draft& draft);

// It leaves out the kinds that the first `lines_max` lines of the sample lack. With that limit the text is for a
// trial, and has only the active rules.
// Limit: the 50 most frequent kinds without an active rule get a comment.
[[nodiscard]] std::string ModuleText(const Inputs& inputs, const Draft& draft,
                                     const std::vector<std::string>& unpaired = {}, std::size_t lines_max = SIZE_MAX);

}  // namespace kelpie::init
