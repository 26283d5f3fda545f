// Runs the active actors of a node: mailboxes, deduplication, steps of actor types and tool intents.
//
//   runtime.Add(call);
//   const Turn turn = runtime.Run(now, actor, rows, operation);   // the host commits turn.writes, and runs it again
//
// Every answer comes from committed rows, and a call stays in its mailbox until they decide it. So the runtime need not
// hear what became of a commit: if it took effect, the next Run finds its results. Memory: O(waiting calls and open
// tool calls); an idle actor has none here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "impl/env/env.h"
#include "impl/machines/node/node_rows.h"
#include "impl/machines/node/tool_call.h"

namespace kelpie::machines {

struct Turn {
  std::vector<store::Write> writes;  // to commit with the next version of the actor's state
  bool needs_rows = false;           // calls wait for rows that were not read
};

class ActorRuntime {
 public:
  // Requires: all three outlive the runtime.
  ActorRuntime(const NodeOptions& options, Outbox& out, NodeCounts& counts)
      : options_(options), out_(out), counts_(counts) {}

  // False: the call was refused.
  bool Add(const PeerCall& call, bool is_active);
  void Refuse(const PeerCall& call, const std::string& owner);
  // Returns the actors that can go on: the reply's, and one that has waited for a tool to end.
  [[nodiscard]] std::vector<std::string> Take(const ToolReply& reply);
  [[nodiscard]] bool HasWork(const std::string& actor) const { return mailboxes_.contains(actor); }
  // The rows that Run needs, besides those of the host. `cached` are the rows read last.
  void BeginRead(const std::string& actor, const store::Rows& cached, std::vector<store::Key>& keys);
  // Answers read-only calls without an activation. True: calls are left, and all they need is another read. Requires:
  // the rows are those of the last BeginRead, and show that the actor has never had an owner.
  [[nodiscard]] bool AnswerWithoutOwner(const std::string& actor, const store::Rows& rows);
  // A successor would lose the result of the actor's tool call, or could not make the call. The second case counts
  // only if `may_call` is set. Requires: as for Run.
  [[nodiscard]] bool NeedsThisActivation(const std::string& actor, const store::Rows& rows, bool may_call) const;
  // Requires: the actor is active, and the rows are current. `operation` will be the id of the commit.
  [[nodiscard]] Turn Run(const env::Moment& now, const std::string& actor, const store::Rows& rows,
                         const store::OperationId& operation);
  // The activation has ended. Its calls wait for the next one.
  void Deactivate(const std::string& actor);
  // The actor is not served here. `owner` is where it is, or empty.
  void RefuseAll(const std::string& actor, const std::string& owner);

 private:
  // It keeps a commit below the store's 1 MiB, with the largest states and replies.
  static constexpr std::size_t kStreamBytesMax = std::size_t{384} * 1024;

  struct Waiting {
    PeerCall from;
    store::Key key;  // of its client's results; empty: the call is read-only
    std::string digest;
    bool is_attempted = false;
    bool precedes_read = false;  // it came before the last read began
  };
  struct Mailbox {
    std::list<Waiting> calls;
    std::optional<ToolCall> tool;
    // The windows that the last commit wrote. The Run that answers its calls need not decode them again.
    std::map<store::Key, ResultsRow> written;
    store::OperationId writer;
  };
  // What one Run works on.
  struct Activity {
    const std::string& actor;
    const actors::ActorType& type;
    const store::Rows& rows;
    const store::OperationId& operation;
    std::uint64_t token;
    DataRow data;
    std::map<store::Key, ResultsRow> results;  // decoded so far
    // Null: the row was not read.
    [[nodiscard]] ResultsRow* ResultsOf(const Waiting& waiting);
  };

  // False: the rows do not decide the call.
  bool Answer(Activity& activity, const Waiting& waiting);
  // `kind` is kRead or kReadWithoutOwner.
  void AnswerRead(const Waiting& waiting, const actors::ActorType& type, const DataRow& data, CallFactKind kind);
  void SendVerdict(const Waiting& waiting, CallResult result);
  [[nodiscard]] Turn ExecuteCalls(Activity& activity, Mailbox& mailbox);
  // Returns the size of the reply.
  std::size_t Execute(Activity& activity, Waiting& waiting, StreamRow& stream);
  [[nodiscard]] Turn PursueIntent(const env::Moment& now, Activity& activity, Mailbox& mailbox);
  // `fact`: of the step.
  void Apply(Activity& activity, actors::Step step, CallFact& fact);
  [[nodiscard]] ToolCall ToolCallOf(const Activity& activity) const;
  CallFact& AddStep(const Activity& activity, CallFactKind kind);
  [[nodiscard]] bool Has(Bug bug) const { return options_.bug == bug; }

  const NodeOptions& options_;
  Outbox& out_;
  NodeCounts& counts_;
  std::map<std::string, Mailbox> mailboxes_;
  ToolSlots slots_;
};

}  // namespace kelpie::machines
