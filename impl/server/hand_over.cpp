#include "impl/server/hand_over.h"

#include <utility>

#include "impl/server/posix.h"

namespace kelpie::server {

// A leaving node starts tools for the length of one timeout, and the last of them may take another.
HandOver::HandOver(const NodeConfig& config, NodeLoop& loop, EventLog& log)
    : loop_(loop), log_(log), deadline_ms_(NowMs() + 2 * (config.ttl_ms + config.tool_timeout_ms)) {
  log_.Write("handing_over");
  loop_.PostAlways([this] {
    loop_.node().HandOver();
    has_begun_ = true;
  });
}

bool HandOver::HasEnded() {
  if (has_ended_ || !has_begun_) return has_ended_;
  switch (loop_.node().AskDeparture()) {
    case machines::Departure::kDone:
      log_.Write("handed_over");
      has_ended_ = true;
      break;
    case machines::Departure::kLastMember: GiveUp("no other member is active"); break;
    case machines::Departure::kNotServing: GiveUp("the node is not an active member with a live session"); break;
    case machines::Departure::kUnderWay:
      if (NowMs() > deadline_ms_) GiveUp("it took longer than twice the sum of --ttl-ms and --tool-timeout-ms");
      break;
  }
  return has_ended_;
}

void HandOver::GiveUp(const std::string& reason) {
  if (!std::exchange(has_ended_, true)) log_.Write("not_handed_over", {{"reason", reason}});
}

}  // namespace kelpie::server
