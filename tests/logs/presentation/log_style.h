// One way to write records into a file: a notation, a collector around it, noise, an encoding and a compression.
//
//   const LogStyle style = LogStyle::Pick(choices);
//   dir.Write("app" + style.extension(), style.Write(records, choices));
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/support/chance.h"

namespace kelpie::test {

struct LogRecord {
  struct Field {
    std::string name;
    std::string json;  // a string without escapes, a number, an array or an object
  };
  std::vector<Field> fields;  // all records of a table have the same names
  std::string node;           // these two are for prefixes and collectors
  std::int64_t time_ms = 0;
  bool is_stamped_early = false;  // before the record that it follows
};

// "2026-03-01T00:00:01.000Z". Requires: the time is within a day.
[[nodiscard]] std::string IsoTime(std::int64_t time_ms);

struct LogStyle {
  // The first six have one record in each line, and a collector may wrap them.
  std::string notation = "json";  // json, logfmt, text, grepped, prefixed, edn, array, indented, csv, tsv
  std::string collector;          // docker, cri, journal, export, otlp; empty: none
  std::string encoding;           // crlf, bom, utf16, utf16be; empty: UTF-8 with line feeds
  std::string compression;        // gzip, zstd; empty: none
  bool has_noise = false;         // stack traces and blank lines

  [[nodiscard]] static LogStyle Pick(Choices& choices);
  // JSON lines and nothing else, as Kelpie's own traces are.
  [[nodiscard]] static LogStyle PickForTrace(Choices& choices);

  [[nodiscard]] bool has_lines() const;
  [[nodiscard]] std::string extension() const;
  [[nodiscard]] std::string Describe() const;
  [[nodiscard]] std::string Write(const std::vector<LogRecord>& records, Choices& choices) const;
};

}  // namespace kelpie::test
