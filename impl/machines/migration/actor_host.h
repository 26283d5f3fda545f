// The actors of one process: claimed, activated, served, stopped and started, as the rows say.
//
//   ActorHost host(options);
//   MigrationOutputs out = host.Step(now, standing, CallInput{"a1", 17});
//
// The half of KelpieMigration that belongs to nodes. Whose process it is, and whether that may act, its standing says;
// once that is another one, nothing of before counts, and everything is looked at again. One loop for each actor: read
// its rows at one point, decide what they ask for, commit that, and read again unless it was accepted; so a crash, a
// lost reply and a late message are all the same case. A state is committed without reading first: what it compares is
// known from the last exchange. INVARIANTS: one exchange per actor is under way; every transaction compares the
// process's identity, so that nothing of a dead process lands once the next one has opened; what an activation commits
// compares its token's lease and the version of the state. A call is answered after its commit, or as certainly not
// executed; or never, when nobody knows. No threads, clocks, sockets or files. Cost: O(log actors) an input and for
// each actor that is due; every actor is due once in poll_ms.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "impl/env/env.h"
#include "impl/machines/migration/exchange_book.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/migration/migration_types.h"
#include "impl/machines/standing.h"

namespace kelpie::machines {

class ActorHost {
 public:
  explicit ActorHost(MigrationOptions options);
  virtual ~ActorHost() = default;

  MigrationOutputs Step(const env::Moment& now, const Standing& standing, const ActorHostInput& input);

 protected:  // OnDemandHost takes the same steps, and overrides when it takes them
  using Phase = ExchangePhase;
  struct Call {
    std::uint64_t number = 0;
    std::set<std::uint64_t> attempts;  // operations that would execute it
  };
  struct Work : Exchange {
    Activation held;
    std::int64_t ended_token = 0;  // activations under it and earlier ones are over
    store::Rows rows;              // as last read or written
    bool rows_are_current = false;
    std::string last_holder;  // whose process row is read together with the lease
    std::list<Call> calls;
    MigrationOrder order;  // the last one that was not too late to be heard
    bool is_ordered = false;
    std::uint64_t version_at_order = 0;
  };
  // The rows of one actor, read at one point.
  struct View {
    LeaseRow lease;
    JournalRow journal;
    ActorStateRow state;
    bool holds = false;     // this process has the lease
    bool orphaned = false;  // nobody's process has it
    bool knows_holder = true;
    bool is_misplaced = false;              // this node has the lease, and is to have no actors any more, or none anew
    bool has_room = true;                   // it may be given the actor
    std::optional<store::Compare> silence;  // of the holder's session, where it may be relied on
  };
  struct Context {
    env::Moment now;
    const Standing& standing;
    MigrationOutputs out;
  };

  void Take(Context& c, const StandingInput& input);
  void Take(Context& c, const LookInput& input);
  void Take(Context& c, const CallInput& input);
  void Take(Context& c, const MigrationOrder& order);
  void Take(Context& c, const store::TransactionReply& reply);
  void Take(Context& c, const store::ReadReply& reply);

  virtual void Look(Context& c, const std::string& actor, Work& work);
  void LookAgain(Context& c, const std::string& actor, Work& work);
  [[nodiscard]] View ViewOf(const Context& c, const std::string& actor, const Work& work) const;
  void Learn(Context& c, const std::string& actor, Work& work, const View& view);
  virtual void Decide(Context& c, const std::string& actor, Work& work);
  bool StopOrStart(Context& c, const std::string& actor, Work& work, const View& view);
  static void Rest(Context& c, Work& work, std::int64_t pause_ms);
  static void RefuseCalls(Context& c, Work& work);
  virtual void Accepted(Context& c, const std::string& actor, Work& work, const store::TransactionReply& reply);
  static void Fence(Context& c, const std::string& actor, Work& work);
  static void SetHeld(Context& c, const std::string& actor, Work& work, Activation held);
  // Nothing is served, and nothing sent, under a session that ran out.
  static void Lapse(Context& c, const std::string& actor, Work& work);
  [[nodiscard]] static bool MayAct(const Context& c) { return c.standing.IsLive(c.now.reading_ms); }

  void Claim(Context& c, const std::string& actor, Work& work, const View& view);
  void Release(Context& c, const std::string& actor, Work& work, const View& view);
  void Activate(Context& c, const std::string& actor, Work& work, const View& view);
  void Write(Context& c, const std::string& actor, Work& work);
  // Adds a commit of the next version of the state to the outputs.
  void WriteState(Context& c, const std::string& actor, Work& work);
  void StopSource(Context& c, const std::string& actor, Work& work, const View& view);
  void StartTarget(Context& c, const std::string& actor, Work& work, const View& view, std::uint64_t id);
  [[nodiscard]] store::Transaction Begin(Context& c, Exchange& exchange, const MigrationRequest& request);
  static void Compare(store::Transaction& transaction, const Work& work, const store::Key& key);

  [[nodiscard]] store::OperationId Operation(std::uint64_t number) const {
    return {options_.node + ".actors", options_.process, number};
  }
  // The work whose exchange it is, with the actor's name; null: it was given up.
  std::pair<const std::string, Work>* WorkOf(std::uint64_t number, Phase phase);
  void Note(const std::string& actor, const Work& work) { book_.Note(actor, work.number, work.due_ms); }
  [[nodiscard]] bool Has(Bug bug) const { return options_.bug == bug; }

  MigrationOptions options_;
  std::map<std::string, Work> works_;
  ExchangeBook book_;
  std::uint64_t heard_term_ = 0;
  std::uint64_t operations_ = 0;
};

}  // namespace kelpie::machines
