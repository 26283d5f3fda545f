// A node's log: one JSON object for each line.
//
//   log.Write("listening", {{"address", address}});   // {"time":"...Z","event":"listening","address":"..."}
//
// Any thread may write.
#pragma once

#include <initializer_list>
#include <iosfwd>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

namespace kelpie::server {

class EventLog {
 public:
  // Requires: the stream outlives the log.
  explicit EventLog(std::ostream& out) : out_(out) {}

  void Write(std::string_view event, std::initializer_list<std::pair<std::string_view, std::string>> fields = {});

 private:
  std::mutex mutex_;
  std::ostream& out_;
};

}  // namespace kelpie::server
