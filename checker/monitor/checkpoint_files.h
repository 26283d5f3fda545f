// The checkpoint that an exploration resumes from, and the one that it writes.
//
//   CheckpointFiles files("run.checkpoint", "", program, sources, "--deadlock on", outside);
//   if (!files.error().empty()) ...
//   std::string failure = files.Write([&](explore::ValueWriter& out) { ... });
//
// The format kelpie.states/1 is a line of JSON with that name, what the search depended on, the search
// (checker/explore/checkpoint), and 16 hexadecimal digits of FNV-1a over all bytes before them.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "checker/eval/outside.h"
#include "checker/explore/checkpoint/value_stream.h"
#include "checker/program/program.h"

namespace kelpie::monitor {

class CheckpointFiles {
 public:
  // Reads `resumed`. An empty path stands for no file. `options`: those that a
  // resumed search must share with the saved one.
  CheckpointFiles(std::string written, std::string resumed, const program::Program& program,
                  const tla::SourceMap& sources, std::string options, std::shared_ptr<eval::Outside> outside);

  // Why the search cannot run; empty: it can.
  [[nodiscard]] const std::string& error() const { return error_; }
  void Reject(const std::string& reason);

  // The evaluator must use this one, which notes the files that the specification reads.
  [[nodiscard]] std::shared_ptr<eval::Outside> outside() const;

  [[nodiscard]] std::string_view resumed_search() const { return resumed_search_; }
  void FreeResumed();

  [[nodiscard]] bool is_writing() const { return !written_.empty(); }
  // Returns why no checkpoint was written, or an empty string.
  [[nodiscard]] std::string Write(const std::function<void(explore::ValueWriter&)>& save) const;

 private:
  class RecordingOutside;

  void Read();
  void CompareOrigin(explore::ValueReader& in);

  std::string written_;
  std::string resumed_;
  std::string spec_name_;
  std::string modules_digest_;
  std::string model_digest_;
  std::string options_;
  std::shared_ptr<RecordingOutside> outside_;
  std::string resumed_bytes_;
  std::string_view resumed_search_;  // in resumed_bytes_
  std::string error_;
};

}  // namespace kelpie::monitor
