#include "trace/file/spool.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <concepts>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <tuple>

namespace kelpie::trace::file {

namespace {

// The bindings stop compiling when a struct gains a member, so that none is lost.
template <typename T>
auto TiedMembers(T& x) {
  using Plain = std::remove_const_t<T>;
  if constexpr (std::same_as<Plain, Event>) {
    auto& [a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p] = x;
    return std::tie(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p);
  } else if constexpr (std::same_as<Plain, LogLine>) {
    auto& [a, b, c, d, e, f, g, h, i, j, k] = x;
    return std::tie(a, b, c, d, e, f, g, h, i, j, k);
  } else if constexpr (std::same_as<Plain, Claim>) {
    auto& [a, b, c, d, e, f, g] = x;
    return std::tie(a, b, c, d, e, f, g);
  } else if constexpr (std::same_as<Plain, EventId> || std::same_as<Plain, Update>) {
    auto& [a, b, c] = x;
    return std::tie(a, b, c);
  } else {
    auto& [a, b] = x;
    return std::tie(a, b);
  }
}

int OpenNamelessFile() {
  std::error_code error;
  std::string path = (std::filesystem::temp_directory_path(error) / "kelpie-spool-XXXXXX").string();
  const int descriptor = error ? -1 : ::mkostemp(path.data(), O_CLOEXEC);
  if (descriptor >= 0) ::unlink(path.c_str());
  return descriptor;
}

}  // namespace

std::optional<Spool::Block> Spool::Put(std::string_view bytes) {
  constexpr std::uint64_t kFileBytesMax = 1ULL << 30U;
  const std::scoped_lock lock(mutex_);
  if (memory_.size() + bytes.size() <= memory_bytes_) {
    memory_.reserve(std::min<std::size_t>(memory_bytes_, 1U << 20U));
    memory_ += bytes;
    return Block{memory_.size() - bytes.size(), bytes.size(), false};
  }
  if (descriptor_.get() < 0) descriptor_ = Descriptor(OpenNamelessFile());
  if (descriptor_.get() < 0 || file_bytes_ + bytes.size() > kFileBytesMax ||
      ::pwrite(descriptor_.get(), bytes.data(), bytes.size(), static_cast<off_t>(file_bytes_)) != std::ssize(bytes))
    return std::nullopt;
  return Block{std::exchange(file_bytes_, file_bytes_ + bytes.size()), bytes.size(), true};
}

bool Spool::Get(const Block& block, std::string& bytes) {
  const std::scoped_lock lock(mutex_);
  if (!block.is_in_file) {
    bytes.assign(memory_, block.offset, block.size);
    return true;
  }
  bytes.resize(block.size);
  return ::pread(descriptor_.get(), bytes.data(), block.size, static_cast<off_t>(block.offset)) == std::ssize(bytes);
}

struct Tape::Encoder {
  Tape& tape;

  template <typename T>
  void operator()(const T& x) {
    if constexpr (std::is_scalar_v<T>) {
      tape.Put(static_cast<std::uint64_t>(x));
    } else if constexpr (std::same_as<T, std::string>) {
      tape.Put(std::string_view(x));
    } else if constexpr (requires { *x; }) {
      (*this)(static_cast<bool>(x));
      if (x) (*this)(*x);
    } else if constexpr (requires { x.size(); }) {
      (*this)(x.size());
      for (const auto& item : x) (*this)(item);
    } else {
      std::apply([&](const auto&... member) { ((*this)(member), ...); }, TiedMembers(x));
    }
  }

