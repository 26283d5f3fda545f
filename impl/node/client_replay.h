// The file of a test's clients, replayed beside the records of the nodes or alone.
//
//   ClientReplay clients(bytes, writer, set_time);
//   problem = clients.ReplayUntil(record.time_ns);   // before each record of a node
//   problem = clients.Finish();
//
// KelpieClients needs only the order of this file. Times merely put its events near those of the nodes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "impl/node/client_emit.h"
#include "impl/wire/record.h"

namespace kelpie::node {

class ClientReplay {
 public:
  // It is told the time of each record, before the record's event is written. May be empty.
  using SetTime = std::function<void(std::int64_t time_ns)>;

  // Requires: the bytes and the writer outlive the replay. Without bytes it writes nothing.
  ClientReplay(std::string_view bytes, EventWriter& writer, SetTime set_time)
      : reader_(bytes), emitter_(writer), set_time_(std::move(set_time)) {}

  // Each returns what is wrong with a record, or an empty string.
  [[nodiscard]] std::string ReplayUntil(std::int64_t time_ns);
  [[nodiscard]] std::string Finish();

 private:
  wire::RecordReader reader_;
  std::optional<wire::Record> next_;
  ClientEmitter emitter_;
  SetTime set_time_;
};

}  // namespace kelpie::node
