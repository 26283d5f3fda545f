// A run with its mappings and the files of its specifications, found as `check` finds them.
//
//   RunInput input("run-7", options);
//   if (input.Open()) for (const std::string& file : input.spec_files()) ... StepReader::Open(input, file) ...
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/options.h"
#include "checker/driver/spec_side.h"

namespace kelpie::diff {

// The text of a result that is no verdict, such as a specification with errors.
[[nodiscard]] tl::unexpected<Failure> Fail(const report::CheckCase& failed);

class RunInput {
 public:
  // `options` outlives this object.
  RunInput(std::string path, const ReadOptions& options);
  RunInput(const RunInput&) = delete;
  RunInput& operator=(const RunInput&) = delete;

  // Fails for a pipe, because a run is read more than once.
  [[nodiscard]] Result<void> Open();
  // Empty if neither the options nor the run name a specification.
  [[nodiscard]] const std::vector<std::string>& spec_files() const { return spec_files_; }
  // A new checker, which refers to this object.
  [[nodiscard]] Result<driver::SpecSide> LoadSpec(const std::string& file);

  // True once after a reader failed because a reserved field turned out to be the log's own. The run must then be
  // read again, and that field no longer fails.
  [[nodiscard]] bool MustRestart();

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const ReadOptions& options() const { return options_; }
  [[nodiscard]] const trace::order::MergeOptions& reading() const { return reading_; }
  [[nodiscard]] const trace::Header& header() const { return header_; }

 private:
  [[nodiscard]] Result<void> ChooseSpecs();
  [[nodiscard]] Result<void> UseLogFields();
  [[nodiscard]] Result<void> ReadHeader();

  std::string path_;
  const ReadOptions& options_;
  trace::order::MergeOptions reading_;
  std::shared_ptr<tla::SourceMap> sources_ = std::make_shared<tla::SourceMap>();
  std::optional<load::MappingFiles> mappings_;
  trace::Header header_;
  std::vector<std::string> spec_files_;
  std::size_t own_field_count_ = 0;
};

}  // namespace kelpie::diff
