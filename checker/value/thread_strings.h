// Lets one of several threads free its strings after use, as CountedStrings (symbol.h) lets a sole thread.
//
//   const ThreadStrings strings;      // before the thread has any value
//
// Requires: the thread shares no value with another one, and all its values are gone before this object is.
#pragma once

#include <cstdint>
#include <memory>

namespace kelpie::eval {

class ThreadStrings {
 public:
  struct Table;
  static constexpr std::uint32_t kKeptCount = 2'048;  // as in CountedStrings; a small table stays in the cache

  ThreadStrings();
  ~ThreadStrings();
  ThreadStrings(const ThreadStrings&) = delete;
  ThreadStrings& operator=(const ThreadStrings&) = delete;

 private:
  std::unique_ptr<Table> table_;
};

}  // namespace kelpie::eval
