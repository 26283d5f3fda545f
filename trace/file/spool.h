// Keeps what one pass over a trace has computed, so that later passes can replay it.
//
//   Tape tape(std::make_shared<Spool>(1 << 20));
//   tape.Append(event, line_number);
//   if (tape.Flush()) for (TapeReader reader(tape); *reader.Next();) reader.Read(event, line_number);
//
// A spool holds its first bytes in memory and the others in a temporary file that has no name. A tape is broken if
// that file cannot be written or would pass 1 GiB; its owner then computes the entries again. Entries have no types, so
// they are read as they were appended. Threads: several may share a spool, and read a tape to which none appends.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <protozero/varint.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "trace/file/descriptor.h"
#include "trace/value/event.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

class Spool {
 public:
  struct Block {
    std::uint64_t offset = 0;
    std::size_t size = 0;
    bool is_in_file = false;
  };

  explicit Spool(std::size_t memory_bytes) : memory_bytes_(memory_bytes) {}
  Spool(const Spool&) = delete;
  Spool& operator=(const Spool&) = delete;

  [[nodiscard]] std::optional<Block> Put(std::string_view bytes);
  [[nodiscard]] bool Get(const Block& block, std::string& bytes);

 private:
  std::size_t memory_bytes_;
  std::mutex mutex_;
  std::string memory_;
  Descriptor descriptor_{-1};
  std::uint64_t file_bytes_ = 0;
};

class Tape {
 public:
  explicit Tape(std::shared_ptr<Spool> spool) : spool_(std::move(spool)) {}

  // Takes integers, enumerations, strings and events.
  template <typename... Parts>
  void Append(const Parts&... parts) {
    constexpr std::size_t kBlockBytes = 32U << 10U;
    if (is_broken_) return;
    (Put(parts), ...);
    if (open_size_ >= kBlockBytes) Seal();
  }
  // Lets new readers see all entries. False: the tape is broken.
  [[nodiscard]] bool Flush();

 private:
  friend class TapeReader;
  struct Encoder;

  void Seal();
  void Put(std::uint64_t number) {
    if (open_size_ + protozero::max_varint_length > open_.size()) Grow(protozero::max_varint_length);
    open_size_ += protozero::add_varint_to_buffer(&open_[open_size_], number);
  }
  void Grow(std::size_t size);
  void Put(std::string_view text);
  void Put(const Event& event);
  template <typename Enum>
  requires std::is_enum_v<Enum>
  void Put(Enum value) { Put(static_cast<std::uint64_t>(value)); }

  std::shared_ptr<Spool> spool_;
  std::vector<Spool::Block> blocks_;  // each has whole entries
  std::string open_;                  // its first `open_size_` bytes begin the next block
  std::size_t open_size_ = 0;
  bool is_broken_ = false;
};

class TapeReader {
 public:
  // `tape` outlives the reader.
  explicit TapeReader(const Tape& tape) : tape_(tape) {}

  // Whether another entry follows.
  [[nodiscard]] Result<bool> Next();
  // Overwrites the parts, and uses their memory again. Requires: Next was true.
  template <typename... Parts>
  void Read(Parts&... parts) {
    (Get(parts), ...);
  }

 private:
  struct Decoder;

  [[nodiscard]] std::uint64_t Number();
  [[nodiscard]] std::string_view Text();
  void Get(std::string& text) { RefillText(text, Text()); }
  void Get(std::string_view& text) { text = Text(); }  // valid until Next
  void Get(Event& event);
  template <typename Scalar>
  requires std::is_scalar_v<Scalar>
  void Get(Scalar& value) { value = static_cast<Scalar>(Number()); }

  const Tape& tape_;
  std::size_t next_block_ = 0;
  std::string block_;
  std::size_t at_ = 0;
};

}  // namespace kelpie::trace::file
