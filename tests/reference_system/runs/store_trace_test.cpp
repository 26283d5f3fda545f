// The store in files, judged: what clients on threads of their own and its committer saw has to be a behavior of
// KelpieFDBTransaction. Nobody sees the moment in which such a store reads, appends or syncs. So each of these is a
// call and a return, and somewhere between them it happened.
#include <mutex>
#include <random>
#include <thread>

#include "impl/machines/transaction/transaction_client.h"
#include "impl/main/run_directory.h"
#include "impl/node/transaction_emit.h"
#include "impl/rocks/rocks_store.h"
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::store_trace_test {
namespace {

using machines::ClientFact;
using machines::TransactionClient;
using store::OperationId;
using trace::Claim;
using trace::EventKind;
using trace::Outcome;

// Writes down what it is told, in the order in which it is told.
class Witness {
 public:
  explicit Witness(node::EventSink& sink) : sink_(sink) {}

  void Step(const std::string& node, Claim claim) { Write(node, EventKind::kStep, "", std::move(claim)); }
  void Call(const std::string& node, const std::string& operation, Claim claim = {}) {
    Write(node, EventKind::kCall, operation, std::move(claim));
  }
  void Return(const std::string& node, const std::string& operation, Outcome outcome, Claim claim = {}) {
    Write(node, EventKind::kReturn, operation, std::move(claim), outcome);
  }

 private:
  void Write(const std::string& node, EventKind kind, const std::string& operation, Claim claim,
             std::optional<Outcome> outcome = std::nullopt) {
    const std::lock_guard lock(mutex_);
    trace::Event event;
    event.kind = kind;
    event.id = {node, 1, ++sequence_[node]};
    event.versions["witness"] = ++written_;
    event.operation = operation;
    event.outcome = outcome;
    if (!claim.spec.empty()) event.claims.push_back(std::move(claim));
    sink_.Write(event);
  }

  std::mutex mutex_;
  node::EventSink& sink_;
  std::map<std::string, std::uint64_t> sequence_;
  std::uint64_t written_ = 0;
};

std::string AppendName(const OperationId& transaction) { return "append " + ToString(transaction); }
std::string SyncName(const OperationId& transaction) { return "sync " + ToString(transaction); }

Claim ClaimOf(const char* action) {
  Claim claim;
  claim.spec = node::kTransactionSpec;
  claim.action = action;
  return claim;
}

// A client, and whoever carries its requests to the store.
class Caller {
 public:
  Caller(const node::TransactionNames& names, const std::string& name, std::uint64_t seed, store::Store& store,
         Witness& witness)
      : name_(name),
        machine_({.name = name,
                  .keys = names.keys,
                  .range = names.range,
                  .values = names.values,
                  .transactions_max = names.transactions}),
        random_(seed),
        store_(store),
        witness_(witness) {}

  // One input to the machine, and what it asks for. False: it is done.
  bool Step() {
    if (machine_.is_done()) return false;
    now_ms_ += 1000;  // it has rested by now
    const machines::ClientOutputs out = machine_.Step({now_ms_, random_()}, std::exchange(input_, {}));
    for (const ClientFact& fact : out.facts) Tell(fact);
    for (const store::ReadRequest& read : out.reads) {
      witness_.Call(name_, ToString(read.operation), ClaimOf("Read"));
      input_ = store_.Read(read);
    }
    for (const store::RangeRequest& range : out.ranges) {
      witness_.Call(name_, ToString(range.operation), ClaimOf("ReadRange"));
      store::RangeReply reply = store_.ReadRange(range);
      --reply.version;  // opening the store raised it
      input_ = std::move(reply);
    }
    for (const store::Transaction& transaction : out.transactions) Commit(transaction);
    return true;
  }

 private:
  void Tell(const ClientFact& fact) {
    if (fact.answer.client.empty()) return witness_.Step(name_, node::ClaimOf(fact));
    witness_.Return(name_, ToString(fact.answer), Outcome::kOk, node::ClaimOf(fact));
  }
  void Commit(store::Transaction transaction) {
    for (store::Compare& compare : transaction.compares) {
      if (compare.key.starts_with(store::WitnessOf(""))) ++compare.version;
    }
    witness_.Call(name_, AppendName(transaction.operation), node::AppendOf(transaction.operation));
    witness_.Call(name_, SyncName(transaction.operation), ClaimOf("Sync"));
    const store::TransactionReply reply = store_.Commit(transaction);
    if (reply.outcome == store::Outcome::kFailed) {
      witness_.Return(name_, AppendName(transaction.operation), Outcome::kFailed);
      witness_.Return(name_, SyncName(transaction.operation), Outcome::kFailed);
      witness_.Step(name_, node::RefusalOf(transaction.operation));
    }
    input_ = reply;
  }

  std::string name_;
  TransactionClient machine_;
  std::mt19937_64 random_;
  store::Store& store_;
  Witness& witness_;
  machines::ClientInput input_;
  std::int64_t now_ms_ = 0;
};

// Leaves the comparisons of some rows out.
class Careless final : public store::Store {
 public:
  Careless(store::Store& store, std::string prefix) : store_(store), prefix_(std::move(prefix)) {}
  store::TransactionReply Commit(const store::Transaction& transaction) override {
    store::Transaction rest = transaction;
    std::erase_if(rest.compares, [this](const store::Compare& compare) { return compare.key.starts_with(prefix_); });
    return store_.Commit(rest);
  }
  store::ReadReply Read(const store::ReadRequest& request) override { return store_.Read(request); }
  store::RangeReply ReadRange(const store::RangeRequest& request) override { return store_.ReadRange(request); }

 private:
  store::Store& store_;
  std::string prefix_;
};

class StoreTrace : public CliTest {
 protected:
  static node::TransactionNames Names(std::uint64_t transactions) {
    return {{"c1", "c2", "c3"}, transactions, {"a1", "a2", "q1", "q2", "q3"}, "q", {"v1", "v2", "v3"}};
  }
  // Has the callers do their work against a store in files, and judges what was written down.
  template <typename Work>
  VerbRun Judge(const node::TransactionNames& names, Work work) {
    trace::Header header;
    header.run = "threads";
    header.nodes = names.clients;
    header.specs = {{node::kTransactionSpec, ""}};
    header.constants = node::TransactionConstants(names);
    cluster::RunDirectory run({.path = Path("run")}, header);
    EXPECT_EQ(run.Open(), "");
    Witness witness(run);
    store::RocksOptions options;
    options.path = Path("store");
    options.ranges = {names.range};
    // Between the sync and the answer.
    options.on_commit = [&witness](const store::CommitRecord& commit) {
      const std::string& client = commit.operation.client;
      witness.Return(client, AppendName(commit.operation), Outcome::kOk);
      witness.Return(client, SyncName(commit.operation), Outcome::kOk);
    };
    const store::OpenedStore opened = store::RocksStore::Open(options);
    EXPECT_EQ(opened.error, "");
    work(*opened.store, witness);
    EXPECT_EQ(run.Publish(R"({"format":"kelpie.simulate/1"})"), "");
    return Check({Path("run"), "--spec", std::string(kSourceDir) + "/tla/specs", "--json"});
  }
};

TEST_F(StoreTrace, ThreadsSeeWhatTheSpecificationAllows) {
  const node::TransactionNames names = Names(12);
  const VerbRun run = Judge(names, [&names](store::Store& store, Witness& witness) {
    std::vector<std::thread> threads;
    for (const std::string& name : names.clients) {
      threads.emplace_back([&, name, seed = threads.size()] {
        Caller caller(names, name, seed, store, witness);
        while (caller.Step()) {
        }
      });
    }
    for (std::thread& thread : threads) thread.join();
  });
  ASSERT_EQ(run.exit, 0) << run.out.substr(0, 4000) << run.err;
  const nlohmann::json result = run.json();
  for (const char* action : {"Read", "ReadRange", "AppendCommit", "RefuseCommit", "Sync"}) {
    EXPECT_GT(result["coverage"][action], 0) << action;
  }
  std::cout << "  " << result["events"] << " events, " << result["cuts"] << " cuts, " << result["seconds"] << " s\n";
}

// One after the other, so that it is the same run each time.
TEST_F(StoreTrace, AComparisonLessIsRefused) {
  for (const std::string prefix : {"a", "range:q"}) {
    const node::TransactionNames names = Names(60);
    const VerbRun run = Judge(names, [&](store::Store& store, Witness& witness) {
      Careless careless(store, prefix);
      std::vector<std::unique_ptr<Caller>> callers;
      for (const std::string& name : names.clients) {
        callers.push_back(std::make_unique<Caller>(names, name, callers.size(), careless, witness));
      }
      for (bool goes_on = true; goes_on;) {
        goes_on = false;
        for (const auto& caller : callers) goes_on |= caller->Step();
      }
    });
    EXPECT_EQ(run.exit, 1) << prefix << "\n" << run.out.substr(0, 4000) << run.err;
    const nlohmann::json result = run.json();
    std::cout << "  without " << prefix << ": " << result["explanations"][0]["action"] << "\n";
    std::filesystem::remove_all(Path("run"));
    std::filesystem::remove_all(Path("store"));
  }
}

}  // namespace
}  // namespace kelpie::cli::store_trace_test
