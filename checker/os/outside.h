// What the specification of this run may do outside it: read files, and write and run what options allow.
#pragma once

#include <ctime>
#include <string>

#include "checker/eval/outside.h"
#include "checker/os/outside_options.h"
#include "checker/os/process.h"
#include "trace/io/output_plan.h"

namespace kelpie::os {

// Threads: any, since it changes nothing of its own.
class ProcessOutside : public eval::Outside {
 public:
  explicit ProcessOutside(OutsideOptions options) : options_(std::move(options)) {}
  [[nodiscard]] eval::Variables Environment() override;
  [[nodiscard]] std::int64_t Seconds() override { return std::time(nullptr); }
  [[nodiscard]] std::optional<std::string> Read(const std::string& path, eval::Refusal& refusal) override;
  void Write(const std::string& path, const std::string& text, bool is_appended, eval::Refusal& refusal) override;
  [[nodiscard]] eval::ProgramResult Run(const std::vector<std::string>& command, const eval::Variables& added,
                                        eval::Refusal& refusal) override;

 private:
  OutsideOptions options_;
};

}  // namespace kelpie::os
