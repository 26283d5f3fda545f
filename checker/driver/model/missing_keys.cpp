#include "checker/driver/model/missing_keys.h"

#include <algorithm>

#include "checker/driver/model/formula_doubts.h"
#include "checker/report/phrases.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

void MissingKeys::NoteMissingKey(const tla::Span& update, std::size_t step) {
  const std::lock_guard lock(mutex_);
  if (std::ranges::count(missed_, std::pair(update, step)) == 0) missed_.emplace_back(update, step);
}

bool MissingKeys::Clear() {
  const std::lock_guard lock(mutex_);
  return !std::exchange(missed_, {}).empty();
}

trace::Doubts MissingKeys::Doubts(const program::Program& program, const tla::SourceMap& sources, bool only_fields) {
  const std::lock_guard lock(mutex_);
  trace::Doubts doubts;
  for (std::size_t i = 0; !missed_.empty() && i < program.spec->exprs.size(); ++i) {
    for (const resolve::ExceptUpdate& update : program.spec->exprs[i].updates) {
      for (std::size_t step = 0; step < update.path.size(); ++step) {
        const resolve::Expr& key = program.expr(update.path[step]);
        const bool is_field = key.kind == resolve::ExprKind::kString;
        if ((only_fields && !is_field) || std::ranges::count(missed_, std::pair(update.span, step)) == 0) continue;
        const std::string name = trace::PrintableLine(is_field ? key.text : report::OneLine(sources.TextOf(key.span)));
        AddDoubtAt(trace::DoubtKind::kExceptOutsideDomain, sources.PlaceOf(update.span),
                   "EXCEPT changed nothing, because " +
                       (is_field ? "the record had no field `" + name + "`" : "`" + name + "` was outside the DOMAIN"),
                   doubts);
      }
    }
  }
  return doubts;
}

}  // namespace kelpie::driver
