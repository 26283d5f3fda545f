#include "tla/source/origins.h"

#include <algorithm>
#include <utility>

namespace kelpie::tla {
namespace {

using LineAndColumn = std::pair<std::uint32_t, std::uint32_t>;

LineAndColumn BeginOf(const Span& span) { return {span.line, span.column}; }
LineAndColumn EndOf(const Span& span) { return {span.end_line, span.end_column}; }
LineAndColumn BeginOfLink(const Origins::Link& link) { return BeginOf(link.translated); }
LineAndColumn EndOfLink(const Origins::Link& link) { return EndOf(link.translated); }

}  // namespace

void Origins::Add(Translation translation) {
  std::vector<Link> by_end = translation.links;
  std::ranges::stable_sort(translation.links, {}, BeginOfLink);
  std::ranges::stable_sort(by_end, {}, EndOfLink);
  entries_.push_back({std::move(translation), std::move(by_end)});
}

const Origins::Entry* Origins::Find(FileId file) const {
  for (const Entry& entry : entries_) {
    if (entry.translation.file == file) return &entry;
  }
  return nullptr;
}

Span Origins::Cite(const Span& span) const {
  const Entry* entry = span.is_known() ? Find(span.file) : nullptr;
  if (entry == nullptr || entry->by_end.empty()) return span;
  const Translation& translation = entry->translation;
  const std::uint32_t behind = translation.first_inserted_line + translation.inserted_line_count;
  auto first = std::ranges::lower_bound(translation.links, BeginOf(span), {}, BeginOfLink);
  if (first == translation.links.end() || BeginOfLink(*first) != BeginOf(span)) {
    if (span.line < translation.first_inserted_line || span.line >= behind) {
      Span moved = span;
      if (span.line >= behind) moved.line -= translation.inserted_line_count;
      if (span.end_line >= behind) moved.end_line -= translation.inserted_line_count;
      return moved;
    }
    if (first != translation.links.begin()) --first;
  }
  Span cited = first->origin;
  const auto last = std::ranges::lower_bound(entry->by_end, EndOf(span), {}, EndOfLink);
  // The end may come from a macro or its call, far from the beginning.
  if (last != entry->by_end.end() && EndOfLink(*last) == EndOf(span) && BeginOf(last->origin) >= BeginOf(cited) &&
      last->origin.end_line - cited.line <= span.end_line - span.line) {
    cited.end_line = last->origin.end_line;
    cited.end_column = last->origin.end_column;
  }
  return cited;
}

Span Origins::InFile(const Span& span) const {
  const Entry* entry = Find(span.file);
  return entry != nullptr && entry->translation.inserted_line_count > 0 ? Cite(span) : span;
}

std::uint32_t Origins::LineAsRead(FileId file, std::uint32_t line) const {
  const Entry* entry = Find(file);
  const bool is_moved = entry != nullptr && line >= entry->translation.first_inserted_line;
  return is_moved ? line + entry->translation.inserted_line_count : line;
}

}  // namespace kelpie::tla
