// Reads the pairs key=value of a line of text or logfmt. Private to this library.
//
//   LinePairs pairs("INFO lock (who=a) ttl=5", {});
//   pairs.AddTo(fields, 200, ambiguous);      // who: "a", ttl: 5
//
// Cost: linear.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/log/field_list.h"

namespace kelpie::trace::file {

// A JSON object or EDN map in a line. The end is exclusive.
struct ObjectSpan {
  std::size_t begin = 0;
  std::size_t end = 0;
};

// Whether the first word of the line is a pair.
[[nodiscard]] bool IsLogfmt(std::string_view line);

class LinePairs {
 public:
  struct Word {
    std::size_t begin = 0;
    std::size_t end = 0;
    std::string_view key;  // empty: the word is no pair
    std::string_view value;
    bool is_closed = true;  // false: the closing quote is missing
    bool has_object = false;
  };

  // Blanks and quotes inside `objects`, which are in the order of the line, end no word.
  LinePairs(std::string_view line, std::vector<ObjectSpan> objects);

  [[nodiscard]] const std::vector<Word>& words() const { return words_; }
  // The pair that contains the byte; null if there is none.
  [[nodiscard]] const Word* PairAt(std::size_t position) const;
  // The pair whose closing quote is missing; null if there is none.
  [[nodiscard]] const Word* unclosed() const {
    return words_.empty() || words_.back().is_closed ? nullptr : &words_.back();
  }
  // In logfmt a key without a value is true. In text the last of the pairs that end the line outranks the others.
  void AddTo(FieldList& fields, int depth_max, std::vector<std::string>& ambiguous) const;

 private:
  Word ReadWord();
  void ReadValue(Word& word);
  void DropSeparators();
  // Moves past one byte, or past the object that begins there.
  void Step(Word& word);
  // Moves to the next object, blank, bracket or end of a prefix. False: the word has ended.
  bool SkipOrdinary();

  std::string_view line_;
  std::vector<ObjectSpan> objects_;
  bool is_logfmt_;
  std::size_t at_ = 0;
  std::size_t next_object_ = 0;
  std::size_t open_brackets_ = 0;  // of the text around the pairs
  std::vector<Word> words_;
};

}  // namespace kelpie::trace::file
