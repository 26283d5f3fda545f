#include "checker/compat/stale_translation.h"

#include "tla/pluscal/module.h"
#include "tla/pluscal/outline.h"
#include "tla/syntax/parse.h"

namespace kelpie::pluscal {

void WarnIfStale(tla::FileId file, const tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  const std::optional<Outline> outline = FindAlgorithm(sources.text(file));
  if (!outline || !outline->is_translated) return;
  tla::Diagnostics syntax_errors;
  const std::optional<ast::Module> module = syntax::ParseModule(file, sources, {}, syntax_errors);
  if (!module) return;
  tla::SourceMap copy = sources;  // ReadAlgorithm records origins in it
  (void)ReadAlgorithm(file, *module, copy, diagnostics);
}

}  // namespace kelpie::pluscal
