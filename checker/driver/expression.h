// A TLA+ expression of the command line, over the names of a specification and its mapping.
//
//   Expression expression(c, "Len(queue)", "--eval", options);
//   const std::optional<eval::Value> value = expression.In(state, *c.program);
//
// It is read as a definition of a module that extends the specification. It may also name the model values of the
// model file and of the trace's header.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/driver/check_options.h"
#include "checker/eval/evaluator.h"
#include "checker/report/results.h"
#include "tla/resolve/load.h"

namespace kelpie::driver {

class Expression {
 public:
  // Errors call it `option`. `evaluation` replaces options.evaluation, unless it is null.
  Expression(const report::CheckCase& c, const std::string& text, std::string option, const CheckOptions& options,
             const eval::EvalOptions* evaluation = nullptr);

  // False: it cannot be read, and error() says why. All functions below require true.
  [[nodiscard]] bool is_ready() const { return evaluator_ != nullptr; }
  [[nodiscard]] const std::string& error() const { return error_; }

  // `state` is one of the program `of`. Nothing: error() says why, and reason() does so in one sentence.
  std::optional<eval::Value> In(const eval::State& state, const program::Program& of);
  [[nodiscard]] const std::string& reason() const { return reason_; }
  // The variables that it reads, as slots of that program, sorted.
  [[nodiscard]] std::vector<std::uint32_t> SlotsIn(const program::Program& of) const;

  // The same state with the slots of evaluator().program().
  [[nodiscard]] eval::State OwnState(const eval::State& state, const program::Program& of) const;
  [[nodiscard]] resolve::ExprId body() const { return body_; }
  [[nodiscard]] const eval::Evaluator& evaluator() const { return *evaluator_; }
  [[nodiscard]] const eval::ConstantValues& constants() const { return constants_; }
  [[nodiscard]] std::shared_ptr<const tla::SourceMap> sources() const { return sources_; }

 private:
  std::shared_ptr<const resolve::ResolvedSpec> LoadModule(const std::string& text,
                                                          const std::filesystem::path& extended,
                                                          const resolve::LoadOptions& load,
                                                          const program::LogWords& words,
                                                          tla::Diagnostics& diagnostics);
  // Null: error() says why.
  std::shared_ptr<const program::Program> Load(const report::CheckCase& c, const std::string& text,
                                               const std::filesystem::path& extended, const CheckOptions& options);

  std::string option_;
  std::shared_ptr<tla::SourceMap> sources_;
  std::string file_;
  std::string error_;
  std::string reason_;
  std::set<std::string> model_values_;  // that the expression names
  resolve::ExprId body_;
  eval::ConstantValues constants_;
  std::unique_ptr<eval::Evaluator> evaluator_;
};

}  // namespace kelpie::driver
