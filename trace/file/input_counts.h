// What a reader made of the bytes of a trace file, or of all parts of a rotated log.
//
//   const InputCounts counts = reader.counts();
//   if (counts.skipped_bytes > 0) ...
//
// Bytes count in the unpacked content, and in the UTF-8 form of UTF-16. The input counts `bytes`, and the reader of
// the format counts the four classes. Invariant: they add up at the end of a file, or the reader gives an error.
#pragma once

#include <cstdint>

namespace kelpie::trace::file {

struct InputCounts {
  std::uint64_t bytes = 0;          // that the input has delivered; before the end this includes the read-ahead
  std::uint64_t record_bytes = 0;   // of what became events; an ITF file or a counterexample of TLC counts whole
  std::uint64_t blank_bytes = 0;    // empty lines, and white space between records
  std::uint64_t framing_bytes = 0;  // headers, line ends, brackets, byte order marks, the wrappers of batches
  std::uint64_t skipped_bytes = 0;  // damage, a cut-off end, skipped text, unread parts, and what a seek passed
  std::uint64_t records = 0;        // events that were given out

  [[nodiscard]] std::uint64_t classified_bytes() const {
    return record_bytes + blank_bytes + framing_bytes + skipped_bytes;
  }

  InputCounts& operator+=(const InputCounts& other) {
    bytes += other.bytes;
    record_bytes += other.record_bytes;
    blank_bytes += other.blank_bytes;
    framing_bytes += other.framing_bytes;
    skipped_bytes += other.skipped_bytes;
    records += other.records;
    return *this;
  }
  friend bool operator==(const InputCounts&, const InputCounts&) = default;
};

// One of the four classes, such as &InputCounts::blank_bytes.
using ByteClass = std::uint64_t InputCounts::*;

}  // namespace kelpie::trace::file
