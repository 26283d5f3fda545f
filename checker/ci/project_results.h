// Whether results are those of a project file as it is now: all of its entries, on the inputs that are here.
//
//   c.inputs = digests.Describe(check, {c.trace, c.spec_file});          // when the check runs
//   const auto absent_count = VerifyResults(project, merged, false);     // when `report` reads its result
#pragma once

#include <cstddef>
#include <map>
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
  // Empty if there is no such file or folder. `name` is relative to the project's folder.
  [[nodiscard]] const std::string& DigestOf(const std::string& name);
  [[nodiscard]] std::string NameOf(const std::string& path) const;

 private:
  std::string folder_;  // absolute
  std::map<std::string, std::string> digests_;
};

// Fails if a result is of other inputs or, unless `is_partial`, if an entry of the project has none. Drives count only
// if one of them has a result. Returns the number of inputs that are not here, and so could not be compared.
[[nodiscard]] Expected<std::size_t> VerifyResults(const Project& project, const std::vector<ResultOrigin>& origins,
                                                  bool is_partial);

}  // namespace kelpie::ci
