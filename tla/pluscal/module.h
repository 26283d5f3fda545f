// What the rest of the program does with a module that holds a PlusCal algorithm.
//
//   if (ReadAlgorithm(file, module, sources, diagnostics) == Reading::kInserted) module = ParseModule(file, ...);
//   std::optional<std::string> text = WithTranslation(file, sources, {}, diagnostics);
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <utility>

#include "tla/ast/ast.h"
#include "tla/pluscal/options.h"
#include "tla/source/diagnostic.h"
#include "tla/source/origins.h"

namespace kelpie::pluscal {

enum class Reading { kUnchanged, kInserted, kFailed };

// What the comparison of a file's translation with its algorithm has found.
struct KnownTranslation {
  std::string text;  // of the file
  tla::Origins::Translation origins;
  std::optional<std::pair<tla::Span, std::string>> difference;  // the first definition that is stale, and its name
};
using KnownTranslations = std::deque<KnownTranslation>;  // the oldest is first

// Inserts a missing translation into the text in `sources`, or warns if the present one is stale, and records its
// origins. `module` is the parsed file. kFailed exactly when an error was reported. O(text) without an algorithm.
[[nodiscard]] Reading ReadAlgorithm(tla::FileId file, const ast::Module& module, tla::SourceMap& sources,
                                    tla::Diagnostics& diagnostics);
// The same, but it translates no text again that is in `known`.
[[nodiscard]] Reading ReadAlgorithm(tla::FileId file, const ast::Module& module, tla::SourceMap& sources,
                                    tla::Diagnostics& diagnostics, KnownTranslations& known);

// The file's text with a fresh translation between the markers. Nothing exactly when an error was reported.
[[nodiscard]] std::optional<std::string> WithTranslation(tla::FileId file, const tla::SourceMap& sources,
                                                         const Options& options, tla::Diagnostics& diagnostics);

}  // namespace kelpie::pluscal
