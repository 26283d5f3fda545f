// Owns a file descriptor, so that its holder needs no destructor and no move operations.
//
//   const Descriptor file(open(path.c_str(), O_RDONLY));
//   if (file.get() < 0) ...
#pragma once

#include <unistd.h>

#include <utility>

namespace kelpie::trace::file {

class Descriptor {
 public:
  explicit Descriptor(int value) : value_(value) {}
  Descriptor(Descriptor&& other) noexcept : value_(std::exchange(other.value_, -1)) {}
  Descriptor& operator=(Descriptor other) noexcept {
    std::swap(value_, other.value_);
    return *this;
  }
  ~Descriptor() { Close(); }

  [[nodiscard]] int get() const { return value_; }  // negative: none is open
  // False: errno has the reason.
  bool Close() { return value_ < 0 || close(std::exchange(value_, -1)) == 0; }

 private:
  int value_;
};

}  // namespace kelpie::trace::file
