// A real node in this process, with clients and stores that send what no correct one does.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <string>
#include <thread>
#include <vector>

#include "impl/rpc/address.h"
#include "impl/server/cluster_client.h"
#include "impl/server/etcd_records.h"
#include "impl/server/node_server.h"
#include "impl/server/store_service.h"
#include "impl/server/verbs.h"
#include "impl/torture/etcd_cluster.h"
#include "tests/support/mentions.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::server_test {
namespace {

using server::NowMs;
using testing::HasSubstr;

constexpr std::int64_t kHangMs = 120'000;  // against hangs only

template <typename Condition>
bool Eventually(const Condition& holds) {
  for (const std::int64_t deadline_ms = NowMs() + kHangMs; NowMs() < deadline_ms; server::SleepMs(5)) {
    if (holds()) return true;
  }
  return false;
}

class RunningNode {
 public:
  explicit RunningNode(server::NodeConfig config = {}) : config_(std::move(config)) {
    config_.name = "n1";
    config_.listen = "127.0.0.1:0";
    if (config_.data == server::NodeConfig().data) config_.data = folder_.File("data");
    thread_ = std::thread([this] {
      const std::string problem = server::RunNodeServer(
          config_, [this] { return is_stopping_.load(); }, log_);
      if (!problem.empty()) log_.Write("failed", {{"reason", problem}});
    });
  }
  ~RunningNode() {
    is_stopping_ = true;
    thread_.join();
  }

  [[nodiscard]] std::string Log() const { return server::ReadWholeFile(folder_.File("log")).value_or(""); }
  [[nodiscard]] bool Logs(const std::string& text) const {
    return Eventually([&] { return Log().find(text) != std::string::npos; });
  }
  [[nodiscard]] std::string Address() const {
    EXPECT_TRUE(Logs(R"("started")"));
    const std::string log = Log();
    const std::size_t begin = log.find("127.0.0.1:");
    return log.substr(begin, log.find('"', begin) - begin);
  }

 private:
  test::TempDir folder_;
  std::ofstream file_{folder_.File("log")};
  server::EventLog log_{file_};
  server::NodeConfig config_;
  std::atomic<bool> is_stopping_ = false;
  std::thread thread_;
};

// Sends the bytes on a new connection, and returns all that comes back until the node closes it.
std::vector<std::string> RepliesTo(const std::string& address, const std::string& bytes) {
  std::vector<std::string> replies;
  std::atomic<bool> is_closed = false;
  {
    rpc::Transport transport({[&](rpc::Connection, std::string reply) { replies.push_back(std::move(reply)); },
                              [&](rpc::Connection) { is_closed = true; }});
    transport.Send(transport.Connect(address).value(), bytes);
    EXPECT_TRUE(Eventually([&] { return is_closed.load(); }));
  }
  return replies;
}

// A call with an unknown outcome is possible on a slow machine.
bool Serves(server::ClusterClient& client) {
  return Eventually([&] {
    return client.Call({"a1", "test", 1, "add"}, NowMs() + 5000).outcome == service::Outcome::kCommitted;
  });
}

TEST(ServerTest, WithoutTlsOnlyLoopbackAddressesAreAccepted) {
  EXPECT_EQ(rpc::ParseAddress("localhost:07400", false).value(), "127.0.0.1:7400");
  EXPECT_EQ(rpc::ParseAddress("127.1.2.3:0", false).value(), "127.1.2.3:0");
  EXPECT_EQ(rpc::ParseAddress("[0::1]:1", false).value(), "[::1]:1");
  for (const char* text : {"0.0.0.0:1", "[::]:1", "128.0.0.1:1", "[127::1]:1", "127.0.0.1.example:1", "unix:1"}) {
    EXPECT_THAT(rpc::ParseAddress(text, false).error(), Mentions("not a loopback")) << text;
    EXPECT_EQ(rpc::ParseAddress(text, true).value(), text);
  }
  for (const char* text : {"", "7400", ":1", "127.0.0.1", "127.0.0.1:", "127.0.0.1:65536", "127.0.0.1:-1",
                           "127.0.0.1:1x", "a..b:1", "0x7f:1", "127.1:1", "unix:/a:1", "127.0.0.1:1,0.0.0.0:1"}) {
    EXPECT_THAT(rpc::ParseAddress(text, true).error(), HasSubstr("is not an address")) << text;
  }
}

TEST(ServerTest, ABadMessageIsRejectedAndLoggedAndTheNodeGoesOn) {
  const RunningNode node;
  server::ClusterClient client(node.Address());
  const std::string id = client.Open(NowMs() + kHangMs).value().id;
  const auto of_cluster = [&id](wire::Body body) { return wire::Encode({id, 1, std::move(body)}); };
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"\xff\xff", "is not a protobuf envelope"},
      {"\x08\x01", "has protocol version 1"},
      {"\x08\x02", "has protocol version 2, and this program speaks version 3"},
      {"\x08\x04", "has protocol version 4"},
      {of_cluster(machines::ClientCall{"a1", "c@99999999999999", 1, "add"}), "ahead of the node's clock"},
      {"\x08\x03", "is of no known kind"},
      {wire::Encode({"other", 1, machines::ClientCall{"a1", "c", 1, "add"}}), "is of another cluster"},
      {of_cluster(machines::ClientCall{"\n\xff", "c", 1, "add"}), "is not a name"},
      {of_cluster(machines::MigrationOrder{.actor = "A8"}), "'A8' is not"},
      {of_cluster(wire::MoveRequest{"a1", "N9"}), "'N9' is not a name"},
      {of_cluster(store::ReadReply{}), "is a reply"},
      {of_cluster(store::Transaction{.writes = {{"lease/a1", "x"}}}), "the row lease/a1 is malformed"}};
  for (const auto& [bytes, reason] : cases) {
    const std::vector<std::string> replies = RepliesTo(node.Address(), bytes);
    ASSERT_EQ(replies.size(), 1U) << reason;
    EXPECT_THAT(std::get<wire::Rejection>(wire::Decode(replies[0]).value().body).reason, HasSubstr(reason));
    EXPECT_THAT(node.Log(), HasSubstr(reason));
  }
  EXPECT_TRUE(RepliesTo(node.Address(), std::string(rpc::kMessageBytesMax + 1, 'x')).empty());
  EXPECT_TRUE(Serves(client));
}

