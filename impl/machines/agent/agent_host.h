// The agents of one process: started, thinking, calling tools, answering, as their rows say.
//
//   AgentHost host(options);
//   AgentOutputs out = host.Step(now, AgentStartInput{"a1"});
//
// One loop for each agent: read its rows at one point, commit what they ask for, go on from what was committed; after a
// refusal or an unknown outcome read again. An iteration that calls a tool is: commit the intent, call, commit the
// result. What was thought, and whether a call was made, is memory; a successor has the row and nothing else.
// INVARIANTS: one exchange with the store per agent is under way; a checkpoint compares this process's row, the lease
// and the agent's row. A tool is called only for an intent that is known to be committed
// under this incarnation's token. What a tool says is ignored while a checkpoint that could end its call has no
// outcome. No threads, clocks, sockets or files. Cost: O(1) an input, however old the agent is.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "impl/env/env.h"
#include "impl/machines/agent/agent_types.h"
#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/migration/exchange_book.h"
#include "impl/machines/migration/process_keeper.h"

namespace kelpie::machines {

class AgentHost {
 public:
  explicit AgentHost(AgentOptions options);

  AgentOutputs Step(const env::Moment& now, const AgentHostInput& input);

 private:
  using Phase = ExchangePhase;
  // A user's message, and the transaction that would accept it; 0: none has left.
  struct Post {
    std::uint64_t number = 0;
    std::uint64_t version = 0;  // that it compares
  };
  struct Work {
    Phase phase = Phase::kIdle;
    std::uint64_t number = 0;  // of the exchange
    std::int64_t due_ms = 0;   // the next look, or the end of the wait for a reply
    AgentRequest request;      // of the last transaction
    store::Transaction sent;   // the last one
    store::Rows rows;          // as last read or written
    bool is_read = false;      // no transaction has left since

    bool is_running = false;
    AgentBelief belief;                      // while it is running
    std::optional<std::uint64_t> unsettled;  // version of the agent's row that a checkpoint without outcome compares
    bool is_in_doubt = false;                // and it would change the intent
    IterationResult concluded = IterationResult::kUnknown;  // last
    std::int64_t intended_ms = 0;                           // when the intent's commit was sent
    std::int64_t patience_ms = 0;                           // until when the tool may answer

    bool is_wanted = false;
    std::optional<bool> pause;      // the last wish
    std::deque<Post> posts;         // users' messages
    std::set<std::uint64_t> asked;  // messages whose answers somebody wants to hear
  };
  struct Context {
    env::Moment now;
    AgentOutputs out;
  };

  void Take(Context& c, const AgentOpenInput& input);
  void Take(Context& c, const AgentLookInput& input);
  void Take(Context& c, const AgentStartInput& input);
  void Take(Context& c, const AgentPauseInput& input);
  void Take(Context& c, const AgentPostInput& input);
  void Take(Context& c, const AgentAskInput& input);
  void Take(Context& c, const ToolMessage& message);
  void Take(Context& c, const store::TransactionReply& reply);
  void Take(Context& c, const store::ReadReply& reply);

  // agent_host.cpp: the loop.
  void StepProcess(Context& c, const ProcessKeeperInput& input);
  [[nodiscard]] bool IsOpening() const { return process_.incarnation() == 0; }
  void Look(Context& c, const std::string& agent, Work& work);
  void LookSoon(Context& c, const std::string& agent);
  static void Rest(Context& c, Work& work, std::int64_t pause_ms);
  void Learn(Context& c, const std::string& agent, Work& work);
  void LearnPost(Context& c, const std::string& agent, Work& work);
  void Decide(Context& c, const std::string& agent, Work& work);
  [[nodiscard]] bool IsMine(const LeaseRow& lease) const {
    return lease.holder == options_.node && lease.incarnation == process_.incarnation();
  }

  // agent_iteration.cpp: what an incarnation does with its agent.
  void Think(Context& c, const std::string& agent, Work& work);
  void Pursue(Context& c, const std::string& agent, Work& work);
  void PursueAgain(Context& c, const std::string& agent, Work& work);
  void TakeOver(Context& c, const std::string& agent, Work& work);
  void Send(Context& c, const std::string& agent, Work& work, ToolStatus status);
  bool AnswerUsers(Context& c, const std::string& agent, Work& work);
  static void Answer(Context& c, AgentAnswer answer);
  void Intend(Context& c, const std::string& agent, Work& work, const std::string& tool);
  void Conclude(Context& c, const std::string& agent, Work& work, IterationResult result);
  void Pause(Context& c, const std::string& agent, Work& work, bool is_paused);
  [[nodiscard]] ToolClass ClassOf(const std::string& tool) const;

  // agent_commits.cpp: what each transaction compares.
  void Claim(Context& c, const std::string& agent, Work& work);
  void Accept(Context& c, const std::string& agent, Work& work);
  // `entry': what the iteration came to, if it is over.
  void Checkpoint(Context& c, const std::string& agent, Work& work, AgentRequest request, AgentRow row,
                  const std::optional<TranscriptEntry>& entry = std::nullopt);
  [[nodiscard]] store::Transaction Begin(Context& c, std::uint64_t number, const AgentRequest& request) const;
  void Submit(Context& c, Work& work, store::Transaction transaction);

  [[nodiscard]] store::OperationId Operation(std::uint64_t number) const {
    return {options_.node, options_.process, number};
  }
  // The work whose exchange it is, with the agent's name; null: it was given up.
  std::pair<const std::string, Work>* WorkOf(std::uint64_t number, Phase phase);
  void Note(const std::string& agent, const Work& work) { book_.Note(agent, work.number, work.due_ms); }
  [[nodiscard]] bool KeepsCopy() const { return Has(Bug::second_state_key); }
  [[nodiscard]] bool Has(Bug bug) const { return options_.bug == bug; }

  AgentOptions options_;
  ProcessKeeper process_;
  bool is_superseded_ = false;  // a later process of the node has opened; this one takes no further step
  std::int64_t opening_due_ms_ = 0;
  std::map<std::string, Work> works_;
  ExchangeBook book_;
  std::uint64_t operations_ = 0;
};

}  // namespace kelpie::machines
