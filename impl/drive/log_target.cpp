// Drives node::LogNode, its wal::Log on a simulated disk, and node::OwnerNode against KelpieWAL.
#include <algorithm>
#include <limits>

#include "impl/cluster/log_disk.h"
#include "impl/drive/manual_world.h"
#include "impl/drive/target.h"
#include "impl/env/check.h"
#include "impl/node/log_node.h"
#include "impl/sim/disk.h"

namespace kelpie::drive {
namespace {

constexpr const char* kLogHost = "log";
constexpr const char* kOwnerHost = "owner";
// Two records fill a segment, so short runs reach a checkpoint.
constexpr std::uint64_t kSegmentBytes = 300;
// Longer than every timer of the log and of the owner.
constexpr std::int64_t kLogRunMs = 250;
constexpr std::int64_t kKeyMax = std::numeric_limits<std::int64_t>::max();

machines::Operation OperationIn(const Fields& op) {
  return {op.Name("client"), static_cast<std::uint64_t>(op.Integer("idempotencyKey", 1, kKeyMax)), op.Name("data")};
}

bool IsSubmission(const env::MessagePtr& message, const machines::Operation& operation) {
  const auto* submission = dynamic_cast<const node::SubmissionMessage*>(message.get());
  return submission != nullptr && submission->body == operation;
}

const machines::OwnerAnswer* AsAnswer(const env::MessagePtr& message, const machines::Operation& operation,
                                      const std::string& verdict) {
  const auto* answer = dynamic_cast<const node::AnswerMessage*>(message.get());
  const bool matches =
      answer != nullptr && answer->body.operation == operation && ToString(answer->body.verdict) == verdict;
  return matches ? &answer->body : nullptr;
}

class LogTarget final : public Target, private node::LogView {
 public:
  LogTarget(const Fields& constants, machines::Bug bug, StepRecorder& steps)
      : bug_(bug),
        steps_(steps),
        disk_(sim::Random(1)),
        world_({kLogHost, kOwnerHost}, 0, Hooks()),
        log_(world_.Host(kLogHost)),
        owner_(world_.Host(kOwnerHost)),
        emitter_(*this, steps) {
    const auto window_size = static_cast<std::size_t>(constants.Integer("WindowSize", 1, 1000));
    owner_.Start(std::make_unique<node::OwnerNode>(
        machines::OwnerOptions{.node = kOwnerHost, .window_size = window_size, .bug = bug}, owner_, emitter_, nullptr));
    // The specification starts with an empty log that is open, so its scan and its opening are not reported.
    StartLog();
    log().DiskDone();
    log().DiskDone();
    IMPL_CHECK(steps_.Has("CompleteRecovery"), "an empty log does not open");
    (void)steps_.TakeSteps();
  }

  void Apply(const std::string& action, const Fields& args) override {
    if (action == "ExecuteOperation" || action == "AnswerOperation") {
      DeliverSubmission(OperationIn(args.Object("op")), action);
    } else if (action == "DropMessage") {
      LoseSubmissions(OperationIn(args.Object("op")));
    } else if (action == "DropAnswer") {
      LoseAnswers(OperationIn(args.Object("answer").Object("op")), args.Object("answer").Name("said"));
    } else if (log_.is_alive()) {
      ApplyToLog(action, args);
    } else if (action == "StartRecovery") {
      StartLog();
    }
  }

 private:
  [[nodiscard]] std::int64_t TrueMs() const override { return world_.TrueMs(); }
  [[nodiscard]] node::LogOnDisk OnDisk() const override { return cluster::ReadLog(disk_); }
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override { return world_.RowAt(key); }
  [[nodiscard]] bool IsOwnerBusyWith(const machines::Operation& operation) const override {
    return owner_.As<node::OwnerNode>().machine().IsBusyWith(operation);
  }
  [[nodiscard]] node::LogNode& log() const { return log_.As<node::LogNode>(); }

  ManualWorldHooks Hooks() {
    return {.after_decision = [this](const store::Transaction&, const store::TransactionReply& reply) {
      if (reply.outcome == store::Outcome::kOk) emitter_.Executed();
    }};
  }

