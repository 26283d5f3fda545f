#include "impl/server/node_rotation.h"

#include <utility>

#include "impl/env/check.h"

namespace kelpie::server {

NodeRotation::NodeRotation(std::vector<std::string> addresses)
    : addresses_(std::move(addresses)), errors_(addresses_.size()) {
  IMPL_CHECK(!addresses_.empty(), "a client needs an address");
}

RequestResult<wire::Description> NodeRotation::Connect(Client& client, std::int64_t timeout_ms) {
  auto description = client.Connect(current(), timeout_ms);
  errors_[current_] = description ? RequestError() : description.error();
  if (description) {
    last_reached_ = current_;
    return description;
  }
  RequestError all{RequestError::kRejected, ""};
  for (const RequestError& error : errors_) {
    if (error.kind != RequestError::kRejected) all.kind = RequestError::kNotSent;
    if (error.is_certificate_refused) all.is_certificate_refused = true;
    if (!error.message.empty()) all.message.append(all.message.empty() ? "" : "; ").append(error.message);
  }
  return tl::make_unexpected(std::move(all));
}

}  // namespace kelpie::server
