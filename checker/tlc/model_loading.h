// Loads a specification and its model in TLC's two stages, which have different exit codes.
//
//   const LoadedModel loaded = LoadModel({.spec = {.file = "Queue.tla", .config = "Queue.cfg"}, .invariants = {"n <
//   3"}}); if (loaded.spec.program) Explore(loaded.spec, ...);
#pragma once

#include <string>
#include <vector>

#include "checker/kelpie.h"

namespace kelpie::tlc {

struct ModelRequest {
  SpecOptions spec;
  std::vector<std::string> invariants;      // expressions
  std::vector<std::string> postconditions;  // Module!Operator
  bool only_modules = false;                // the model file is not read, and there is no program
};

struct LoadedModel {
  Spec spec;  // without a program after an error; `sources` is always set
  std::vector<tla::Diagnostic> of_modules;
  std::vector<tla::Diagnostic> of_model;
  bool are_modules_valid = false;
};

// Requires: a large stack (checker/os/stack.h).
[[nodiscard]] LoadedModel LoadModel(const ModelRequest& request);

}  // namespace kelpie::tlc
