// A client that reads and writes a few rows again and again, and writes down what it sees for tests/reference_system/serial.
//
//   HistoryClient client("c1", seed, next_place);
//   client.Take(store.Read(std::get<store::ReadRequest>(client.Next())));
//
// It reads single rows or a range, or both, and then commits: it compares some of what it read, writes rows that
// it compares, and puts its name in them. Whoever drives it carries requests to a store, in whatever way, and either
// brings the answer or gives up.
#pragma once

#include <functional>
#include <random>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "impl/store/transaction.h"
#include "tests/reference_system/serial/history.h"

namespace kelpie::impl_test {

using StoreRequest = std::variant<store::ReadRequest, store::RangeRequest, store::Transaction>;

class HistoryClient {
 public:
  static constexpr char kRange[] = "q/";

  // `next_place` draws from the order of all calls and returns.
  HistoryClient(std::string name, std::uint64_t seed, std::function<std::uint64_t()> next_place)
      : name_(std::move(name)), random_(seed), next_place_(std::move(next_place)) {}

  [[nodiscard]] StoreRequest Next() {
    now_ = {};
    const store::OperationId operation{name_, 1, ++number_};
    now_.name = store::ToString(operation);
    StoreRequest request = store::ReadRequest{operation, {"a", "b", "c"}};
    if (step_ == Step::kRange) request = store::RangeRequest{operation, kRange};
    if (step_ == Step::kCommit) request = Make(operation);
    now_.called = next_place_();
    return request;
  }

  void Take(const store::ReadReply& reply) {
    if (reply.outcome != store::Outcome::kOk) return GiveUp();
    rows_ = reply.rows;
    now_.reads = SeenIn(rows_);
    Done(serial::Outcome::kOk);
    step_ = Chance(3) ? Step::kCommit : Step::kRange;
  }
  void Take(const store::RangeReply& reply) {
    if (reply.outcome != store::Outcome::kOk) return GiveUp();
    range_ = reply;
    now_.ranges = {{kRange, SeenIn(range_.rows)}};
    Done(serial::Outcome::kOk);
    step_ = Step::kCommit;
  }
  void Take(const store::TransactionReply& reply) {
    if (reply.outcome == store::Outcome::kUnknown) return GiveUp();
    Done(reply.outcome == store::Outcome::kOk ? serial::Outcome::kOk : serial::Outcome::kFailed);
    Forget();
  }
  // No answer. A read that nobody heard of says nothing, a commit may still land.
  void GiveUp() {
    if (!now_.writes.empty()) Done(serial::Outcome::kUnknown);
    Forget();
  }

  [[nodiscard]] const serial::History& history() const { return history_; }

 private:
  enum class Step { kRows, kRange, kCommit };

  [[nodiscard]] bool Chance(std::uint64_t one_in) { return random_() % one_in == 0; }

  // Whoever wrote a row put his name in it; of a deletion the store has to say who it was.
  static std::vector<serial::Seen> SeenIn(const store::Rows& rows) {
    std::vector<serial::Seen> seen;
    for (const auto& [key, row] : rows) {
      seen.push_back({key, row.value ? *row.value : row.version == 0 ? "" : store::ToString(row.writer)});
    }
    return seen;
  }

  store::Transaction Make(const store::OperationId& operation) {
    store::Transaction t{operation, "work", {}, {}};
    const auto write = [&](const store::Key& key) {
      t.writes.push_back({key, Chance(4) ? std::nullopt : std::optional<std::string>(now_.name)});
      now_.writes.push_back(key);
    };
    store::Rows compared;
    for (const auto& [key, row] : rows_) {
      if (Chance(2)) continue;
      t.compares.push_back({key, row.version});
      compared.emplace(key, row);
      if (Chance(2)) write(key);
    }
    now_.reads = SeenIn(compared);
    if (range_.outcome == store::Outcome::kOk) {
      t.compares.push_back({store::WitnessOf(kRange), range_.version});
      now_.ranges = {{kRange, SeenIn(range_.rows)}};
      if (Chance(2) || t.writes.empty()) write(kRange + std::to_string(random_() % 6));
    }
    if (t.writes.empty()) {
      t.compares = {{"a", rows_.at("a").version}};
      now_.reads = SeenIn({{"a", rows_.at("a")}});
      now_.ranges.clear();
      write("a");
    }
    return t;
  }

  void Done(serial::Outcome outcome) {
    now_.outcome = outcome;
    now_.returned = next_place_();
    history_.push_back(std::move(now_));
  }
  void Forget() {
    rows_.clear();
    range_ = {};
    step_ = Step::kRows;
  }

  std::string name_;
  std::mt19937_64 random_;
  std::function<std::uint64_t()> next_place_;
  std::uint64_t number_ = 0;
  Step step_ = Step::kRows;
  store::Rows rows_;
  store::RangeReply range_;
  serial::Transaction now_;
  serial::History history_;
};

}  // namespace kelpie::impl_test
