// A load through a cache gives what a load without one gives, whatever has happened to the files.
#include "tla/resolve/spec_cache.h"

#include <gtest/gtest.h>

#include "tests/support/temp_dir.h"
#include "tla/pluscal/module.h"

namespace kelpie::spec_cache_test {
namespace {

class SpecCacheTest : public testing::Test {
 protected:
  void SetUp() override {
    Write("Top", "EXTENDS Low, Naturals\ntop == low + 1");
    Write("library/Low", "low == 1");
  }

  void Write(const std::string& module, const std::string& body) {
    dir_.Write(module + ".tla", "---- MODULE " + module.substr(module.find('/') + 1) + " ----\n" + body + "\n====\n");
  }

  // The diagnostics, and the file and text of each expression.
  std::string Describe(resolve::SpecCache& cache, int earlier_file_count) {
    tla::SourceMap sources;
    for (int i = 0; i < earlier_file_count; ++i) sources.Add("earlier", "");
    tla::Diagnostics diagnostics;
    spec_ = cache.Load(dir_.File("Top.tla"), {.library_paths = {dir_.File("library")}}, sources, diagnostics);
    std::string text = tla::Render(sources, diagnostics.list()) + std::to_string(sources.file_count());
    if (!spec_) return text;
    for (const resolve::Expr& e : spec_->exprs)
      text.append("\n" + sources.name(e.span.file) + " " + e.text + " ")
          .append(sources.TextOf(e.span))
          .append(sources.TextOf(sources.origins().Cite(e.span)));
    return text;
  }

  std::shared_ptr<const resolve::ResolvedSpec> Load(int earlier_file_count = 0) {
    resolve::SpecCache empty;
    const std::string expected = Describe(empty, earlier_file_count);
    EXPECT_EQ(Describe(cache_, earlier_file_count), expected);
    return spec_;
  }

  test::TempDir dir_;
  resolve::SpecCache cache_;
  std::shared_ptr<const resolve::ResolvedSpec> spec_;
};

TEST_F(SpecCacheTest, UnchangedModulesAreShared) {
  const auto first = Load();
  ASSERT_NE(first, nullptr);
  EXPECT_NE(Load(2), first);
  EXPECT_EQ(Load(), first);
}

TEST_F(SpecCacheTest, AnEditOrAShadowingFileIsSeen) {
  const std::vector<std::pair<std::string, std::string>> edits = {
      {"library/Low", "low == 2"}, {"Low", "low == 2"}, {"Naturals", "a + b == a"}, {"Top", "EXTENDS Low\ntop == low"}};
  for (const auto& [module, body] : edits) {
    const auto before = Load();
    Write(module, body);
    const auto after = Load();
    EXPECT_NE(after, nullptr) << module;
    EXPECT_NE(after, before) << module;
    EXPECT_EQ(Load(), after) << module;
  }
}

TEST_F(SpecCacheTest, EachLoadReportsItsErrors) {
  for (const char* body : {"low == (", "low == nothing", "EXTENDS Missing"}) {
    Write("library/Low", "low == 1");
    EXPECT_NE(Load(), nullptr);
    Write("library/Low", body);
    EXPECT_EQ(Load(), nullptr);
    EXPECT_EQ(Load(), nullptr);
  }
}

TEST_F(SpecCacheTest, AKnownTranslationKeepsItsOriginsAndAStaleOneItsWarning) {
  const auto algorithm = [](const std::string& value) {
    return "(* --algorithm Top\nvariable x = " + value + "; begin A: x := 2; end algorithm *)\n";
  };
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const tla::FileId file = sources.Add("Top.tla", "---- MODULE Top ----\n" + algorithm("1") + "====\n");
  const std::string translated = pluscal::WithTranslation(file, sources, {}, diagnostics).value_or("");
  std::string stale = translated;
  stale.replace(stale.find(algorithm("1")), algorithm("1").size(), algorithm("3"));
  for (const std::string& text : {translated, translated, stale, stale, translated}) {
    dir_.Write("Top.tla", text);
    for (const int earlier_file_count : {0, 1}) EXPECT_NE(Load(earlier_file_count), nullptr);
    EXPECT_EQ(Describe(cache_, 0).find("translation has changed") != std::string::npos, text == stale);
  }
}

TEST_F(SpecCacheTest, ARemovedModuleIsMissed) {
  EXPECT_NE(Load(), nullptr);
  std::filesystem::remove(dir_.File("library/Low.tla"));
  EXPECT_EQ(Load(), nullptr);
}

}  // namespace
}  // namespace kelpie::spec_cache_test
