// Lets an evaluator that has finished its search evaluate actions again, without printing, writing or running anything.
//
//   const std::shared_ptr<QuietEffects> effects = QuietEffects::Install(options);
//   ... the search ...
//   effects->BecomeQuiet();
#pragma once

#include <memory>
#include <utility>

#include "checker/eval/evaluator.h"

namespace kelpie::driver {

class QuietEffects : public eval::Outside {
 public:
  explicit QuietEffects(std::shared_ptr<eval::Outside> outside) : outside_(std::move(outside)) {}

  // Requires: options.outside is set.
  static std::shared_ptr<QuietEffects> Install(eval::EvalOptions& options) {
    auto effects = std::make_shared<QuietEffects>(options.outside);
    options.outside = effects;
    if (!options.print) return effects;
    options.print = [effects, print = options.print](const std::string& text) {
      if (!effects->is_quiet_) print(text);
    };
    return effects;
  }

  void BecomeQuiet() { is_quiet_ = true; }

  eval::Variables Environment() override { return outside_->Environment(); }
  std::int64_t Seconds() override { return outside_->Seconds(); }
  void NoteMissingKey(const tla::Span& update, std::size_t step) override { outside_->NoteMissingKey(update, step); }
  std::optional<std::string> Read(const std::string& path, eval::Refusal& refusal) override {
    return outside_->Read(path, refusal);
  }
  void Write(const std::string& path, const std::string& text, bool is_appended, eval::Refusal& refusal) override {
    if (!is_quiet_) outside_->Write(path, text, is_appended, refusal);
  }
  eval::ProgramResult Run(const std::vector<std::string>& command, const eval::Variables& added,
                          eval::Refusal& refusal) override {
    if (!is_quiet_) return outside_->Run(command, added, refusal);
    refusal.message = "no program is run for a report";
    return {};
  }

 private:
  std::shared_ptr<eval::Outside> outside_;
  bool is_quiet_ = false;
};

}  // namespace kelpie::driver