  void operator()(const Value& value) {
    (*this)(value.kind());
    switch (value.kind()) {
      case ValueKind::kBool:
      case ValueKind::kInt: return (*this)(value.as_int());
      case ValueKind::kString: (*this)(value.is_whole_float()); [[fallthrough]];
      case ValueKind::kBigInt:
      case ValueKind::kModelValue: return (*this)(value.text());
      case ValueKind::kSequence:
      case ValueKind::kSet: return (*this)(value.elements());
      case ValueKind::kRecord: return (*this)(value.fields());
      case ValueKind::kMap: return (*this)(value.entries());
      case ValueKind::kUnknown: return;
    }
  }
};

void Tape::Grow(std::size_t size) { open_.resize(2 * (open_size_ + size)); }

void Tape::Put(std::string_view text) {
  Put(text.size());
  if (text.empty()) return;
  if (open_size_ + text.size() > open_.size()) Grow(text.size());
  open_size_ += text.copy(&open_[open_size_], text.size());
}

void Tape::Put(const Event& event) { Encoder{*this}(event); }

void Tape::Seal() {
  const std::optional<Spool::Block> block = spool_->Put({open_.data(), std::exchange(open_size_, 0)});
  if (block) blocks_.push_back(*block);
  is_broken_ = !block;
}

bool Tape::Flush() {
  if (open_size_ > 0) Seal();
  std::string().swap(open_);
  return !is_broken_;
}

struct TapeReader::Decoder {
  TapeReader& reader;

  template <typename T>
  void operator()(T& x) {
    if constexpr (std::is_scalar_v<T> || std::same_as<T, std::string>) {
      reader.Get(x);
    } else {
      std::apply([&](auto&... member) { ((*this)(member), ...); }, TiedMembers(x));
    }
  }

  template <typename T>
  void operator()(std::optional<T>& x) {
    x.reset();
    if (reader.Number() != 0) (*this)(x.emplace());
  }

  template <typename T>
  void operator()(std::vector<T>& x) {
    x.resize(reader.Number());
    for (T& item : x) (*this)(item);
  }

  template <typename T>
  void operator()(std::map<std::string, T>& x) {
    if (!x.empty()) x.clear();
    for (std::uint64_t count = reader.Number(); count > 0; --count) (*this)(x[std::string(reader.Text())]);
  }

  void operator()(std::shared_ptr<const LogLine>& x) {
    const std::shared_ptr<LogLine> log = reader.Number() != 0 ? std::make_shared<LogLine>() : nullptr;
    if (log) (*this)(*log);
    x = log;
  }

  void operator()(Value& value) {
    switch (const auto kind = static_cast<ValueKind>(reader.Number())) {
      case ValueKind::kBool: return value.AssignBool(reader.Number() != 0);
      case ValueKind::kInt: return value.AssignInt(static_cast<std::int64_t>(reader.Number()));
      case ValueKind::kBigInt: value = Value::BigInt(std::string(reader.Text())); return;
      case ValueKind::kString:
        if (reader.Number() != 0) return value.AssignWholeFloat(reader.Text());
        [[fallthrough]];
      case ValueKind::kModelValue: return value.AssignText(kind, reader.Text());
      case ValueKind::kSequence:
      case ValueKind::kSet: return (*this)(value.AssignElements(kind));
      case ValueKind::kRecord: return (*this)(value.AssignFields());
      case ValueKind::kMap: return (*this)(value.AssignEntries());
      case ValueKind::kUnknown: return value.AssignUnknown();
    }
  }
};

Result<bool> TapeReader::Next() {
  if (at_ < block_.size()) return true;
  if (next_block_ == tape_.blocks_.size()) return false;
  at_ = 0;
  if (tape_.spool_->Get(tape_.blocks_[next_block_++], block_)) return true;
  return Error{.kind = ErrorKind::kCannotRead,
               .message = "the temporary file that holds the lines of the log cannot be read",
               .hint = "set TMPDIR to a folder on another disk"};
}

// The tape has written these bytes, so they need no check of bounds, and protozero's decoder is slower (README.md).
std::uint64_t TapeReader::Number() {
  std::uint64_t number = 0;
  for (unsigned shift = 0;; shift += 7) {
    const auto byte = static_cast<unsigned char>(block_[at_++]);
    number |= std::uint64_t{byte & 0x7FU} << shift;
    if (byte < 0x80U) return number;
  }
}

std::string_view TapeReader::Text() {
  const std::size_t size = Number();
  return std::string_view(block_).substr(std::exchange(at_, at_ + size), size);
}

void TapeReader::Get(Event& event) { Decoder{*this}(event); }

}  // namespace kelpie::trace::file
