#include "impl/node/client_replay.h"

#include <limits>
#include <utility>

namespace kelpie::node {

std::string ClientReplay::ReplayUntil(std::int64_t time_ns) {
  for (;; next_.reset()) {
    if (!next_) {
      auto record = reader_.Next();
      if (!record) return record.error();
      next_ = std::move(*record);
    }
    if (!next_ || next_->time_ns > time_ns) return "";
    if (std::holds_alternative<wire::ClientStart>(next_->body)) continue;
    const auto* fact = std::get_if<wire::ClientFact>(&next_->body);
    if (fact == nullptr) return "the file of the clients has a record of a node";
    if (set_time_) set_time_(next_->time_ns);
    if (std::string problem = emitter_.Add(*fact); !problem.empty()) return problem;
  }
}

std::string ClientReplay::Finish() {
  std::string problem = ReplayUntil(std::numeric_limits<std::int64_t>::max());
  if (problem.empty()) emitter_.End();
  return problem;
}

}  // namespace kelpie::node
