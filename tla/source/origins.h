// Where the translation of a PlusCal algorithm comes from, so that reports can cite the algorithm.
//
//   origins.Add({.file = file, .links = {{conjunct, statement}}});
//   Span cited = origins.Cite(span);
//
// A translation stands in the user's file, or is inserted into the text that was read from it. The spans of syntax
// trees count inserted lines. The spans that this class returns do not: they are for people, never for
// SourceMap::TextOf.
#pragma once

#include <cstdint>
#include <vector>

#include "tla/source/span.h"

namespace kelpie::tla {

class Origins {
 public:
  struct Link {
    Span translated;
    Span origin;
  };
  struct Translation {
    FileId file;
    std::vector<Link> links;  // of those that begin or end together, the first counts
    std::uint32_t first_inserted_line = 0;
    std::uint32_t inserted_line_count = 0;  // 0: the translation stands in the file
  };

  // Requires: at most one for each file.
  void Add(Translation translation);

  // The part of the algorithm for a span in a translation; else the span's position in the user's file. O(log links).
  [[nodiscard]] Span Cite(const Span& span) const;
  // As Cite, but a translation that stands in the file is cited itself, as TLC does.
  [[nodiscard]] Span InFile(const Span& span) const;
  // The number that a line of the user's file has after the insertion.
  [[nodiscard]] std::uint32_t LineAsRead(FileId file, std::uint32_t line) const;

 private:
  struct Entry {
    Translation translation;  // its links are sorted by their beginnings
    std::vector<Link> by_end;
  };
  [[nodiscard]] const Entry* Find(FileId file) const;

  std::vector<Entry> entries_;
};

}  // namespace kelpie::tla
