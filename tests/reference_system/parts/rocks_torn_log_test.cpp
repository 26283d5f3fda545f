// The end of the store's log: a torn write is discarded, and damage to an acknowledged commit is an error.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "tests/reference_system/parts/rocks_steps.h"
#include "tests/support/mentions.h"

namespace kelpie::impl_test::rocks_torn_log_test {
namespace {

class TornLogTest : public RocksStoreTest {
 protected:
  [[nodiscard]] std::string PathOf(const std::string& extension) const {
    for (const auto& entry : std::filesystem::directory_iterator(Options().path)) {
      if (entry.path().extension() == extension) return entry.path();
    }
    return "";
  }
  [[nodiscard]] std::string Read(const std::string& extension) const {
    std::ifstream file(PathOf(extension), std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  void Write(const std::string& extension, const std::string& bytes) const {
    std::ofstream(PathOf(extension), std::ios::binary) << bytes;
  }

  // Commits three steps and then a batch that spans three blocks of the log.
  void Prepare() {
    Clear();
    const auto store = Open(std::make_shared<LossyFiles>());
    ASSERT_EQ(TakeSteps(*store, 3), 3U);
    earlier_mark_ = Read(".newest");
    last_batch_ = Read(".log").size();
    ASSERT_EQ(store->Commit({{"c", 2, 1}, "", {}, {{"large", std::string(70'000, 'x')}}}).outcome, Outcome::kOk);
  }
  void Overwrite(std::size_t offset, char byte) const { Write(".log", Read(".log").replace(offset, 9, 9, byte)); }
  [[nodiscard]] OpenedStore Reopen() const { return RocksStore::Open(Options(std::make_shared<LossyFiles>())); }

  std::string earlier_mark_;  // as it was before the last batch was acknowledged
  std::size_t last_batch_ = 0;
};

TEST_F(TornLogTest, ABatchThatWasNotAcknowledgedIsDiscardedWhereverItIsTorn) {
  for (const std::size_t offset : {0, 3, 500, 33'000, 69'000}) {
    for (const char byte : {'\0', '\xa5'}) {
      SCOPED_TRACE(std::to_string(offset) + " " + std::to_string(byte));
      Prepare();
      Write(".newest", earlier_mark_);
      Overwrite(last_batch_ + offset, byte);
      const std::size_t size_bytes = Read(".log").size();
      const OpenedStore opened = Reopen();
      ASSERT_TRUE(opened.store) << opened.error;
      EXPECT_EQ(opened.torn_bytes, size_bytes - last_batch_);
      EXPECT_EQ(StepsIn(*opened.store), 3U);
      EXPECT_EQ(At(*opened.store, "large").version, 0U);
    }
  }
}

TEST_F(TornLogTest, TheSameDamageToAnAcknowledgedBatchIsAnError) {
  for (const std::size_t offset : {0, 3, 500, 33'000, 69'000}) {
    Prepare();
    Overwrite(last_batch_ + offset, '\0');
    const std::string log = Read(".log");
    EXPECT_THAT(Reopen().error, Mentions("lost", "acknowledged", "byte " + std::to_string(last_batch_)));
    EXPECT_EQ(Read(".log"), log);
  }
}

TEST_F(TornLogTest, ALogThatIsCutShortIsAnErrorUntilTheLossIsAccepted) {
  Prepare();
  std::filesystem::resize_file(PathOf(".log"), last_batch_);
  EXPECT_THAT(Reopen().error, Mentions("lost", "acknowledged"));
  std::filesystem::remove(PathOf(".newest"));
  const OpenedStore opened = Reopen();
  ASSERT_TRUE(opened.store) << opened.error;
  EXPECT_EQ(StepsIn(*opened.store), 3U);
}

// An empty mark is what a power failure, or a release that wrote no sizes, leaves.
TEST_F(TornLogTest, WithoutASizeInTheMarkALaterBatchShowsThatOneWasAcknowledged) {
  for (const char byte : {'\0', '\xa5'}) {
    Prepare();
    Write(".newest", "");
    Overwrite(last_batch_ - 20, byte);
    Overwrite(last_batch_ - 40, byte);
    EXPECT_THAT(Reopen().error, Mentions("lost", "acknowledged"));
  }
}

}  // namespace
}  // namespace kelpie::impl_test::rocks_torn_log_test
