// The verbs `trace` and `diff`, run as the program runs them.
#pragma once

#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "trace/cli/trace_verbs.h"

namespace kelpie::trace::cli {

struct Outcome {
  int exit = 0;
  std::string out;
  std::string err;
};

inline Outcome Run(const std::string& verb, std::vector<std::string> arguments) {
  std::vector<const char*> argv = {verb.c_str()};
  for (const std::string& argument : arguments) argv.push_back(argument.c_str());
  std::ostringstream out;
  std::ostringstream err;
  Outcome outcome;
  outcome.exit = (verb == "trace" ? RunTrace : RunDiff)(static_cast<int>(argv.size()), argv.data(), out, err);
  outcome.out = out.str();
  outcome.err = err.str();
  return outcome;
}

inline Outcome Trace(std::vector<std::string> arguments) { return Run("trace", std::move(arguments)); }
inline Outcome Diff(std::vector<std::string> arguments) { return Run("diff", std::move(arguments)); }

inline bool Contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace kelpie::trace::cli