TEST(ServerTest, ConnectionsBeyondTheLimitAreClosed) {
  rlimit files{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &files), 0);
  files.rlim_cur = files.rlim_max;  // this process has both ends of each connection
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &files), 0);
  const RunningNode node;
  std::atomic<std::size_t> answered = 0;
  std::atomic<std::size_t> closed = 0;
  {
    rpc::Transport transport(
        {[&](rpc::Connection, const std::string&) { ++answered; }, [&](rpc::Connection) { ++closed; }});
    const std::string address = node.Address();
    for (std::size_t count = 1; count <= rpc::kInboundConnectionsMax + 2; ++count) {
      transport.Send(transport.Connect(address).value(), wire::Encode({.body = wire::DescribeRequest{}}));
    }
    ASSERT_TRUE(Eventually([&] { return answered + closed == rpc::kInboundConnectionsMax + 2; }));
    EXPECT_EQ(closed, 2U);
  }
  server::ClusterClient client(node.Address());
  ASSERT_TRUE(client.Open(NowMs() + kHangMs).has_value());
  EXPECT_TRUE(Serves(client));
}

// Describes a cluster and answers a starting node's first read. Every later reply is the next bad one.
class BadStore {
 public:
  BadStore()
      : transport_({[this](rpc::Connection from, const std::string& bytes) { Answer(from, bytes); },
                    [](rpc::Connection) {}}) {}

  [[nodiscard]] std::string Listen() { return transport_.Listen("127.0.0.1:0").value(); }

 private:
  void Answer(rpc::Connection from, const std::string& bytes) {
    const wire::Envelope request = wire::Decode(bytes).value();
    const auto reply = [&](wire::Body body) {
      transport_.Send(from, wire::Encode({"c1", request.request, std::move(body)}));
    };
    const auto* read = std::get_if<store::ReadRequest>(&request.body);
    if (read == nullptr) return reply(wire::Description{{"c1", {"n1"}, {"a1"}}, "n0", ""});
    store::ReadReply rows{read->operation, store::Outcome::kOk, {}};
    for (const store::Key& key : read->keys) rows.rows[key];
    if (read->operation.client.empty()) return reply(rows);
    switch (bad_count_++ % 4) {
      case 0: return transport_.Send(from, "\xff");
      case 1: return reply(store::TransactionReply{read->operation, store::Outcome::kOk});
      case 2: rows.rows["session/n1"].value = "x"; break;
      default: rows.rows.clear();
    }
    reply(rows);
  }

  int bad_count_ = 0;
  rpc::Transport transport_;
};

TEST(ServerTest, ABadReplyOfTheStoreIsLoggedAndTheNodeGoesOn) {
  BadStore store;
  const RunningNode node({.join = store.Listen()});
  for (const char* reason : {"is not a protobuf envelope", "does not answer its request",
                             "the row session/n1 is malformed", "the reply lacks the row"}) {
    EXPECT_TRUE(node.Logs(reason)) << reason;
  }
}

