// Bytes of a file or of standard input, read through one buffer.
//
//   Result<Input> input = Input::Open("n1.ktrace", 1 << 18);
//   if (auto more = input->Ensure(16); more.ok() && *more) use(input->data().substr(0, 16));
//   input->Consume(16);
//
// Invariants: data() are the bytes from offset() on; the buffer grows only as far as Ensure
// asks. Views into data() end with the next Ensure. Not for several threads.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/file/decompressor.h"
#include "trace/file/descriptor.h"
#include "trace/file/input_counts.h"
#include "trace/file/log/utf16.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

class FollowedFile;

class Input {
 public:
  using Wait = std::function<bool(const std::string& path)>;  // true: there may be more than the end that was met

  // "-" is standard input. Without `wait` the file ends where it ends. With a Follower it includes its rotations.
  [[nodiscard]] static Result<Input> Open(const std::string& path, std::size_t buffer_bytes, Wait wait = nullptr);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string_view data() const { return {buffer_.data() + begin_, end_ - begin_}; }
  [[nodiscard]] std::uint64_t offset() const { return offset_; }
  [[nodiscard]] bool at_end() const { return ended_; }  // nothing beyond data()

  // Reads until data() has `count` bytes; false when the file ends before. One read at least
  // unless they are there already, so a reader sees a pipe's bytes as they come.
  [[nodiscard]] Result<bool> Ensure(std::size_t count);
  // If the file is gzip or zstd, data() is its content from now on, and offset() counts in that. Content beyond
  // `bytes_max` is kTooLong. Requires: nothing was consumed.
  [[nodiscard]] Status DetectCompression(std::uint64_t bytes_max);
  // The bytes from offset() on are UTF-16. From now on data() is their UTF-8 form, and offset() counts its bytes.
  void DecodeUtf16(bool is_big_endian);
  [[nodiscard]] const std::optional<Utf16Decoder>& utf16() const { return utf16_; }
  [[nodiscard]] bool ends_inside_character() const { return ended_ && utf16_ && utf16_->is_inside_character(); }
  // See ReaderOptions::copy. Requires: nothing was read.
  void CopyTo(std::function<void(std::string_view)> copy) { copy_ = std::move(copy); }
  // Of a followed file or pipe: waits for a moment if no further line is there. False: none has come.
  [[nodiscard]] bool AwaitLine();
  // Nothing will be written behind what is there.
  void StopWaiting() { wait_ = nullptr; }
  // The line ends in the parts of a followed log before the one that holds this offset.
  [[nodiscard]] std::uint64_t LinesBeforePartOf(std::uint64_t offset) const;
  // Size of a file that can be read at any byte; 0 for pipes, standard input and compressed files.
  [[nodiscard]] std::uint64_t SeekableBytes() const;
  // `count` bytes at `offset`, whatever is buffered; false when there are not so many. Requires:
  // offset + count <= SeekableBytes().
  [[nodiscard]] Result<bool> ReadAt(std::uint64_t offset, std::size_t count, std::string& out) const;
  // Goes to a byte; what was buffered is dropped. Requires: as ReadAt.
  [[nodiscard]] Status SeekTo(std::uint64_t offset);

  // Requires: count <= data().size().
  void Consume(std::size_t count) {
    begin_ += count;
    offset_ += count;
  }

  // The input counts the bytes that it delivers. Its reader says what they were.
  void Count(ByteClass byte_class, std::uint64_t count) { counts_.*byte_class += count; }
  void ConsumeAs(ByteClass byte_class, std::size_t count) {
    Count(byte_class, count);
    Consume(count);
  }
  [[nodiscard]] const InputCounts& counts() const { return counts_; }
  // Goes on with the next part of a log, and keeps the counts. Requires: nothing of `next` was read.
  void ContinueWith(Input next) {
    next.counts_ = counts_;
    *this = std::move(next);
  }
  // For a reader that replays what another one has read: the input has no more bytes, and tells of that one's place.
  // An empty path stands for the present one.
  void StandAt(std::string_view path, const InputCounts& counts) {
    if (!path.empty()) path_ = path;
    counts_ = counts;
    begin_ = end_;
    ended_ = true;
  }

 private:
  struct Packed {
    std::unique_ptr<Decompressor> decompressor;
    std::uint64_t bytes_max = 0;
    std::vector<char> buffer;
    std::string_view unread;  // in the buffer
    std::uint64_t unpacked_bytes = 0;
    std::string problem;  // reported after the bytes before it
  };

  struct Followed {
    std::shared_ptr<FollowedFile> file;
    std::uint64_t line_count = 0;
    std::vector<std::pair<std::uint64_t, std::uint64_t>> parts = {};  // the offset of each later one, and the lines before
  };

  // These return 0 at the end of the file only.
  [[nodiscard]] Result<std::size_t> ReadFile(char* out, std::size_t size);
  [[nodiscard]] Result<std::size_t> ReadFollowed(char* out, std::size_t size);
  [[nodiscard]] Result<std::size_t> ReadPacked(char* out, std::size_t size);
  // Waits until a followed pipe has bytes or has ended. Returns how many of `size` to read; 0: it is read no further.
  [[nodiscard]] std::size_t AwaitPipe(std::size_t size);
  [[nodiscard]] std::uint64_t FileBytes() const;
  // Replaces the bytes of the buffer from `from` on by their UTF-8 form.
  void Transcode(std::size_t from);
  [[nodiscard]] Error ReadError(std::uint64_t offset) const;
  [[nodiscard]] Error ShrunkError() const;
  Input(std::string path, int descriptor, std::size_t buffer_bytes, bool is_named, Wait wait)
      : path_(std::move(path)),
        descriptor_(descriptor),
        is_named_(is_named),
        wait_(std::move(wait)),
        buffer_(buffer_bytes) {}

  std::string path_;
  Descriptor descriptor_;
  bool is_named_ = true;  // and so begins at its byte 0
  Wait wait_;
  std::function<void(std::string_view)> copy_;
  std::vector<char> buffer_;
  std::size_t begin_ = 0;
  std::size_t end_ = 0;
  std::uint64_t offset_ = 0;
  std::uint64_t file_offset_ = 0;  // of the next read
  bool ended_ = false;
  std::optional<Utf16Decoder> utf16_;
  std::unique_ptr<Packed> packed_;
  InputCounts counts_;
  std::unique_ptr<Followed> followed_;  // then there is no descriptor
  Wait pipe_wait_;                      // a Follower, in place of wait_
  std::optional<std::uint64_t> pipe_end_;  // the offset at which it was stopped
};

}  // namespace kelpie::trace::file
