#include "checker/report/order.h"

namespace kelpie::report {

std::string OrderLine(const CheckCase& c, const refine::OrderedEvent& one) {
  static constexpr const char* kKinds[] = {"event", "effect", "lost"};
  const Json line = {{"spec", c.result.spec},
                     {"trace", c.trace},
                     {"index", one.event.index},
                     {"node", one.event.id.node},
                     {"incarnation", one.event.id.incarnation},
                     {"seq", one.event.id.seq},
                     {"kind", kKinds[static_cast<std::size_t>(one.kind)]},
                     {"action", one.event.action.empty() ? Json(nullptr) : Json(one.event.action)}};
  return line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace kelpie::report
