// Strings that go with the last value that holds them: until then they are as any other.
#include <gtest/gtest.h>

#include "checker/value/value_order.h"

namespace kelpie::eval::counted_strings_test {
namespace {

class CountedStringsTest : public ::testing::Test {
 protected:
  [[nodiscard]] std::size_t added() const { return CountedStrings::TableSize() - size_; }

  const Value kept_ = Value::String("counted: kept");
  std::optional<CountedStrings> strings_{0};
  const std::size_t size_ = CountedStrings::TableSize();
};

TEST_F(CountedStringsTest, OneGoesWithItsLastValue) {
  Value first = Value::String("counted: a");
  Value in_set = *MakeSet({Value::String("counted: a"), Value::String("counted: b")});
  EXPECT_EQ(added(), 2U);
  EXPECT_TRUE(in_set.Contains(first));
  first = Value();
  EXPECT_EQ(added(), 2U);
  in_set = in_set.WithoutElement(Value::String("counted: a"));
  EXPECT_EQ(added(), 1U);
  EXPECT_EQ(ToString(in_set), "{\"counted: b\"}");
  in_set = Value();
  EXPECT_EQ(added(), 0U);
}

TEST_F(CountedStringsTest, ManyAreStillFoundAfterOthersHaveGone) {
  const auto make = [](std::size_t i) { return Value::String("counted: " + std::to_string(i)); };
  std::vector<Value> held;
  for (std::size_t i = 0; i < 3000; ++i) held.push_back(make(i));
  for (std::size_t i = 0; i < held.size(); i += 3) held[i] = Value();
  for (std::size_t i = 0; i < held.size(); ++i) EXPECT_EQ(make(i).is_same_object(held[i]), i % 3 != 0) << i;
  EXPECT_EQ(added(), 2000U);
}

TEST_F(CountedStringsTest, TheyAreOrderedAndHashedByTheirTexts) {
  std::uint64_t hash = 0;
  {
    const Value all = *MakeSet({Value::String("counted: z"), kept_, Value::String("counted: c")});
    EXPECT_EQ(ToString(all), R"({"counted: c", "counted: kept", "counted: z"})");
    EXPECT_EQ(Equal(all.item(0), all.item(2)), false);
    EXPECT_EQ(Equal(all.item(0), Value::Int(1)), std::nullopt);
    hash = all.hash();
  }
  strings_.reset();
  EXPECT_EQ(MakeSet({Value::String("counted: z"), kept_, Value::String("counted: c")})->hash(), hash);
}

TEST_F(CountedStringsTest, TheOrderIsThatOfUnsignedBytesAtEveryLength) {
  using std::string_literals::operator""s;
  const std::vector texts = {"q\0"s,      "q\0\0"s,     "q\0z"s,      "qa"s,    "qabcdefg"s,
                             "qabcdefg\0"s, "qabcdefgh"s, "qabcdefh"s, "q\x7f"s, "q\xc3\xa9"s};
  for (std::size_t i = 0; i < texts.size(); ++i) {
    for (std::size_t j = 0; j < texts.size(); ++j)
      EXPECT_EQ(Compare(Value::String(texts[i]), Value::String(texts[j])) < 0, i < j) << i << " " << j;
  }
}

TEST_F(CountedStringsTest, ATextThatIsKeptIsNotCounted) {
  EXPECT_TRUE(Value::String("counted: kept").is_same_object(kept_));
  EXPECT_EQ(added(), 0U);
}

// As when a specification that is read later has the text as a field or a literal.
TEST_F(CountedStringsTest, InternKeepsOneThatValuesHold) {
  Value early = Value::String("counted: field");
  EXPECT_EQ(early.symbol().index(), Symbol::kNoIndex);
  const Symbol field = Intern("counted: field");
  EXPECT_EQ(early.symbol(), field);
  EXPECT_NE(field.index(), Symbol::kNoIndex);
  EXPECT_NE(Value::Record({{field, Value::Int(1)}}).Apply(early), nullptr);
  early = Value();
  EXPECT_EQ(field.text(), "counted: field");
  EXPECT_EQ(Value::String("counted: field").symbol(), field);
}

TEST_F(CountedStringsTest, AModelValueOfThatTextIsAnotherValue) {
  const Value text = Value::String("p_counted");
  const Value model = Value::ModelValue("p_counted");
  EXPECT_FALSE(Same(text, model));
  EXPECT_EQ(model.symbol().text(), "p_counted");
  EXPECT_TRUE(Same(text, Value::String("p_counted")));
}

TEST_F(CountedStringsTest, OneOutlivesWhatAllowedIt) {
  Value late = Value::String("counted: late");
  strings_.reset();
  EXPECT_TRUE(Value::String("counted: late").is_same_object(late));
  late = Value();
  EXPECT_EQ(added(), 0U);
}

}  // namespace
}  // namespace kelpie::eval::counted_strings_test
