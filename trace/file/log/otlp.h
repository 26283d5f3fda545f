// Splits a batch of OpenTelemetry's JSON encoding (OTLP) into its log records or spans. Private to this library.
//
//   OtlpBatch batch;
//   if (batch.Open(json, 200, failure)) while (batch.has_more()) batch.Take(translation);
//
// Memory: the positions of one batch's records. A record is converted when it is taken.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/json_cursor.h"
#include "trace/file/log/record.h"

namespace kelpie::trace::file {

// Whether the text begins with an object whose first key is that of a batch.
[[nodiscard]] bool BeginsOtlpBatch(std::string_view text);

class OtlpBatch {
 public:
  // `json` must stay valid while the batch has records. A batch of metrics has none.
  [[nodiscard]] bool Open(std::string_view json, int depth_max, JsonFailure& failure);
  [[nodiscard]] bool has_more() const { return next_ < entries_.size(); }
  // Adds the fields of the next record to `out`, and returns about where it begins. Requires: has_more().
  std::size_t Take(Translation& out);
  // The bytes of the next record, and those around all records.
  [[nodiscard]] std::size_t next_bytes() const { return entries_[next_].size_bytes; }
  [[nodiscard]] std::size_t framing_bytes() const { return framing_bytes_; }

 private:
  struct Entry {
    std::size_t signal = 0;  // logs or spans
    std::string_view resource;
    std::string_view scope;
    std::string_view record;
    std::size_t size_bytes = 0;
  };

  bool Split(std::string_view json, JsonFailure& failure);
  // Level 0 is a list of resources, level 1 of their scopes, and level 2 of the records.
  void ReadList(JsonCursor& cursor, std::size_t signal, std::size_t level);
  std::string_view SkipValue(JsonCursor& cursor) const;

  std::string_view json_;
  std::string repaired_;
  int depth_max_ = 0;
  std::vector<Entry> entries_;
  std::size_t next_ = 0;
  std::size_t framing_bytes_ = 0;
};

}  // namespace kelpie::trace::file