TEST(ServerTest, ANodeWaitsForEtcdAndEndsWhenEtcdHasLostItsCluster) {
  const test::TempDir folder;
  torture::EtcdCluster etcd(folder.path(), 1);
  const server::NodeConfig config{
      .data = folder.File("n1"), .etcd = etcd.Endpoints(), .record = folder.File("records")};
  server::ProjectOptions project{.records = config.record, .out = folder.File("trace")};
  {
    const RunningNode node(config);
    ASSERT_TRUE(node.Logs("waiting_for_store"));
    etcd.StartAll();
    server::ClusterClient client(node.Address());
    ASSERT_TRUE(client.Open(NowMs() + kHangMs).has_value());
    ASSERT_TRUE(Serves(client));
    EXPECT_TRUE(RunningNode({.join = node.Address()}).Logs("use --etcd"));
  }
  EXPECT_THAT(server::ProjectRecords(project).error(), HasSubstr("name it with --etcd"));
  project.etcd = config.etcd;
  EXPECT_GT(server::ProjectRecords(project).value_or(0), 20U);
  EXPECT_TRUE(RunningNode({.data = config.data}).Logs("start it with --etcd"));
  {
    const RunningNode node(config);
    ASSERT_TRUE(node.Logs(R"("serving")"));
    etcd.Kill(0);
    EXPECT_TRUE(node.Logs("etcd_unavailable"));
    std::filesystem::remove_all(folder.File("data/etcd1"));
    etcd.StartAll();
    EXPECT_TRUE(node.Logs("etcd no longer holds this node's cluster"));
  }
  EXPECT_TRUE(RunningNode(config).Logs("and etcd holds none"));
  EXPECT_THAT(server::ProjectRecords(project).error(), Mentions("etcd", "records' cluster"));
  EXPECT_TRUE(RunningNode({.etcd = config.etcd}).Logs(R"("serving")"));
  EXPECT_TRUE(RunningNode(config).Logs("and the store to c"));
}

TEST(ServerTest, TheDescriptorInEtcdHasAFormat) {
  EXPECT_EQ(server::ParseDescriptor("kelpie.etcd/1 c7 n1,n2 a1").value(), (wire::Cluster{"c7", {"n1", "n2"}, {"a1"}}));
  for (const char* text : {"", "kelpie.etcd/2 c7 n1 a1", "kelpie.etcd/1 c7 n1", "kelpie.etcd/1 c7 n1 n1"}) {
    EXPECT_FALSE(server::ParseDescriptor(text).has_value()) << text;
  }
}

// Runs the store's process with this number, which commits one transaction.
void CommitOnce(const test::TempDir& folder, std::uint64_t process) {
  const wire::RecordStart start{.clock = "c"};
  const std::uint64_t recorded = server::LastRecordedCommit(folder.File("records"), process - 1, start).value();
  const auto service = server::StoreService::Open({folder.File("store"), "c1", recorded}).value();
  service->Start(server::RecordWriter::Create(folder.File("records"), process, start).value(),
                 [](const std::string& problem) { ADD_FAILURE() << problem; });
  std::atomic<bool> is_answered = false;
  const store::Transaction transaction{{"n1", process, 1}, "", {}, {{"load/n1", "1 count=0"}}};
  service->Submit({transaction, [&](const wire::Body&) { is_answered = true; }}, 0);
  EXPECT_TRUE(Eventually([&] { return is_answered.load(); }));
  service->Stop();
}

TEST(ServerTest, ACommitThatWasNotRecordedIsRecordedByTheNextProcess) {
  const test::TempDir folder;
  CommitOnce(folder, 1);
  CommitOnce(folder, 2);
  const std::string second = folder.File("records/store.2.rec");
  std::filesystem::resize_file(second, std::filesystem::file_size(second) - 1);  // killed while it wrote the commit
  CommitOnce(folder, 3);
  std::vector<std::string> commits;
  const auto files = server::ReadRecordFiles(folder.File("records"));
  for (const node::RecordFile& file : files.value()) {
    wire::RecordReader reader(file.bytes);
    while (const std::optional<wire::Record> record = reader.Next().value()) {
      const auto* commit = std::get_if<store::CommitRecord>(&record->body);
      if (commit != nullptr) commits.push_back(file.name.substr(file.name.size() - 5) + ToString(commit->operation));
    }
  }
  EXPECT_THAT(commits, testing::ElementsAre("1.recn1.1.1", "3.recn1.2.1", "3.recn1.3.1"));
}

}  // namespace
}  // namespace kelpie::impl_test::server_test
