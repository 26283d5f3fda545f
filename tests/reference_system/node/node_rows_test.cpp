// The node's rows and messages keep any bytes, and the schema rejects what the machines could not parse.
#include "impl/machines/node/node_rows.h"

#include <gtest/gtest.h>

#include <string>

#include "impl/wire/schema.h"

namespace kelpie::node_rows_test {
namespace {

std::string AllBytes() {
  std::string bytes = "3:%41 ";
  for (int code = 0; code < 256; ++code) bytes += static_cast<char>(code);
  return bytes;
}

TEST(NodeRowsTest, TheFormatIsAsStored) {
  const machines::DataRow data{"7", 2, machines::OpenIntent{{"email", "a b"}, 5, 3}};
  EXPECT_EQ(Encode(data), "1 1:71:25:email3:a b1:51:3");
  const machines::StreamRow stream{{6, {{7, {"99", "ok"}}}}, 1, {{4, 3}}, {{5, {"8", "x"}}}};
  EXPECT_EQ(Encode(stream), "2 1:61:11:11:31:41:11:51:81:x1:72:992:ok");
  EXPECT_EQ(Encode(machines::ResultsRow{8, {{"c@9", {}}}}), "1 1:83:c@914:2 1:01:01:01:0");
  EXPECT_EQ(machines::ResultsKey({"a1", "c1"}), "window/a1/c1");
  EXPECT_EQ(machines::ResultsKey({"a1", "c@9"}), "window/a1/@31");
  EXPECT_EQ(machines::EncodeNames({"n1", "n2"}), "1 2:n12:n2");
  EXPECT_EQ(machines::DigestOf("a"), std::to_string(0xaf63dc4c8601ec8cU));
  EXPECT_EQ(ToText(machines::LogOperationOf({"account:ann", "c1", 7, "deposit 5"})), "account:ann/c1 7 deposit%205");
}

TEST(NodeRowsTest, TheLowestSequenceLeavesAFullWindowAndExpiresAllBelowIt) {
  machines::DedupWindow<char> window;
  window.Add(7, 'a', 2);
  window.Add(4, 'b', 2);
  EXPECT_EQ(*window.Find(4), 'b');
  EXPECT_FALSE(window.IsDecided(3));
  window.Add(5, 'c', 2);
  EXPECT_EQ(window.Find(4), nullptr);
  EXPECT_TRUE(window.IsExpired(3) && window.IsExpired(4));
  EXPECT_TRUE(window.IsDecided(5) && window.IsDecided(7));
  EXPECT_FALSE(window.IsExpired(5) || window.IsDecided(6));
}

TEST(NodeRowsTest, AnyBytesSurvive) {
  const auto data = machines::ParseData(Encode(machines::DataRow{AllBytes(), 1, {{{"t", AllBytes()}, 2, 1}}}));
  ASSERT_TRUE(data && data->open);
  EXPECT_EQ(data->state, AllBytes());
  EXPECT_EQ(data->open->intent.argument, AllBytes());
  for (const std::string& message : {AllBytes(), std::string(), std::string("%")}) {
    const std::string text = ToText(machines::LogOperationOf({"a1", "c1", 7, message}));
    EXPECT_EQ(machines::LoggedCallOf(machines::OperationOf(text)).message, message);
  }
}

TEST(NodeRowsTest, TheSchemaRejectsMalformedRows) {
  const std::string data = Encode(machines::DataRow{"state", 1, std::nullopt});
  EXPECT_EQ(wire::CheckRow("data/account:ann", data), "");
  for (std::size_t size = 0; size < data.size(); ++size) EXPECT_NE(wire::CheckRow("data/a1", data.substr(0, size)), "");
  for (const char* value : {"2 0:1:0", "1 0:1:0x", "1 0:1:x", "1 18446744073709551615:x", "1 -1:"}) {
    EXPECT_NE(wire::CheckRow("data/a1", value), "") << value;
  }
  EXPECT_EQ(wire::CheckRow("window/a1/c-1", "1 1:0"), "");
  EXPECT_NE(wire::CheckRow("window/a1/c-1", "1 1:01:1"), "");
  EXPECT_NE(wire::CheckRow("window/a1/", "1 1:0"), "");
  EXPECT_NE(wire::CheckRow("window/a1/c-1", "2 1:01:019:9999999999999999999"), "");
  EXPECT_EQ(wire::CheckRow("window/a1/@63", "1 1:03:c@95:1 1:0"), "");
  EXPECT_NE(wire::CheckRow("window/a1/@63", "1 1:01:c5:1 1:0"), "");
  EXPECT_NE(wire::CheckRow("window/a1/@64", "1 1:0"), "");
  EXPECT_EQ(wire::CheckRow("grant/n1/3", "1 2:a1"), "");
  EXPECT_NE(wire::CheckRow("grant/n1/3", "1 3:a/1"), "");
  EXPECT_NE(wire::CheckRow("cluster/nodes", "1 0:"), "");
}

TEST(NodeRowsTest, CallsAreCheckedAndEncoded) {
  const machines::PeerCall call{"n1/1", {2, 3}, 4, {"account:ann", "c1", 5, AllBytes(), true}};
  const std::string bytes = wire::Encode({.body = call});
  const auto decoded = wire::Decode(bytes);
  ASSERT_TRUE(decoded.has_value());
  EXPECT_EQ(wire::CheckPeerMessage(decoded->body), "");
  EXPECT_EQ(wire::Encode(*decoded), bytes);
  EXPECT_EQ(std::get<machines::PeerCall>(decoded->body).call.message, AllBytes());
  for (const char* actor : {"", "account:", "account:a/b", ":x", "a b"})
    EXPECT_NE(wire::CheckCall({actor}), "") << actor;
  EXPECT_EQ(wire::CheckCall({"a1", "c@17"}), "");
  for (const char* client : {"c/1", "@1", "c@", "c@0", "c@1x", "c@1@2", "c@-1", "c@99999999999999999999"})
    EXPECT_NE(wire::CheckCall({"a1", client}), "") << client;
  EXPECT_NE(wire::CheckCall({"a1", "c1", 1, std::string(20'000, 'x')}), "");
  EXPECT_NE(wire::CheckPeerMessage(machines::PeerAnswer{.owner = "store"}), "");
  EXPECT_NE(wire::CheckPeerMessage(machines::MoveInput{"a1", "N 1"}), "");
}

}  // namespace
}  // namespace kelpie::node_rows_test
