// The main function of every test program. It adds one option to those of GoogleTest:
//
//   cli_tests --sources=hidden_test.cpp,orders_test.cpp    runs only the tests that these files define
//
// A program fails if it selects no test.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <iostream>
#include <set>
#include <sstream>
#include <string>
#include <string_view>

namespace {

constexpr std::string_view kSourcesOption = "--sources=";

std::string FileName(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// Adds the tests of all other files to the negative part of the filter. Returns false, with a message, if a file
// defines no test or if no list of sources could select some test.
bool SelectSources(const std::string& list) {
  std::set<std::string> selected;
  std::istringstream paths(list);
  for (std::string path; std::getline(paths, path, ',');) selected.insert(FileName(path));
  std::set<std::string> empty = selected;
  std::string filter = GTEST_FLAG_GET(filter);
  if (filter.find('-') == std::string::npos) filter += '-';
  const testing::UnitTest& program = *testing::UnitTest::GetInstance();
  for (int i = 0; i < program.total_test_suite_count(); ++i) {
    const testing::TestSuite& suite = *program.GetTestSuite(i);
    for (int j = 0; j < suite.total_test_count(); ++j) {
      const testing::TestInfo& test = *suite.GetTestInfo(j);
      const std::string file = FileName(test.file());
      if (!file.ends_with("_test.cpp")) {
        std::cerr << test.file() << " defines the test " << test.name() << ". Move it to a *_test.cpp file.\n";
        return false;
      }
      empty.erase(file);
      if (!selected.contains(file)) filter.append(":").append(suite.name()).append(".").append(test.name());
    }
  }
  for (const std::string& file : empty) std::cerr << "--sources: " << file << " defines no test of this program.\n";
  GTEST_FLAG_SET(filter, filter);
  return empty.empty();
}

// GoogleTest prints its filter, which here lists hundreds of tests. This listener restores the caller's filter once the
// tests are selected, before the default printer reads it.
class FilterRestorer : public testing::EmptyTestEventListener {
 public:
  void OnTestProgramStart(const testing::UnitTest& /*program*/) override { GTEST_FLAG_SET(filter, filter_); }

 private:
  std::string filter_ = GTEST_FLAG_GET(filter);
};

}  // namespace

int main(int argc, char** argv) {
  testing::InitGoogleMock(&argc, argv);
  testing::UnitTest::GetInstance()->listeners().Append(new FilterRestorer);
  for (int i = 1; i < argc; ++i) {
    const std::string argument = argv[i];
    if (argument.starts_with(kSourcesOption) && !SelectSources(argument.substr(kSourcesOption.size()))) return 1;
  }
  const int exit = RUN_ALL_TESTS();
  if (exit != 0 || testing::UnitTest::GetInstance()->test_to_run_count() > 0) return exit;
  std::cerr << "The filter '" << GTEST_FLAG_GET(filter) << "' selects no test. --gtest_list_tests shows the names.\n";
  return 1;
}
