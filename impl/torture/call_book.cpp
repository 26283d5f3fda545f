#include "impl/torture/call_book.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "impl/actors/execute.h"
#include "impl/actors/words.h"
#include "impl/server/posix.h"

namespace kelpie::torture {
namespace {

wire::ClientStart StartOfClients() {
  const auto clock = server::ClockName();
  if (!clock) throw std::system_error(ENOTSUP, std::generic_category(), clock.error());
  return {*clock, machines::NodeOptions().window};
}

}  // namespace

CallBook::CallBook()
    : recorder_(StartOfClients(), [this](wire::RecordBody body) {
        wire::AppendRecord({server::NowNs(), std::move(body)}, records_);
      }) {}

CallBook::Request CallBook::Send(const machines::ClientCall& call, bool is_regular) {
  const std::lock_guard lock(mutex_);
  committed_ns_.try_emplace(call.actor, 0);
  if (!call.client.empty()) calls_.try_emplace({call.actor, call.client, call.sequence}, Known{call.message});
  return {call, recorder_.Send(call), server::NowNs(), is_regular};
}

void CallBook::Return(const Request& request, const service::Reply& reply) {
  using service::Outcome;
  const std::lock_guard lock(mutex_);
  recorder_.Return(request.number, reply);
  const machines::ClientCall& call = request.call;
  const std::string id = call.client.empty() ? "" : call.client + "/" + std::to_string(call.sequence);
  ClientCall attempt{.actor = call.actor, .message = call.message, .id = id, .begin_ns = request.begin_ns};
  Known of_read;
  Known& known = id.empty() ? of_read : calls_.at({call.actor, call.client, call.sequence});
  switch (reply.outcome) {
    case Outcome::kRefused:
    case Outcome::kInvalid: ++counts_.not_executed; return;
    case Outcome::kUnknown: ++counts_.unknown; break;
    case Outcome::kAccepted:
      ++counts_.accepted;
      known.is_accepted = true;
      accepted_.push_back(history_.size());
      accepted_ns_ = std::max(accepted_ns_, request.begin_ns);
      break;
    case Outcome::kCommitted:
      ++counts_.committed;
      attempt.reply = reply.text;
      committed_ns_[call.actor] = std::max(committed_ns_[call.actor], request.begin_ns);
      break;
    case Outcome::kRejected:
      ++counts_.rejected;
      attempt.reply = std::string(actors::kErrorPrefix) + reply.text;
      break;
    // Without a cause, each of these counts as a reply that no actor gives.
    case Outcome::kExpired:
      ++counts_.expired;
      if (request.is_regular) attempt.reply = "expired";
      break;
    case Outcome::kMismatch:
    case Outcome::kConflict:
      ++counts_.other_message;
      if (!request.is_regular) return;
      attempt.reply = "another message has this id";
      break;
  }
  if (attempt.reply) attempt.end_ns = server::NowNs();
  if (attempt.reply) known.needs_repeat = false;
  history_.push_back(std::move(attempt));
}

void CallBook::NeverRepeat(const machines::ClientCall& call) {
  const std::lock_guard lock(mutex_);
  calls_.at({call.actor, call.client, call.sequence}).needs_repeat = false;
}

void CallBook::NoteReplayed() {
  const std::lock_guard lock(mutex_);
  const std::int64_t now_ns = server::NowNs();
  for (const std::size_t index : accepted_) history_[index].end_ns = now_ns;
}

void CallBook::Settle(const std::string& actor, service::ClientRecorder::OpenWork work) {
  const std::lock_guard lock(mutex_);
  recorder_.Settle(actor, work, service::Outcome::kCommitted);
}

void CallBook::CountToolRuns(const std::vector<ToolEffect>& effects) {
  // By actor, tool call and TOOL=ARGUMENT: its runs and its absences.
  std::map<std::tuple<std::string, std::uint64_t, std::string>, std::pair<std::uint64_t, std::uint64_t>> counts;
  for (const ToolEffect& effect : effects) {
    auto& [runs, absences] = counts[{effect.actor, actors::Number(effect.call), effect.tool + "=" + effect.argument}];
    ++runs;
    absences = effect.absences;
  }
  const std::lock_guard lock(mutex_);
  for (const auto& [call, count] : counts) {
    recorder_.CountToolRuns(std::get<0>(call), std::get<1>(call), std::get<2>(call), count.first, count.second);
  }
}

std::int64_t CallBook::CommittedNs(const std::string& actor) const {
  const std::lock_guard lock(mutex_);
  const auto found = committed_ns_.find(actor);
  return found == committed_ns_.end() ? 0 : found->second;
}

std::int64_t CallBook::AcceptedNs() const {
  const std::lock_guard lock(mutex_);
  return accepted_ns_;
}

std::vector<std::string> CallBook::Actors() const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> actors;
  actors.reserve(committed_ns_.size());
  for (const auto& [actor, time_ns] : committed_ns_) actors.push_back(actor);
  return actors;
}

std::vector<machines::ClientCall> CallBook::Unanswered() const {
  const std::lock_guard lock(mutex_);
  std::vector<machines::ClientCall> calls;
  for (const auto& [id, known] : calls_) {
    const auto& [actor, client, sequence] = id;
    const bool has_expired = calls_.contains({actor, client, sequence + machines::NodeOptions().window});
    if (!known.needs_repeat || (known.is_accepted && has_expired)) continue;
    calls.push_back({actor, client, sequence, known.message});
  }
  return calls;
}

CallCounts CallBook::Counts() const {
  const std::lock_guard lock(mutex_);
  return counts_;
}

std::vector<ClientCall> CallBook::History() const {
  const std::lock_guard lock(mutex_);
  return history_;
}

void CallBook::Save(const std::string& folder) const {
  const std::lock_guard lock(mutex_);
  std::filesystem::create_directories(folder);
  const std::string path = folder + "/" + kClientsFile;
  std::ofstream file(path, std::ios::binary);
  if (!(file << records_ << std::flush))
    throw std::system_error(errno, std::generic_category(), "cannot write " + path);
}

}  // namespace kelpie::torture
