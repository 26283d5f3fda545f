// The loop of an adapter for `kelpie drive`, with a thread for each client of a round. It needs C++20 and
// nlohmann/json.
//
//   kelpie_drive::Serve(R"({"inputs": {"Put": ["v"]}, "probes": ["Put"], "clients": 3})", apply);
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <functional>
#include <iostream>
#include <latch>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <string>
#include <thread>
#include <utility>

namespace kelpie_drive {

using Json = nlohmann::json;
// Returns an answer, or null for {}. `name` is an action, "observe", or "init", whose `args` are the constants and the
// chosen variables. "init" must also end the calls that still block, and so must the code that follows Serve.
using Apply = std::function<Json(const std::string& name, const Json& args, std::size_t client)>;
// Whether nothing more happens without an input.
using IsIdle = std::function<bool(std::size_t open_calls)>;

// The thread of a call that blocks keeps its run alive.
class Run : public std::enable_shared_from_this<Run> {
 public:
  explicit Run(std::shared_ptr<const Apply> apply) : apply_(std::move(apply)) {}

  Json Round(const Json& request) {
    const Json& clients = request.at("clients");
    const auto barrier = std::make_shared<std::latch>(clients.size());
    std::unique_lock lock(mutex_);
    for (std::size_t client = 0; client < clients.size(); ++client) {
      open_calls_ += clients[client].size();
      std::thread(&Run::MakeCalls, shared_from_this(), client, clients[client], barrier).detach();
    }
    changed_.wait_for(lock, std::chrono::milliseconds(request.value("wait_ms", 0)),
                      [this] { return open_calls_ == 0; });
    return {{"history", std::exchange(history_, Json::array())}};
  }

  bool IsQuiet(const IsIdle& is_idle) {
    const std::lock_guard lock(mutex_);
    return is_idle && history_.empty() && is_idle(open_calls_);
  }

 private:
  void MakeCalls(std::size_t client, const Json& calls, const std::shared_ptr<std::latch>& barrier) {
    barrier->arrive_and_wait();
    for (const Json& call : calls) {
      std::unique_lock lock(mutex_);
      history_.push_back({{"kind", "call"}, {"operation", call.at("operation")}});
      lock.unlock();
      Json answer = (*apply_)(call.at("action"), call.at("args"), client);
      answer.update({{"kind", "return"}, {"operation", call.at("operation")}});
      lock.lock();
      history_.push_back(std::move(answer));
      if (--open_calls_ == 0) changed_.notify_one();
    }
  }

  std::shared_ptr<const Apply> apply_;
  std::mutex mutex_;
  std::condition_variable changed_;
  Json history_ = Json::array();
  std::size_t open_calls_ = 0;
};

// Returns at the end of the input.
inline void Serve(const std::string& hello, Apply apply, const IsIdle& is_idle = nullptr) {
  const auto write = [](const Json& line) { std::cout << (line.is_null() ? "{}" : line.dump()) + "\n" << std::flush; };
  Json first = Json::parse(hello);
  first["format"] = "kelpie.drive/1.1";
  write(first);
  const auto shared_apply = std::make_shared<const Apply>(std::move(apply));
  std::shared_ptr<Run> run;
  for (std::string line; std::getline(std::cin, line);) {
    Json request = Json::parse(line);
    const std::string kind = request.value("kind", "");
    if (kind == "init") {
      run = std::make_shared<Run>(shared_apply);
      request["args"] = request.at("constants");
      request["args"].update(request.value("state", Json::object()));
    }
    Json answer =
        kind == "round" ? run->Round(request) : (*shared_apply)(request.value("action", kind), request["args"], 0);
    if (run->IsQuiet(is_idle)) answer["idle"] = true;
    write(answer);
  }
}

}  // namespace kelpie_drive
