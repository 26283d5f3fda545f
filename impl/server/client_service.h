// The unary gRPC service of node_service.proto.
//
//   ClientService service(types, tls);
//   rpc::Transport transport({.unary = service.Methods()});
//   service.Start(own_address, submit);
//
// A call goes straight to the node. A status is read as `kelpie status` reads it, on a thread of the service.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "impl/actors/registry.h"
#include "impl/machines/node/node_types.h"
#include "impl/rpc/transport.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {

class ClientService {
 public:
  // Passes a call to the node. It must not block, and may drop `done`.
  using Submit = std::function<void(machines::ClientCall call, machines::CallDone done, std::size_t size_bytes)>;

  // Requires: the types outlive the service.
  ClientService(const actors::Registry& types, std::optional<rpc::Tls> tls) : types_(types), tls_(std::move(tls)) {}
  ~ClientService();

  // Requires: the service outlives the transport that gets them.
  [[nodiscard]] rpc::UnaryMethods Methods();
  // Until then every request fails with UNAVAILABLE. `address` is where clients reach this node.
  void Start(const std::string& address, Submit submit);

 private:
  struct StatusJob {
    std::vector<std::string> actors;
    std::int64_t deadline_ms = 0;
    rpc::UnaryAnswer answer;
  };

  void Call(const std::string& bytes, const rpc::UnaryAnswer& answer);
  void Status(const std::string& bytes, const rpc::UnaryAnswer& answer);
  void ReadStatuses(const std::string& address);

  const actors::Registry& types_;
  std::optional<rpc::Tls> tls_;
  Submit submit_;
  std::atomic<bool> is_running_ = false;      // submit_ is set
  WorkQueue<std::optional<StatusJob>> jobs_;  // none: wakes the thread
  std::thread thread_;
};

}  // namespace kelpie::server
