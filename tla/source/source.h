// Text with positions, and remarks about it.
//
//   SourceMap sources;
//   FileId file = sources.Add("Counter.tla", text);
//   Place p = sources.PlaceOf(span);              // "Counter.tla", 3, 5, 3, 9
//
// A Span is what every later stage carries; a Place is what people and JSON see.
// Invariant: spans are only meaningful together with the SourceMap that made them.
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tla/source/origins.h"
#include "tla/source/span.h"

namespace kelpie::tla {

// A Span with its file's name written out, as reports and JSON show it.
struct Place {
  std::string file;
  std::uint32_t line = 0;
  std::uint32_t column = 0;
  std::uint32_t end_line = 0;
  std::uint32_t end_column = 0;
};

// Owns the text of every file that a command read. Addresses of texts are stable.
class SourceMap {
 public:
  // Takes a file's whole text. Cost: O(text) for the line index.
  FileId Add(std::string name, std::string text);
  // Gives a file another text. Earlier spans and views of the file lose their meaning.
  void Replace(FileId id, std::string text);

  // The paths at which a module or a model file was looked for, whether or not it was there.
  [[nodiscard]] const std::set<std::string>& searched_paths() const { return searched_paths_; }
  void AddSearchedPath(const std::string& path) { searched_paths_.insert(path); }

  [[nodiscard]] Origins& origins() { return origins_; }
  [[nodiscard]] const Origins& origins() const { return origins_; }

  [[nodiscard]] std::size_t file_count() const { return files_.size(); }
  [[nodiscard]] const std::string& name(FileId file) const;
  [[nodiscard]] std::string_view text(FileId file) const;
  // A line without its end-of-line characters; empty when out of range. `line` is 1-based.
  [[nodiscard]] std::string_view Line(FileId file, std::uint32_t line) const;
  // The line in which PlaceOf(span) begins.
  [[nodiscard]] std::string_view CitedLine(const Span& span) const;
  // For a span in the translation of an algorithm, the place in the algorithm.
  [[nodiscard]] Place PlaceOf(const Span& span) const;
  // The span itself, which counts the lines of an inserted translation.
  [[nodiscard]] Place PlaceAsRead(const Span& span) const;
  // The exact source text of a span, line breaks kept. Empty for unknown spans.
  [[nodiscard]] std::string_view TextOf(const Span& span) const;

 private:
  struct File {
    std::string name;
    std::string text;
    std::vector<std::uint32_t> line_starts;  // byte offset of each line
  };
  std::deque<File> files_;
  std::set<std::string> searched_paths_;
  Origins origins_;
};

// The smallest span that covers both. Requires: same file, or one of them unknown.
[[nodiscard]] Span Cover(const Span& a, const Span& b);

}  // namespace kelpie::tla
