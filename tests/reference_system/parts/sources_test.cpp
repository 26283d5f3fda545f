// What the sources of impl/ themselves must keep to.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/places.h"

namespace kelpie::impl_test::sources_test {
namespace {

namespace fs = std::filesystem;

struct Source {
  std::string path;  // below impl/
  std::vector<std::string> lines;
};

std::vector<Source> Sources() {
  const fs::path root = fs::path(kSourceDir) / "impl";
  std::vector<Source> sources;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(root)) {
    if (entry.path().extension() != ".h" && entry.path().extension() != ".cpp") continue;
    Source source{entry.path().lexically_relative(root).string(), {}};
    std::ifstream file(entry.path());
    for (std::string line; std::getline(file, line);) source.lines.push_back(line);
    sources.push_back(std::move(source));
  }
  return sources;
}

// Elsewhere a bug is a value that is handed on: named in an option, never asked about.
TEST(SourcesTest, BugsAreReadInMachinesOnly) {
  int read = 0;
  for (const Source& source : Sources()) {
    for (const std::string& line : source.lines) {
      const bool reads = line.find("Has(Bug::") != std::string::npos || line.find("bug ==") != std::string::npos ||
                         line.find("bug !=") != std::string::npos || line.find("switch (bug") != std::string::npos;
      if (!reads) continue;
      ++read;
      const bool is_of_a_machine =
          source.path.starts_with("machines/") && source.path.find('/', 9) != std::string::npos;
      EXPECT_TRUE(is_of_a_machine) << source.path << ": " << line;
    }
    const bool is_cluster = source.path.starts_with("cluster/") && source.path.find("cluster.", 8) != std::string::npos;
    const bool may_name = source.path.starts_with("machines/") || is_cluster ||
                          source.path.starts_with("main/system.") || source.path == "main/simulate_verb.cpp" ||
                          source.path.starts_with("server/") || source.path.starts_with("torture/") ||
                          source.path.starts_with("drive/");
    for (const std::string& line : source.lines) {
      const bool names = line.find("Bug") != std::string::npos || line.find("bug") != std::string::npos;
      const bool in_comment = line.find("//") != std::string::npos;
      EXPECT_TRUE(!names || may_name || in_comment) << source.path << ": " << line;
    }
  }
  EXPECT_GE(read, 40);
}

// Some bugs have a second site in machines/node/, or in the session and the ActorHost that the node uses.
TEST(SourcesTest, EveryBugIsReadOnceInItsSystem) {
  std::ifstream list(fs::path(kSourceDir) / "impl/machines/bugs.def");
  int bugs = 0;
  for (std::string line; std::getline(list, line);) {
    if (!line.starts_with("KELPIE_BUG(")) continue;
    ++bugs;
    const std::string name = line.substr(11, line.find(',') - 11);
    int reads = 0;
    int reads_in_node = 0;
    const bool is_in_host = name == "token_reset" || name == "placement_by_opinion";
    for (const Source& source : Sources()) {
      const bool is_of_node = source.path.starts_with("machines/node/") ||
                              source.path == "machines/membership/session_keeper.cpp" ||
                              (is_in_host && source.path == "machines/migration/actor_host_commits.cpp");
      int& count = is_of_node ? reads_in_node : reads;
      for (const std::string& l : source.lines) count += l.find("Has(Bug::" + name + ")") != std::string::npos ? 1 : 0;
    }
    EXPECT_EQ(reads, 1) << name;
    // The node both keeps the rows of that bug's actor and serves from them.
    EXPECT_LE(reads_in_node, name == "serves_what_it_was_given" ? 2 : 1) << name;
  }
  EXPECT_GE(bugs, 76);
}

TEST(SourcesTest, NothingDependsOnChanceOrPlatform) {
  const std::vector<std::string> forbidden = {"unordered_",    "double",       "float",        "std::rand",
                                              "random_device", "system_clock", "steady_clock", "std::thread",
                                              "<mutex>",       "time("};
  // What works in real time has threads, and looks many rows up; their order is nothing that it tells.
  const std::vector<std::string> allowed = {"std::thread", "<mutex>", "unordered_"};
  for (const Source& source : Sources()) {
    // The simulator links none of these.
    if (source.path.starts_with("rpc/") || source.path.starts_with("server/") || source.path.starts_with("torture/") ||
        source.path.starts_with("disk/")) {
      continue;
    }
    const bool is_of_the_real_world = source.path.starts_with("rocks/") || source.path.starts_with("wal/") ||
                                      source.path.starts_with("etcd/") ||
                                      source.path.starts_with("main/store_recording");
    for (const std::string& line : source.lines) {
      const std::string code = line.substr(0, line.find("//"));
      for (const std::string& word : forbidden) {
        if (is_of_the_real_world && std::find(allowed.begin(), allowed.end(), word) != allowed.end()) continue;
        const std::size_t at = code.find(word);
        const bool ends_longer_name = at != std::string::npos && at > 0 && code[at - 1] >= 'a' && code[at - 1] <= 'z';
        EXPECT_TRUE(at == std::string::npos || ends_longer_name) << source.path << ": " << line;
      }
    }
  }
}

}  // namespace
}  // namespace kelpie::impl_test::sources_test
