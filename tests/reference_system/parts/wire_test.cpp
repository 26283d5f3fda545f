// The codec: every message survives it, its bytes stay as they are, and no input ends the process.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "impl/sim/random.h"
#include "impl/wire/envelope.h"
#include "impl/wire/record.h"
#include "impl/wire/schema.h"
#include "tests/support/mentions.h"

namespace kelpie::impl_test::wire_test {
namespace {

using testing::HasSubstr;

const store::OperationId kOperation = {"n1", 2, 3};

// One of each kind, without a field that has its default.
std::vector<wire::Body> Bodies() {
  const machines::ClientCall call{"a1", "c", 5, "m", true};
  const machines::CallResult result{machines::CallOutcome::kCommitted, "r"};
  return {store::Transaction{kOperation, "L", {{"k", 4}}, {{"v", ""}, {"t", std::nullopt}}},
          store::TransactionReply{kOperation, store::Outcome::kFailed, store::Refusal::kConflict, 5, {"k"}, {{"v", 6}}},
          store::ReadRequest{kOperation, {"k", "\xff"}},
          store::ReadReply{kOperation, store::Outcome::kUnknown, {{"k", {7, "x", kOperation}}}},
          machines::MigrationOrder{"a1", 8, 9, machines::OrderKind::kStart, 10},
          wire::DescribeRequest{},
          wire::Description{{"c1", {"n1"}, {"a1"}}, "n1", "s", true},
          wire::MoveRequest{"a1", "n2"},
          wire::DrainRequest{true},
          wire::Acknowledgement{},
          wire::Rejection{"r"},
          call,
          result,
          machines::PeerCall{"p", {6, 7}, 8, call},
          machines::PeerAnswer{{6, 7}, 8, result, "o"},
          machines::MoveInput{"a1", "n2"},
          wire::RollbackReport{"e"}};
}

std::string Hex(const std::string& bytes) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  for (const char c : bytes) text += {kDigits[static_cast<unsigned char>(c) >> 4U], kDigits[c & 15]};
  return text;
}

TEST(WireTest, EveryKindOfMessageKeepsItsBytes) {
  const std::vector<std::string> expected = {
      "0803120163180122200a080a026e311002180312014c1a050a016b100422050a01761a0022030a0174",
      "080312016318012a1a0a080a026e31100218031001180120052a016b32050a01761006",
      "0803120163180132100a080a026e311002180312016b1201ff",
      "080312016318013a200a080a026e311002180310021a120a016b10071a017822080a026e3110021803",
      "08031201631801420c0a026131100818092002280a",
      "080312016318014a00",
      "0803120163180152170a0c0a02633112026e311a02613112026e311a01732001",
      "080312016318016a080a02613112026e32",
      "0803120163180172020801",
      "080312016318017a00",
      "080312016318018201030a0172",
      "080312016318018a010e0a026131120163180522016d2801",
      "080312016318019201050801120172",
      "080312016318019a01170a026131120163180522016d2801320170380640074808",
      "08031201631801a2010e08011201721a016f200628073008",
      "08031201631801aa01080a02613112026e32",
      "08031201631801c2020165"};
  std::vector<std::string> encoded;
  for (const wire::Body& body : Bodies()) {
    const std::string bytes = wire::Encode({"c", 1, body});
    const auto decoded = wire::Decode(bytes);
    ASSERT_TRUE(decoded.has_value()) << decoded.error();
    EXPECT_EQ(decoded->body.index(), encoded.size());
    EXPECT_EQ(wire::Encode(*decoded), bytes);
    encoded.push_back(Hex(bytes));
  }
  EXPECT_EQ(encoded.size(), std::variant_size_v<wire::Body>);
  EXPECT_EQ(encoded, expected);
}

TEST(WireTest, TheDecoderSaysWhatIsWrong) {
  EXPECT_THAT(wire::Decode("\xff").error(), Mentions("protobuf envelope"));
  EXPECT_THAT(wire::Decode("").error(), HasSubstr("protocol version 0"));
  EXPECT_THAT(wire::Decode("\x08\x01").error(), HasSubstr("protocol version 1"));
  EXPECT_THAT(wire::Decode("\x08\x03").error(), Mentions("no known kind"));
  EXPECT_THAT(wire::Decode("\x08\x03\x2a\x02\x10\x03").error(), Mentions("enumeration", "value 3"));
}

TEST(WireTest, AlteredBytesAreDecodedOrRejected) {
  sim::Random random(1);
  int decoded = 0;
  int rejected = 0;
  for (const wire::Body& body : Bodies()) {
    for (int round = 0; round < 500; ++round) {
      std::string bytes = wire::Encode({"c", 1, body});
      bytes[random.Below(bytes.size())] = static_cast<char>(random.Bits());
      if (random.Chance(200)) bytes.resize(random.Below(bytes.size()));
      const auto envelope = wire::Decode(bytes);
      ++(envelope ? decoded : rejected);
      if (!envelope) continue;
      EXPECT_TRUE(wire::Decode(wire::Encode(*envelope)).has_value());
    }
  }
  EXPECT_GT(decoded, 500);
  EXPECT_GT(rejected, 500);
}

TEST(WireTest, RowsThatAMachineCouldNotReadAreRejected) {
  EXPECT_EQ(wire::CheckRow("lease/a1", "1 holder= incarnation=0 token=3"), "");
  EXPECT_EQ(wire::CheckRow("activation/a1", std::nullopt), "");
  for (const char* value :
       {"", "1", "2 holder=n1 incarnation=1 token=3", "1 holder incarnation=1 token=3", "1 holder=n1 incarnation=1",
        "1 holder=n1 incarnation=1 token=", "1 holder=n1 incarnation=1 token=3x", "1 holder=n1 incarnation=-1 token=3",
        "1 holder=n1 incarnation=1 token=9223372036854775807", "1 holder=N/1 incarnation=1 token=3",
        "1 holder=n1 incarnation=1 token=3 token=x"}) {
    EXPECT_EQ(wire::CheckRow("lease/a1", value), "the row lease/a1 is malformed") << value;
  }
  EXPECT_NE(wire::CheckRow("member/n1", "1 state=Asleep actors=0"), "");
  EXPECT_NE(wire::CheckRow("session/n1", "1 incarnation=1 ttl_ms=4000000000000000000"), "");
  EXPECT_NE(wire::CheckRow("process/n1", "1 incarnation=1 address=" + std::string(5000, 'x')), "");
  for (const char* key : {"", "lease/", "lease/a1/x", "other"}) EXPECT_NE(wire::CheckRow(key, std::nullopt), "") << key;
}

TEST(WireTest, AReplyMustHaveWhatItsRequestAskedFor) {
  const store::ReadRequest read{kOperation, {"load/n1"}};
  const store::Transaction write{kOperation, "", {}, {{"load/n1", std::nullopt}}};
  const auto rows = [](store::Rows found) {
    return store::ReadReply{kOperation, store::Outcome::kOk, std::move(found)};
  };
  EXPECT_EQ(wire::CheckReply(read, rows({{"load/n1", {}}})), "");
  EXPECT_THAT(wire::CheckReply(read, rows({})), Mentions("row load/n1"));
  EXPECT_EQ(wire::CheckReply(read, rows({{"load/n1", {1, "x", {}}}})), "the row load/n1 is malformed");
  EXPECT_THAT(wire::CheckReply(write, rows({})), Mentions("not answer"));
  EXPECT_THAT(wire::CheckReply(read, store::ReadReply{}), Mentions("not answer"));
  EXPECT_THAT(wire::CheckReply(write, store::TransactionReply{kOperation, store::Outcome::kOk}),
              Mentions("version", "load/n1"));
}

// The number of whole records, or -1 after an error.
int CountRecords(std::string_view bytes) {
  wire::RecordReader reader(bytes);
  for (int count = 0;; ++count) {
    const auto record = reader.Next();
    if (!record) return -1;
    if (!record->has_value()) return count;
  }
}

TEST(WireTest, ATornRecordIsTheEndAndAnyOtherDamageAnError) {
  std::string bytes;
  wire::AppendRecord({1, wire::RecordStart{.clock = "c"}}, bytes);
  const std::size_t first_size = bytes.size();
  wire::AppendRecord({2, store::CommitRecord{1, kOperation, {{"k", 1}}}}, bytes);
  EXPECT_EQ(CountRecords(bytes), 2);
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    EXPECT_EQ(CountRecords(bytes.substr(0, i)), i < first_size ? 0 : 1) << i;
    std::string damaged = bytes;
    damaged[i] = static_cast<char>(damaged[i] ^ 0x10);
    EXPECT_EQ(CountRecords(damaged), -1) << i;
  }
}

}  // namespace
}  // namespace kelpie::impl_test::wire_test
