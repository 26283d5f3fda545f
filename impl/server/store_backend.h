// A store that a node reaches without going through another node.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

#include "impl/wire/envelope.h"

namespace kelpie::server {

struct StoreRequest {
  wire::Body body;                              // a transaction or a read
  std::function<void(wire::Body reply)> reply;  // called by a thread of the backend, at most once
};

// A thread of the backend calls it when the backend cannot go on.
using StoreFailureHandler = std::function<void(const std::string& problem)>;

class StoreBackend {
 public:
  virtual ~StoreBackend() = default;
  // From any thread. The request is lost if too many wait.
  virtual void Submit(StoreRequest request, std::size_t size_bytes) = 0;
  // From any thread. This commit has happened, and no reply so far has shown a later one.
  [[nodiscard]] virtual std::uint64_t seen_version() const = 0;
  // Returns once no callback runs or will run.
  virtual void Stop() = 0;
};

}  // namespace kelpie::server
