// Which replies of the store prove that it has lost commits, and which are only late.
#include "impl/server/rollback_guard.h"

#include <gmock/gmock.h>

#include <cstdint>
#include <fstream>

#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::rollback_guard_test {
namespace {

using testing::HasSubstr;

class RollbackGuardTest : public testing::Test {
 protected:
  [[nodiscard]] server::RollbackGuard Open() const { return server::RollbackGuard::Open(path_, "n1").value(); }

  static store::OperationId Id(std::uint64_t number) { return {"n1", 1, number}; }
  void SendRead(std::uint64_t number) { guard_.NoteRequest(store::ReadRequest{Id(number), {"session/n1"}}); }
  bool AnswerRead(std::uint64_t number, std::uint64_t version) {
    return guard_.Accepts(store::ReadReply{Id(number), store::Outcome::kOk, {{"session/n1", {.version = version}}}});
  }
  void SendCommit(std::uint64_t number) { guard_.NoteRequest(store::Transaction{.operation = Id(number)}); }
  bool AnswerCommit(std::uint64_t number, std::uint64_t commit, std::uint64_t session) {
    return guard_.Accepts(store::TransactionReply{.operation = Id(number),
                                                  .outcome = store::Outcome::kOk,
                                                  .commit_version = commit,
                                                  .versions = {{"session/n1", session}}});
  }

  const test::TempDir folder_;
  const std::string path_ = folder_.File("store-seen");
  server::RollbackGuard guard_ = Open();
};

TEST_F(RollbackGuardTest, RepliesThatOvertakeEachOtherAreNoRollback) {
  SendRead(1);
  SendCommit(2);
  SendCommit(3);
  EXPECT_TRUE(AnswerCommit(3, 11, 6));
  EXPECT_TRUE(AnswerCommit(2, 10, 5));
  EXPECT_TRUE(AnswerRead(1, 4));
  SendRead(4);
  EXPECT_TRUE(AnswerRead(4, 6));
}

TEST_F(RollbackGuardTest, ACommitVersionThatComesTwiceIsARollbackForEveryLaterProcess) {
  SendCommit(1);
  EXPECT_TRUE(AnswerCommit(1, 10, 5));
  SendCommit(2);
  EXPECT_FALSE(AnswerCommit(2, 10, 6));
  EXPECT_THAT(guard_.rollback(), HasSubstr("acknowledged commit 10 to n1, and later commit 10"));
  EXPECT_EQ(Open().rollback(), guard_.rollback());
}

TEST_F(RollbackGuardTest, TheNextProcessKnowsTheSessionUnlessTheFileIsLost) {
  SendCommit(1);
  EXPECT_TRUE(AnswerCommit(1, 10, 5));
  guard_ = Open();
  SendRead(2);
  EXPECT_FALSE(AnswerRead(2, 4));
  std::ofstream(path_) << std::string(56, '\0');
  guard_ = Open();
  SendRead(3);
  EXPECT_TRUE(AnswerRead(3, 4));
}

}  // namespace
}  // namespace kelpie::impl_test::rollback_guard_test
