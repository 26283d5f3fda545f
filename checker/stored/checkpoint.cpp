#include "checker/stored/checkpoint.h"

#include <cstdint>
#include <string>

#include "trace/value/doubt_kind.h"

namespace kelpie::stored {

using report::Json;

namespace {

// A step is [before, action, arguments, earlier, id, count, file, line], where `earlier` is an index into `steps`.
void UpgradeHiddenSteps(Json& steps) {
  constexpr std::size_t kEarlier = 3;
  constexpr std::size_t kCount = 5;
  for (Json& step : steps) {
    if (step.size() == kCount) {
      // Such a checkpoint has all steps of a chain, so they can be counted.
      const Json& earlier = step.at(kEarlier);
      step.push_back(earlier.is_null() ? 1 : steps.at(earlier.get<std::size_t>()).at(kCount).get<std::uint64_t>() + 1);
    }
    if (step.size() == kCount + 1) {
      step.push_back("");
      step.push_back(0U);
    }
  }
}

// Before a writing had its last item, only the name of its action marked a hidden step.
void UpgradeWriting(Json& writing) {
  constexpr std::size_t kAction = 7;
  constexpr std::size_t kIsHiddenStep = 9;
  if (writing.size() == kIsHiddenStep) writing.push_back(writing.at(kAction).get<std::string>().starts_with("hidden "));
}

void UpgradeSearchState(Json& known) {
  known.emplace("coverage_by_candidate", Json::array());
  known.emplace("compared_variables", Json::array());
  known.emplace("compared_arguments", Json::object());
  known.emplace("warning_codes", Json::array());
  while (known.at("warning_codes").size() < known.at("warnings").size())
    known.at("warning_codes").push_back(std::string(trace::DoubtCode(trace::DoubtKind::kCheckpoint)));
  UpgradeHiddenSteps(known.at("hidden"));
  for (Json& writing : known.at("writings")) UpgradeWriting(writing);
}

}  // namespace

void UpgradeCheckpoint(Json& checkpoint) {
  constexpr std::size_t kDeclaredCount = 9;
  for (Json& side : checkpoint.at("specs")) {
    UpgradeSearchState(side.at("known"));
    side.emplace("audit", Json::array());
    if (!side.contains("ignored_kinds")) continue;
    for (Json& lines : side.at("ignored_kinds")) {
      if (lines.size() == kDeclaredCount) lines.push_back(0U);
    }
  }
}

}  // namespace kelpie::stored
