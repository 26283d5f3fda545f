// A world without a schedule of its own: processes, a store, a clock and messages, which move only on request.
//
//   ManualWorld world({"n1", "n2"}, rho_per_thousand, hooks);
//   ManualHost& host = world.Host("n1");
//   host.Start(std::make_unique<node::LeaseNode>(options, host, emitter, node::LeaseNodeHooks{}));
//   world.Run(host, 500, [&] { return steps.Has("RequestLease"); });
//   world.CommitInFlight([](const store::Transaction& one) { return one.label == "acquire"; });
//
// Only one process runs at a time. All others are paused, and replies wait in their inboxes. The store answers a read
// at once. Nothing is random, so the same calls give the same run.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "impl/env/env.h"
#include "impl/node/emit.h"
#include "impl/store/store.h"

namespace kelpie::drive {

class ManualWorld;

// One node, with one process at a time.
class ManualHost final : public env::Env {
 public:
  ManualHost(ManualWorld& world, std::string name, std::int64_t rate_per_thousand)
      : world_(world), name_(std::move(name)), rate_per_thousand_(rate_per_thousand) {}

  // The process takes its first step when the host next runs. Its incarnation is next_incarnation().
  void Start(std::unique_ptr<env::Process> process);
  // The inbox is lost with the process.
  void Kill();
  void Post(env::MessagePtr message) { inbox_.push_back(std::move(message)); }

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] std::uint64_t next_incarnation() const { return incarnation_ + 1; }
  [[nodiscard]] bool is_alive() const { return process_ != nullptr; }
  // Requires: is_alive(), and the process has this type.
  template <typename Process>
  [[nodiscard]] Process& As() const {
    return static_cast<Process&>(*process_);
  }

  env::Moment Now() override;
  void Send(const std::string& to, env::MessagePtr message) override;
  void WakeAt(std::int64_t reading_ms) override { wake_at_ms_ = reading_ms; }

 private:
  friend class ManualWorld;

  ManualWorld& world_;
  std::string name_;
  std::int64_t rate_per_thousand_;
  std::uint64_t incarnation_ = 0;
  std::unique_ptr<env::Process> process_;
  bool has_started_ = false;
  std::int64_t wake_at_ms_ = 0;  // on the host's clock
  std::deque<env::MessagePtr> inbox_;
};

struct ManualWorldHooks {
  std::function<void(const store::Transaction&)> before_decision = [](const auto&) {};
  std::function<void(const store::Transaction&, const store::TransactionReply&)> after_decision;
  // The transaction or its reply will never arrive.
  std::function<void(const store::OperationId&)> lost = [](const auto&) {};
};

class ManualWorld final : public node::WorldView {
 public:
  using TransactionFilter = std::function<bool(const store::Transaction&)>;

  // The clocks of the hosts are, in turn, as fast and as slow as the bound allows.
  ManualWorld(const std::vector<std::string>& hosts, std::int64_t rho_per_thousand, ManualWorldHooks hooks);

  // Throws BadRequest for an unknown name.
  [[nodiscard]] ManualHost& Host(const std::string& name);
  void Advance(std::int64_t ms) { now_ms_ += ms; }

  // Runs one process until `is_done`, for at most `ms` of true time and 1,000 messages and timers. The store decides
  // the transactions that the process sends meanwhile, in their order. Those that are left at the end stay in flight,
  // and later runs pass them over.
  void Run(ManualHost& host, std::int64_t ms, const std::function<bool()>& is_done);

  // Each of these takes the oldest transaction in flight that passes the filter, and returns false if there is none.
  bool CommitInFlight(const TransactionFilter& filter);
  bool LoseInFlight(const TransactionFilter& filter);
  // The oldest reply to a transaction in the inbox.
  void LoseReply(ManualHost& host);

  // Messages between processes, oldest first. The caller delivers and removes them.
  [[nodiscard]] std::vector<env::MessagePtr>& mail() { return mail_; }

  [[nodiscard]] std::int64_t TrueMs() const override { return now_ms_; }
  [[nodiscard]] std::int64_t NodeClock(const std::string& node) const override;
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override { return store_.RowAt(key); }

 private:
  friend class ManualHost;

  void Accept(ManualHost& sender, env::MessagePtr message);
  void Commit(std::size_t index);
  bool Wake(ManualHost& host, std::int64_t deadline_ms);
  void ReportLost(const env::MessagePtr& message) const;

  ManualWorldHooks hooks_;
  std::int64_t now_ms_ = 0;
  store::MemoryStore store_;
  std::vector<store::Transaction> in_flight_;
  std::vector<env::MessagePtr> mail_;
  std::map<std::string, ManualHost> hosts_;
};

}  // namespace kelpie::drive
