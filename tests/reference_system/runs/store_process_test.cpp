// A process with the embedded store, killed again and again while its threads commit. What its rings kept and what the
// store told the next process have to fit together.
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <thread>

#include "impl/main/store_recording.h"
#include "impl/rocks/rocks_store.h"
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::store_process_test {
namespace {

using cluster::StoreRecording;
using store::CommitRecord;
using store::RocksStore;

constexpr std::uint64_t kThreads = 4;

class StoreProcessTest : public CliTest {
 protected:
  struct Life {
    std::uint64_t incarnation = 1;
    std::uint64_t commits = 0;    // then the process is killed, in whatever it does; 0: it ends by itself
    std::uint64_t concealed = 0;  // a commit that the store does not tell
  };

  // Every thread changes rows that the others change, too.
  static void Work(StoreRecording& recording, store::Store& store, std::uint64_t incarnation, std::uint64_t thread) {
    const std::string client = "t" + std::to_string(thread);
    for (std::uint64_t number = 1; number <= 200; ++number) {
      const std::string one = "x" + std::to_string(number % 3);
      const std::string other = "y" + std::to_string(thread % 2);
      const store::ReadReply read = store.Read({{client, incarnation, 0}, {one, other}});
      const store::Transaction transaction{{client, incarnation, number},
                                           "",
                                           {{one, read.rows.at(one).version}, {other, read.rows.at(other).version}},
                                           {{one, client}}};
      (void)recording.Commit(store, transaction);
    }
  }

  // 0, or what went wrong, as a process can tell it.
  int Live(const Life& life) {
    auto opened = StoreRecording::Open({Path("run"), "n1", life.incarnation});
    if (!opened.ok()) return 2;
    StoreRecording& recording = **opened;
    std::atomic<std::uint64_t> commits = 0;
    store::RocksOptions options{.path = Path("store")};
    options.commits_seen = recording.commits_seen();
    options.on_commit = [&](const CommitRecord& commit) {
      if (++commits == life.commits) {
        kill(getpid(), SIGKILL);  // this one is in the store, and nobody was told
        while (true) pause();
      }
      if (commit.commit_version != life.concealed) recording.Committed(commit);
    };
    const store::OpenedStore store = RocksStore::Open(options);
    if (!store.store) return 3;
    std::vector<std::thread> threads;
    for (std::uint64_t thread = 1; thread <= kThreads; ++thread)
      threads.emplace_back([&, thread] { Work(recording, *store.store, life.incarnation, thread); });
    for (std::thread& thread : threads) thread.join();
    return recording.Close().ok() ? 0 : 4;
  }

  int StatusOf(const Life& life) {
    const pid_t child = fork();
    if (child == 0) _exit(Live(life));
    int status = 0;
    EXPECT_EQ(waitpid(child, &status, 0), child);
    return status;
  }

  VerbRun Judge() {
    return Check({Path("run"), "--spec", std::string(kSourceDir) + "/tla/specs/KelpieStoreWitness.tla", "--json"});
  }
};

TEST_F(StoreProcessTest, RingsAndStoreTellOneStory) {
  const std::uint64_t deaths = 4;
  for (std::uint64_t incarnation = 1; incarnation <= deaths; ++incarnation) {
    const int status = StatusOf({incarnation, 40 * incarnation});
    ASSERT_TRUE(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL) << incarnation << ": " << status;
  }
  ASSERT_EQ(StatusOf({deaths + 1}), 0);
  const VerbRun run = Judge();
  ASSERT_EQ(run.exit, 0) << run.out.substr(0, 4000) << run.err;
  const nlohmann::json coverage = run.json()["coverage"];
  const store::OpenedStore store = RocksStore::Open({.path = Path("store")});
  ASSERT_TRUE(store.store) << store.error;
  EXPECT_EQ(coverage["CommitInTime"], store.store->commit_version()) << coverage.dump();
  EXPECT_GT(coverage["LearnCommit"], 100);
  // Of each process that was killed one commit at least had no witness when it died.
  EXPECT_LE(coverage["LearnCommit"].get<std::uint64_t>() + deaths, store.store->commit_version());
}

TEST_F(StoreProcessTest, ACommitThatNobodyToldIsMissed) {
  ASSERT_EQ(StatusOf({.incarnation = 1, .concealed = 30}), 0);
  const VerbRun run = Judge();
  EXPECT_EQ(run.exit, 1) << run.out.substr(0, 4000) << run.err;
}

}  // namespace
}  // namespace kelpie::cli::store_process_test
