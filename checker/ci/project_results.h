// Whether results are those of a project file as it is now: all of its entries, on the inputs that are here.
//
//   c.inputs = digests.Describe(check, {c.trace, c.spec_file});          // when the check runs
//   const auto freshness = VerifyResults(project, merged, false);        // when `report` reads its result
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/ci/project.h"
#include "checker/ci/result_merge.h"
#include "checker/report/results.h"

namespace kelpie::ci {

// Reads each file once. The digest of a folder covers the names and contents of the files in and below it.
class InputDigests {
 public:
  explicit InputDigests(const std::string& project_file);

  // `paths` are relative to the current folder. Empty ones, pipes and missing files are left out.
  [[nodiscard]] report::ProjectInputs Describe(const std::string& entry_digest, const std::vector<std::string>& paths);
  // Adds the files that `sources` has read or looked for.
  void AddSources(const tla::SourceMap& sources, report::ProjectInputs& inputs);
  // Empty if there is no such file or folder. `name` is relative to the project's folder.
  [[nodiscard]] const std::string& DigestOf(const std::string& name);
  [[nodiscard]] std::string NameOf(const std::string& path) const;

 private:
  std::string folder_;  // absolute
  std::map<std::string, std::string> digests_;
};

struct Freshness {
  std::vector<StaleResult> stale;             // each result once
  std::size_t absent_count = 0;               // of the inputs that are not here, and so could not be compared
  std::set<std::string> absent_sources = {};  // the modules and model files among those
};

// Unless `is_partial`, fails if an entry of the project has no result. Drives count only if one of them has a result.
[[nodiscard]] Expected<Freshness> VerifyResults(const Project& project, const std::vector<ResultOrigin>& origins,
                                                bool is_partial);
// Compares the results of `bench` with the git repository of the project file, or else of the current folder.
// `project_file` may be empty.
void VerifyBenchResults(const std::string& project_file, const std::vector<ResultOrigin>& origins,
                        Freshness& freshness);

}  // namespace kelpie::ci
