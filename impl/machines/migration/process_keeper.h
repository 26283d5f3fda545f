// The session of a process that nothing but its successor ends, and elections that anybody may win at any time.
//
//   ProcessKeeper keeper(options);
//   keeper.Step(now, OpenInput{});  keeper.Step(now, CampaignInput{});
//   if (keeper.incarnation() != 0) host.Step(now, keeper, StandingInput{});
//
// What KelpieMigration knows of sessions: migrations have to be right whoever is primary, and for how short a time.
// INVARIANT: what was opened or won is read back, as after an outcome that is unknown. No threads, clocks, sockets or
// files.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "impl/env/env.h"
#include "impl/machines/migration/exchange_book.h"
#include "impl/machines/migration/migration_types.h"
#include "impl/machines/standing.h"

namespace kelpie::machines {

class ProcessKeeper final : public Standing {
 public:
  explicit ProcessKeeper(MigrationOptions options);

  MigrationOutputs Step(const env::Moment& now, const ProcessKeeperInput& input);

  [[nodiscard]] std::uint64_t incarnation() const override { return incarnation_; }
  [[nodiscard]] store::Compare Identity() const override;
  [[nodiscard]] bool IsLive(std::int64_t) const override { return incarnation_ != 0; }
  [[nodiscard]] std::optional<store::Compare> SilenceOf(const std::string&, std::int64_t) const override { return {}; }
  [[nodiscard]] std::uint64_t TermAt(std::int64_t) const override { return term_; }
  [[nodiscard]] store::Compare Office() const override;
  [[nodiscard]] const std::vector<std::string>& Hosts() const override { return hosts_; }

 private:
  using Phase = ExchangePhase;
  struct Context {
    env::Moment now;
    MigrationOutputs out;
  };

  void Take(Context& c, const OpenInput& input);
  void Take(Context& c, const LookInput& input);
  void Take(Context& c, const CampaignInput& input);
  void Take(Context& c, const store::TransactionReply& reply);
  void Take(Context& c, const store::ReadReply& reply);

  void Read(Context& c, Exchange& exchange, const store::Key& key);
  void Open(Context& c, const store::Row& row);
  void Elect(Context& c, const store::Row& row);
  void Commit(Context& c, Exchange& exchange, MigrationAction action, const store::Key& key, std::uint64_t version,
              std::string value);
  [[nodiscard]] store::OperationId Operation(std::uint64_t number) const {
    return {options_.node, options_.process, number};
  }

  MigrationOptions options_;
  std::uint64_t incarnation_ = 0;  // 0: not open
  std::uint64_t process_version_ = 0;
  std::uint64_t term_ = 0;  // that it won last; 0: none
  std::uint64_t primary_version_ = 0;
  bool has_landed_ = false;  // the store confirmed an opening of this process
  Exchange opening_{.phase = Phase::kReading};  // overdue, so the first look opens the process too
  Exchange election_;
  std::uint64_t operations_ = 0;
  std::vector<std::string> hosts_;  // nobody: there are no members here
};

}  // namespace kelpie::machines
