// Translates a PlusCal algorithm into TLA+.
//
//   std::optional<Translation> translation = Translate(file, text, outline, {}, diagnostics);
//
// tokens -> syntax tree -> macros -> labels -> symbols -> text. Never throws; algorithm.h has the limits.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tla/ast/ast.h"
#include "tla/pluscal/options.h"
#include "tla/pluscal/outline.h"
#include "tla/source/diagnostic.h"

namespace kelpie::pluscal {

struct Translation {
  std::string text;                       // whole lines, which end with \n
  std::vector<tla::Origins::Link> links;  // from `text`, whose first line is 1, to the algorithm

  // The origins after `text` was inserted into `file` before a line.
  [[nodiscard]] tla::Origins::Translation InsertedAt(tla::FileId file, std::uint32_t line) const;
};

// The options in the text add to `options`. Nothing exactly when an error was reported.
[[nodiscard]] std::optional<Translation> Translate(tla::FileId file, std::string_view text, const Outline& outline,
                                                   Options options, tla::Diagnostics& diagnostics);

// A translation as a module of its own.
struct ParsedTranslation {
  ast::Module module;
  tla::Origins origins;  // from the spans of `module` to the algorithm
};

// Reports syntax errors at their place in the algorithm, and then returns nothing.
[[nodiscard]] std::optional<ParsedTranslation> ParseTranslation(const Translation& translation,
                                                                tla::Diagnostics& diagnostics);

}  // namespace kelpie::pluscal