  void StartLog() {
    node::LogNodeHooks hooks;
    hooks.reply = [](const machines::WalReply&) {};
    hooks.waits_for_disk = [] {};
    hooks.out_of_service = [](const std::string& why) { IMPL_CHECK(false, "the log does not open: " + why); };
    wal::LogOptions options;
    options.segment_bytes = kSegmentBytes;
    log_.Start(std::make_unique<node::LogNode>(node::Tag{kLogHost, log_.next_incarnation()}, kOwnerHost,
                                               machines::WalOptions{.bug = bug_}, log_, disk_, std::move(options),
                                               emitter_, std::move(hooks)));
    RunUntil(log_, "StartRecovery");
  }

  void RunUntil(ManualHost& host, const std::string& action) {
    world_.Run(host, kLogRunMs, [&] { return steps_.Has(action); });
  }

  void ApplyToLog(const std::string& action, const Fields& args) {
    if (action == "AppendToWal" || action == "RefuseMismatch" || action == "SayAccepted") {
      log().Request({args.Name("c"), static_cast<std::uint64_t>(args.Integer("key", 1, kKeyMax)), args.Name("data")});
    } else if (action == "CompleteOperation") {
      DeliverAnswer(OperationIn(args.Object("op")), args.Name("said"));
    } else if (action == "ReopenLog" || action == "SubmitOperation") {
      RunUntil(log_, action);
    } else if (action == "Crash") {
      log_.Kill();
      disk_.LosePower();
      emitter_.Crash();
    } else if (action != "StartRecovery") {
      if (action == "SyncFails") disk_.FailNextSync();
      log().DiskDone();
    }
  }

  // The receiver gets a copy, so the message can arrive again.
  void DeliverSubmission(const machines::Operation& operation, const std::string& action) {
    const auto found =
        std::ranges::find_if(world_.mail(), [&](const auto& one) { return IsSubmission(one, operation); });
    if (found != world_.mail().end() && !IsOwnerBusyWith(operation)) {
      emitter_.SubmissionLeaves(operation);
      owner_.Post(*found);
    }
    RunUntil(owner_, action);
  }

  void DeliverAnswer(const machines::Operation& operation, const std::string& verdict) {
    const auto found = std::ranges::find_if(
        world_.mail(), [&](const auto& one) { return AsAnswer(one, operation, verdict) != nullptr; });
    if (found == world_.mail().end()) return;
    const env::MessagePtr message = *found;
    emitter_.AnswerLeavesAgain(*AsAnswer(message, operation, verdict));
    log().OnMessage(kOwnerHost, message);
  }

  void LoseSubmissions(const machines::Operation& operation) {
    auto copies = std::erase_if(world_.mail(), [&](const auto& one) { return IsSubmission(one, operation); });
    for (; copies > 0; --copies) emitter_.SubmissionEnded(operation);
  }

  void LoseAnswers(const machines::Operation& operation, const std::string& verdict) {
    std::erase_if(world_.mail(), [&](const auto& one) {
      const machines::OwnerAnswer* answer = AsAnswer(one, operation, verdict);
      if (answer != nullptr) emitter_.AnswerEnded(*answer);
      return answer != nullptr;
    });
  }

  machines::Bug bug_;
  StepRecorder& steps_;
  mutable sim::Disk disk_;  // reading a folder is not const
  ManualWorld world_;
  ManualHost& log_;
  ManualHost& owner_;
  node::LogEmitter emitter_;
};

}  // namespace

TargetKind LogKind() {
  return {node::kLogSpec,
          {{"AppendToWal", {"c", "key", "data"}, true},
           {"RefuseMismatch", {"c", "key", "data"}, true},
           {"SayAccepted", {"c", "key", "data"}, true},
           {"SyncLog", {}},
           {"SyncFails", {}},
           {"ReopenLog", {}},
           {"SubmitOperation", {}},
           {"ExecuteOperation", {"op"}, true},
           {"AnswerOperation", {"op"}},
           {"CompleteOperation", {"op", "said"}},
           {"DropMessage", {"op"}},
           {"DropAnswer", {"answer"}},
           {"Crash", {}},
           {"StartRecovery", {}},
           {"ScanLog", {}},
           {"RewriteTail", {}},
           {"CompleteRecovery", {}}},
          [](const Fields& constants, machines::Bug bug, StepRecorder& steps) -> std::unique_ptr<Target> {
            return std::make_unique<LogTarget>(constants, bug, steps);
          }};
}

}  // namespace kelpie::drive
