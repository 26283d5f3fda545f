// A build without protozero writes the same bytes.
#include <gtest/gtest.h>

#include <cstdint>
#include <limits>
#include <string>

#include "tests/traces/support.h"
#include "trace/value/proto.h"

namespace kelpie::trace {

// CMakeLists.txt compiles the encoder a second time, under these names.
void AppendEventWithoutProtozero(const Event& event, std::string& out);
std::string EncodeHeaderWithoutProtozero(const Header& header);

namespace wire_writer_test {
namespace {

void ExpectSameBytes(const Event& event) {
  std::string bytes = "before";
  AppendEventWithoutProtozero(event, bytes);
  EXPECT_EQ(bytes, "before" + EncodeEvent(event));
}

TEST(WireWriter, GivesProtozerosBytesForRandomEventsAndHeaders) {
  test::Rng rng(6);
  for (std::uint64_t seq = 1; seq <= 1000 && !HasFailure(); ++seq) {
    ExpectSameBytes(test::RandomEvent(rng, {"n1", seq % 2, seq}));
    const Header header = test::RandomHeader(rng);
    EXPECT_EQ(EncodeHeaderWithoutProtozero(header), EncodeHeader(header));
  }
}

TEST(WireWriter, GivesProtozerosBytesForEmptyAndLongValues) {
  for (const Value& value :
       {Value::Set({}), Value::Record({}), Value::String(""), Value::Unknown(), Value::Int(0),
        Value::Int(std::numeric_limits<std::int64_t>::min()), Value::String(std::string(20'000, 'x'))}) {
    const Arguments args{.positional = {value}};
    ExpectSameBytes({.id = {"", 0, 1}, .claims = {Claim(), Claim{.args = args}}, .wall_ns = -1});
  }
}

}  // namespace
}  // namespace wire_writer_test
}  // namespace kelpie::trace
