#include "impl/store/sim_store.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "impl/env/check.h"
#include "impl/store/messages.h"

namespace kelpie::store {
namespace {

constexpr std::int64_t kHuntedPerThousand = 400;  // kinds of transactions
constexpr std::int64_t kHitsPerThousand = 250;    // of one that is hunted
constexpr std::int64_t kTrialsPerThousand = 600;  // of one that a comparison is left out of
constexpr std::int64_t kTrialMs = 3000;           // it may wait for so long: others take over meanwhile
constexpr std::size_t kReadsKept = 4;

}  // namespace

SimStore::SimStore(sim::Network& network, Limits limits, std::vector<Key> ranges)
    : network_(network),
      random_(network.RandomOf("overtaken")),
      table_(limits, std::move(ranges)),
      may_wait_(network.faults().overtaken_per_thousand > 0) {
  network_.Register(env::kStoreEndpoint,
                    [this](const std::string& from, const env::MessagePtr& message) { Receive(from, message); });
}

void SimStore::OnDecided(std::function<void(const Transaction&)> before, DecisionHook after) {
  before_ = std::move(before);
  after_ = std::move(after);
}

void SimStore::EndWaiting() {
  may_wait_ = false;
  while (!waiting_.empty()) LetGo(waiting_.begin()->first);
}

void SimStore::Receive(const std::string& from, const env::MessagePtr& message) {
  if (AnswersWithError(from, message) || Waits(from, message)) return;
  Answer(from, message);
  LetOvertakenGo();
}

bool SimStore::Waits(const std::string& from, const env::MessagePtr& message) {
  for (auto& [number, waiting] : waiting_) {
    if (!waiting.is_stalled || waiting.from != from) continue;
    waiting.messages.push_back(message);
    return true;
  }
  const auto* request = dynamic_cast<const TransactionMessage*>(message.get());
  if (request == nullptr || request->body.compares.empty() || !may_wait_) return false;
  const Transaction& transaction = request->body;
  const bool is_alone = std::none_of(waiting_.begin(), waiting_.end(),
                                     [&](const auto& entry) { return entry.second.label == transaction.label; });
  if (!is_alone) return false;
  // Drawn for the request and not for its turn, so that it is the same in a run that went another way before. Each run
  // has some kinds of transactions that are hit often, for some are rare; one that a comparison is left out of is.
  const std::string operation = ToString(transaction.operation);
  sim::Random random = random_.Split(operation);
  const std::optional<std::size_t> left_out = comparisons_.PlaceOfLeftOut(transaction);
  std::int64_t per_thousand = network_.faults().overtaken_per_thousand;
  if (random_.Split(transaction.label).Chance(kHuntedPerThousand))
    per_thousand = std::max(kHitsPerThousand, per_thousand);
  if (!random.Chance(left_out ? kTrialsPerThousand : per_thousand)) return false;
  Waiting waiting{from, transaction.label, transaction.compares, random.Chance(500), {message}};
  if (left_out && random.Chance(700)) {
    waiting.watched = {transaction.compares[*left_out]};  // the moment in which it alone would refuse
  } else if (random.Chance(500)) {
    const std::vector<Compare> read = ReadFor(from, transaction);
    waiting.watched.insert(waiting.watched.end(), read.begin(), read.end());
  }
  if (IsOvertaken(waiting) || !network_.world().Strikes("overtaken:" + operation)) return false;
  ++network_.world().faults().overtaken;
  const std::uint64_t number = ++waited_;
  waiting_.emplace(number, std::move(waiting));
  const std::int64_t wait_ms =
      left_out ? std::max(kTrialMs, network_.faults().overtaken_ms_max) : network_.faults().overtaken_ms_max;
  network_.world().Schedule(network_.world().now_ms() + wait_ms, [this, number] {
    LetGo(number);
    LetOvertakenGo();
  });
  return true;
}

bool SimStore::IsOvertaken(const Waiting& waiting) const {
  return std::any_of(waiting.watched.begin(), waiting.watched.end(),
                     [this](const Compare& row) { return table_.RowAt(row.key).version != row.version; });
}

// The last read of this process that has a row which the transaction compares.
std::vector<Compare> SimStore::ReadFor(const std::string& from, const Transaction& transaction) const {
  const auto reads = reads_.find(from);
  if (reads == reads_.end()) return {};
  for (const std::vector<Compare>& read : reads->second) {
    for (const Compare& row : read) {
      const auto is_same = [&](const Compare& compare) { return compare.key == row.key; };
      if (std::any_of(transaction.compares.begin(), transaction.compares.end(), is_same)) return read;
    }
  }
  return {};
}

void SimStore::LetGo(std::uint64_t number) {
  const auto gone = waiting_.extract(number);
  if (gone.empty()) return;
  for (const env::MessagePtr& message : gone.mapped().messages) Answer(gone.mapped().from, message);
}

// Whoever is let go may change what others wait for.
void SimStore::LetOvertakenGo() {
  const auto is_overtaken = [this](const auto& entry) { return IsOvertaken(entry.second); };
  for (auto found = std::find_if(waiting_.begin(), waiting_.end(), is_overtaken); found != waiting_.end();
       found = std::find_if(waiting_.begin(), waiting_.end(), is_overtaken)) {
    LetGo(found->first);
  }
}

bool SimStore::AnswersWithError(const std::string& from, const env::MessagePtr& message) {
  const std::int64_t per_thousand = network_.faults().store_error_per_thousand;
  if (per_thousand == 0) return false;
  const auto* read = dynamic_cast<const ReadMessage*>(message.get());
  const auto* request = dynamic_cast<const TransactionMessage*>(message.get());
  if (read == nullptr && request == nullptr) return false;
  const OperationId& operation = read != nullptr ? read->body.operation : request->body.operation;
  const std::string name = "error:" + ToString(operation);
  sim::Random random = random_.Split(name);
  sim::World& world = network_.world();
  if (!random.Chance(per_thousand) || !world.Strikes(name)) return false;
  ++world.faults().store_errors;
  const Outcome outcome = random.Chance(300) ? Outcome::kFailed : Outcome::kUnknown;
  if (read != nullptr) {
    network_.Send(env::kStoreEndpoint, from, std::make_shared<ReadReplyMessage>(ReadReply{operation, outcome, {}}));
    return true;
  }
  TransactionReply error{.operation = operation, .outcome = outcome};
  if (outcome == Outcome::kFailed) error.refusal = Refusal::kUnavailable;
  if (outcome == Outcome::kFailed || random.Chance(300)) {
    network_.Lose(message);
  } else {
    const std::int64_t delay_ms = random.Chance(500) ? 0 : random.Between(1, network_.faults().late_ms_max);
    world.Schedule(world.now_ms() + delay_ms, [this, message, request] {
      network_.Lose(Decide(request->body));
      LetOvertakenGo();
    });
  }
  network_.Send(env::kStoreEndpoint, from, std::make_shared<TransactionReplyMessage>(std::move(error)));
  return true;
}

env::MessagePtr SimStore::Decide(const Transaction& transaction) {
  if (before_) before_(transaction);
  TransactionReply reply = table_.Commit(comparisons_.Kept(transaction));
  if (after_) after_({transaction, reply});
  return std::make_shared<TransactionReplyMessage>(std::move(reply));
}

void SimStore::Answer(const std::string& from, const env::MessagePtr& message) {
  if (const auto* transaction = dynamic_cast<const TransactionMessage*>(message.get())) {
    network_.Send(env::kStoreEndpoint, from, Decide(transaction->body));
    return;
  }
  if (const auto* range = dynamic_cast<const RangeMessage*>(message.get())) {
    RangeReply reply = table_.ReadRange(range->body);
    // Of a whole range the witness says what anybody has to know.
    const Key witness = WitnessOf(range->body.prefix);
    Remember(from, {{witness, table_.RowAt(witness)}});
    network_.Send(env::kStoreEndpoint, from, std::make_shared<RangeReplyMessage>(std::move(reply)));
    return;
  }
  const auto* read = dynamic_cast<const ReadMessage*>(message.get());
  IMPL_CHECK(read != nullptr, "the store got a message that is no request");
  if (on_read_) on_read_(read->body);
  ReadReply reply = table_.Read(read->body);
  Remember(from, reply.rows);
  network_.Send(env::kStoreEndpoint, from, std::make_shared<ReadReplyMessage>(std::move(reply)));
}

void SimStore::Remember(const std::string& from, const Rows& rows) {
  if (!may_wait_) return;
  std::deque<std::vector<Compare>>& reads = reads_[from];
  std::vector<Compare>& read = reads.emplace_front();
  for (const auto& [key, row] : rows) read.push_back({key, row.version});
  if (reads.size() > kReadsKept) reads.pop_back();
}

}  // namespace kelpie::store
