// A store is put back to an earlier state while nodes go on with their tokens. KelpieStoreEpoch judges what its rows
// say: the embedded store, and one that restores without beginning an epoch.
#include <functional>
#include <map>
#include <memory>

#include "impl/rocks/rocks_store.h"
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

namespace kelpie::cli::epoch_test {
namespace {

using store::Outcome;

// Tells what nodes and an operator do to the store, from what it answers.
class Told {
 public:
  explicit Told(store::Store* on) : on_(on) {}
  void Use(store::Store* other) { on_ = other; }

  // Takes the actor over, from whoever has it.
  void Grant(const std::string& node) {
    const std::uint64_t seen = on_->Read({{node, 1, ++number_}, {"token/a"}}).rows.at("token/a").version;
    const auto reply = on_->Commit({{node, 1, ++number_}, "grant", {{"token/a", seen}}, {{"token/a", node}}});
    ASSERT_EQ(reply.outcome, Outcome::kOk);
    const std::uint64_t token = tokens_[node] = reply.versions.at("token/a");
    Event("Grant", {{"n", node}},
          {{{"path", {"store", "token"}},
            {"value", {{"epoch", store::EpochOf(token)}, {"counter", store::CounterOf(token)}}}}});
  }
  // Under the token that the node has. False: refused, which is no step.
  bool Write(const std::string& node) {
    const auto reply =
        on_->Commit({{node, 1, ++number_}, "write", {{"token/a", tokens_.at(node)}}, {{"state/a", node}}});
    if (reply.outcome != Outcome::kOk) return false;
    Event("Write", {{"n", node}}, nlohmann::json::array());
    return true;
  }
  void Backup() { Event("Backup", nlohmann::json::object(), nlohmann::json::array()); }
  void Restore(std::uint64_t epoch) {
    Event("Restore", nlohmann::json::object(), {{{"path", {"store", "epoch"}}, {"value", epoch}}});
  }
  [[nodiscard]] const std::string& events() const { return events_; }

 private:
  void Event(const std::string& action, const nlohmann::json& args, const nlohmann::json& updates) {
    events_ += nlohmann::json{{"action", action}, {"args", args}, {"updates", updates}}.dump() + "\n";
  }

  store::Store* on_;
  std::uint64_t number_ = 0;
  std::map<std::string, std::uint64_t> tokens_;
  std::string events_;
};

class EpochTest : public CliTest {
 protected:
  VerbRun Judge(const Told& told) {
    const std::string specs = std::string(kSourceDir) + "/tla/specs/KelpieStoreEpoch.tla";
    return Check({Write("run.jsonl", told.events()), "--spec", specs});
  }
};

TEST_F(EpochTest, ARestoredStoreFencesWhatItHasForgotten) {
  const auto open = [](const store::RocksOptions& options) {
    store::OpenedStore opened = store::RocksStore::Open(options);
    EXPECT_TRUE(opened.store) << opened.error;
    return std::move(opened.store);
  };
  auto store = open({.path = Path("store")});
  Told told(store.get());
  told.Grant("n1");
  ASSERT_EQ(store->Backup(Path("backup")), "");
  told.Backup();
  told.Grant("n2");
  EXPECT_TRUE(told.Write("n2"));
  store = open({.path = Path("backup"), .epoch = 1});
  told.Use(store.get());
  told.Restore(store->epoch());
  EXPECT_FALSE(told.Write("n2"));
  EXPECT_TRUE(told.Write("n1"));  // whose token it still knows
  told.Grant("n1");
  EXPECT_FALSE(told.Write("n2"));
  EXPECT_TRUE(told.Write("n1"));
  const VerbRun run = Judge(told);
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
}

TEST_F(EpochTest, ACounterAloneFencesNobody) {
  store::MemoryStore store;
  Told told(&store);
  told.Grant("n1");
  store::MemoryStore backup = store;
  told.Backup();
  told.Grant("n2");
  told.Use(&backup);
  told.Restore(0);
  told.Grant("n1");
  EXPECT_TRUE(told.Write("n2")) << "under a token that n1 has now";
  const VerbRun run = Judge(told);
  EXPECT_EQ(run.exit, 1) << run.out << run.err;
  EXPECT_NE(run.out.find("violated at event 4"), std::string::npos) << run.out;
  EXPECT_NE(run.out.find("Restore"), std::string::npos) << run.out;
}

}  // namespace
}  // namespace kelpie::cli::epoch_test
