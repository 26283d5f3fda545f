// The encoding of checkpoints: numbers, texts and TLA+ values as a stream of bytes.
//
//   ValueWriter out([&](std::string_view bytes) { file += bytes; });
//   out.Value(value);  out.Flush();
//   eval::Value same = ValueReader(file).Value();
//
// Numbers are LEB128. A string or collection is written once; later occurrences of the same object are its number. So
// the stream is about as large as the store of states.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::explore {

// Thrown by the two classes below, and caught by the code that started the reading or writing.
struct BadCheckpoint {
  std::string reason;
};

class ValueWriter {
 public:
  explicit ValueWriter(std::function<void(std::string_view)> sink) : sink_(std::move(sink)) {}

  void Number(std::uint64_t number);
  void Text(std::string_view text);
  // Throws BadCheckpoint for a set or function that is given by a rule.
  void Value(const eval::Value& value);
  void State(const eval::State& state);
  void Flush();

 private:
  std::function<void(std::string_view)> sink_;
  std::string buffer_;
  std::unordered_map<std::uint64_t, std::uint64_t> name_numbers_;    // by Value::ScalarBits
  std::unordered_map<std::uint64_t, std::uint64_t> object_numbers_;  // by Value::Identity
  std::vector<eval::Value> numbered_;                                // keeps the identities from being used again
};

// Each function throws BadCheckpoint if the bytes end or are not what a ValueWriter writes.
class ValueReader {
 public:
  explicit ValueReader(std::string_view bytes) : rest_(bytes) {}

  [[nodiscard]] std::uint64_t Number();
  [[nodiscard]] std::uint32_t Below(std::uint64_t end);
  // A number of items that follow, each of at least one byte.
  [[nodiscard]] std::size_t Count();
  [[nodiscard]] std::string Text();
  [[nodiscard]] eval::Value Value() { return ValueAt(0); }
  [[nodiscard]] eval::State State(std::size_t variable_count);
  [[nodiscard]] std::string_view rest() const { return rest_; }

 private:
  eval::Value ValueAt(std::size_t depth);
  eval::Value Collection(eval::ValueKind kind, std::size_t depth);

  std::string_view rest_;
  std::vector<eval::Value> numbered_;
};

}  // namespace kelpie::explore
