#include <algorithm>
#include <map>
#include <tuple>

#include "checker/ci/formats.h"

namespace kelpie::ci {

namespace {

// The counts for one module, from all specifications that use it.
class ModuleCounts {
 public:
  void AddAction(const Coverage::Action& action, std::uint64_t line) {
    Function& function = functions_[action.name];
    function.line = line;
    function.step_count += action.step_count;
  }

  void AddOutcome(const Coverage::Outcome& outcome, bool is_guard) {
    const Location& at = outcome.location;
    Branch& branch = branches_[{at.line, at.column, at.end_line, at.end_column, is_guard}];
    branch.evaluated_count += outcome.evaluated_count;
    branch.taken_count += outcome.count;
  }

  [[nodiscard]] std::string Record() const { return FunctionLines() + BranchLines() + CountLines(); }

 private:
  struct Function {
    std::uint64_t line = 0;
    std::uint64_t step_count = 0;
  };
  struct Branch {
    std::uint64_t evaluated_count = 0;
    std::uint64_t taken_count = 0;
  };
  // The place of a condition, and whether the branch is the one in which it is false.
  using BranchKey = std::tuple<std::uint64_t, std::uint64_t, std::uint64_t, std::uint64_t, bool>;

  static std::string Totals(const std::string& prefix, std::size_t found_count, std::size_t hit_count) {
    return prefix + "F:" + std::to_string(found_count) + "\n" + prefix + "H:" + std::to_string(hit_count) + "\n";
  }

  [[nodiscard]] std::string FunctionLines() const {
    std::string places;
    std::string counts;
    std::size_t hit_count = 0;
    for (const auto& [name, function] : functions_) {
      places += "FN:" + std::to_string(function.line) + "," + name + "\n";
      counts += "FNDA:" + std::to_string(function.step_count) + "," + name + "\n";
      hit_count += function.step_count > 0 ? 1 : 0;
    }
    return places + counts + Totals("FN", functions_.size(), hit_count);
  }

  [[nodiscard]] std::string BranchLines() const {
    std::string out;
    std::map<std::uint64_t, std::size_t> count_by_line;
    std::size_t hit_count = 0;
    for (const auto& [key, branch] : branches_) {
      const std::uint64_t line = std::get<0>(key);
      out += "BRDA:" + std::to_string(line) + ",0," + std::to_string(count_by_line[line]++) + "," +
             (branch.evaluated_count == 0 ? "-" : std::to_string(branch.taken_count)) + "\n";
      hit_count += branch.taken_count > 0 ? 1 : 0;
    }
    return out + Totals("BR", branches_.size(), hit_count);
  }

  // Guards are also evaluated in steps that no trace took, so they do not count for their line.
  [[nodiscard]] std::string CountLines() const {
    std::map<std::uint64_t, std::uint64_t> counts;
    const auto add = [&](std::uint64_t line, std::uint64_t count) { counts[line] = std::max(counts[line], count); };
    for (const auto& [name, function] : functions_) add(function.line, function.step_count);
    for (const auto& [key, branch] : branches_) add(std::get<0>(key), std::get<4>(key) ? 0 : branch.evaluated_count);
    std::string out;
    std::size_t hit_count = 0;
    for (const auto& [line, count] : counts) {
      out += "DA:" + std::to_string(line) + "," + std::to_string(count) + "\n";
      hit_count += count > 0 ? 1 : 0;
    }
    return out + Totals("L", counts.size(), hit_count);
  }

  std::map<std::string, Function> functions_;
  std::map<BranchKey, Branch> branches_;
};

}  // namespace

std::string Lcov(const Model& model) {
  if (!model.coverage) return "";
  std::map<std::string, ModuleCounts> modules;
  for (const Coverage& coverage : *model.coverage) {
    for (const Coverage::Action& action : coverage.actions) {
      if (action.location) modules[action.location->file].AddAction(action, action.location->line);
    }
    for (const Coverage::Outcome& one : coverage.conditions) modules[one.location.file].AddOutcome(one, false);
    for (const Coverage::Outcome& one : coverage.guards) modules[one.location.file].AddOutcome(one, true);
  }
  std::string out;
  for (const auto& [file, counts] : modules)
    out += "TN:\nSF:" + trace::PrintableLine(file) + "\n" + counts.Record() + "end_of_record\n";
  return out;
}

}  // namespace kelpie::ci
