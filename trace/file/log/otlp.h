// Splits a batch of OpenTelemetry's JSON encoding (OTLP) into its log records or spans. Private to this library.
//
//   OtlpBatch batch;
//   if (batch.Open(json, 200, failure)) while (batch.has_more()) batch.Take(translation);
//
// A batch groups its log records by process and logger. They are merged by time, and each list keeps its order.
// Memory: the positions of one batch's records. A record is converted when it is taken.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/file/json_cursor.h"
#include "trace/file/log/record.h"

namespace kelpie::trace::file {

// Whether the text begins with an object whose first key is that of a batch.
[[nodiscard]] bool BeginsOtlpBatch(std::string_view text);
// Whether the key holds the resources of a batch, in the JSON encoding or under its name in protobuf.
[[nodiscard]] bool IsOtlpKey(std::string_view key);

class OtlpBatch {
 public:
  struct Taken {
    std::size_t position = 0;      // about where the record begins
    std::uint64_t line_count = 0;  // line feeds before it
    std::size_t size_bytes = 0;
    RecordSource source;
  };

  // Each record also gets the batch's own key, with that record alone. `repeats_context`: and its resource and scope.
  explicit OtlpBatch(bool repeats_context = true) : repeats_context_(repeats_context) {}

  // `json` must stay valid while the batch has records. A batch of metrics has none.
  [[nodiscard]] bool Open(std::string_view json, int depth_max, JsonFailure& failure);
  [[nodiscard]] bool has_more() const { return next_ < entries_.size(); }
  // Adds the fields of the next record to `out`. Requires: has_more().
  Taken Take(Translation& out);

  // The rest is known after Open.
  [[nodiscard]] std::size_t framing_bytes() const { return framing_bytes_; }
  [[nodiscard]] std::size_t unread_bytes() const { return unread_bytes_; }
  // The first key that the encoding does not have and that might hold records; empty if there is none.
  [[nodiscard]] const std::string& unread_key() const { return unread_key_; }
  [[nodiscard]] bool is_reordered() const { return is_reordered_; }
  // Some lists have times, and another has none.
  [[nodiscard]] bool lacks_times() const { return lacks_times_; }

 private:
  struct Entry {
    std::size_t signal = 0;  // logs or spans
    std::size_t list = 0;
    std::string_view resource;
    std::string_view scope;
    std::string_view record;
    Taken place;
    std::int64_t time = 0;  // the greatest in its list so far
    bool is_tied = false;
  };
  // A resource or a scope, which is converted once for all its records.
  struct Context {
    LogField field;                // without a key
    std::optional<Value> written;  // before the conversion
    std::vector<std::string> ambiguous;
    std::size_t hash = 0;
  };

  bool Split(std::string_view json, JsonFailure& failure);
  // Level 0 is a list of resources, level 1 of their scopes, and level 2 of the records.
  void ReadList(JsonCursor& cursor, std::size_t signal, std::size_t level);
  std::string_view SkipValue(JsonCursor& cursor) const;
  void SkipUnknown(JsonCursor& cursor, std::string key);
  void Locate(std::size_t size_bytes);
  void MergeByTime();
  [[nodiscard]] const Context& ContextOf(std::string_view json);
  // The batch's own key, with only this record in it.
  void AddOriginal(const Entry& entry, Value record, Translation& out);

  bool repeats_context_;
  std::string_view json_;
  std::string repaired_;
  int depth_max_ = 0;  // of values
  std::vector<Entry> entries_;
  std::map<const char*, Context> contexts_;
  std::size_t next_ = 0;
  std::size_t list_count_ = 0;
  std::size_t framing_bytes_ = 0;
  std::size_t unread_bytes_ = 0;
  std::string unread_key_;
  bool is_reordered_ = false;
  bool lacks_times_ = false;
};

}  // namespace kelpie::trace::file
